/** Share of the time in which services are down, from which much else follows. */

import { unseenShare } from "../../../engine/rare-events/source-classes.ts";
import { comparedNeeds } from "../../../model/needs-less.ts";
import { availabilityInterval } from "../../../statistics/availability.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { NO_DOUBT } from "../../../statistics/uncertainty/doubt.ts";
import type { ExperimentRecord } from "../../accumulators/record.ts";
import type { ServiceRecord } from "../../accumulators/service-record.ts";
import type { WatchedModel } from "../../accumulators/service-records.ts";
import { shareOfTime } from "../estimators.ts";

/**
 * Of the services with these numbers, each from at least one replication. A service that needs no more than another is never down
 * without it, so that each bounds the other: what was never seen down is known at least as well as what sometimes was.
 */
export function unavailabilities(
  { services, sources = [], horizon }: WatchedModel,
  numbers: readonly number[],
  recordOf: (service: number) => ServiceRecord,
  confidence: number,
  doubt = NO_DOUBT,
): Interval[] {
  const needsLess = comparedNeeds(services);
  const all = numbers.map((service) => {
    const { downtimeShares, hasBranches, replications } = recordOf(service);
    const own = shareOfTime(downtimeShares.values(), { confidence, doubt });
    const unseen = hasBranches ? unseenShare(sources, horizon, replications) : 0;
    const margin = Math.sqrt((own.estimate - own.lower) ** 2 + (unseen * own.estimate) ** 2);
    return { service, own: unseen === 0 ? own : { ...own, lower: Math.max(0, own.estimate - margin) } };
  });
  return all.map(({ service, own }) => {
    let { lower, upper } = own;
    for (const other of all) {
      if (needsLess(service, other.service)) upper = Math.min(upper, other.own.upper);
      if (needsLess(other.service, service)) lower = Math.max(lower, other.own.lower);
    }
    if (lower === own.lower && upper === own.upper) return own;
    const method = `${own.method}; bounded by a service that needs ${upper < own.upper ? "more" : "less"}`;
    return {
      ...own,
      lower: Math.min(lower, own.estimate),
      upper: Math.max(upper, own.estimate),
      method,
    };
  });
}

/** The same of all services of a record. */
export function unavailabilitiesOf(
  { model, services, doubt }: ExperimentRecord,
  confidence: number,
): Interval[] {
  return unavailabilities(model, [...services.keys()], (service) => services[service], confidence, doubt);
}

/** The same with intervals by luck alone: what more replications make narrower. */
export function unavailabilitiesByLuck(record: ExperimentRecord, confidence: number): Interval[] {
  if (record.doubt.isNone) return unavailabilitiesOf(record, confidence);
  return record.services.map(({ downtimeShares }) => {
    const shares = downtimeShares.values();
    return record.doubt.luck(availabilityInterval(shares, confidence), shares);
  });
}

/** By the outages of a service that infrastructure set off, which is no more than `byAll`; undefined where nothing else can. */
export function unavailabilityByInfrastructure(
  { model, booked, services, doubt }: ExperimentRecord,
  service: number,
  byAll: Interval,
): Interval | undefined {
  const { softwareCauses = [] } = model;
  if (softwareCauses.length === 0) return undefined;
  const { byCause, downtimes } = booked[service];
  const shares = new Float64Array(downtimes.length);
  for (const [cause, seconds] of byCause.entries(downtimes.length)) {
    if (softwareCauses.includes(cause)) continue;
    for (let i = 0; i < seconds.length; i++) shares[i] += seconds[i] / services[service].observed;
  }
  const own = shareOfTime(booked[service].inAll(shares), { confidence: byAll.confidence, doubt });
  return { ...own, upper: Math.max(own.estimate, Math.min(own.upper, byAll.upper)) };
}
