/**
 * Provides the probability of each failure on demand, such as a failed failover. A pilot replication can
 * intercept the draws that importance sampling does not force, to count them and raise their probability.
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
   * Returns the probability to use for one draw of a failure whose natural probability is `chance`. The two
   * differ only if `adjust` changes it.
   */
  of(chance: number, subject: FailureOnDemandSource, kind = ""): number {
    return this.adjust !== undefined && chance > 0 && chance < 1
      ? this.adjust(chance, subject, kind)
      : chance;
  }
}
