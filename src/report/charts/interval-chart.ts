/** Estimates as dots with interval bars, a row each, beside what they are compared with. */
import { scaleLinear, scaleLog } from "d3-scale";
import { formatExactPercent } from "../../text/format/format.ts";
import { element, escaped, rounded } from "../svg/xml.ts";
import { AXIS_HEIGHT, drawXAxis, type Scale, type XAxis } from "./axis.ts";
import type { ChartWords, Range } from "./chart.ts";
import { type Canvas, type Drawing, drawChart, horizontal, MARK, vertical } from "./drawing.ts";
import { drawCentred, oneLine } from "./labels.ts";
import { layRows, type RowWords } from "./rows.ts";
import { durationTicks, formatTime, ninesTicks } from "./ticks.ts";

export interface IntervalRow extends Range, RowWords {
  /** What it means: in the colour of good or bad, or hollow when undecided; plain when left out. */
  readonly verdict?: "good" | "bad" | "undecided";
  /** The value it is compared with, marked by a line: 0 for a difference, the objective for an availability. */
  readonly reference?: number;
}

export interface IntervalChart extends ChartWords {
  readonly rows: readonly IntervalRow[];
  /**
   * duration: s, with ticks at round minutes, hours, days; availability: shares of time (0 to 1) on an axis with the same
   * room for each nine, where 1 is open to the right.
   */
  readonly scale: "duration" | "availability";
  /** What the axis shows, with its unit: "difference in downtime, per year". */
  readonly axis: string;
  /** What the references of the rows are, such as "objective". */
  readonly reference: string;
}

/** Rows whose estimate is not a number are left out; undefined when no row is left. */
export function drawIntervals(chart: IntervalChart): string | undefined {
  const rows = chart.rows.filter(({ estimate }) => !Number.isNaN(estimate));
  if (rows.length === 0) return undefined;
  return drawChart(chart, (canvas) => drawOn(canvas, { ...chart, rows }));
}

/** Room above the rows for the label of the references, px. */
const REFERENCE_HEIGHT = 28;

function drawOn(canvas: Canvas, chart: IntervalChart): Drawing {
  const { rows } = chart;
  const top = rows.some(({ reference }) => reference !== undefined) ? REFERENCE_HEIGHT : 4;
  const { left, right, bottom, middles, labels } = layRows(rows, canvas, top);
  const { axis, place } = scaled(chart, left, right);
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

interface Kind extends Pick<XAxis, "ticks" | "format"> {
  readonly scaleOf: (domain: Iterable<number>, range: Iterable<number>) => Scale;
  /** A value as the scale takes it; not finite where that has no place for it. */
  readonly toScale: (value: number) => number;
}

const KINDS: Readonly<Record<IntervalChart["scale"], Kind>> = {
  duration: { scaleOf: scaleLinear, toScale: (seconds) => seconds, ticks: durationTicks, format: formatTime },
  // On a logarithmic axis of unavailability every nine has the same room, and an availability of 1 has no place.
  availability: {
    scaleOf: scaleLog,
    toScale: (share) => (share < 1 ? 1 - share : Number.NaN),
    ticks: ninesTicks,
    format: (unavailability) => formatExactPercent(1 - unavailability),
  },
};

/** Where a value stands, px; undefined when it is open or has no place on the axis. */
type Place = (value: number | null | undefined) => number | undefined;

/** Room on the axis beside all that is known, px, and where a bar is open on that side. */
const INSET = 12;
const OPEN_INSET = 44;

/** The axis from `left` to `right`, px, for all that is known of the rows. */
function scaled({ rows, scale: kind, axis: label }: IntervalChart, left: number, right: number) {
  const { scaleOf, toScale, ticks, format } = KINDS[kind];
  const isPlaced = (value: number | null | undefined): value is number =>
    typeof value === "number" && Number.isFinite(toScale(value));
  const known = rows
    .flatMap(({ estimate, lower, upper, reference }) => [estimate, lower, upper, reference])
    .filter(isPlaced);
  const [low, high] = known.length === 0 ? [0, 0] : [Math.min(...known), Math.max(...known)];
  const scale: Scale = scaleOf(
    [toScale(low), toScale(high)],
    [
      left + (rows.every(({ lower }) => isPlaced(lower)) ? INSET : OPEN_INSET),
      right - (rows.every(({ upper }) => isPlaced(upper)) ? INSET : OPEN_INSET),
    ],
  );
  if (low < high) scale.domain([scale.invert(left), scale.invert(right)]);
  scale.range([left, right]);
  const axis: XAxis = { label, scale, ticks, format };
  const place: Place = (value) => (isPlaced(value) ? scale(toScale(value)) : undefined);
  return { axis, place };
}

/**
 * Height of a reference above and below the middle of its row, px:
 * those of a wide canvas meet, on a narrow one labels lie between.
 */
const REACH = { wide: 14, narrow: 11 };

function drawReferences(
  { rows, reference: label }: IntervalChart,
  middles: readonly number[],
  place: Place,
  { width, isNarrow }: Canvas,
): string[] {
  const reach = isNarrow ? REACH.narrow : REACH.wide;
  const places = rows.map(({ reference }) => place(reference));
  const first = places.find((x) => x !== undefined);
  return [
    ...places.map((x, i) =>
      x === undefined ? "" : vertical(x, middles[i] - reach, middles[i] + reach, MARK),
    ),
    first === undefined ? "" : drawCentred({ text: label, x: first, y: 9 }, width),
  ];
}

const COLORS = { good: "var(--good)", bad: "var(--bad)", undecided: "var(--quiet)" };

const CAP = 5;

/** Runs to the edges, px, with an arrow there, where a bound is open. */
function drawBar(row: IntervalRow, y: number, place: Place, left: number, right: number): string[] {
  const { verdict, label, value, detail } = row;
  const [estimate, lower, upper] = [row.estimate, row.lower, row.upper].map(place);
  const color = verdict === undefined ? "var(--accent)" : COLORS[verdict];
  const line = { stroke: color, "stroke-width": 2 };
  const dot = { cx: estimate, cy: y, r: 5, fill: verdict === "undecided" ? "var(--paper)" : color, ...line };
  const title = [label, value, detail].filter((words) => words !== undefined).join(" · ");
  return [
    horizontal(lower ?? left, upper ?? right, y, line),
    lower === undefined ? drawArrow(left, y, -1, color) : vertical(lower, y - CAP, y + CAP, line),
    upper === undefined ? drawArrow(right, y, 1, color) : vertical(upper, y - CAP, y + CAP, line),
    estimate === undefined ? "" : element("circle", dot, [element("title", {}, [escaped(oneLine(title))])]),
  ];
}

/** To the right, or to the left for a direction of -1. */
function drawArrow(x: number, y: number, direction: 1 | -1, fill: string): string {
  const d = `M${rounded(x)},${y - CAP}l${9 * direction},${CAP}l${-9 * direction},${CAP}z`;
  return element("path", { d, fill });
}
