/** The input types that all charts share. */

/** The accessible text of a chart, which screen readers announce but which is not drawn. */
export interface ChartAccessibleText {
  /** An id of letters, digits and hyphens, unique on the page, that prefixes all ids in the chart. */
  readonly id: string;
  readonly title: string;
  /** A text alternative to the chart that includes its numbers. */
  readonly description: string;
}

/** An estimate with its confidence interval. A null or infinite bound means that the side is open. */
export interface ChartInterval {
  readonly estimate: number;
  readonly lower: number | null;
  readonly upper: number | null;
}

/** A survival curve: the share of items, such as outages or years, whose duration exceeds x. */
export interface SurvivalChartCurve {
  /** The name of the curve in the legend, such as the name of a variant. */
  readonly label: string;
  /** Secondary text after the name in the legend, such as "no downtime in 72 % of years". */
  readonly detail?: string;
  /**
   * The steps in ascending order of `x`. Each share (0 to 1) holds until the next point, and the share before
   * the first point is 1. A confidence band is drawn if every point has `lower` and `upper`.
   */
  readonly points: readonly SurvivalChartPoint[];
}

export interface SurvivalChartPoint {
  /** The duration in seconds. */
  readonly x: number;
  readonly share: number;
  readonly lower?: number;
  readonly upper?: number;
}
