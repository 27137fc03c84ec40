/** Draws single-line text labels in a chart. All positions and widths are in pixels. */
import { ellipsizeMiddle, type Font, textWidthUpperBound } from "../svg/text.ts";
import { escapeXml, xmlElement } from "../svg/xml.ts";
import { SMALL_FONT, TEXT_FONT } from "./drawing.ts";

export interface ChartLabel {
  readonly text: string;
  /** The position of the start, middle or end of the text, depending on `anchor`. */
  readonly x: number;
  /** The vertical center of the text. */
  readonly y: number;
  readonly anchor?: "start" | "middle" | "end";
  readonly font?: Font;
  readonly color?: string;
  /** The available width. Longer text is shortened in the middle and shown in full in a tooltip. */
  readonly maxWidth?: number;
}

/** The style of secondary text. */
export const SECONDARY_TEXT_STYLE = { font: SMALL_FONT, color: "var(--quiet)" };

/** Returns an SVG text element, or an empty string if the label is empty or no character fits. */
export function drawLabel(label: ChartLabel): string {
  const { x, y, anchor, font = TEXT_FONT, color = "var(--ink)", maxWidth = Number.POSITIVE_INFINITY } = label;
  const line = collapseWhitespace(label.text);
  if (line === "" || maxWidth < font.size) return "";
  const shown = ellipsizeMiddle(line, maxWidth, font);
  const attributes = {
    x,
    y,
    // Shifts the text down so that `y` is its vertical center rather than its baseline.
    dy: "0.32em",
    "text-anchor": anchor,
    "font-size": font.size,
    "font-weight": font.isBold ? 600 : undefined,
    fill: color,
  };
  const full = shown === line ? [] : [xmlElement("title", {}, [escapeXml(line)])];
  return xmlElement("text", attributes, [...full, escapeXml(shown)]);
}

/** Draws a small label centered on its `x`, shifted as needed to stay within a canvas of `width`. */
export function drawCenteredLabel(
  label: Omit<ChartLabel, "anchor" | "font" | "maxWidth">,
  width: number,
): string {
  const half = Math.min(textWidthUpperBound(collapseWhitespace(label.text), SMALL_FONT), width) / 2;
  const x = Math.max(half, Math.min(label.x, width - half));
  return drawLabel({ ...label, x, anchor: "middle", font: SMALL_FONT, maxWidth: width });
}

/** Collapses line breaks and other runs of whitespace into single spaces. */
export function collapseWhitespace(text: string): string {
  return text.replace(/\s+/g, " ").trim();
}
