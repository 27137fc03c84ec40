/** A text plot of the observed and the fitted survival curve. */

import type { SurvivalCurve } from "../../../statistics/survival.ts";
import { formatCount } from "../../../text/format/format.ts";

const ROWS = 12;
const LABEL_WIDTH = 6;
const WIDTH_MAX = 90;

/** The time axis is logarithmic if the longest time is at least this many times the median. */
const LOGARITHMIC_FROM = 20;

const OBSERVED = 1;
const FITTED = 2;
/** The symbols for neither curve, the observed curve, the fitted curve, and both. */
export const PLOT_SYMBOLS = [" ", "█", "░", "▓"];

interface Axis {
  readonly isLogarithmic: boolean;
  /** Returns the time, in seconds, at a fraction `share` of the width of the plot. */
  timeAt(share: number): number;
  shareAt(time: number): number;
}

/**
 * Returns the lines of the plot, or none if `width` is too small. `fitted` is the fitted survival function
 * and `longest` is the longest observation. Times are in seconds.
 */
export function survivalPlot(
  curve: SurvivalCurve,
  fitted: (time: number) => number,
  longest: number,
  width: number,
): string[] {
  const columns = Math.min(width, WIDTH_MAX) - LABEL_WIDTH - 2;
  if (columns < 10) return [];
  const axis = axisFor(curve, longest);
  const cells = Array.from({ length: ROWS }, () => new Uint8Array(columns));
  const draw = (survival: (time: number) => number, mark: number) => {
    for (let column = 0; column < columns; column++) {
      const top = rowOf(survival(axis.timeAt(column / columns)));
      const bottom = rowOf(survival(axis.timeAt((column + 1) / columns)));
      for (let row = top; row <= bottom; row++) cells[row][column] |= mark;
    }
  };
  draw((time) => observedSurvival(curve, time), OBSERVED);
  draw(fitted, FITTED);
  const lines = cells.map((row, i) => {
    const label = labelOf(i);
    const symbols = Array.from(row, (cell) => PLOT_SYMBOLS[cell]).join("");
    return `${(label ?? "").padStart(LABEL_WIDTH)} ${label === undefined ? "│" : "┤"}${symbols}`.trimEnd();
  });
  return [...lines, ...axisLines(axis, columns)];
}

function axisFor({ times }: SurvivalCurve, longest: number): Axis {
  const median = times[Math.floor(times.length / 2)];
  if (longest / median < LOGARITHMIC_FROM) {
    return { isLogarithmic: false, timeAt: (share) => share * longest, shareAt: (time) => time / longest };
  }
  // Start before the first observation, so that the curve begins at 100 %.
  const low = Math.log(times[0] / 1.5);
  const span = Math.log(longest) - low;
  return {
    isLogarithmic: true,
    timeAt: (share) => Math.exp(low + share * span),
    shareAt: (time) => (Math.log(time) - low) / span,
  };
}

/** Returns the share of observations that last longer than `time` seconds. */
function observedSurvival({ times, survival }: SurvivalCurve, time: number): number {
  let low = 0;
  let high = times.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (times[middle] <= time) low = middle + 1;
    else high = middle;
  }
  return low === 0 ? 1 : survival[low - 1];
}

function rowOf(share: number): number {
  return Math.min(ROWS - 1, Math.max(0, Math.floor((1 - share) * ROWS)));
}

function labelOf(row: number): string | undefined {
  if (row === 0) return "100 %";
  if (row === ROWS / 2) return "50 %";
  return row === ROWS - 1 ? "0 %" : undefined;
}

/** Returns the two lines of the time axis: the ticks, and the labels that fit. */
function axisLines(axis: Axis, columns: number): string[] {
  const line = Array.from({ length: columns }, () => "─");
  let labels = "";
  for (const { time, label } of axis.isLogarithmic ? decades(axis) : steps(axis)) {
    const at = Math.round(axis.shareAt(time) * columns);
    if (at >= columns || at + label.length > columns || (labels !== "" && at < labels.length + 2)) continue;
    line[at] = "┬";
    labels = labels.padEnd(at) + label;
  }
  const margin = " ".repeat(LABEL_WIDTH + 1);
  return [`${margin}└${line.join("")}`, `${margin} ${labels}`];
}

interface Tick {
  readonly time: number;
  readonly label: string;
}

const DURATIONS: readonly (readonly [unit: string, seconds: number])[] = [
  ["y", 365 * 86_400],
  ["d", 86_400],
  ["h", 3600],
  ["min", 60],
  ["s", 1],
  ["ms", 1e-3],
  ["us", 1e-6],
];

/** Returns about five evenly spaced ticks at round multiples of a single unit. */
function steps(axis: Axis): Tick[] {
  const longest = axis.timeAt(1);
  const [unit, seconds] = DURATIONS.find(([, size]) => longest >= 3 * size) ?? ["us", 1e-6];
  const rough = longest / seconds / 5;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = ([1, 2, 5, 10].find((factor) => factor * power >= rough) ?? 10) * power;
  const ticks: Tick[] = [];
  for (let i = 0; i * step * seconds < longest; i++) {
    ticks.push({ time: i * step * seconds, label: i === 0 ? "0" : numberWithUnit(i * step, unit) });
  }
  return ticks;
}

/** Returns ticks at 1, 10, 100, ... of each time unit, omitting those before the start of the axis. */
function decades(axis: Axis): Tick[] {
  const ticks: Tick[] = [];
  for (const [i, [unit, seconds]] of DURATIONS.entries()) {
    const next = i === 0 ? Infinity : DURATIONS[i - 1][1];
    for (let count = 1; count < 1e6 && count * seconds < next; count *= 10) {
      ticks.push({ time: count * seconds, label: numberWithUnit(count, unit) });
    }
  }
  return ticks.filter(({ time }) => axis.shareAt(time) >= 0).sort((a, b) => a.time - b.time);
}

function numberWithUnit(count: number, unit: string): string {
  return `${count >= 1000 ? formatCount(count) : Number(count.toPrecision(6))} ${unit}`;
}
