/** Lists the timed failures that importance sampling cannot force, with their expected numbers. */

import { cumulativeHazard, type Distribution, isNever, mean } from "../../../../kernel/distributions.ts";
import { cumulativeProbability } from "../../../../kernel/hazard.ts";
import type { FailureProcess } from "../../../../model/failures.ts";
import type { Model } from "../../../../model/model.ts";
import { hasMemory, isPeriodic, meanLifetimeOf } from "../../../../model/start/lifetimes.ts";
import { groupByKey } from "../../../../text/format/grouped.ts";
import {
  forcibleFailureClasses,
  hostClassLabels,
  maskNumbersInName,
  SEPARATE_CLASS_RATE_RATIO,
} from "./source-classes.ts";

/** Similar failure modes or common causes that occur only at their natural rate. */
export interface UnforcedFailureClass {
  /** The root cause, as reports name it. */
  readonly name: string;
  /** The failure sources in this class, as indices defined by `FailureSourceNumbers`. */
  readonly members: readonly number[];
  /** The expected number of failures of all members per replication. */
  readonly failures: number;
  /** The mean duration of one failure, in seconds. */
  readonly lasts: number;
}

/** Returns whether a class is so frequent that its failures count as scheduled outages. */
export function isScheduledClass({ failures }: UnforcedFailureClass): boolean {
  return failures >= 1;
}

/** The number of steps in which the two stages of software aging are convolved. */
const STEPS = 100;

const known = new WeakMap<Model, readonly UnforcedFailureClass[]>();

/**
 * Returns the classes of timed failures that importance sampling cannot force in `model`. They are computed
 * once per model and cached.
 */
export function unforcedFailureClasses(model: Model): readonly UnforcedFailureClass[] {
  const classes = known.get(model) ?? classify(model);
  known.set(model, classes);
  return classes;
}

/**
 * Returns the failure processes of `model`, followed by its common causes converted to the same type. The
 * indices match `FailureSourceNumbers`.
 */
export function timedFailureProcesses({ processes, commonCauses }: Model): FailureProcess[] {
  const shared = commonCauses.map(({ name, cause, interval, jointFailure, processes: [first] }) => ({
    ...processes[first],
    ...{ name, cause, lifetime: interval, age: undefined, aged: undefined, renewed: undefined },
    repair: jointFailure?.repair ?? processes[first].repair,
  }));
  return [...processes, ...shared];
}

function classify(model: Model): UnforcedFailureClass[] {
  const { causes, horizon } = model;
  const forced = new Set(forcibleFailureClasses(model).flatMap(({ members }) => members));
  const kinds = hostClassLabels(model);
  const sources = timedFailureProcesses(model).flatMap((process, source) => {
    const { name, owner, subject, cause, lifetime } = process;
    if (forced.has(source) || isNever(lifetime)) return [];
    // A failure with a fixed lifetime is random only if its age is, and some replications lack it.
    if (isPeriodic(process) && (model.start.state === "new" || mean(lifetime) < horizon)) return [];
    const failures = expectedFailures(model, process);
    const lasts = meanDurationOf(process, horizon);
    const kind = owner === "host" ? `${kinds[subject]} ${cause}` : maskNumbersInName(name);
    return failures > 0 ? { source, kind, name: causes[cause], failures, lasts } : [];
  });
  return groupByKey(sources, ({ kind }) => kind).flatMap(([, alike]) => {
    const most = alike.reduce((highest, { failures }) => Math.max(highest, failures), 0);
    return groupByKey(alike, ({ failures }) => SEPARATE_CLASS_RATE_RATIO * failures < most).map(
      ([, members]) => ({
        name: members[0].name,
        members: members.map(({ source }) => source),
        failures: members.reduce((sum, { failures }) => sum + failures, 0),
        lasts: members[0].lasts,
      }),
    );
  });
}

/** Returns the mean time from a failure to the end of its repair, in seconds, but at most `horizon`. */
export function meanDurationOf(
  { repair, resetBy, noticed, tested = 0 }: FailureProcess,
  horizon: number,
): number {
  const repairs = resetBy === undefined ? mean(repair) : 0;
  return Math.min(horizon, repairs + tested / 2 + (noticed ? mean(noticed) : 0));
}

/** Returns the approximate number of failures of `process` in a replication. */
export function expectedFailures(model: Model, process: FailureProcess): number {
  const { lifetime, aged, age } = process;
  if (age !== undefined) return cumulativeHazard(lifetime, age, age + model.horizon);
  if (isStationary(model, process)) return model.horizon / meanLifetimeOf(process);
  const period = agingSpan(model, process);
  const first = chanceOfFailingBy(process, period);
  // Each further failure is at most as likely as the first, so the geometric series `first / (1 - first)`
  // estimates the failures per period. The estimate is capped at `max(1, longRun)`, where `longRun` is the
  // count that the mean lifetime implies.
  const longRun = period / (mean(lifetime) + (aged === undefined ? 0 : mean(aged)));
  return (model.horizon / period) * Math.min(first / (1 - first), Math.max(1, longRun));
}

/** Returns the chance that `process` fails within `time` of a renewal. */
export function chanceOfFailingBy({ lifetime, aged }: FailureProcess, time: number): number {
  return aged === undefined ? cumulativeProbability(lifetime, time) : chanceOfBoth(lifetime, aged, time);
}

/** Returns whether `process` begins at an equilibrium age, and so always fails at its long-run rate. */
export function isStationary(model: Model, process: FailureProcess): boolean {
  const isSettled = model.start.state === "settled" && process.age === undefined;
  return isSettled && hasMemory(process) && renewalPeriod(model, process) === Infinity;
}

/** Returns the time after a renewal for which `process` is observed, unless it is stationary. */
export function agingSpan(model: Model, process: FailureProcess): number {
  const period = renewalPeriod(model, process);
  return model.start.state === "settled" && period < Infinity ? period : Math.min(model.horizon, period);
}

/** Returns the shortest interval of the planned changes that renew the lifetime of `process`. */
function renewalPeriod({ changes }: Model, { renewed, owner, subject }: FailureProcess): number {
  if (renewed === undefined) return Infinity;
  const renewing = changes.filter(({ stages }, change) =>
    typeof renewed === "number"
      ? change === renewed
      : stages.some(({ kind, subjects }) => kind === owner && subjects.includes(subject)),
  );
  return Math.min(...renewing.map(({ every }) => every));
}

/** Returns the chance that the sum of two durations is at most `limit`. */
function chanceOfBoth(first: Distribution, second: Distribution, limit: number): number {
  let [sum, before] = [0, 0];
  for (let step = 1; step <= STEPS; step++) {
    const upTo = cumulativeProbability(first, (limit * step) / STEPS);
    sum += (upTo - before) * cumulativeProbability(second, limit * (1 - (step - 0.5) / STEPS));
    before = upTo;
  }
  return Math.min(1, sum);
}
