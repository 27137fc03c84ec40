/**
 * Provides the probability of each failure on demand, such as a failed failover. For the failures that
 * importance sampling does not force, a pilot replication can intercept the random draws, in order to count
 * them and to raise the probability of failure.
 */

/**
 * Identifies a failure on demand by its number in `FailureSourceNumbers` or, if it has no number, by the name
 * of the affected component.
 */
export type FailureOnDemandSource = number | string;

export class FailureOnDemandChances {
  /**
   * An optional hook that replaces the probability of one draw. If `subject` is a name, `kind` is a prefix
   * that describes the failure, such as "failed failover of".
   */
  adjust: ((chance: number, subject: FailureOnDemandSource, kind: string) => number) | undefined;

  /**
   * Returns the probability to use for one draw of a failure whose natural probability is `chance`. The
   * result is `chance` unless the `adjust` hook replaces it.
   */
  of(chance: number, subject: FailureOnDemandSource, kind = ""): number {
    return this.adjust !== undefined && chance > 0 && chance < 1
      ? this.adjust(chance, subject, kind)
      : chance;
  }
}
