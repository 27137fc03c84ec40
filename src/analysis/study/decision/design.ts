/** Defines what a decision knows of each design. */

import type { SloVerdict } from "../../../metrics/definitions/service/objective.ts";
import { overallVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import type { GuessedDowntime } from "../../../metrics/estimates/result.ts";
import type { Estimate } from "../../../text/format/estimate.ts";

/** The figures of a simulated design that decide its rank. */
export interface RankedDesign {
  readonly number: number;
  readonly cost?: number;
  /** The cost including downtime, if that has a price. */
  readonly totalCost?: Estimate;
  /** Whether one of its changes cannot keep its interval. */
  readonly isLate?: boolean;
  /** The services that all designs have, in the same order, and then its own. */
  readonly services: readonly RankedService[];
  /** The other figures in which designs can differ, by `keyOf`. */
  readonly figures?: ReadonlyMap<string, Estimate>;
  readonly instances?: number;
  /** A text that is equal for designs whose clusters rebalance alike. */
  readonly rebalancing?: string;
  /** The amounts by which its figures are lower than its replications say, by `keyOf`. */
  readonly removed?: ReadonlyMap<string, number>;
}

export interface RankedService {
  readonly name: string;
  readonly downtime: Estimate;
  readonly outageCost?: Estimate;
  readonly target?: number;
  readonly verdict?: SloVerdict;
  /** The difference in downtime that is too small to matter. */
  readonly negligible?: number;
  /** The downtime from assumed components, and the verdict without it. */
  readonly guessed?: GuessedDowntime & { readonly verdict?: SloVerdict };
}

/** Combines the verdicts of all SLOs of a design. Returns undefined if it has none. */
export function designVerdictOf({ services }: Pick<RankedDesign, "services">): SloVerdict | undefined {
  return overallVerdict(services);
}

export function costsDiffer(designs: readonly Pick<RankedDesign, "cost">[]): boolean {
  return designs.some(({ cost }) => cost !== designs[0].cost);
}

/**
 * Returns which of the first `count` services decides between the designs, by these criteria in order:
 * 1. It has an SLO.
 * 2. Its verdicts differ between designs.
 * 3. It misses an SLO.
 * 4. It has an undecided SLO.
 * 5. It uses the largest share of its error budget in any design.
 */
export function decidingServiceOf(designs: readonly RankedDesign[], count: number): number {
  const weights = Array.from({ length: count }, (_, service) => {
    const judged = designs
      .map(({ services }) => services[service])
      .filter(({ verdict }) => verdict !== undefined);
    const verdicts = new Set(judged.map(({ verdict }) => verdict));
    const used = judged.map(({ downtime, target }) =>
      target === undefined ? 0 : downtime.estimate / (1 - target),
    );
    return [
      Number(judged.length > 0),
      Number(verdicts.size > 1),
      Number(verdicts.has("missed")),
      Number(verdicts.has("undecided")),
      used.reduce((most, share) => Math.max(most, share || 0), 0),
    ];
  });
  const order = (a: number, b: number): number =>
    weights[b].map((weight, i) => weight - weights[a][i]).find((difference) => difference) ?? 0;
  return [...weights.keys()].sort(order)[0];
}

export function numbersOf(designs: readonly { readonly number: number }[]): number[] {
  return designs.map(({ number }) => number);
}
