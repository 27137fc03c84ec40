/** Estimates the unavailability of services, from which most other service metrics are derived. */

import { serviceImplications } from "../../../model/structure/service-implication.ts";
import { unavailabilityInterval } from "../../../statistics/availability.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { asExact } from "../../../statistics/qualifiers.ts";
import type { RunAccumulator, ServiceRecords } from "../../accumulators/run-accumulator.ts";
import { estimateShareOfTime } from "../estimators.ts";
import {
  estimateWidenedTimeShare,
  FOR_SIZING,
  type IntervalPurpose,
  widenedForOpenEntries,
} from "./account-margins.ts";
import { sharedAmongCopies } from "./copies.ts";

/**
 * Estimates the unavailability of every service of a run. Requires at least one replication. Related services
 * tighten each other's confidence intervals. For example, if service B needs everything that service A needs,
 * B is down whenever A is. A's upper bound is then lowered to at most B's upper bound. Likewise, B's lower
 * bound is raised to at least A's lower bound. This helps most if A was never observed down.
 */
export function unavailabilitiesOfRun(
  { model, services, uncertainty }: ServiceRecords,
  confidence: number,
  purpose: IntervalPurpose = {},
): Interval[] {
  const intervals = services.map((service) =>
    estimateWidenedTimeShare(service, "downtime", { confidence, uncertainty, ...purpose }),
  );
  if (model.isExact?.()) return intervals.map(asExact);
  const bounds = intervals.map(({ lower, upper }) => ({ lower, upper }));
  for (const { less, more } of serviceImplications(model.services)) {
    bounds[less].upper = Math.min(bounds[less].upper, intervals[more].upper);
    bounds[more].lower = Math.max(bounds[more].lower, intervals[less].lower);
  }
  const bounded = intervals.map((interval, service) => {
    const { lower, upper } = bounds[service];
    if (lower === interval.lower && upper === interval.upper) return interval;
    const method = `${interval.method}; bounded by a service that needs ${upper < interval.upper ? "more" : "less"}`;
    return {
      ...interval,
      lower: Math.min(lower, interval.estimate),
      upper: Math.max(upper, interval.estimate),
      method,
    };
  });
  return sharedAmongCopies(bounded, services);
}

/**
 * Estimates the unavailability of every service, with intervals for sampling error only. Unlike parameter
 * uncertainty, sampling error shrinks with more replications.
 */
export function unavailabilitiesWithSamplingError(
  accumulator: ServiceRecords,
  confidence: number,
): Interval[] {
  if (accumulator.uncertainty.isNone) return unavailabilitiesOfRun(accumulator, confidence, FOR_SIZING);
  return accumulator.services.map((service) => {
    const shares = service.downtimeShares.values();
    const sampled = accumulator.uncertainty.samplingError(unavailabilityInterval(shares, confidence), shares);
    return widenedForOpenEntries(sampled, service, 1, FOR_SIZING);
  });
}

/**
 * Estimates the part of a service's unavailability that infrastructure failures cause, which excludes
 * software causes. The result is capped by the total unavailability, `overall`. Returns undefined if the
 * scenario has no software causes.
 */
export function unavailabilityFromInfrastructure(
  { model, attributed, services, uncertainty }: RunAccumulator,
  service: number,
  overall: Interval,
): Interval | undefined {
  const { softwareCauses = [] } = model;
  if (softwareCauses.length === 0) return undefined;
  const { byCause, downtimes } = attributed[service];
  const shares = new Float64Array(downtimes.length);
  for (const [cause, seconds] of byCause.entries(downtimes.length)) {
    if (softwareCauses.includes(cause)) continue;
    for (let i = 0; i < seconds.length; i++) shares[i] += seconds[i] / services[service].observed;
  }
  const sampled = estimateShareOfTime(attributed[service].expand(shares), {
    confidence: overall.confidence,
    uncertainty,
  });
  const interval = widenedForOpenEntries(sampled, services[service]);
  return { ...interval, upper: Math.max(interval.estimate, Math.min(interval.upper, overall.upper)) };
}
