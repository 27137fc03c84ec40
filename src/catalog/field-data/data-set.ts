/** The format of a field data set: published failure data, expressed as failure modes in scenario syntax. */
import type { DefaultTree } from "../sourced-default.ts";

export interface FailureDataSet {
  /** The name that selects the data set in a scenario: `failures: NAME`. */
  readonly name: string;
  readonly title: string;
  /** The authors, title, venue and year of the source. */
  readonly citation: string;
  /** The findings of the cited publication, one per list entry. */
  readonly says: readonly string[];
  /**
   * The ways in which this data set's failure modes omit or simplify the findings of the cited publication.
   */
  readonly leavesOut: readonly string[];
  /**
   * The failure modes by name, for each kind of component: "host", "instance", "service", "change" or a kind
   * of domain.
   */
  readonly kinds: Readonly<Record<string, DefaultTree>>;
}
