/**
 * Defines the metrics that compare outages starting in and out of business hours. These metrics exist only if
 * the scenario's first repair crew has business hours.
 */

import { nextTimeWithinHours } from "../../../model/hours.ts";
import { formatDurationInterval, formatShareOfTotal } from "../../../text/format/format.ts";
import { estimateMeanEventDuration, estimateShareOfTotal } from "../estimators.ts";
import type { ServiceEstimatorInput, ServiceMetricCatalog } from "./source.ts";

export const BUSINESS_HOURS_METRICS = {
  outages_in_hours_share: {
    unit: "1",
    label: "share of outages in business hours",
    detail: "page",
    description: "Share of outages that start in business hours: the `hours` of the first team in `people`.",
    format: formatShareOfTotal,
    estimate: (source) => {
      const [inHours, outOfHours] = [
        outagesStarting(source, true).outages,
        outagesStarting(source, false).outages,
      ];
      const total = inHours.map((outages, i) => outages + outOfHours[i]);
      return total.some((outages) => outages > 0) ? estimateShareOfTotal(inHours, total, source) : undefined;
    },
  },
  outage_duration_in_hours: {
    unit: "s",
    label: "mean outage duration, business hours",
    detail: "page",
    description: "Mean duration of outages that start in business hours.",
    format: formatDurationInterval,
    estimate: (source) => meanDuration(source, true),
  },
  outage_duration_out_of_hours: {
    unit: "s",
    label: "mean outage duration, out of hours",
    detail: "page",
    description: "Mean duration of outages that start out of hours. Their causes may also differ.",
    format: formatDurationInterval,
    estimate: (source) => meanDuration(source, false),
  },
} satisfies ServiceMetricCatalog;

function meanDuration(source: ServiceEstimatorInput, inHours: boolean) {
  const { downtimes, outages } = outagesStarting(source, inHours);
  return outages.some((count) => count > 0)
    ? estimateMeanEventDuration(downtimes, outages, source)
    : undefined;
}

/**
 * Returns, for each replication, the number of outages that start in business hours and their total downtime
 * in seconds, both with importance-sampling weights. If `inHours` is false, it counts the outages that start
 * outside business hours instead. All values are 0 if there are no business hours.
 */
function outagesStarting({ accumulator: { outages: log }, hours }: ServiceEstimatorInput, inHours: boolean) {
  const [outages, downtimes] = [new Float64Array(log.replications), new Float64Array(log.replications)];
  if (hours === undefined) return { outages, downtimes };
  const [weight, duration, replication] = [
    log.weights.values(),
    log.durations.values(),
    log.replicationIndexes.values(),
  ];
  log.starts.values().forEach((start, i) => {
    const time = log.warmUp + start;
    if ((nextTimeWithinHours(hours, time) === time) !== inHours) return;
    outages[replication[i]] += weight[i];
    downtimes[replication[i]] += weight[i] * duration[i];
  });
  return { outages, downtimes };
}
