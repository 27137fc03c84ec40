/**
 * Chooses, for each service, the estimate that is checked against the default precision goal to decide when a
 * run stops.
 */

import {
  maxMeanDowntimeForSlos,
  negligibleDowntimeForSlo,
} from "../engine/rare-events/planning/downtime-floor.ts";
import { tolerancesOf } from "../engine/rare-events/planning/tolerance.ts";
import type { ExceedanceAccumulator } from "../metrics/accumulators/exceedances.ts";
import type { ServiceRecords } from "../metrics/accumulators/run-accumulator.ts";
import { PRICED_SERVICES, type Total } from "../metrics/accumulators/total-accumulator.ts";
import { FOR_SIZING } from "../metrics/definitions/service/account-margins.ts";
import {
  exceedancePseudoValues,
  pooledExceedanceChance,
} from "../metrics/definitions/service/exceedance-chance.ts";
import {
  unavailabilitiesOfRun,
  unavailabilitiesWithSamplingError,
} from "../metrics/definitions/service/unavailability.ts";
import { weightedShares, weightedUnavailability } from "../metrics/definitions/service/weighted.ts";
import { explicitLongRunTarget, hasObjective } from "../model/services.ts";
import { unavailabilityInterval } from "../statistics/availability.ts";
import type { Interval } from "../statistics/interval.ts";
import { momentsOf } from "../statistics/moments.ts";
import { ANNUAL_DOWNTIME_FLOOR } from "../statistics/nines.ts";
import { YEAR } from "../text/units.ts";
import {
  DEFAULT_PRECISION_GOAL,
  isDefaultPrecisionGoal,
  type PrecisionGoal,
  precisionNeededBy,
  type RunSizingEstimate,
  relativeHalfWidthOf,
} from "./precision.ts";

/**
 * Returns, for each service, the least precise of the estimates on which its SLOs and its cost depend,
 * considering sampling error only. The candidates are the downtime that each SLO counts, the downtime that
 * has a price, and the chance of data loss. The degraded time and the chances of breaching an RTO or RPO are
 * also candidates while their verdicts are undecided.
 */
function sloIntervals(accumulator: ServiceRecords, confidence: number): RunSizingEstimate[] {
  const intervalOf = (shares: Float64Array): Interval =>
    accumulator.uncertainty.samplingError(unavailabilityInterval(shares, confidence), shares);
  const chanceOf = (exceedances: ExceedanceAccumulator): Interval => {
    const values = exceedancePseudoValues(exceedances, accumulator.uncertainty);
    return accumulator.uncertainty.samplingError(
      pooledExceedanceChance(exceedances, values, confidence),
      values,
    );
  };
  const totals = unavailabilitiesWithSamplingError(accumulator, confidence);
  const widened = accumulator.uncertainty.isNone
    ? totals
    : unavailabilitiesOfRun(accumulator, confidence, FOR_SIZING);
  const tolerances = tolerancesOf(
    accumulator.model,
    totals.map(({ estimate }) => YEAR * estimate),
    accumulator.services.map(({ degradedShares }) => YEAR * momentsOf(degradedShares.values()).mean),
  );
  const ofServices = totals.map((total, service): RunSizingEstimate => {
    const objectives = accumulator.model.services[service];
    const { counted, degradedShares, recovery, losses } = accumulator.services[service];
    const countsAll =
      counted.length === 0 || !Number.isNaN(explicitLongRunTarget(objectives)) || objectives.yearly?.length;
    const { isMain, isDegraded, isCovered, floorMargin, costMargin } = tolerances[service];
    const sampled = intervalOf(accumulator.services[service].downtimeShares.values());
    const isSafe = YEAR * widened[service].upper <= maxMeanDowntimeForSlos(objectives);
    const totalWithin = (tolerance: number): RunSizingEstimate => ({
      ...total,
      tolerance,
      ...(isSafe && widthOf({ ...sampled, tolerance }) <= 1 && { isOnlyBounded: true }),
    });
    const priced = YEAR * total.upper > costMargin ? [totalWithin(costMargin / YEAR)] : [];
    if (!isCovered && costMargin < Infinity) return priced[0] ?? { ...total, exemption: "negligible" };
    const tolerance = floorMargin / YEAR;
    const isNegligible =
      YEAR * widened[service].upper < negligibleDowntimeForSlo(objectives) ||
      (YEAR * total.upper < ANNUAL_DOWNTIME_FLOOR &&
        maxMeanDowntimeForSlos(objectives) >= ANNUAL_DOWNTIME_FLOOR);
    const exemption = isDegraded ? undefined : isNegligible ? "negligible" : isMain ? undefined : "minor";
    const intervals: RunSizingEstimate[] = exemption
      ? []
      : [
          ...(countsAll ? [totalWithin(tolerance)] : []),
          ...counted.map(({ shares }) => ({
            ...intervalOf(shares.values()),
            figure: "the downtime that an SLO counts",
            tolerance,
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
    intervals.push(...chances.filter(({ estimate }) => estimate > 0), ...priced);
    if (intervals.length === 0) return { ...total, exemption };
    return intervals.reduce(widerOf);
  });
  // A total takes the place of the members of a set that have no SLO. Any other member must satisfy both.
  for (const { total } of accumulator.totals.toReversed()) {
    const interval = sizingEstimateOfTotal(accumulator, total, confidence);
    const { members } = total;
    const isMain = members.some(({ service }) => !ofServices[service].exemption);
    if (!isMain || YEAR * members.length * interval.upper < ANNUAL_DOWNTIME_FLOOR) continue;
    for (const { service } of members) {
      const own = ofServices[service];
      const isLeftToTotal =
        total.name !== PRICED_SERVICES &&
        !hasObjective(accumulator.model.services[service]) &&
        accumulator.services[service].losses === undefined;
      if (isLeftToTotal) ofServices[service] = interval;
      else if (!own.exemption) ofServices[service] = widerOf(own, interval);
    }
  }
  return ofServices;
}

/** Returns the half-width of `interval` as a multiple of the half-width that the default goal allows. */
function widthOf(interval: RunSizingEstimate): number {
  return (
    (relativeHalfWidthOf(interval) ?? Infinity) /
    precisionNeededBy(interval, DEFAULT_PRECISION_GOAL.precision)
  );
}

/** Returns the less precise estimate. The run may leave it to the account only if the other needs no more. */
export function widerOf(first: RunSizingEstimate, second: RunSizingEstimate): RunSizingEstimate {
  const [wider, other] = widthOf(second) > widthOf(first) ? [second, first] : [first, second];
  if (other.isOnlyBounded || widthOf(other) <= 1) return wider;
  const { isOnlyBounded: _, ...pursued } = wider;
  return pursued;
}

/** Returns the mean unavailability of the members of `total`, with its sampling error. */
function sizingEstimateOfTotal(
  { services, uncertainty }: ServiceRecords,
  { name, members }: Total,
  confidence: number,
): RunSizingEstimate {
  const shares = weightedShares(services, members);
  const interval = uncertainty.isNone
    ? weightedUnavailability(services, members, { confidence, uncertainty, ...FOR_SIZING })
    : uncertainty.samplingError(unavailabilityInterval(shares, confidence), shares);
  return { ...interval, figure: `the total of ${name === PRICED_SERVICES ? "the priced services" : name}` };
}

/** Returns, for each service, the estimate whose precision is tested against `goal`. */
export function runSizingEstimates(
  accumulator: ServiceRecords,
  goal: PrecisionGoal,
  confidence: number,
): RunSizingEstimate[] {
  return (isDefaultPrecisionGoal(goal) ? sloIntervals : unavailabilitiesWithSamplingError)(
    accumulator,
    confidence,
  );
}
