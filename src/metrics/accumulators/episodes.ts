/**
 * Groups a service's related outages into episodes. Importance sampling injects a failure into a copy of the
 * simulation, and the outages that follow on one path form an episode, even if further failures are injected.
 */
import { NONE } from "../../kernel/none.ts";
import { withBlockingCorrection } from "../../statistics/blocking.ts";
import type { ImportanceSampledEpisodes } from "../../statistics/periods.ts";
import { DURATION_RELATIVE_TOLERANCE } from "./exceedances.ts";
import { NumberList } from "./number-list.ts";
import type { SimulatedOutageStore } from "./outage-log.ts";

/**
 * Returns weighted downtimes in seconds (duration * importance-sampling weight). There is one entry for each
 * outage on the nominal path, and one for the sum of each branch's outages.
 */
export function weightedOutageDowntimes(outages: SimulatedOutageStore): Float64Array {
  const downtimes = new NumberList();
  const duration = outages.durations.values();
  const weight = outages.weights.values();
  eachOutage(outages, (outage, indexByBranch, branch) => {
    const index = branch === NONE ? undefined : indexByBranch.get(branch);
    const downtime = weight[outage] * duration[outage];
    if (index !== undefined) downtimes.addTo(index, downtime);
    else {
      if (branch !== NONE) indexByBranch.set(branch, downtimes.length);
      downtimes.push(downtime);
    }
  });
  return downtimes.values();
}

/**
 * A function that adds an outage of `duration` to the running total `amount`, such as the downtime of a year,
 * and returns the new total. The total starts at 0.
 */
export type OutageReducer = (amount: number, duration: number) => number;

/**
 * The `OutageReducer` that sums downtime. It is the only one for which `forEachPeriodSliceOfOutage` divides
 * an outage among the periods that the outage spans.
 */
export const sumDowntimeReducer: OutageReducer = (downtime, duration) => downtime + duration;

/**
 * Returns an `OutageReducer` for an SLO's limits, which are in seconds. An outage longer than `longest` makes
 * the total Infinity. Any other outage adds its duration to the total only if the SLO has a `downtime` limit.
 * The size of that limit does not matter here.
 */
export function reducerForOutageLimits(longest: number, downtime?: number): OutageReducer {
  const limit = longest * (1 + DURATION_RELATIVE_TOLERANCE);
  return (amount, duration) =>
    duration > limit ? Infinity : amount + (downtime === undefined ? 0 : duration);
}

/**
 * Calls `visit` for each slice of an outage, with the index of the period that contains the slice. Periods
 * last `span` seconds. If `combine` is `sumDowntimeReducer`, the outage is split at period boundaries.
 * Otherwise, the whole outage belongs to the period in which it starts.
 */
export function forEachPeriodSliceOfOutage(
  start: number,
  duration: number,
  span: number,
  combine: OutageReducer,
  visit: (period: number, start: number, duration: number) => void,
): void {
  let [period, from, left] = [Math.floor(start / span), start, duration];
  for (; combine === sumDowntimeReducer && from + left > (period + 1) * span * (1 + ROUNDING); period++) {
    const end = (period + 1) * span;
    visit(period, from, end - from);
    [from, left] = [end, left - (end - from)];
  }
  visit(period, from, left);
}

/**
 * A relative tolerance for rounding errors. Without it, an outage that is censored at the end of a period
 * could appear to extend into the next period.
 */
const ROUNDING = 1e-12;

/**
 * The time after an episode's last outage during which no new episode can start, as a multiple of the mean
 * gap between an episode's outages. The value is a compromise between 1 gap for a single point of failure and
 * 2 gaps for a k-of-n group. For such a group, one gap passes until the episode's last repair, and another
 * passes until the second failure of the next episode.
 */
const TAIL_GAPS = 1.5;

/** The state of an episode up to and including one of its outages. Times are in seconds. */
interface EpisodeSoFar {
  readonly amount: number;
  readonly period: number;
  readonly start: number;
  readonly end: number;
}

/**
 * Returns the weighted totals of the episodes in branches. `combine` accumulates the outages of each chain
 * within a period of `span` seconds. `periods` is the observed time of all stored replications, divided by
 * `span`. A path's weight changes between outages, so each outage adds up to two entries: the total after it,
 * and the total before it with the opposite weight. For example, an outage of weight w that raises the
 * downtime from 10 s to 30 s adds 30 s with weight w and 10 s with weight -w. These sum to 20 s * w, the
 * outage's own weighted duration.
 */
export function episodeTotalsOfBranches(
  outages: SimulatedOutageStore,
  combine: OutageReducer,
  { span, periods }: { readonly span: number; readonly periods: number },
): ImportanceSampledEpisodes {
  const [amounts, weights, replicationOf, lengths] = Array.from({ length: 4 }, () => new NumberList());
  const add = ({ amount, start, end }: EpisodeSoFar, weight: number, replication: number): void => {
    if (amount === 0) return;
    amounts.push(amount);
    weights.push(weight);
    replicationOf.push(replication);
    lengths.push(end - start);
  };
  const [starts, durations, weightOf, replications, branches, previous] = [
    outages.starts,
    outages.durations,
    outages.weights,
    outages.replicationIndexes,
    outages.branches,
    outages.previous,
  ].map((column) => column.values());
  const soFar = new Map<number, EpisodeSoFar>();
  let [links, gaps, chains] = [0, 0, 0];
  for (let outage = 0; outage < starts.length; outage++) {
    if (replications[outage] !== replications[outage - 1]) soFar.clear();
    if (branches[outage] === NONE) continue;
    const weight = weightOf[outage];
    forEachPeriodSliceOfOutage(
      starts[outage],
      durations[outage],
      span,
      combine,
      (period, start, duration) => {
        const last = soFar.get(previous[outage]);
        const before = last?.period === period ? last : { amount: 0, period, start, end: start };
        const amount = combine(before.amount, duration);
        const after = { amount, period, start: before.start, end: start + duration };
        soFar.set(outage, after);
        add(after, weight, replications[outage]);
        add(before, -weight, replications[outage]);
        if (before === last) links += weight;
        else chains += weight;
        gaps += weight * (start - before.end);
      },
    );
  }
  // `tail` is the time after an episode during which no new episode can start. It is capped at (mean number
  // of outages after an episode's first one) * (mean time between episodes). If episodes seldom have a second
  // outage, `tail` is thus short, however long the gaps between outages are.
  const tail = links === 0 ? 0 : Math.min((TAIL_GAPS * gaps) / links, (span * links * periods) / chains ** 2);
  const episodes = {
    amounts: amounts.values(),
    weights: weights.values(),
    replicationOf: replicationOf.values(),
  };
  if (!outages.blocksEpisodes) return episodes;
  return withBlockingCorrection(
    episodes,
    lengths.values().map((length) => length / span),
    tail / span,
    periods,
  );
}

/**
 * Calls `visit` for each outage in order, with the number of its branch (a copy of the simulation with an
 * extra failure injected). `visit` can keep one value per branch in the map `byBranch`, which starts empty in
 * each replication.
 */
function eachOutage(
  { branches, replicationIndexes }: SimulatedOutageStore,
  visit: (outage: number, byBranch: Map<number, number>, branch: number) => void,
): void {
  const branch = branches.values();
  const replication = replicationIndexes.values();
  let byBranch = new Map<number, number>();
  for (let outage = 0; outage < branch.length; outage++) {
    if (byBranch.size > 0 && replication[outage] !== replication[outage - 1]) byBranch = new Map();
    visit(outage, byBranch, branch[outage]);
  }
}
