/** Determines the step of a Prometheus range query, which the response does not state. */
import { greatestCommonDivisor } from "../../statistics/divisor.ts";
import { formatDuration } from "../../text/format/format.ts";
import { type OutageLogProblemCollector, WHOLE_FILE_POSITION } from "./problems.ts";

// All times in this module are in whole milliseconds, unless stated otherwise.
const SECOND_MS = 1000;
const HOUR_MS = 3_600_000;

/** Prometheus rejects a range query with more steps than this (web/api/v1/api.go). */
const STEPS_MAX = 11_000;
/** Two samples are consecutive if they are less than this many steps apart, which allows for jitter. */
export const SAMPLE_GAP_THRESHOLD_STEPS = 1.5;

/**
 * The longest query step that is inferred from sparse samples, in milliseconds. A longer spacing may come
 * from a daily schedule or from chance. A step over an hour is unlikely, because a query with hourly steps
 * can already cover a year. Such a step is inferred only from at least `LONG_STEP_TIMES` distinct timestamps.
 */
const LONG_STEP_MAX = 6 * HOUR_MS;
const LONG_STEP_TIMES = 8;
/** The minimum number of equal intervals that a series needs to count as regularly sampled. */
const REGULAR_INTERVALS = 5;

/**
 * Returns the query's step in milliseconds, given the sorted timestamps of each series. `isSparse` means that
 * the series have samples only during outages, and `specified` is the user's step in seconds. Throws an
 * OutageLogError if the timestamps contradict `specified`, or if no step is specified and none can be
 * inferred.
 */
export function inferQueryStep(
  timestamps: readonly Float64Array[],
  isSparse: boolean,
  specified: number | undefined,
  problems: OutageLogProblemCollector,
): number {
  const intervals = intervalsIn(timestamps);
  const usual = usualInterval(intervals);
  if (specified === undefined) {
    const step = isSparse ? sparseStep(timestamps, intervals, usual) : usual;
    if (step !== undefined) return step;
    throw problems.fatal(
      WHOLE_FILE_POSITION,
      `the samples are too sparse to reveal the step of the Prometheus query; specify the step that you used, as in ${problems.option("step", "1h")}`,
    );
  }
  const step = Math.max(1, Math.round(specified * SECOND_MS));
  const mayBeFiner = isSparse || intervals.length < REGULAR_INTERVALS;
  if (usual === undefined || isClose(usual, step)) return step;
  if (mayBeFiner && intervals.every((interval) => interval % step === 0)) return step;
  const [given, found] = [step, intervals[0] < step ? intervals[0] : usual].map((time) =>
    formatDuration(time / SECOND_MS),
  );
  throw problems.fatal(
    WHOLE_FILE_POSITION,
    `a step of ${given} does not match samples that are ${found} apart; correct or omit ${problems.option("step", "DURATION")}`,
  );
}

/**
 * Returns the sampling interval of one series. It is `step`, unless the series is regular at another
 * interval, as in raw samples from jobs with different scrape intervals.
 */
export function samplingIntervalOfSeries(times: Float64Array, step: number): number {
  const intervals = intervalsIn([times]);
  const usual = usualInterval(intervals) ?? step;
  const regular = countClose(intervals, usual);
  return !isClose(usual, step) && regular >= Math.max(REGULAR_INTERVALS, 0.9 * intervals.length)
    ? usual
    : step;
}

/**
 * Infers the step of series that have samples only during outages. A range query evaluates all series at the
 * same times, so the step divides every difference between timestamps.
 */
function sparseStep(
  timestamps: readonly Float64Array[],
  intervals: Float64Array,
  usual: number | undefined,
): number | undefined {
  const origin = timestamps[0][0];
  const distinct = new Set<number>();
  let [grid, first, last] = [0, origin, origin];
  for (const times of timestamps)
    for (const time of times) {
      grid = greatestCommonDivisor(Math.abs(time - origin), grid);
      first = Math.min(first, time);
      last = Math.max(last, time);
      if (distinct.size < LONG_STEP_TIMES) distinct.add(time);
    }
  const longest = distinct.size < LONG_STEP_TIMES ? HOUR_MS : LONG_STEP_MAX;
  if (grid === 0 || grid > longest) return undefined;
  if (grid === usual) return grid;
  const isQueryGrid = grid >= SECOND_MS && (last - first) / grid <= STEPS_MAX;
  // The timestamps of raw samples, or of several merged responses, do not lie on one common grid. Each series
  // is still sampled regularly, so the usual interval between samples can serve as the step.
  const hasRhythm =
    usual !== undefined &&
    usual <= longest &&
    countClose(intervals, usual) >= (grid < SECOND_MS ? 2 : REGULAR_INTERVALS) &&
    (!isQueryGrid || intervals.every((interval) => interval % usual === 0));
  if (intervals[0] === grid && grid >= SECOND_MS) return grid;
  if (hasRhythm) return usual;
  return isQueryGrid ? grid : undefined;
}

/** Returns the positive intervals between neighboring samples of each series, in ascending order. */
function intervalsIn(timestamps: readonly Float64Array[]): Float64Array {
  const intervals = new Float64Array(timestamps.reduce((sum, { length }) => sum + length, 0));
  let count = 0;
  for (const times of timestamps)
    for (let i = 1; i < times.length; i++)
      if (times[i] > times[i - 1]) intervals[count++] = times[i] - times[i - 1];
  return intervals.subarray(0, count).sort();
}

/**
 * Returns the median of the sorted `intervals`, ignoring gaps. A gap is an interval of at least 1.5 times the
 * tenth percentile. That percentile is used because a few stray samples do not affect it.
 */
function usualInterval(intervals: Float64Array): number | undefined {
  const limit = SAMPLE_GAP_THRESHOLD_STEPS * intervals[Math.floor(intervals.length / 10)];
  return intervals[intervals.findLastIndex((interval) => interval < limit) >> 1];
}

function countClose(intervals: Float64Array, step: number): number {
  return intervals.reduce((count, interval) => count + Number(isClose(interval, step)), 0);
}

function isClose(interval: number, step: number): boolean {
  return Math.abs(interval - step) <= step / 20;
}
