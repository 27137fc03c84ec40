/** Chooses and formats axis ticks for durations, which are in seconds, and for shares of time. */
import { scaleLinear } from "d3-scale";
import { formatCount } from "../../text/format/format.ts";
import type { AxisScale } from "./axis.ts";

const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
/** A year has 8,760 hours, as it does in SLOs. */
const YEAR = 365 * DAY;

/** Round durations, from 1 ms to 1,000 years. */
const ROUND = [
  ...[1e-3, 2e-3, 5e-3, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30],
  ...[1, 2, 5, 10, 15, 30].map((n) => n * MINUTE),
  ...[1, 2, 3, 6, 12].map((n) => n * HOUR),
  ...[1, 2, 5, 10, 20, 50, 100].map((n) => n * DAY),
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500, 1000].map((n) => n * YEAR),
];

/** Returns about `count` ticks for a linear axis, at multiples of a round duration. */
export function durationTicks(scale: AxisScale, count: number): number[] {
  const [from, to] = scale.domain();
  const least = (to - from) / count;
  if (least < 1) return scale.ticks(count);
  if (least > YEAR) {
    const years = scaleLinear([from / YEAR, to / YEAR], [0, 1]).ticks(count);
    return years.map((n) => n * YEAR);
  }
  const step = ROUND.find((duration) => duration >= least) ?? YEAR;
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step);
}

/** Formats a tick's duration, for example as `0`, `−30 min`, `1 h 30 min`, `12 d` or `3 y`. */
export function formatDurationTick(seconds: number): string {
  if (seconds < 0) return `−${formatDurationTick(-seconds)}`;
  if (seconds === 0) return "0";
  if (seconds < 1) return `${Number((seconds * 1000).toPrecision(6))} ms`;
  if (seconds < MINUTE) return `${Number(seconds.toPrecision(6))} s`;
  const parts: string[] = [];
  let rest = Math.round(seconds);
  for (const { size, name } of UNITS) {
    if (rest >= size) parts.push(`${formatCount(Math.floor(rest / size))} ${name}`);
    rest %= size;
  }
  return parts.join(" ");
}

const UNITS = [
  { size: YEAR, name: "y" },
  { size: DAY, name: "d" },
  { size: HOUR, name: "h" },
  { size: MINUTE, name: "min" },
  { size: 1, name: "s" },
];

/**
 * Returns the ends of a logarithmic axis: the nearest round duration below `from` and the nearest above `to`.
 */
export function roundLogAxisBounds(from: number, to: number): [number, number] {
  return [
    ROUND.slice(0, -1).findLast((duration) => duration < from) ?? ROUND[0],
    ROUND.slice(1).find((duration) => duration > to) ?? ROUND[ROUND.length - 1],
  ];
}

/** The preferred ticks of a log time axis, best first: 1 s, 1 min, 1 h, etc., then values such as 10 min. */
const LANDMARKS = [
  ...[1, MINUTE, HOUR, DAY, YEAR],
  ...[10, 10 * MINUTE, 10 * DAY, 10 * YEAR],
  ...[0.1, 0.01, 1e-3, 100 * DAY, 100 * YEAR],
];

/** Returns about `count` round durations as ticks for a log axis, preferring 1 s, 1 min, 1 h, etc. */
export function logDurationTicks(scale: AxisScale, count: number): number[] {
  const [from, to] = scale.domain();
  const [left, right] = scale.range();
  const minGap = (right - left) / count;
  const chosen: number[] = [];
  for (const duration of [...LANDMARKS, ...ROUND]) {
    if (duration < from || duration > to) continue;
    if (chosen.every((other) => Math.abs(scale(other) - scale(duration)) >= minGap)) chosen.push(duration);
  }
  return chosen.sort((a, b) => a - b);
}

/**
 * Returns ticks for a log unavailability axis. If there are more than `count`, it keeps those with a leading
 * digit of 1, 2 or 5. If that is still too many, it keeps only powers of ten.
 */
export function ninesTicks(scale: AxisScale, count: number): number[] {
  const ticks = scale.ticks(count);
  const rounder = [/^[125]e/, /^1e/].map((digit) => ticks.filter((tick) => digit.test(tick.toExponential())));
  return [ticks, ...rounder].find(({ length }) => length > 1 && length <= count) ?? ticks;
}

/** Formats a share from 0 to 1 as a tick label, such as `25 %`. */
export function formatShareTick(share: number): string {
  return `${Number((share * 100).toPrecision(6))} %`;
}
