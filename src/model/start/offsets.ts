/**
 * Decides which schedules follow the calendar offset, a random time by which a settled replication is ahead
 * of the first year. A change with `first` never does. A change that collides with one follows only in steps
 * that keep those collisions.
 */
import { sum } from "../../statistics/sum.ts";
import type { PlannedChange } from "../changes.ts";
import type { Model } from "../model.ts";
import { isRolledOut } from "./rollouts.ts";

/** Intervals count as unrelated if it takes more than this many of one to reach a multiple of the other. */
const MULTIPLES_MAX = 1000;
const ROUNDING = 1e-9;

/**
 * Returns, for each change, the multiple to which its offset is rounded down, in seconds. It is 0 for any
 * offset, and Infinity for none.
 */
export function offsetStepsOf({ changes }: Model): number[] {
  return changes.map((change) => {
    if (change.isDated || !isRolledOut(change)) return Infinity;
    const dated = datedChangesCollidingWith(changes, change).map(({ every }) => every);
    if (dated.length === 0) return 0;
    const step = dated.reduce((common, every) => common * multiplesUntilCommon(common, every));
    return multiplesUntilCommon(step, change.every) === 1 ? Infinity : step;
  });
}

/** Returns the changes with `first` to which a chain of multiples and divisors ties `change`. */
export function datedChangesCollidingWith(
  changes: readonly PlannedChange[],
  change: PlannedChange,
): PlannedChange[] {
  const tied = new Set([change]);
  for (const { every } of tied)
    for (const other of changes.filter(isRolledOut))
      if (isMultiple(every, other.every) || isMultiple(other.every, every)) tied.add(other);
  return [...tied].filter(({ isDated }) => isDated);
}

function isMultiple(longer: number, shorter: number): boolean {
  const ratio = longer / shorter;
  return ratio > 0.5 && Math.abs(ratio - Math.round(ratio)) < ROUNDING;
}

/** Returns the least number of times `step` that is a multiple of `interval`, or Infinity. */
function multiplesUntilCommon(step: number, interval: number): number {
  for (let count = 1; count <= MULTIPLES_MAX; count++) if (isMultiple(count * step, interval)) return count;
  return Infinity;
}

/** Returns, for each change, the mean number of rollouts that are due in the observed time. */
export function expectedRolloutsOf(model: Model): number[] {
  const { changes, warmUp, horizon } = model;
  const steps = offsetStepsOf(model);
  return changes.map((change, index) => {
    if (!isRolledOut(change)) return 0;
    const { first, every } = change;
    const dueBefore = (time: number, from: number): number => Math.max(0, Math.ceil((time - from) / every));
    const countFrom = (from: number): number => dueBefore(horizon, from) - dueBefore(warmUp, from);
    if (steps[index] === Infinity || model.start.state === "new") return countFrom(first);
    const positions = steps[index] === 0 ? Infinity : multiplesUntilCommon(steps[index], every);
    if (positions === Infinity) return (horizon - warmUp) / every;
    const counts = Array.from({ length: positions }, (_, i) => countFrom((first + i * steps[index]) % every));
    return sum(counts) / positions;
  });
}
