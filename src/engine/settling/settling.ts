/**
 * Decides for how long the placements of a model age before its default warm-up. They reach their stated age,
 * unless a part of that time cannot matter.
 */

import { mean } from "../../kernel/distributions.ts";
import { entryIn } from "../../kernel/entry-in.ts";
import { isRebalanced } from "../../model/clusters.ts";
import { DAY, WEEK } from "../../model/hours.ts";
import { hasRandomFaults } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { withSettling } from "../../model/start/start.ts";
import { YEAR } from "../../text/units.ts";
import { HostFailures } from "../rare-events/evidence/host-failures.ts";
import { placedGroupsOf } from "../rare-events/evidence/placed-groups.ts";
import { PlacementExposureScorer } from "../rare-events/evidence/placement-exposure.ts";
import { TimedSources } from "../rare-events/evidence/timed-sources.ts";
import { WorstPlacementFinder, type WorstPlacements } from "../rare-events/evidence/worst-placements.ts";
import { DriftSurvey } from "./drift-survey.ts";

/** The limits on the time that the survey covers, in years. It exceeds the age, to reveal a slow drift. */
const COVERED_YEARS = { least: 10, most: 40 };
/** Two members that start apart reach 98 % of their long-run chance to meet after this many moves each. */
const FAILURES_PER_HOST = 2;
/** A placement has forgotten its start once even the rarest event has occurred this often (assumption). */
const EVENTS_TO_FORGET = 2000;
/** A path of the survey lasts at most this long, and at most this share of the time that it covers. */
const SURVEYED_MAX = { seconds: 2 * YEAR, share: 0.2 };
/** A worst placement does not call for aging if it adds less downtime even without restarts (assumption). */
const MATERIAL_SHARE_OF_TIME = 0.01 / YEAR;

/** The times after which a rebalancer may have mixed a placement, in seconds. */
const MIXING_TIMES = [4 * WEEK, 26 * WEEK, 2 * YEAR];

const settled = new WeakMap<Model, Model>();

/** Returns the model that the replications of `model` simulate. It is computed once, and cached. */
export function withSettledPlacements(model: Model): Model {
  if (model.start.placementAge === undefined) return model;
  return entryIn(settled, model, () => withSettling(model, settlingTimeOf(model)));
}

/** Returns the time for which the placements of `model` age, in seconds. It is 0 if they do not drift. */
export function settlingOf(model: Model): number {
  return withSettledPlacements(model).start.settling ?? 0;
}

/** Returns the share of a replication's time that follows the aging of its placement. */
export function shareAfterSettling(model: Model): number {
  const simulated = model.start.warmUp + model.horizon;
  return simulated / (simulated + settlingOf(model));
}

/**
 * Returns what `withSettledPlacements` would, given the time that another thread or a stored run has found.
 */
export function settledFor(model: Model, seconds: number): Model {
  return model.start.placementAge === undefined ? model : withSettling(model, seconds);
}

function settlingTimeOf(model: Model): number {
  const { placementAge = 0, warmUp } = model.start;
  if (!hasRandomFaults(model) && model.changes.length === 0) return 0;
  const toForget = timeToForget(model);
  const full = inWholeDays(Math.min(placementAge - warmUp, toForget));
  const worst = materialPlacementsOf(model);
  const mayMix = model.clusters.some(isRebalanced) && worst.every(({ isFree }) => isFree);
  if (worst.length > 0 && !mayMix) return full;
  const covered = Math.min(toForget, Math.max(placementAge, timeForFailures(model)));
  const surveyed = inWholeDays(Math.min(SURVEYED_MAX.seconds, SURVEYED_MAX.share * covered));
  const survey = new DriftSurvey(model, surveyed);
  if (!survey.risesWithin(covered) && worst.length === 0) return 0;
  const members = worst.flatMap(({ instances }) => instances);
  return (mayMix && mixingTimeOf(survey, Math.min(surveyed, full), members)) || full;
}

function materialPlacementsOf(model: Model): WorstPlacements[] {
  const placed = placedGroupsOf(model);
  const timed = new TimedSources(model);
  const finder = new WorstPlacementFinder(placed, new HostFailures(placed, timed));
  return placed.groups
    .flatMap((group) => finder.of(group))
    .filter(
      ({ failure: { rate, sourceClass }, expected }) =>
        expected * rate * timed.durationOf(sourceClass) > MATERIAL_SHARE_OF_TIME,
    );
}

/**
 * Returns the time, of at most `most` seconds, in which load balancing moves `members` and all else that
 * drifts, if it does.
 */
function mixingTimeOf(survey: DriftSurvey, most: number, members: readonly number[]): number | undefined {
  for (const seconds of MIXING_TIMES.filter((each) => each <= most)) {
    const mixed = survey.mixedWithin(seconds);
    if (mixed.length === 0) return undefined;
    if (new Set(members).isSubsetOf(new Set(mixed)) && !survey.rises(mixed)) return seconds;
  }
  return undefined;
}

/** Returns the time in which failures would bring a placement to its long run, in seconds. */
function timeForFailures(model: Model): number {
  const rate = new PlacementExposureScorer(model).leastHostFailureRate();
  const needed = Math.ceil(FAILURES_PER_HOST / (YEAR * rate));
  return YEAR * Math.max(COVERED_YEARS.least, Math.min(COVERED_YEARS.most, needed));
}

/** Returns the time after which more aging changes nothing, in seconds. Only fast failures make it short. */
function timeToForget({ processes, commonCauses, changes }: Model): number {
  const intervals = [
    ...processes.map(({ lifetime }) => mean(lifetime)),
    ...commonCauses.map(({ interval }) => mean(interval)),
    ...changes.map(({ every }) => every),
  ].filter(Number.isFinite);
  return EVENTS_TO_FORGET * intervals.reduce((most, each) => Math.max(most, each), 0) || Infinity;
}

function inWholeDays(seconds: number): number {
  return DAY * Math.ceil(seconds / DAY);
}
