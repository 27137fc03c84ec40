/** Lists all metrics of a service in display order. */

import { ASSUMPTION_FAMILIES, ASSUMPTION_METRICS } from "./assumptions.ts";
import { AVAILABILITY_METRICS, INFRASTRUCTURE_METRICS } from "./availability.ts";
import { ERROR_BUDGET_METRICS } from "./budgets.ts";
import { BUSINESS_HOURS_METRICS } from "./business-hours.ts";
import { DATA_LOSS_METRICS, LOSS_BREAKDOWNS } from "./data-loss.ts";
import { DEGRADED_METRICS } from "./degraded.ts";
import { OUTAGE_DURATION_METRICS } from "./durations.ts";
import { SLO_METRICS } from "./objective.ts";
import { SLO_MARGINS } from "./slo-margins.ts";
import { SLO_FAMILIES } from "./thresholds.ts";
import { PARAMETER_FAMILIES, SAMPLING_ERROR_METRICS } from "./uncertainty.ts";
import { YEARLY_METRICS } from "./years.ts";

const { availability, outages_per_year, ...others } = AVAILABILITY_METRICS;

export const SERVICE_METRICS = {
  availability,
  ...INFRASTRUCTURE_METRICS,
  ...others,
  ...SAMPLING_ERROR_METRICS,
  ...ASSUMPTION_METRICS,
  outages_per_year,
  ...DEGRADED_METRICS,
  ...OUTAGE_DURATION_METRICS,
  ...BUSINESS_HOURS_METRICS,
  ...DATA_LOSS_METRICS,
  ...YEARLY_METRICS,
  ...SLO_METRICS,
};

/**
 * The service metrics that report several values. Each has one value per SLO, uncertain parameter, assumed
 * value or kind of loss.
 */
export const SERVICE_FAMILIES = {
  ...SLO_FAMILIES,
  ...ERROR_BUDGET_METRICS,
  ...PARAMETER_FAMILIES,
  ...ASSUMPTION_FAMILIES,
  ...SLO_MARGINS,
  ...LOSS_BREAKDOWNS,
};
