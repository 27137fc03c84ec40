/** Describes the lifetimes that have a memory, and what renews them. */
import { type Distribution, FIXED, isExponential, isNever, mean } from "../../kernel/distributions.ts";
import type { FailureProcess } from "../failures.ts";
import type { Model } from "../model.ts";
import { isRolledOut } from "./rollouts.ts";

/** The fields that decide the cycle of a failure process or common cause. */
export type RenewalCycle = Pick<FailureProcess, "lifetime" | "aged"> &
  Partial<Pick<FailureProcess, "repair" | "noticed" | "tested">>;

/** Returns whether the time to the next failure depends on the age. */
export function hasMemory({ lifetime, aged }: RenewalCycle): boolean {
  return mean(lifetime) < Infinity && (!isExponential(lifetime) || aged !== undefined);
}

/** Returns whether failures come at a fixed age, so that components that began together fail together. */
export function isPeriodic({ lifetime, aged }: RenewalCycle): boolean {
  return lifetime.kind === FIXED && !isNever(lifetime) && aged === undefined;
}

export function meanLifetimeOf({ lifetime, aged }: RenewalCycle): number {
  return mean(lifetime) + (aged === undefined ? 0 : mean(aged));
}

/** Returns the rough mean time from a failure until the next lifetime begins, in seconds. */
export function meanDowntimeOf({ repair, noticed, tested = Infinity }: RenewalCycle): number {
  const meanOf = (duration: Distribution | undefined): number => (duration ? mean(duration) : Infinity);
  const finite = (seconds: number): number => (seconds < Infinity ? seconds : 0);
  return finite(Math.min(meanOf(noticed), tested / 2)) + finite(meanOf(repair));
}

export function meanCycleOf(cycle: RenewalCycle): number {
  return meanLifetimeOf(cycle) + meanDowntimeOf(cycle);
}

/** A change that renews a lifetime when its rollout reaches `position` in `stage`, or else when it ends. */
export interface ScheduledRenewal {
  readonly change: number;
  readonly stage?: number;
  readonly position?: number;
}

export function scheduledRenewalsOf({ changes }: Model, process: FailureProcess): ScheduledRenewal[] {
  const { renewed, owner, subject } = process;
  if (renewed === undefined) return [];
  return changes.flatMap((spec, change): ScheduledRenewal[] => {
    if (!isRolledOut(spec) || (typeof renewed === "number" && renewed !== change)) return [];
    const stage = spec.stages.findIndex(({ kind, subjects }) => kind === owner && subjects.includes(subject));
    if (stage < 0) return typeof renewed === "number" ? [{ change }] : [];
    // Work that takes no time does not restart a domain.
    if (typeof renewed === "string" && owner === "domain" && spec.stages[stage].work === undefined) return [];
    return [{ change, stage, position: spec.stages[stage].subjects.indexOf(subject) }];
  });
}

/** Returns whether the end of a failure restarts its component, which renews the other lifetimes. */
export function restartsOwner({ owner, effect = "down", resetBy }: FailureProcess): boolean {
  return owner === "instance" ? resetBy !== undefined : effect === "down";
}
