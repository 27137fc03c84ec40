/** A design of a sweep as its decision sees it. */
import type { RankedDesign } from "../../study/decision/design.ts";

export interface SweptDesign extends RankedDesign {
  /** The value of each parameter as written. */
  readonly values: readonly (string | undefined)[];
}
