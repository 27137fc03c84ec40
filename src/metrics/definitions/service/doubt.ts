/** What of the interval of a service's downtime is luck, and what is due to which input; nothing is said where all inputs are known. */

import { availabilityInterval } from "../../../statistics/availability.ts";
import { scaleInterval } from "../../../statistics/interval.ts";
import { formatDurationInterval } from "../../../text/format/format.ts";
import { YEAR } from "../../../text/units.ts";
import { exact } from "../metric.ts";
import type { ServiceFamilies, ServiceMetrics, ServiceSource } from "./source.ts";

export const LUCK = {
  downtime_per_year_luck: {
    unit: "s/year",
    label: "downtime per year, sampling error only",
    detail: "alone",
    description:
      "Expected downtime per year, with an interval for sampling error only, which `--precision` targets. Present if parameters are uncertain.",
    tell: formatDurationInterval,
    estimate: (source) => (source.doubt.isNone ? undefined : source.doubt.luck(...pooled(source))),
  },
} satisfies ServiceMetrics;

export const BY_INPUT = {
  doubt_share: {
    unit: "1",
    each: "INPUT",
    description:
      "Share of the parameter uncertainty (variance) in the downtime that one uncertain parameter explains alone. No interval.",
    estimate: (source) =>
      worth(source).map(({ input, share }) => ({
        of: input,
        value: exact(share, source.record.replications, "share of the variance between worlds"),
      })),
  },
  downtime_per_year_given: {
    unit: "s/year",
    each: "INPUT",
    description:
      "Expected downtime per year with one uncertain parameter fixed at its median. The interval covers the others.",
    estimate: (source) => worth(source).map(({ input, given }) => ({ of: input, value: given })),
  },
} satisfies ServiceFamilies;

function worth(source: ServiceSource) {
  return source.doubt.worth(...pooled(source));
}

function pooled({ record, confidence }: ServiceSource) {
  const shares = record.downtimeShares.values();
  return [scaleInterval(availabilityInterval(shares, confidence), YEAR), shares] as const;
}
