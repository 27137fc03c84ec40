/** The return period of an outage that importance sampling found. */
import { formatCount, formatDuration } from "../text/format/format.ts";
import { formatSpan } from "../text/format/span.ts";
import { YEAR } from "../text/units.ts";

/** `apart` is the mean time between outages that last at least `duration`. Both are in seconds. */
export function howSeldom(service: string, duration: number, apart: number): string {
  const years = Number((apart / YEAR).toPrecision(2));
  const span = years < 10 ? formatSpan(apart) : `${formatCount(years)} years`;
  return `An outage of ${service} at least this long (${formatDuration(duration)}) is expected once in ${span}.`;
}
