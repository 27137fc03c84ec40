/** Expresses any SLO as one value per replication, for selection procedures and paired differences. */

import { NO_PARAMETER_UNCERTAINTY } from "../../../statistics/uncertainty/parameter-uncertainty.ts";
import { formatErrorBudgetSlo, formatRecoverySlo } from "../../../text/format/objective.ts";
import type { ServiceAccumulator } from "../../accumulators/service-accumulator.ts";
import { breachSharesByReplication, sloBreachFinderOf } from "./breach-chances.ts";
import { worstWindowDowntimeShares } from "./budgets.ts";
import { exceedancePseudoValues } from "./exceedance-chance.ts";
import { fallbackUnforcedExceedances, unforcedYearsIfPoolingUnsafe } from "./pooling.ts";
import type { Slo } from "./thresholds.ts";

/**
 * Returns one value per replication. The mean of these values estimates the `measure` of `slo`, and the SLO
 * is met if that mean is at most `slo.limit`. The result is empty if a replication is too short for the
 * measure.
 *
 * Shares of windows and years are recomputed from `accumulator.outages` at each call, so they omit the
 * replications that did not fit into that store. With importance sampling, each share depends slightly on the
 * other replications, and can lie outside [0, 1].
 */
export function sloMeasureByReplication(
  accumulator: ServiceAccumulator,
  slo: Slo,
  uncertainty = NO_PARAMETER_UNCERTAINTY,
): Float64Array {
  const { measure, budget } = slo;
  const index = accumulator.recovery.findIndex((candidate) => formatRecoverySlo(candidate.slo) === slo.words);
  if (index >= 0) {
    const unforced = fallbackUnforcedExceedances(
      accumulator,
      ({ recovery }) => recovery[index].breaches,
      uncertainty,
    );
    return exceedancePseudoValues(unforced ?? accumulator.recovery[index].breaches, uncertainty);
  }
  if (measure === "degraded") return accumulator.degradedShares.values();
  if (measure !== "downtime") {
    const definition = budget ?? { availability: slo.availability, longest: slo.longest };
    const { count, years } = sloBreachFinderOf(definition, accumulator.observed);
    if ((measure === "years" ? years : count) === 0) return new Float64Array(0);
    return breachSharesByReplication(
      unforcedYearsIfPoolingUnsafe(accumulator, uncertainty) ?? accumulator,
      definition,
      uncertainty,
    )[measure];
  }
  if (budget === undefined) return accumulator.downtimeShares.values();
  const counted = accumulator.counted.find((candidate) => formatErrorBudgetSlo(candidate.slo) === slo.words);
  if (counted === undefined) throw new RangeError(`the SLO ${slo.words} is not recorded`);
  return budget.isScripted ? worstWindowDowntimeShares(accumulator, counted) : counted.shares.values();
}
