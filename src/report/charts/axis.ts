/** Draws chart axes: grid lines, tick labels and the axis title. All positions are in pixels. */
import type { ScaleContinuousNumeric } from "d3-scale";
import { textWidthUpperBound } from "../svg/text.ts";
import { type ChartCanvas, horizontalLine, SMALL_FONT, verticalLine } from "./drawing.ts";
import { drawCenteredLabel, drawLabel, SECONDARY_TEXT_STYLE } from "./labels.ts";

/** A mapping from data values to pixel positions. */
export type AxisScale = ScaleContinuousNumeric<number, number>;

export interface XAxis {
  readonly scale: AxisScale;
  /** Returns about `count` round values within the domain of `scale`, from left to right. */
  readonly ticks: (scale: AxisScale, count: number) => readonly number[];
  readonly format: (value: number) => string;
  /** The title of the axis, including its unit. */
  readonly label: string;
}

/** The height of the tick labels and the title below a plot, in pixels. */
export const AXIS_HEIGHT = 44;

const GRID = { stroke: "var(--line)" };

/** Draws vertical grid lines from `top` to `bottom`, with the tick labels and the title below them. */
export function drawXAxis(
  axis: XAxis,
  top: number,
  bottom: number,
  { width, isNarrow }: ChartCanvas,
): string[] {
  const { scale, format, label } = axis;
  const left = isNarrow ? 0 : scale.range()[0];
  const ticks = fittingTicks(axis);
  return [
    ...ticks.map((value) => verticalLine(scale(value), top, bottom, GRID)),
    ...ticks.map((value) =>
      drawCenteredLabel(
        { ...SECONDARY_TEXT_STYLE, text: format(value), x: scale(value), y: bottom + 13 },
        width,
      ),
    ),
    drawLabel({ ...SECONDARY_TEXT_STYLE, text: label, x: left, y: bottom + 34, maxWidth: width - left }),
  ];
}

export interface YAxis {
  readonly scale: AxisScale;
  readonly ticks: readonly number[];
  readonly format: (value: number) => string;
}

const Y_LABEL_GAP = 8;

/** Returns the width that the tick labels of a y axis need, in pixels. */
export function yAxisWidth({ ticks, format }: YAxis): number {
  return (
    Math.ceil(Math.max(...ticks.map((value) => textWidthUpperBound(format(value), SMALL_FONT)))) + Y_LABEL_GAP
  );
}

/** Draws horizontal grid lines from `left` to `right`, with the tick labels to their left. */
export function drawYAxis({ scale, ticks, format }: YAxis, left: number, right: number): string[] {
  return ticks.flatMap((value) => [
    horizontalLine(left, right, scale(value), GRID),
    drawLabel({
      ...SECONDARY_TEXT_STYLE,
      text: format(value),
      x: left - Y_LABEL_GAP,
      y: scale(value),
      anchor: "end",
    }),
  ]);
}

const TICKS_MAX = 8;
/** The minimum gap between tick labels, in pixels. */
const LABEL_GAP = 20;

/** Returns as many ticks as fit without their labels overlapping. */
function fittingTicks({ scale, ticks, format }: XAxis): readonly number[] {
  const halfWidth = (value: number) => textWidthUpperBound(format(value), SMALL_FONT) / 2;
  const isClear = (value: number, i: number, values: readonly number[]) =>
    i === 0 || scale(value) - halfWidth(value) - LABEL_GAP >= scale(values[i - 1]) + halfWidth(values[i - 1]);
  let count = TICKS_MAX;
  while (count > 1 && !ticks(scale, count).every(isClear)) count--;
  return ticks(scale, count);
}
