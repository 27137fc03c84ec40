/**
 * This module formats sentences that say how often a rare, long outage occurs. The mean time between such
 * outages is called their return period.
 */

import { YEAR } from "../units.ts";
import { formatCount, formatDuration } from "./format.ts";
import { formatPeriodLength } from "./span.ts";

/** Describes how often an outage of at least `duration` seconds occurs: once every `period` seconds. */
export function returnPeriodText(service: string, duration: number, period: number): string {
  const years = Number((period / YEAR).toPrecision(2));
  const span = years < 10 ? formatPeriodLength(period) : `${formatCount(years)} years`;
  return `An outage of ${service} at least this long (${formatDuration(duration)}) is expected once in ${span}.`;
}
