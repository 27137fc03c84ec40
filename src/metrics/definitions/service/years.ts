/** How a service fares in one year and another; nothing is said where a replication is shorter than a year. */

import type { YearObjective } from "../../../model/services.ts";
import { type Interval, scaleInterval } from "../../../statistics/interval.ts";
import { complementInterval } from "../../../statistics/nines.ts";
import { formatShare } from "../../../text/format/format.ts";
import { formatYearDowntime } from "../../../text/format/objective.ts";
import { HOUR, YEAR } from "../../../text/units.ts";
import type { ServiceMetrics, ServiceSource } from "./source.ts";

export const YEARS = {
  availability_median_year: {
    unit: "1",
    label: "median downtime per year",
    detail: "page",
    description: "Median of annual availability.",
    tell: formatYear,
    estimate: (source) => pickedYear(source, 0.5),
  },
  availability_worst_year_in_10: {
    unit: "1",
    label: "p90 downtime per year",
    description: "10th percentile of annual availability, printed as p90 downtime per year.",
    tell: formatYear,
    estimate: (source) => pickedYear(source, 0.1),
  },
  availability_worst_year_in_100: {
    unit: "1",
    label: "p99 downtime per year",
    detail: "alone",
    description: "1st percentile of annual availability, printed as p99 downtime per year.",
    tell: formatYear,
    estimate: (source) => pickedYear(source, 0.01),
  },
  share_of_years_without_outage: {
    unit: "1",
    label: "share of years without an outage",
    detail: "page",
    description: "Share of years without downtime.",
    tell: formatShare,
    estimate: ({ years }) => years?.upTo(0),
  },
  chance_of_outage_over_an_hour: {
    unit: "1",
    label: "share of years with an outage > 1 h",
    description: "Probability that at least one outage longer than 1 h starts in a year.",
    tell: formatShare,
    estimate: (source) => {
      const without = yearsKeeping(source, { longest: HOUR });
      return without && complementInterval(without);
    },
  },
} satisfies ServiceMetrics;

/** Rounding that an availability may differ by and still be the objective itself. */
export const OBJECTIVE_TOLERANCE = 1e-12;

/**
 * Share of years with such an availability and no longer outage. Each of the others is down for some time, so the mean downtime bounds
 * how many they can be (Markov's inequality): that tells most where none was seen.
 */
export function yearsKeeping(
  { years, unavailability }: ServiceSource,
  { availability = 0, longest = Infinity }: Omit<YearObjective, "years">,
): Interval | undefined {
  const allowed = (1 - availability + OBJECTIVE_TOLERANCE) * YEAR;
  const share =
    longest >= allowed
      ? years?.upTo(allowed)
      : years?.withoutOutageOver(longest, availability > 0 ? allowed : undefined);
  const least = 1 - (unavailability.upper * YEAR) / Math.min(allowed, longest);
  if (share === undefined || least <= share.lower || least > share.estimate) return share;
  return { ...share, lower: least, method: `${share.method}; bounded by the mean downtime` };
}

/** Availability of a year so bad that only a share `chance` of all is as bad or worse. */
function pickedYear({ years }: ServiceSource, chance: number): Interval | undefined {
  const downtime = years?.exceededBy(chance);
  return downtime && complementInterval(scaleInterval(downtime, 1 / YEAR));
}

/** People read how long it was down. */
function formatYear(availability: Interval) {
  return formatYearDowntime(scaleInterval(complementInterval(availability), YEAR));
}
