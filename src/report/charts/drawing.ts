/** Renders a chart as SVG twice, for wide pages and for narrow ones. All sizes are in pixels. */
import type { Font } from "../svg/text.ts";
import { escapeXml, xmlElement } from "../svg/xml.ts";
import type { ChartAccessibleText } from "./chart.ts";

export interface ChartCanvas {
  readonly width: number;
  /** On a narrow canvas, labels go above their rows instead of beside them, and details are omitted. */
  readonly isNarrow: boolean;
}

export interface ChartDrawing {
  readonly height: number;
  /** The SVG elements in painting order. */
  readonly marks: readonly string[];
}

const WIDE: ChartCanvas = { width: 720, isNarrow: false };
const NARROW: ChartCanvas = { width: 328, isNarrow: true };

/** The font of ordinary chart text. Its size is the same on wide and narrow screens, to stay legible. */
export const TEXT_FONT: Font = { size: 13 };
export const HEADING_FONT: Font = { size: 13, isBold: true };
export const SMALL_FONT: Font = { size: 12 };

/** Returns the HTML of a chart with its wide and narrow drawings. Throws if the chart's id is invalid. */
export function responsiveChartHtml(
  text: ChartAccessibleText,
  draw: (canvas: ChartCanvas) => ChartDrawing,
): string {
  if (!/^[A-Za-z][\w-]*$/.test(text.id)) throw new Error(`not an id of a chart: ${text.id}`);
  const drawings = [WIDE, NARROW].map((canvas) => toSvg(text, canvas, draw(canvas)));
  return xmlElement("div", { class: "chart" }, drawings);
}

function toSvg(
  { id, title, description }: ChartAccessibleText,
  canvas: ChartCanvas,
  { height, marks }: ChartDrawing,
): string {
  const { width, isNarrow } = canvas;
  const size = isNarrow ? "narrow" : "wide";
  const names = { title: `${id}-${size}-title`, description: `${id}-${size}-description` };
  const attributes = {
    xmlns: "http://www.w3.org/2000/svg",
    class: size,
    role: "img",
    "aria-labelledby": names.title,
    "aria-describedby": names.description,
    viewBox: `0 0 ${width} ${height}`,
    width,
    height,
  };
  return xmlElement("svg", attributes, [
    xmlElement("title", { id: names.title }, [escapeXml(title)]),
    xmlElement("desc", { id: names.description }, [escapeXml(description)]),
    ...marks,
  ]);
}

/** The SVG attributes that style a line. */
export type Stroke = Readonly<Record<`stroke${string}`, string | number | undefined>>;

/** The dashed style of a reference line, such as an SLO. */
export const REFERENCE_LINE_STYLE: Stroke = { stroke: "var(--ink)", "stroke-dasharray": "4 3" };

/** Returns an SVG element for a horizontal line from `x1` to `x2` at `y`. */
export function horizontalLine(x1: number, x2: number, y: number, stroke: Stroke): string {
  return xmlElement("line", { x1, x2, y1: y, y2: y, ...stroke });
}

/** Returns an SVG element for a vertical line from `y1` to `y2` at `x`. */
export function verticalLine(x: number, y1: number, y2: number, stroke: Stroke): string {
  return xmlElement("line", { x1: x, x2: x, y1, y2, ...stroke });
}
