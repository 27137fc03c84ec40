/**
 * Computes the statistics that a backtest compares between a real outage log and simulated replications. Real
 * and simulated outages pass through the same functions, so any rounding or filtering affects them equally.
 * Times are in seconds from the start of the observation period.
 */
import type { Period } from "./log.ts";
import { periodAt } from "./periods.ts";

/**
 * The statistics that a backtest computes for each group of components: the number of failures, the median
 * and total outage duration, the number of failures that hit several components, and the most components down
 * at once.
 */
export const BACKTEST_STATISTICS = ["count", "median", "total", "together", "most"] as const;
export type BacktestStatistic = (typeof BACKTEST_STATISTICS)[number];

/**
 * Outages that start within this many seconds count as one failure, because the tickets for one power cut are
 * not all opened at the same moment.
 */
export const SAME_FAILURE_WINDOW = 600;

/** Describes which outages a log could have recorded, and how precisely. */
export interface OutageLogCoverage {
  /**
   * The number of subjects. A subject is a set of components counted together, such as the hosts of a
   * cluster.
   */
  readonly subjects: number;
  /**
   * The components that the log covers, keyed by component index. `subject` is the index of the group in
   * which the component is counted, such as the hosts of one cluster. `periods` lists the sorted periods in
   * which the component was observed. Only outages that start in those periods count.
   */
  readonly parts: ReadonlyMap<number, { readonly subject: number; readonly periods: readonly Period[] }>;
  /**
   * True if each period is an unbroken run of monitoring samples. An outage that is already in progress at a
   * period's first sample is then not counted, and other outages are truncated at the period's end.
   */
  readonly isMonitored: boolean;
  /** The end of the observation period, in seconds. Outages that last beyond it are truncated. */
  readonly until: number;
  /** The minimum duration of an outage that is counted, in seconds. */
  readonly shortest: number;
  /** The log's timestamps are `origin` plus whole multiples of `resolution`, in seconds. */
  readonly origin: number;
  readonly resolution: number;
}

export interface OutageSpan<Cause> {
  readonly part: number;
  readonly start: number;
  readonly end: number;
  readonly cause: Cause;
  /**
   * True if the log does not say when the outage ended. The outage is counted, but its duration is not used.
   */
  readonly isEndGuessed?: boolean;
}

/**
 * Returns the outages in `spans` as the real outage log would have recorded them, with one list for each
 * group of components in the backtest. Times are rounded down to the log's resolution, and each list is
 * sorted by start time.
 */
export function outagesAsLogged<Cause>(
  spans: readonly OutageSpan<Cause>[],
  coverage: OutageLogCoverage,
): OutageSpan<Cause>[][] {
  const { parts, isMonitored, shortest, origin, resolution } = coverage;
  const onClock = (time: number) => origin + resolution * Math.floor((time - origin) / resolution + 1e-6);
  const bySubject = Array.from({ length: coverage.subjects }, (): OutageSpan<Cause>[] => []);
  for (const span of spans) {
    const observed = parts.get(span.part);
    const start = onClock(span.start);
    const period = observed && periodAt(observed.periods, start);
    if (observed === undefined || period === undefined || (isMonitored && start === period.from)) continue;
    const until = isMonitored ? period.until : coverage.until;
    const end = Math.min(onClock(span.end), until);
    if (end - start >= shortest || end === until || span.isEndGuessed)
      bySubject[observed.subject].push({ ...span, start, end });
  }
  return bySubject.map((outages) => outages.sort((a, b) => a.start - b.start));
}

/**
 * Groups outages into failures. An outage joins a failure if it starts within `SAME_FAILURE_WINDOW` of that
 * failure's first outage. `spans` must be sorted by start.
 */
export function groupOutagesIntoFailures<Cause>(spans: readonly OutageSpan<Cause>[]): OutageSpan<Cause>[][] {
  const failures: OutageSpan<Cause>[][] = [];
  for (const span of spans) {
    const last = failures.at(-1);
    if (last !== undefined && span.start - last[0].start < SAME_FAILURE_WINDOW) last.push(span);
    else failures.push([span]);
  }
  return failures;
}

/**
 * Summarizes the outages of one group of components, in the order of `BACKTEST_STATISTICS`: failure count,
 * median and total duration, and so on. `spans` must be sorted by start. Without outages, the median is NaN.
 */
export function outageStatistics(spans: readonly OutageSpan<unknown>[]): number[] {
  const failures = groupOutagesIntoFailures(spans);
  const durations = Float64Array.from(
    spans.filter(({ isEndGuessed }) => !isEndGuessed),
    ({ start, end }) => end - start,
  ).sort();
  const middle = (durations.length - 1) / 2;
  const statistics: Record<BacktestStatistic, number> = {
    count: failures.length,
    median: (durations[Math.floor(middle)] + durations[Math.ceil(middle)]) / 2,
    total: durations.reduce((sum, duration) => sum + duration, 0),
    together: failures.filter((outages) => outages.some(({ part }) => part !== outages[0].part)).length,
    most: mostAtOnce(spans),
  };
  return BACKTEST_STATISTICS.map((measure) => statistics[measure]);
}

/**
 * Marks the fraction `share` of the simulated `spans` as having an unknown duration, to match the real log.
 */
export function withUnknownDurations<Cause>(
  spans: readonly OutageSpan<Cause>[],
  share: number,
): OutageSpan<Cause>[] {
  return spans.map((span, i) =>
    i < Math.round(share * spans.length) ? { ...span, isEndGuessed: true } : span,
  );
}

function mostAtOnce(spans: readonly OutageSpan<unknown>[]): number {
  const ends = Float64Array.from(spans, ({ end }) => end).sort();
  let [most, ended] = [0, 0];
  for (const [before, { start }] of spans.entries()) {
    while (ended < before && ends[ended] <= start) ended++;
    most = Math.max(most, before + 1 - ended);
  }
  return most;
}
