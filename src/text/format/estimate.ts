import type { Interval } from "../../statistics/interval.ts";

/** An estimate with the bounds of its confidence interval. A missing value is NaN or infinite. */
export type Estimate = Pick<Interval, "estimate" | "lower" | "upper">;

/** An estimate and its interval as text. `interval` is empty if there is none. */
export interface FormattedEstimate {
  readonly estimate: string;
  readonly interval: string;
}
