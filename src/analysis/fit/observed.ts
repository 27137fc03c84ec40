import type { OutageLogColumn } from "../../scenario/logs/log.ts";

/**
 * The observed lifetimes or repair times from a file, before fitting. All times are in seconds and may be 0.
 */
export interface ObservedTimes {
  /** The scenario key that takes the fitted distribution. */
  readonly key: "lifetime" | "repair";
  /** The heading of the report section for these lifetimes or repair times. */
  readonly title: string;
  /** The complete (uncensored) durations. */
  readonly ended: number[];
  readonly censored: number[];
  /**
   * The time unit used to compute the reported log-likelihoods, whose values depend on the unit. It is the
   * file's unit, or else hours.
   */
  readonly unit: string;
  /** The labels for complete and censored observations, such as "failures" and "still running". */
  readonly words: { readonly ended: readonly [singular: string, plural: string]; readonly censored: string };
}

/** The data read from a file for fitting, with notes for the user on how it was interpreted. */
export interface FitInput {
  /** A one-line description of the data, such as `84 outages on 12 components`. */
  readonly summary: string;
  readonly columns: readonly OutageLogColumn[];
  readonly notes: readonly string[];
  readonly observed: readonly ObservedTimes[];
}
