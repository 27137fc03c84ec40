/** Formats the statistics that compare a service with its SLO. */

import type { YearObjective } from "../../model/services.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import {
  type Formatted,
  formatCount,
  formatDuration,
  formatDurationInterval,
  formatExactPercent,
  formatNumber,
} from "./format.ts";

/** Formats a percentile of annual downtime, given in seconds: `4 h 10 min`, or `no outage`. */
export function formatYearDowntime(downtime: Interval): Formatted {
  if (downtime.estimate > 0) return formatDurationInterval(downtime);
  const { interval } = formatDurationInterval(downtime);
  return { estimate: "no outage", interval: downtime.upper === 0 ? "" : interval };
}

/**
 * Formats the remaining share of an error budget and its interval, as in `72 %` and `65 … 78 %`. An exceeded
 * budget is negative: `−12 %`.
 */
export function formatShareLeft(share: Interval): Formatted {
  const { estimate, interval } = formatNumber(scaleInterval(share, 100));
  const percent = (text: string) => (text === "" ? "" : `${text.replaceAll("-", "−")} %`);
  return { estimate: percent(estimate), interval: percent(interval) };
}

/**
 * Formats the number of replications needed to decide whether an SLO is met. Without a finite estimate,
 * returns "too close to decide", or an empty string if only one replication ran.
 */
export function formatReplicationsToDecide({ estimate, observations }: Interval): string {
  if (Number.isFinite(estimate)) return `about ${formatCount(Number(estimate.toPrecision(2)))}`;
  return observations > 1 ? "too close to decide" : "";
}

/**
 * Formats the limits of an annual SLO: `99.9 % and no outage over 1 h`. The text is stored in the names of
 * the `years_keeping/` metrics, so it must not change.
 */
export function formatAnnualSlo({ availability, longest }: Omit<YearObjective, "years">): string {
  return [
    ...(availability === undefined ? [] : [formatExactPercent(availability)]),
    ...(longest === undefined ? [] : [`no outage over ${formatDuration(longest)}`]),
  ].join(" and ");
}
