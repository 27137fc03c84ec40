/**
 * Chooses the default warm-up of a model. Unless a crew is busy, it depends only on durations, so designs
 * that differ only in failure rates have the same one.
 */

import {
  type Distribution,
  empirical,
  exponential,
  FIXED,
  fixed,
  isNever,
  mean,
  uniform,
} from "../../kernel/distributions.ts";
import { entryIn } from "../../kernel/entry-in.ts";
import { sumBy } from "../../statistics/sum.ts";
import type { FailureProcess } from "../failures.ts";
import { DAY, WEEK } from "../hours.ts";
import type { Model } from "../model.ts";
import { ComponentNumbering } from "../parts.ts";
import { nodesReachedFrom } from "../structure/graph/reach.ts";
import { hasMemory, scheduledRenewalsOf } from "./lifetimes.ts";
import { processesWithoutLongRun } from "./no-long-run.ts";
import { busyQueuesOf } from "./queues.ts";
import { hasEarlierRollouts, timeIntoRollout } from "./rollouts.ts";
import type { HeavyTail, ReplicationStart } from "./start.ts";
import { DurationTail } from "./tails.ts";

const WARM_UP_MAX = 5 * 365 * DAY;
/** A smaller omitted share could not widen an interval noticeably. */
const HEAVY_TAIL_SHARE_MIN = 0.005;

/** The durations that follow each other from an initiating event until its harm has ended. */
type Aftermath = readonly (Distribution | undefined)[];

/** An event that can begin in the warm-up, with the components that it takes down. */
interface EarlierEvent {
  readonly name: string;
  readonly parts: readonly number[];
  readonly aftermath: Aftermath;
  readonly isQueue?: true;
}

/** Returns the default warm-up of a settled model. */
export function defaultWarmUpOf(model: Model): Omit<ReplicationStart, "state"> {
  const times = new SettlingTimes(model);
  const events = earlierEventsOf(model, times).map((each) => ({ ...each, needs: times.of(each.aftermath) }));
  const needs = events.reduce((most, each) => Math.max(most, each.needs), 0);
  const tooSlow = events.filter((each) => each.needs > WARM_UP_MAX);
  const slowest = tooSlow.find((each) => each.needs === needs);
  if (slowest !== undefined) {
    const missing = tooSlow.reduce((most, each) => Math.max(most, times.missingShareOf(each.aftermath)), 0);
    const parts = [...new Set(tooSlow.flatMap((each) => each.parts))];
    const hasQueue = tooSlow.some(({ isQueue }) => isQueue);
    return { warmUp: WARM_UP_MAX, unsettled: { name: slowest.name, needs, missing, parts, hasQueue } };
  }
  // CPU demand is computed one day at a time.
  const unit = model.instances.length > 0 || model.horizon >= WEEK ? DAY : 1;
  const warmUp = unit * Math.ceil(needs / unit);
  const tails = heavyTailsOf(model, times, warmUp);
  return { warmUp, ...(tails.length > 0 && { tails }) };
}

function heavyTailsOf({ processes }: Model, times: SettlingTimes, warmUp: number): HeavyTail[] {
  const tails = new Map<number, number>();
  for (const { cause, lifetime, repair } of processes) {
    const missing = isNever(lifetime) ? 0 : times.tailOf(repair).missingAfter(warmUp);
    if (missing > (tails.get(cause) ?? HEAVY_TAIL_SHARE_MIN)) tails.set(cause, missing);
  }
  return Array.from(tails, ([cause, missing]) => ({ cause, missing }));
}

function earlierEventsOf(model: Model, times: SettlingTimes): EarlierEvent[] {
  const { processes, causes, changes, commonCauses } = model;
  const numbering = new ComponentNumbering(model);
  const transient = processesWithoutLongRun(model);
  const ownersOf = (indices: Iterable<number>): number[] =>
    Array.from(new Set(indices), (index) => numbering.ownerOf(processes[index]));
  const failuresOf = (indices: readonly number[], before: Aftermath = []): EarlierEvent[] =>
    indices
      .filter((index) => !transient.has(index))
      .map((index) => ({
        name: causes[processes[index].cause],
        parts: ownersOf([index]),
        aftermath: [...before, ...times.aftermathOf(processes[index])],
      }));
  const rollouts = changes.map((change) =>
    hasEarlierRollouts(change) ? fixed(timeIntoRollout(model, change)) : undefined,
  );
  const isSpontaneous = ({ lifetime, atStart }: FailureProcess): boolean =>
    !isNever(lifetime) || atStart !== undefined;
  return [
    ...failuresOf([...processes.keys()].filter((index) => isSpontaneous(processes[index]))),
    ...commonCauses.flatMap(({ processes: victims, spread, jointFailure }) =>
      failuresOf(victims, [spread, jointFailure?.noticed, jointFailure?.repair]),
    ),
    ...changes.flatMap(({ name, every, takes, stages }, change) => {
      const parts = stages.flatMap(({ kind, subjects }) =>
        subjects.map((index) => numbering.of({ kind, index })),
      );
      if (rollouts[change] === undefined) return [];
      const interval = mayRenewDependents(model, parts) ? fixed(every) : undefined;
      return { name, parts, aftermath: [rollouts[change], isRandom(takes) ? takes : undefined, interval] };
    }),
    ...model.badChanges.flatMap(({ name, change, processes: victims, dormant, after, noticed, rollback }) => {
      const aftermath = [rollouts[change], dormant, after, noticed, rollback];
      return rollouts[change] ? { name, parts: ownersOf(victims), aftermath } : [];
    }),
    ...model.operatorErrors.flatMap(({ change, after, processes: victims }) =>
      rollouts[change] ? failuresOf(victims.slice(0, 1), [rollouts[change], after]) : [],
    ),
    ...busyQueuesOf(model).map(
      ({ name, parts, relaxation }): EarlierEvent => ({
        name,
        parts,
        aftermath: [exponential(relaxation)],
        isQueue: true,
      }),
    ),
    ...model.traces
      .filter(({ block, durations }) => block < Infinity && durations.length > 0)
      .map(({ name, processes: victims, durations }) => ({
        name,
        parts: ownersOf(victims),
        aftermath: [empirical([...durations])],
      })),
  ];
}

/**
 * Returns whether work on `parts` can restart another component that has a lifetime with memory, such as a
 * guest that cannot migrate. Only a simulated rollout gives that component its long-run age.
 */
function mayRenewDependents(model: Model, parts: readonly number[]): boolean {
  const numbering = new ComponentNumbering(model);
  const aging = model.processes.filter(
    (process) =>
      process.renewed === "restart" && hasMemory(process) && scheduledRenewalsOf(model, process).length === 0,
  );
  if (aging.length === 0) return false;
  const reached = nodesReachedFrom(model, parts);
  return aging.some((process) => reached.has(numbering.ownerOf(process)));
}

function isRandom(duration: Distribution | undefined): boolean {
  return duration !== undefined && duration.kind !== FIXED;
}

/** Tells how long before time 0 an event can begin, and still do noticeable harm after it. */
export class SettlingTimes {
  private readonly observed: number;
  private readonly tails = new Map<Distribution, DurationTail>();
  private readonly waitsForTests = new Map<number, Distribution>();
  /** The slowest response or recovery in the model, which any event may need. */
  private readonly recovery: Distribution;

  constructor(model: Model) {
    const { horizon, crews, clusters, groups, stores, quorums, data, domains } = model;
    this.observed = horizon;
    const durations = distributionsIn([crews, clusters, groups, stores, quorums, data, domains]);
    if (crews.some(({ hours, onCall }) => hours !== undefined && onCall === undefined))
      durations.push(uniform(0, WEEK));
    this.recovery = durations.reduce(
      (slowest, each) => (this.tailOf(each).needs > this.tailOf(slowest).needs ? each : slowest),
      fixed(0),
    );
  }

  /** Returns the time in seconds for an event with this `aftermath`. */
  of(aftermath: Aftermath): number {
    return sumBy(this.tailsOf(aftermath), ({ needs }) => needs);
  }

  aftermathOf({ warning, atStart, noticed, tested, repair }: FailureProcess): Aftermath {
    return [warning?.ahead, atStart?.after, tested ? this.waitForTest(tested, noticed) : noticed, repair];
  }

  /** Divides the longest warm-up among the durations, and adds up what each of them then lacks. */
  missingShareOf(aftermath: Aftermath): number {
    const scale = WARM_UP_MAX / this.of(aftermath);
    const missing = sumBy(this.tailsOf(aftermath), (tail) => tail.missingAfter(scale * tail.needs));
    return Math.min(1, missing);
  }

  private tailsOf(aftermath: Aftermath): DurationTail[] {
    return [...aftermath, this.recovery].flatMap((duration) => (duration ? this.tailOf(duration) : []));
  }

  private waitForTest(tested: number, noticed: Distribution | undefined): Distribution {
    const wait = entryIn(this.waitsForTests, tested, () => uniform(0, tested));
    const isSooner = noticed && mean(noticed) < Infinity && this.tailOf(noticed).needs < tested;
    return isSooner ? noticed : wait;
  }

  tailOf(duration: Distribution): DurationTail {
    return entryIn(this.tails, duration, () => new DurationTail(duration, this.observed));
  }
}

/** Returns every distribution within `value`, so that a duration that is added to the model counts too. */
function distributionsIn(value: unknown): Distribution[] {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return [];
  if ("table" in value && "parts" in value) return [value as Distribution];
  return Object.values(value).flatMap(distributionsIn);
}
