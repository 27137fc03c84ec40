/**
 * Provides the probability of each failure on demand. A pilot replication can count the draws that importance
 * sampling does not force, and raise their probability.
 */

/** A source as `SourceNumbers` numbers it, or the name of a component that has no such number. */
export type FailureOnDemandSource = number | string;

export class OnDemandChances {
  /** Returns the chance to use for one draw. `kind` describes the failure if `subject` is a name. */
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
