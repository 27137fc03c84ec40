/** Finds the designs of a sweep that cannot be told apart from the one with the lowest downtime. */

import { numbersOf } from "../../study/decision/design.ts";
import { downtimeFigureOf } from "../../study/decision/evidence.ts";
import { tiedForLowest } from "../../study/decision/ranking.ts";
import { pairedDifferencesOf, rankedDesignsOf } from "../../study/studied-design.ts";
import type { SimulatedDesign } from "../simulation/design-accumulator.ts";

/** The designs whose downtime for one service cannot be told apart from the lowest. */
export interface LowestDowntimeTie {
  readonly service: string;
  /**
   * The numbers of the tied designs. The first has the lowest estimate, and is the only entry if no other
   * design ties with it.
   */
  readonly designs: readonly number[];
  /**
   * The difference in downtime below which designs count as tied, even if the difference is statistically
   * significant.
   */
  readonly negligible_s_per_year: number;
}

/** Returns the designs that tie for the lowest downtime of each of the first `count` services. */
export function lowestDowntimeTiesOf(
  simulated: readonly SimulatedDesign[],
  count: number,
  confidence: number,
): LowestDowntimeTie[] {
  const designs = rankedDesignsOf(simulated.filter(({ replications }) => replications > 0));
  const evidence = { differenceOf: pairedDifferencesOf(simulated, confidence) };
  return designs[0].services.slice(0, count).map(({ name }, service) => ({
    service: name,
    designs: numbersOf(tiedForLowest(designs, downtimeFigureOf(designs[0], service), evidence)),
    negligible_s_per_year: Math.min(...designs.map(({ services }) => services[service].negligible ?? 0)),
  }));
}
