/**
 * Numbers the strata, the categories of system state in which importance sampling injects failures
 * separately, because the harm of a failure depends on what else is down. The strata are: nothing failed,
 * maintenance in progress, one failure in progress (one stratum per class of failure), and several failures
 * in progress.
 */
import type { Model } from "../../model/model.ts";
import { recoveryTotalCount } from "../observers/recovery-totals.ts";

/** The stratum in which nothing is failed or in maintenance. */
export const UNDISTURBED = 0;
/** The stratum in which nothing is failed, but a host is being drained or maintained. */
export const IN_MAINTENANCE = 1;
/** The first of the strata in which a failure is in progress. */
export const AFTER_FIRST = 2;
/** All states with at least this many simultaneous failures count as having this many. */
const MAX_FAILURES = 4;
/** The most classes of failure for deep strata, whose statistics grow with the square of that number. */
const DEEP_CLASSES_MAX = 64;

/** The layout of the strata of one model. */
export interface Strata {
  /** The number of failure classes. */
  readonly classes: number;
  /**
   * Whether the strata of several failures also depend on the class of the first. A loss of data can take a
   * chain of rare failures, which would get hardly any branches in a stratum shared with routine ones.
   */
  readonly isDeep?: boolean;
}

/** Returns the strata of `model`, which are deep if it has data, an RTO or an RPO. */
export function strataOf(model: Model, classes: number): Strata {
  return { classes, isDeep: recoveryTotalCount(model) > 0 && classes <= DEEP_CLASSES_MAX };
}

export function stratumCount(strata: Strata): number {
  return stratumAfter(MAX_FAILURES, strata.classes - 1, strata) + 1;
}

/**
 * Converts a stratum from the layout `from` to the layout `to` of another model. `classIndices` gives each
 * class's index in that model, or -1 if it is missing. Returns undefined if that model lacks the stratum.
 */
export function translateStratum(
  stratum: number,
  classIndices: readonly number[],
  from: Strata,
  to: Strata,
): number | undefined {
  if (stratum < AFTER_FIRST) return stratum;
  const isSeveral = stratum >= AFTER_FIRST + from.classes;
  if (isSeveral && !from.isDeep !== !to.isDeep) return undefined;
  if (isSeveral && !from.isDeep) return stratum - from.classes + to.classes;
  const first = classIndices[firstClassOf(stratum, from)];
  return first < 0 ? undefined : stratumAfter(failuresIn(stratum, from), first, to);
}

/** Returns the stratum in which `failures` failures are in progress, the first of them of class `first`. */
export function stratumAfter(failures: number, first: number, { classes, isDeep }: Strata): number {
  const more = Math.min(failures, MAX_FAILURES) - 1;
  return AFTER_FIRST + (isDeep || more === 0 ? more * classes + first : classes + more - 1);
}

/** Returns the class of the first failure in a stratum that has one failure in progress, or is deep. */
export function firstClassOf(stratum: number, { classes }: Strata): number {
  return (stratum - AFTER_FIRST) % classes;
}

/** Returns the number of failures in progress in a stratum that has at most one, or is deep. */
export function failuresIn(stratum: number, { classes }: Strata): number {
  return stratum < AFTER_FIRST ? 0 : 1 + Math.floor((stratum - AFTER_FIRST) / classes);
}
