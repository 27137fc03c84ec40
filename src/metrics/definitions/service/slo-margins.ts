/**
 * Defines the metrics that show how much the verdict on an SLO for mean downtime depends on assumed values.
 */
import { type MetricFamilyValue, valueWithoutInterval } from "../metric.ts";
import type { ServiceEstimatorInput, ServiceMetricFamilies } from "./source.ts";
import { slosOf } from "./thresholds.ts";

export const SLO_MARGIN_METRIC_FAMILIES = {
  slo_sites_meeting: {
    unit: "1",
    each: "OBJECTIVE",
    description:
      "Share of plausible sites that meet an SLO on mean downtime. It rests on judged error factors. No interval.",
    estimate: (source) => perSlo(source, "sitesWithin"),
  },
  slo_rate_factor: {
    unit: "1",
    each: "OBJECTIVE",
    description:
      "Factor on all assumed failure rates at which that SLO is just met. Absent if there is none. No interval.",
    estimate: (source) => perSlo(source, "rateFactorAt"),
  },
} satisfies ServiceMetricFamilies;

function perSlo(source: ServiceEstimatorInput, figure: "sitesWithin" | "rateFactorAt"): MetricFamilyValue[] {
  const { assumptions, budgetEstimates, unavailability } = source;
  const { estimate: total, observations } = unavailability;
  return slosOf(source).flatMap(({ words, measure, limit, budget }) => {
    if (measure !== "downtime" || assumptions === undefined) return [];
    const counted = 1 - (budgetEstimates.get(words)?.availability?.estimate ?? 1 - total);
    // Convert the SLO's limit into a limit on total unavailability. If the SLO excludes maintenance, add the
    // maintenance downtime to the limit, because that downtime does not depend on assumed values. If the SLO
    // applies only in certain hours, scale the limit instead, because the SLO then counts a share of the
    // downtime from every cause.
    const allowed = budget?.hours === undefined ? total + limit - counted : (total * limit) / counted;
    const value = assumptions[figure](allowed);
    return value === undefined
      ? []
      : { of: words, value: valueWithoutInterval(value, observations, "plausible ranges of assumed values") };
  });
}
