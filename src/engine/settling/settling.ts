/** Decides for how long the placements of a model age before its default warm-up. */

import { mean } from "../../kernel/distributions.ts";
import { isRebalanced } from "../../model/clusters.ts";
import { DAY, WEEK } from "../../model/hours.ts";
import { hasRandomFaults } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { withSettling } from "../../model/start/start.ts";
import { YEAR } from "../../text/units.ts";
import { PlacementExposureScorer } from "../rare-events/evidence/placement-exposure.ts";
import { DriftProbe } from "./drift-probe.ts";

/** The limits on the time for which failures need to settle a placement, in years. They are assumptions. */
const SETTLING_YEARS = { least: 10, most: 40 };
/** Two members that start apart reach 98 % of their long-run chance to meet after this many moves each. */
const FAILURES_PER_HOST = 2;
/** If planned work alone causes this share of each rise, the placements settle as fast as that work goes. */
const PLANNED_SHARE_MIN = 0.8;
/** A short horizon with very frequent events settles for at most the longer of these times. */
const SETTLING_MAX = { horizons: 10, intervals: 2000 };
/** A path of the probe lasts at most this long, and at most this share of the settling time. */
const PROBED_MAX = { seconds: 2 * YEAR, share: 0.2 };

/** The times after which a rebalancer may have mixed a placement, in seconds. */
const MIXING_TIMES = [4 * WEEK, 26 * WEEK, 2 * YEAR];

const settled = new WeakMap<Model, Model>();

/** Returns the model that the replications of `model` simulate. It is computed once, and cached. */
export function withSettledPlacements(model: Model): Model {
  if (!model.start.mayDrift) return model;
  if (!settled.has(model)) adoptSettling(model, settlingTimeOf(model));
  return settled.get(model) as Model;
}

/** Returns the time for which the placements of `model` age, in seconds. It is 0 if they do not drift. */
export function settlingOf(model: Model): number {
  return withSettledPlacements(model).start.settling ?? 0;
}

/** Fills the cache of `withSettledPlacements` with the time that another thread has found. */
export function adoptSettling(model: Model, seconds: number): void {
  if (!settled.has(model)) settled.set(model, withSettling(model, seconds));
}

/** Like `adoptSettling`, for the time in a stored result. One that no probe can have found is ignored. */
export function adoptStoredSettling(model: Model, seconds: number): void {
  if (seconds >= 0 && seconds <= SETTLING_YEARS.most * YEAR) adoptSettling(model, seconds);
}

/** Returns the settling time of `model`. Unless it is cached, it comes from `find`, on another thread. */
export async function prefetchSettling(model: Model, find: () => Promise<number>): Promise<number> {
  if (model.start.mayDrift && !settled.has(model)) adoptSettling(model, await find());
  return settlingOf(model);
}

function settlingTimeOf(model: Model): number {
  if (!hasRandomFaults(model) && model.changes.length === 0) return 0;
  const seconds = timeForFailures(model);
  const probed = DAY * Math.ceil(Math.min(PROBED_MAX.seconds, PROBED_MAX.share * seconds) / DAY);
  const probe = new DriftProbe(model, probed);
  const rises = probe.risesWithin(seconds);
  if (rises.length === 0) return 0;
  const mixing = model.clusters.some(isRebalanced) ? mixingTimeOf(probe, probed) : undefined;
  if (mixing !== undefined) return mixing;
  if (model.changes.length === 0) return seconds;
  const planned = probe.meansAfterPlannedWork();
  const isPlanned = rises.every(
    ({ score, initial, aged }) => planned[score] - initial >= PLANNED_SHARE_MIN * (aged - initial),
  );
  return isPlanned ? probed : seconds;
}

/** Returns the time, of at most `most` seconds, in which load balancing moves all that drifts, if it does. */
function mixingTimeOf(probe: DriftProbe, most: number): number | undefined {
  for (const seconds of MIXING_TIMES.filter((each) => each <= most)) {
    const mixed = probe.mixedWithin(seconds);
    if (mixed.length === 0) return undefined;
    if (probe.rises(mixed).length === 0) return seconds;
  }
  return undefined;
}

/** Returns the time in which failures settle a placement, in seconds. It is a whole number of days. */
function timeForFailures(model: Model): number {
  const rate = new PlacementExposureScorer(model).leastHostFailureRate();
  const needed = Math.ceil(FAILURES_PER_HOST / (YEAR * rate));
  const years = Math.max(SETTLING_YEARS.least, Math.min(SETTLING_YEARS.most, needed));
  const intervals = [
    ...model.processes.map(({ lifetime }) => mean(lifetime)),
    ...model.changes.map(({ every }) => every),
  ];
  const shortest = intervals.reduce((least, each) => Math.min(least, each), Infinity);
  const most = Math.max(SETTLING_MAX.horizons * model.horizon, SETTLING_MAX.intervals * shortest);
  return Math.min(YEAR * years, DAY * Math.ceil(most / DAY));
}
