/** Lists all metrics of a service in display order. */

import { ASSUMPTION_METRIC_FAMILIES, ASSUMPTION_METRICS } from "./assumptions.ts";
import { AVAILABILITY_METRICS, INFRASTRUCTURE_ONLY_METRICS } from "./availability.ts";
import { ERROR_BUDGET_METRICS } from "./budgets.ts";
import { BUSINESS_HOURS_METRICS } from "./business-hours.ts";
import { DATA_LOSS_METRIC_FAMILIES, DATA_LOSS_METRICS } from "./data-loss.ts";
import { DEGRADED_METRICS } from "./degraded.ts";
import { OUTAGE_DURATION_METRICS } from "./durations.ts";
import { SLO_METRICS } from "./objective.ts";
import { SLO_MARGIN_METRIC_FAMILIES } from "./slo-margins.ts";
import { SLO_METRIC_FAMILIES } from "./thresholds.ts";
import { SAMPLING_ERROR_METRICS, UNCERTAINTY_METRIC_FAMILIES } from "./uncertainty.ts";
import { YEARLY_DOWNTIME_METRICS } from "./years.ts";

const { availability, outages_per_year, ...others } = AVAILABILITY_METRICS;

export const SERVICE_METRICS = {
  availability,
  ...INFRASTRUCTURE_ONLY_METRICS,
  ...others,
  ...SAMPLING_ERROR_METRICS,
  ...ASSUMPTION_METRICS,
  outages_per_year,
  ...DEGRADED_METRICS,
  ...OUTAGE_DURATION_METRICS,
  ...BUSINESS_HOURS_METRICS,
  ...DATA_LOSS_METRICS,
  ...YEARLY_DOWNTIME_METRICS,
  ...SLO_METRICS,
};

/**
 * The service metrics that report several values. Each has one value per SLO, uncertain parameter, assumed
 * value or kind of loss.
 */
export const SERVICE_METRIC_FAMILIES = {
  ...SLO_METRIC_FAMILIES,
  ...ERROR_BUDGET_METRICS,
  ...UNCERTAINTY_METRIC_FAMILIES,
  ...ASSUMPTION_METRIC_FAMILIES,
  ...SLO_MARGIN_METRIC_FAMILIES,
  ...DATA_LOSS_METRIC_FAMILIES,
};
