/** Finds the recurring changes whose work cannot fit into their interval. */

import { inverseTransformValue } from "../kernel/distributions.ts";
import type { PlannedChange, RolloutStage } from "../model/changes.ts";
import { nextTimeWithinHours } from "../model/hours.ts";
import type { Model } from "../model/model.ts";
import { lanesOf } from "../model/structure/lanes.ts";
import type { ScenarioFinding } from "./warning.ts";

/** Every update counts as short as this quantile, so that the result is a lower bound in practice. */
const QUICK_UPDATE = 0.1;
/** A rollout can begin in the window in which the last one ended, so several are averaged. */
const ROLLOUTS = 10;
/** A change may be this much later than its interval without a warning. */
export const LATE_SHARE_MAX = 0.05;

export function unkeptIntervalFindings(model: Model): ScenarioFinding[] {
  return model.changes.flatMap((change): ScenarioFinding | [] => {
    const shortest = change.every < Infinity ? shortestIntervalOf(model, change) : 0;
    if (!(shortest > (1 + LATE_SHARE_MAX) * change.every && shortest < Infinity)) return [];
    return {
      code: "rollouts-wait",
      parts: [change.name],
      figures: { interval_s: change.every, shortest_s: shortest },
      path: ["changes", change.name, "every"],
    };
  });
}

/** Returns the mean time between rollouts that follow each other at once, with no drain, boot or failure. */
function shortestIntervalOf(model: Model, change: PlannedChange): number {
  const { hours, stages, atOnce, pause } = change;
  const lanesOfStages = stages.map((stage) => lanesOf(model, stage));
  const endOf = (lane: RolloutStage, start: number): number => {
    const work = workOf(model, change, lane);
    let end = start;
    for (let done = 0; done < lane.subjects.length && work > 0; done += atOnce)
      end = nextTimeWithinHours(hours, end) + work;
    return end;
  };
  let time = 0;
  let firstEnd = 0;
  for (let rollout = 0; rollout <= ROLLOUTS; rollout++) {
    for (const [i, lanes] of lanesOfStages.entries()) {
      const start = i > 0 ? time + pause : time;
      time = Math.max(...lanes.map((lane) => endOf(lane, start)));
    }
    if (rollout === 0) firstEnd = time;
  }
  return (time - firstEnd) / ROLLOUTS;
}

/** Returns the time that one update takes, or 0 where the change does not determine it. */
function workOf(model: Model, { takes }: PlannedChange, { kind, subjects: [first] }: RolloutStage): number {
  const { hosts, clusters, groups, instances } = model;
  if (first === undefined || (kind === "instance" && groups[instances[first].group].workload)) return 0;
  const work = takes ?? (kind === "host" ? clusters[hosts[first].cluster].maintenance.work : undefined);
  return work === undefined ? 0 : inverseTransformValue(work, QUICK_UPDATE);
}
