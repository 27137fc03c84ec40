/** A forest plot: one row per estimate, with a dot, an interval bar and an optional reference line. */
import { scaleLinear, scaleLog } from "d3-scale";
import { formatExactPercent } from "../../text/format/format.ts";
import { escapeXml, formatSvgNumber, xmlElement } from "../svg/xml.ts";
import { AXIS_HEIGHT, type AxisScale, drawXAxis, type XAxis } from "./axis.ts";
import type { ChartAccessibleText, ChartInterval } from "./chart.ts";
import {
  type ChartCanvas,
  type ChartDrawing,
  horizontalLine,
  REFERENCE_LINE_STYLE,
  responsiveChartHtml,
  verticalLine,
} from "./drawing.ts";
import { collapseWhitespace, drawCenteredLabel } from "./labels.ts";
import { type ChartRowText, layOutRows } from "./rows.ts";
import { durationTicks, formatDurationTick, logDurationTicks, ninesTicks } from "./ticks.ts";

export interface IntervalRow extends ChartInterval, ChartRowText {
  /** The verdict that styles the row: green if good, red if bad, and a hollow dot if undecided. */
  readonly verdict?: "good" | "bad" | "undecided";
  /** The value at which to draw a reference line: 0 for a difference, or the SLO for an availability. */
  readonly reference?: number;
}

export interface IntervalChart extends ChartAccessibleText {
  readonly rows: readonly IntervalRow[];
  /**
   * The kind of axis. `duration` is linear and `downtime` is logarithmic, both in seconds. `availability`
   * takes values from 0 to 1, and spaces 0.9, 0.99 and 0.999 evenly. A downtime of 0 and an availability of 1
   * are therefore off the end of the axis.
   */
  readonly scale: "duration" | "downtime" | "availability";
  /** The title of the axis, including its unit, such as "change in downtime per year". */
  readonly axis: string;
  /** The label of the reference lines, such as "SLO". */
  readonly reference: string;
}

/** Draws the rows whose estimate is not NaN. Returns undefined if there are none. */
export function drawIntervalChart(chart: IntervalChart): string | undefined {
  const rows = chart.rows.filter(({ estimate }) => !Number.isNaN(estimate));
  if (rows.length === 0) return undefined;
  return responsiveChartHtml(chart, (canvas) => drawOn(canvas, { ...chart, rows }));
}

/** The height above the rows that is reserved for the label of the reference lines, in pixels. */
const REFERENCE_HEIGHT = 28;

function drawOn(canvas: ChartCanvas, chart: IntervalChart): ChartDrawing {
  const { rows } = chart;
  const top = rows.some(({ reference }) => reference !== undefined) ? REFERENCE_HEIGHT : 4;
  const { left, right, bottom, middles, labels } = layOutRows(rows, canvas, top);
  const { axis, place } = fitAxis(chart, left, right);
  return {
    height: bottom + AXIS_HEIGHT,
    marks: [
      ...drawXAxis(axis, top, bottom, canvas),
      ...drawReferences(chart, middles, place, canvas),
      ...rows.flatMap((row, i) => drawBar(row, middles[i], place, left, right)),
      ...labels,
    ],
  };
}

interface AxisKind extends Pick<XAxis, "ticks" | "format"> {
  readonly scaleOf: (domain: Iterable<number>, range: Iterable<number>) => AxisScale;
  /** Converts a value to an input of the axis scale. The result is not finite if it cannot be plotted. */
  readonly toScale: (value: number) => number;
}

const KINDS: Readonly<Record<IntervalChart["scale"], AxisKind>> = {
  duration: {
    scaleOf: scaleLinear,
    toScale: (seconds) => seconds,
    ticks: durationTicks,
    format: formatDurationTick,
  },
  downtime: {
    scaleOf: scaleLog,
    toScale: (seconds) => (seconds > 0 ? seconds : Number.NaN),
    ticks: logDurationTicks,
    format: formatDurationTick,
  },
  // A logarithmic axis of unavailability gives each nine the same width, but cannot show 100 %.
  availability: {
    scaleOf: scaleLog,
    toScale: (share) => (share < 1 ? 1 - share : Number.NaN),
    ticks: ninesTicks,
    format: (unavailability) => formatExactPercent(1 - unavailability),
  },
};

/** Returns the x position of a value in pixels, or undefined for a missing bound or an unplottable value. */
type PositionOf = (value: number | null | undefined) => number | undefined;

/**
 * The padding at each end of the axis, in pixels. An end where an interval is unbounded uses `OPEN_INSET`
 * instead.
 */
const INSET = 12;
const OPEN_INSET = 44;

/** Fits an axis from `left` to `right`, in pixels, to all plottable values of the rows. */
function fitAxis({ rows, scale: kind, axis: label }: IntervalChart, left: number, right: number) {
  const { scaleOf, toScale, ticks, format } = KINDS[kind];
  const isPlaced = (value: number | null | undefined): value is number =>
    typeof value === "number" && Number.isFinite(toScale(value));
  const known = rows
    .flatMap(({ estimate, lower, upper, reference }) => [estimate, lower, upper, reference])
    .filter(isPlaced);
  const [low, high] = known.length === 0 ? [0, 0] : [Math.min(...known), Math.max(...known)];
  const scale: AxisScale = scaleOf(
    [toScale(low), toScale(high)],
    [
      left + (rows.every(({ lower }) => isPlaced(lower)) ? INSET : OPEN_INSET),
      right - (rows.every(({ upper }) => isPlaced(upper)) ? INSET : OPEN_INSET),
    ],
  );
  if (low < high) scale.domain([scale.invert(left), scale.invert(right)]);
  scale.range([left, right]);
  const axis: XAxis = { label, scale, ticks, format };
  const place: PositionOf = (value) => (isPlaced(value) ? scale(toScale(value)) : undefined);
  return { axis, place };
}

/**
 * Half the height of a row's reference line, in pixels. The line is shorter on a narrow canvas so that it
 * does not overlap the labels.
 */
const REACH = { wide: 14, narrow: 11 };

function drawReferences(
  { rows, reference: label }: IntervalChart,
  middles: readonly number[],
  place: PositionOf,
  { width, isNarrow }: ChartCanvas,
): string[] {
  const reach = isNarrow ? REACH.narrow : REACH.wide;
  const places = rows.map(({ reference }) => place(reference));
  const first = places.find((x) => x !== undefined);
  return [
    ...places.map((x, i) =>
      x === undefined ? "" : verticalLine(x, middles[i] - reach, middles[i] + reach, REFERENCE_LINE_STYLE),
    ),
    first === undefined ? "" : drawCenteredLabel({ text: label, x: first, y: 9 }, width),
  ];
}

const COLORS = { good: "var(--good)", bad: "var(--bad)", undecided: "var(--quiet)" };

const CAP = 5;

/** Draws the dot and the interval of a row. An open bound extends to the edge and ends in an arrow. */
function drawBar(row: IntervalRow, y: number, place: PositionOf, left: number, right: number): string[] {
  const { verdict, label, value, detail } = row;
  const [estimate, lower, upper] = [row.estimate, row.lower, row.upper].map(place);
  const color = verdict === undefined ? "var(--accent)" : COLORS[verdict];
  const line = { stroke: color, "stroke-width": 2 };
  const dot = { cx: estimate, cy: y, r: 5, fill: verdict === "undecided" ? "var(--paper)" : color, ...line };
  const title = [label, value, detail].filter(Boolean).join(" · ");
  return [
    horizontalLine(lower ?? left, upper ?? right, y, line),
    lower === undefined ? drawArrow(left, y, -1, color) : verticalLine(lower, y - CAP, y + CAP, line),
    upper === undefined ? drawArrow(right, y, 1, color) : verticalLine(upper, y - CAP, y + CAP, line),
    estimate === undefined
      ? ""
      : xmlElement("circle", dot, [xmlElement("title", {}, [escapeXml(collapseWhitespace(title))])]),
  ];
}

function drawArrow(x: number, y: number, direction: 1 | -1, fill: string): string {
  const d = `M${formatSvgNumber(x)},${y - CAP}l${9 * direction},${CAP}l${-9 * direction},${CAP}z`;
  return xmlElement("path", { d, fill });
}
