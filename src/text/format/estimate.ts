import type { Interval } from "../../statistics/interval.ts";

/** The part of an interval that is printed. A missing bound or estimate is not a finite number. */
export type Estimate = Pick<Interval, "estimate" | "lower" | "upper">;

/** An estimate and its interval as text. `interval` is empty if there is none. */
export interface Formatted {
  readonly estimate: string;
  readonly interval: string;
}
