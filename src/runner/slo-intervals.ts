/** Chooses, for each service, the estimate whose precision decides when a run of the default size stops. */
import type { Exceedances } from "../metrics/accumulators/exceedances.ts";
import type { RunAccumulator } from "../metrics/accumulators/run-accumulator.ts";
import { chanceValues, pooledChance } from "../metrics/definitions/service/exceedance-chance.ts";
import { unavailabilitiesWithSamplingError } from "../metrics/definitions/service/unavailability.ts";
import { ownLongRunObjective } from "../model/services.ts";
import { availabilityInterval } from "../statistics/availability.ts";
import type { Interval } from "../statistics/interval.ts";
import { type DecidingEstimate, precisionOf } from "./precision.ts";

/**
 * Returns the least precise of the estimates that each service's SLOs rest on, with sampling error only.
 * These are the downtime that each SLO counts, the chance of losing data, and the degraded time and the
 * chances of breaching an RTO or RPO while their verdicts are open.
 */
export function sloIntervals(accumulator: RunAccumulator, confidence: number): DecidingEstimate[] {
  const intervalOf = (shares: Float64Array): Interval =>
    accumulator.uncertainty.samplingError(availabilityInterval(shares, confidence), shares);
  const chanceOf = (exceedances: Exceedances): Interval => {
    const values = chanceValues(exceedances, accumulator.uncertainty);
    return accumulator.uncertainty.samplingError(pooledChance(exceedances, values, confidence), values);
  };
  const widthOf = (interval: Interval): number => precisionOf(interval) ?? Infinity;
  return unavailabilitiesWithSamplingError(accumulator, confidence).map((total, service) => {
    const objectives = accumulator.model.services[service];
    const { counted, degradedShares, recovery, losses } = accumulator.services[service];
    const countsAll =
      counted.length === 0 || !Number.isNaN(ownLongRunObjective(objectives)) || objectives.yearly?.length;
    const intervals: DecidingEstimate[] = [
      ...(countsAll ? [total] : []),
      ...counted.map(({ shares }) => ({
        ...intervalOf(shares.values()),
        figure: "the downtime that an SLO counts",
      })),
    ];
    if (objectives.degraded !== undefined) {
      const degraded = intervalOf(degradedShares.values());
      const isOpen = degraded.lower <= objectives.degraded && objectives.degraded < degraded.upper;
      if (isOpen && degraded.estimate > 0) intervals.push({ ...degraded, figure: "the degraded time" });
    }
    const chances = recovery.flatMap(({ slo, breaches }) => {
      const chance = {
        ...chanceOf(breaches),
        figure: `the chance of breaching an ${slo.kind.toUpperCase()}`,
      };
      return chance.lower <= 1 - slo.years && 1 - slo.years < chance.upper ? chance : [];
    });
    if (losses !== undefined) chances.push({ ...chanceOf(losses.any), figure: "the chance of a data loss" });
    intervals.push(...chances.filter(({ estimate }) => estimate > 0));
    return intervals.reduce((widest, interval) => (widthOf(interval) > widthOf(widest) ? interval : widest));
  });
}
