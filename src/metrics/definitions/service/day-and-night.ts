/** Outages that begin while people are at work, and the others; only where the first people have hours. */

import { nextOpen } from "../../../model/hours.ts";
import { formatDurationInterval, formatPart } from "../../../text/format/format.ts";
import { partOf, timeOfEach } from "../estimators.ts";
import type { ServiceMetrics, ServiceSource } from "./source.ts";

export const DAY_AND_NIGHT = {
  outages_in_hours_share: {
    unit: "1",
    label: "share of outages in business hours",
    detail: "page",
    description: "Share of outages that start in business hours: the `hours` of the first team in `people`.",
    tell: formatPart,
    estimate: (source) => {
      const [day, night] = [begun(source, true).outages, begun(source, false).outages];
      const all = day.map((outages, i) => outages + night[i]);
      return all.some((outages) => outages > 0) ? partOf(day, all, source) : undefined;
    },
  },
  outage_duration_in_hours: {
    unit: "s",
    label: "mean outage duration, business hours",
    detail: "page",
    description: "Mean duration of outages that start in business hours.",
    tell: formatDurationInterval,
    estimate: (source) => meanDuration(source, true),
  },
  outage_duration_out_of_hours: {
    unit: "s",
    label: "mean outage duration, out of hours",
    detail: "page",
    description: "Mean duration of outages that start out of hours. Their causes may also differ.",
    tell: formatDurationInterval,
    estimate: (source) => meanDuration(source, false),
  },
} satisfies ServiceMetrics;

function meanDuration(source: ServiceSource, inHours: boolean) {
  const { downtimes, outages } = begun(source, inHours);
  return outages.some((some) => some > 0) ? timeOfEach(downtimes, outages, source) : undefined;
}

/** By replication: number and downtime, s, of those that began in the hours, or out of them; none without hours. */
function begun({ record: { outages: log }, hours }: ServiceSource, inHours: boolean) {
  const [outages, downtimes] = [new Float64Array(log.replications), new Float64Array(log.replications)];
  if (hours === undefined) return { outages, downtimes };
  const [weight, duration, history] = [log.weights.values(), log.durations.values(), log.histories.values()];
  log.starts.values().forEach((start, i) => {
    const time = log.warmUp + start;
    if ((nextOpen(hours, time) === time) !== inHours) return;
    outages[history[i]] += weight[i];
    downtimes[history[i]] += weight[i] * duration[i];
  });
  return { outages, downtimes };
}
