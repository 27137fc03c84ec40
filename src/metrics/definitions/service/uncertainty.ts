/**
 * Defines the metrics that split the uncertainty of a service's downtime into sampling error and the
 * contribution of each uncertain parameter. These metrics exist only if the model has uncertain parameters.
 */

import { unavailabilityInterval } from "../../../statistics/availability.ts";
import { scaleInterval } from "../../../statistics/interval.ts";
import { formatDurationInterval } from "../../../text/format/format.ts";
import { YEAR } from "../../../text/units.ts";
import { valueWithoutInterval } from "../metric.ts";
import type { ServiceEstimatorInput, ServiceMetricCatalog, ServiceMetricFamilies } from "./source.ts";

export const SAMPLING_ERROR_METRICS = {
  downtime_per_year_luck: {
    unit: "s/year",
    label: "downtime per year, sampling error only",
    detail: "alone",
    description:
      "Expected downtime per year, with an interval for sampling error only, which `--precision` targets. Present if parameters are uncertain.",
    format: formatDurationInterval,
    estimate: (source) =>
      source.uncertainty.isNone ? undefined : source.uncertainty.samplingError(...pooled(source)),
  },
} satisfies ServiceMetricCatalog;

export const UNCERTAINTY_METRIC_FAMILIES = {
  doubt_share: {
    unit: "1",
    each: "INPUT",
    description:
      "Share of the parameter uncertainty (variance) in the downtime that one uncertain parameter explains alone. Null unless it clearly exceeds its noise. No interval.",
    estimate: (source) =>
      parameterEffects(source).map(({ input, share }) => ({
        of: input,
        value: valueWithoutInterval(
          share,
          source.accumulator.replications,
          "share of the variance between worlds",
        ),
      })),
  },
  downtime_per_year_given: {
    unit: "s/year",
    each: "INPUT",
    description:
      "Expected downtime per year with one uncertain parameter fixed at its median. The interval covers the others.",
    estimate: (source) => parameterEffects(source).map(({ input, given }) => ({ of: input, value: given })),
  },
} satisfies ServiceMetricFamilies;

function parameterEffects(source: ServiceEstimatorInput) {
  return source.uncertainty.contributions(...pooled(source));
}

function pooled({ accumulator, confidence }: ServiceEstimatorInput) {
  const shares = accumulator.downtimeShares.values();
  return [scaleInterval(unavailabilityInterval(shares, confidence), YEAR), shares] as const;
}
