/** Draws the legend above a chart, with a swatch and a name for each series, on as few lines as fit. */
import { type Font, textWidthUpperBound, wrapToWidth } from "../svg/text.ts";
import { SMALL_FONT, TEXT_FONT } from "./drawing.ts";
import { collapseWhitespace, drawLabel, SECONDARY_TEXT_STYLE } from "./labels.ts";

export interface LegendEntry {
  readonly label: string;
  /** Secondary text that follows the label. */
  readonly detail?: string;
  /** Draws a swatch that starts at `x`, is centered on `y` and is `SWATCH_WIDTH` pixels wide. */
  readonly sample?: (x: number, y: number) => string;
}

export interface ChartLegend {
  readonly marks: readonly string[];
  /** The lower edge of the legend, in pixels from the top of the canvas. */
  readonly bottom: number;
}

export const SWATCH_WIDTH = 28;

const LINE_HEIGHT = 22;
const DETAIL_LINE_HEIGHT = 17;
const GAP = 8;
const ENTRY_GAP = 24;

/** Lays out a legend within `width` pixels. Entries without any text are skipped. */
export function drawLegend(entries: readonly LegendEntry[], width: number): ChartLegend {
  const marks: string[] = [];
  let x = 0;
  let y = LINE_HEIGHT / 2;
  for (const { label, detail = "", sample } of entries) {
    const sampleWidth = sample === undefined ? 0 : SWATCH_WIDTH + GAP;
    const labelWidth = paddedWidth(label, TEXT_FONT);
    const detailWidth = paddedWidth(detail, SMALL_FONT);
    if (labelWidth + detailWidth === 0) continue;
    const needed = sampleWidth + labelWidth + detailWidth - GAP;
    if (x > 0 && x + needed > width) {
      x = 0;
      y += LINE_HEIGHT;
    }
    const from = x + sampleWidth;
    marks.push(sample?.(x, y) ?? "", drawLabel({ text: label, x: from, y, maxWidth: width - from }));
    if (x + needed <= width) {
      marks.push(drawLabel({ ...SECONDARY_TEXT_STYLE, text: detail, x: from + labelWidth, y }));
    } else if (detailWidth > 0) {
      for (const [i, text] of wrapToWidth(collapseWhitespace(detail), width - from, SMALL_FONT).entries()) {
        if (i > 0 || labelWidth > 0) y += DETAIL_LINE_HEIGHT;
        marks.push(drawLabel({ ...SECONDARY_TEXT_STYLE, text, x: from, y }));
      }
    }
    x += needed + ENTRY_GAP;
  }
  return { marks, bottom: marks.length === 0 ? 0 : y + LINE_HEIGHT / 2 };
}

/** Returns the width of `text` plus the gap after it, in pixels, or 0 if the text is empty. */
function paddedWidth(text: string, font: Font): number {
  const width = textWidthUpperBound(collapseWhitespace(text), font);
  return width === 0 ? 0 : width + GAP;
}
