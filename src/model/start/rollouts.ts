/** Describes the rollouts of a change as far as the start of a replication depends on them. */

import { mean } from "../../kernel/distributions.ts";
import { sumBy } from "../../statistics/sum.ts";
import type { PlannedChange, RolloutStage } from "../changes.ts";
import { shareOfWeek, WEEK } from "../hours.ts";
import type { Model } from "../model.ts";
import { lanesOf } from "../structure/lanes.ts";

/** The assumed time to drain a host, in seconds. */
const DRAIN_SECONDS = 900;

export function isRolledOut({ every, stages }: PlannedChange): boolean {
  return every < Infinity && stages.length > 0;
}

/** Returns whether the schedule of a change continues before time 0. It does unless `first` postpones it. */
export function hasEarlierRollouts(change: PlannedChange): boolean {
  return isRolledOut(change) && change.first < change.every;
}

/**
 * Returns a rough time from the moment when a rollout is due until it has reached `position` in `stage`, in
 * seconds. By default, that is its end.
 */
export function timeIntoRollout(
  model: Model,
  change: PlannedChange,
  stage = change.stages.length - 1,
  position?: number,
): number {
  const { stages, atOnce, pause, hours, every } = change;
  const workOn = (each: RolloutStage, count: number): number =>
    Math.ceil(count / atOnce) * workPerComponent(model, change, each);
  const wholeWorkOn = (each: RolloutStage): number =>
    Math.max(...lanesOf(model, each).map((lane) => workOn(lane, lane.subjects.length)));
  const workUpTo = (subject: number): number => {
    const { kind, subjects } = stages[stage];
    const isAlongside = (other: number): boolean =>
      kind !== "host" || model.hosts[other].cluster === model.hosts[subject].cluster;
    const lane = subjects.filter(isAlongside);
    return workOn({ kind, subjects: lane }, lane.indexOf(subject) + 1);
  };
  const inStage =
    position === undefined ? wholeWorkOn(stages[stage]) : workUpTo(stages[stage].subjects[position]);
  const work = sumBy(stages.slice(0, stage), wholeWorkOn) + inStage;
  const withWindows = hours === undefined ? work : WEEK + work / shareOfWeek(hours);
  return Math.min(withWindows, work + every) + stage * pause;
}

function workPerComponent(model: Model, { takes }: PlannedChange, { kind, subjects }: RolloutStage): number {
  const own = takes === undefined ? 0 : mean(takes);
  if (kind === "instance") return own + mean(model.groups[model.instances[subjects[0]].group].start);
  if (kind !== "host") return own;
  const { maintenance, instances } = model.clusters[model.hosts[subjects[0]].cluster];
  return mean(takes ?? maintenance.work) + (instances.length > 0 ? DRAIN_SECONDS : 0);
}
