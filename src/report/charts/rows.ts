/** Lays out the rows of a chart with their labels, values and group headings. Sizes are in pixels. */
import { type Font, textWidthUpperBound } from "../svg/text.ts";
import { type ChartCanvas, HEADING_FONT, SMALL_FONT, TEXT_FONT } from "./drawing.ts";
import { collapseWhitespace, drawLabel, SECONDARY_TEXT_STYLE } from "./labels.ts";

/** The text of a chart row. Text that does not fit is shortened in the middle. */
export interface ChartRowText {
  readonly label: string;
  /** The heading above the row. Rows with the same heading must be adjacent. */
  readonly group?: string;
  /** The formatted value of the row, such as "52 min/year". */
  readonly value?: string;
  /** Secondary text, such as a confidence interval, that only the chart's wide layout shows. */
  readonly detail?: string;
}

export interface ChartRowLayout {
  /** The left and right edges of the plot area. */
  readonly left: number;
  readonly right: number;
  /** The lower edge of the last row. */
  readonly bottom: number;
  /** The vertical center of the marks in each row. */
  readonly middles: readonly number[];
  readonly labels: readonly string[];
}

/** The height of a row, and the vertical centers of its label and marks relative to its upper edge. */
const WIDE_ROW = { height: 28, label: 14, marks: 14 };
const NARROW_ROW = { height: 46, label: 12, marks: 32 };
const GROUP_HEIGHT = 34;

const GAP = 16;
const DETAIL_GAP = 10;
const LABELS_WIDTH_MAX = 230;
const VALUES_WIDTH_MAX = 270;
/** The margin on each side of a narrow plot, which leaves space for the outermost tick labels. */
const NARROW_INSET = 26;

const VALUE: Font = { ...TEXT_FONT, isBold: true };

/** Stacks the rows from `top` down. Labels go beside the marks, or above them on a narrow canvas. */
export function layOutRows(rows: readonly ChartRowText[], canvas: ChartCanvas, top: number): ChartRowLayout {
  const { width, isNarrow } = canvas;
  const { height, label, marks } = isNarrow ? NARROW_ROW : WIDE_ROW;
  const { left, right, drawText } = isNarrow ? textAbove(canvas) : textBeside(rows, canvas);
  const middles: number[] = [];
  const labels: string[] = [];
  let y = top;
  for (const [i, row] of rows.entries()) {
    const { group = "" } = row;
    if (group !== "" && group !== rows[i - 1]?.group) {
      labels.push(drawLabel({ text: group, x: 0, y: y + 20, font: HEADING_FONT, maxWidth: width }));
      y += GROUP_HEIGHT;
    }
    labels.push(...drawText(row, y + label));
    middles.push(y + marks);
    y += height;
  }
  return { left, right, bottom: y, middles, labels };
}

/** The horizontal extent of the plot area, and a function that draws the text of a row. */
interface RowColumns {
  readonly left: number;
  readonly right: number;
  readonly drawText: (row: ChartRowText, y: number) => string[];
}

function textAbove({ width }: ChartCanvas): RowColumns {
  return {
    left: NARROW_INSET,
    right: width - NARROW_INSET,
    drawText({ label, value = "" }, y) {
      const maxWidth = Math.min(textWidthUpperBound(collapseWhitespace(value), VALUE), width / 2);
      return [
        drawLabel({ text: label, x: 0, y, maxWidth: width - maxWidth - (maxWidth > 0 ? GAP : 0) }),
        drawLabel({ text: value, x: width, y, anchor: "end", font: VALUE, maxWidth }),
      ];
    },
  };
}

function textBeside(rows: readonly ChartRowText[], { width }: ChartCanvas): RowColumns {
  const widest = (name: "label" | "value" | "detail", font: Font, most: number) =>
    Math.min(
      Math.ceil(
        Math.max(...rows.map((row) => textWidthUpperBound(collapseWhitespace(row[name] ?? ""), font))),
      ),
      most,
    );
  const labels = widest("label", TEXT_FONT, LABELS_WIDTH_MAX);
  const values = widest("value", VALUE, VALUES_WIDTH_MAX);
  const gap = values > 0 ? DETAIL_GAP : 0;
  const details = widest("detail", SMALL_FONT, Math.max(0, VALUES_WIDTH_MAX - values - gap));
  const detailsFrom = width - details;
  const valuesFrom = detailsFrom - (details > 0 ? gap : 0) - values;
  return {
    left: labels + GAP,
    right: valuesFrom - GAP,
    drawText: ({ label, value = "", detail = "" }, y) => [
      drawLabel({ text: label, x: 0, y, maxWidth: labels }),
      drawLabel({ text: value, x: valuesFrom, y, font: VALUE, maxWidth: values }),
      drawLabel({ ...SECONDARY_TEXT_STYLE, text: detail, x: detailsFrom, y, maxWidth: details }),
    ],
  };
}
