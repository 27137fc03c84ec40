/** How a service stands against its objective, as people read it. */

import type { YearObjective } from "../model/services.ts";
import { type Interval, scaleInterval } from "../statistics/interval.ts";
import {
  type Formatted,
  formatCount,
  formatDuration,
  formatDurationInterval,
  formatExactPercent,
  formatNumber,
} from "./format.ts";

/** Downtime of a year picked by how bad it is, s: `4 h 10 min`, or none at all. */
export function formatYearDowntime(downtime: Interval): Formatted {
  if (downtime.estimate > 0) return formatDurationInterval(downtime);
  const { interval } = formatDurationInterval(downtime);
  return { estimate: "no outage", interval: downtime.upper === 0 ? "" : interval };
}

/** What is left of a whole, below zero when it is more than used up: `72 %` and `65 … 78 %`, `−12 %`. */
export function formatShareLeft(share: Interval): Formatted {
  const { estimate, interval } = formatNumber(scaleInterval(share, 100));
  const percent = (text: string) => (text === "" ? "" : `${text.replaceAll("-", "−")} %`);
  return { estimate: percent(estimate), interval: percent(interval) };
}

/** About how many replications would decide something; NaN when no number would, and nothing is said from one of them. */
export function formatReplicationsToDecide({ estimate, observations }: Interval): string {
  if (Number.isFinite(estimate)) return `about ${formatCount(Number(estimate.toPrecision(2)))}`;
  return observations > 1 ? "no number will" : "";
}

/** What a year is to keep to: `99.9 % and no outage over 1 h`. */
export function formatKept({ availability, longest }: Omit<YearObjective, "years">): string {
  return [
    ...(availability === undefined ? [] : [formatExactPercent(availability)]),
    ...(longest === undefined ? [] : [`no outage over ${formatDuration(longest)}`]),
  ].join(" and ");
}
