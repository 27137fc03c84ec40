/** Looks up the paired differences between designs. */
import type { ComparisonRecommendation } from "../../../analysis/compare/choice.ts";
import type { Difference } from "../../../analysis/study/differences/difference.ts";
import type { Result } from "../../../metrics/estimates/result.ts";
import type { Estimate } from "../../../text/format/format.ts";

/** Several runs, of which the first is the baseline. `differences` is empty unless they were compared. */
export interface ComparedRuns {
  readonly runs: readonly Result[];
  readonly differences: readonly Difference[];
  readonly recommendation?: ComparisonRecommendation;
}

/** Returns the differences in one metric of one service. */
export function differencesInMetric(
  differences: readonly Difference[],
  service: string,
  metric: Difference["metric"],
): Difference[] {
  return differences.filter((pair) => pair.service === service && pair.metric === metric);
}

/**
 * Returns the metric that the output shows first for `service`: infrastructure downtime if the comparison has
 * differences for that metric, and otherwise total downtime.
 */
export function leadingMetric(
  differences: readonly Difference[],
  service: string,
): "infrastructure_downtime_per_year" | "downtime_per_year" {
  const metric = "infrastructure_downtime_per_year";
  return differencesInMetric(differences, service, metric).length > 0 ? metric : "downtime_per_year";
}

/** The pairwise differences in one metric of one service, which can be queried in either order. */
export class PairwiseDifferences {
  readonly variants: readonly string[];
  readonly #differences: readonly Difference[];

  constructor(differences: readonly Difference[], service: string, metric: Difference["metric"]) {
    this.#differences = differencesInMetric(differences, service, metric);
    this.variants = [...new Set(this.#differences.flatMap(({ than, variant }) => [than, variant]))];
  }

  get first(): Difference {
    return this.#differences[0];
  }

  between(a: string, b: string): Difference | undefined {
    return this.#differences.find(
      ({ variant, than }) => (variant === a && than === b) || (variant === b && than === a),
    );
  }

  /** Returns whether the metric is lower in `a` than in `b`, significantly and not negligibly. */
  isBetter(a: string, b: string): boolean {
    const pair = this.between(a, b);
    return pair?.verdict === (pair?.variant === a ? "better" : "worse");
  }

  /**
   * Returns how much lower the metric is in `a` than in `b`. Returns 0 if the two designs were not compared.
   */
  saved(a: string, b: string): Estimate {
    const { variant = b, estimate = 0, lower = 0, upper = 0 } = this.between(a, b) ?? {};
    return variant === b ? { estimate, lower, upper } : { estimate: -estimate, lower: -upper, upper: -lower };
  }
}
