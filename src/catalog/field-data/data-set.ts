/** Published field data as failure models, in the words of the scenario language. */
import type { Facts } from "../fact.ts";

export interface FieldData {
  /** What a scenario writes: `failures: NAME`. */
  readonly name: string;
  readonly title: string;
  /** Authors, title, place, year. */
  readonly citation: string;
  /** What the source says, a sentence each. */
  readonly says: readonly string[];
  /** What of it the failures leave out or simplify. */
  readonly leavesOut: readonly string[];
  /** Failures by name, by whose they are: "host", "instance", "service", "change", or a kind of domain. */
  readonly kinds: Readonly<Record<string, Facts>>;
}
