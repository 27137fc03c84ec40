/** Lists all metrics of a service in display order. */

import { ASSUMPTION_METRICS, BY_ASSUMPTION } from "./assumptions.ts";
import { AVAILABILITY, BY_INFRASTRUCTURE } from "./availability.ts";
import { ERROR_BUDGET_METRICS } from "./budgets.ts";
import { BUSINESS_HOURS_METRICS } from "./business-hours.ts";
import { DATA_LOSS, LOSS_BREAKDOWNS } from "./data-loss.ts";
import { DEGRADED } from "./degraded.ts";
import { DURATIONS } from "./durations.ts";
import { OBJECTIVE } from "./objective.ts";
import { SLO_MARGINS } from "./slo-margins.ts";
import { BY_OBJECTIVE } from "./thresholds.ts";
import { BY_PARAMETER, SAMPLING_ERROR_METRICS } from "./uncertainty.ts";
import { YEARS } from "./years.ts";

const { availability, outages_per_year, ...others } = AVAILABILITY;

export const SERVICE_METRICS = {
  availability,
  ...BY_INFRASTRUCTURE,
  ...others,
  ...SAMPLING_ERROR_METRICS,
  ...ASSUMPTION_METRICS,
  outages_per_year,
  ...DEGRADED,
  ...DURATIONS,
  ...BUSINESS_HOURS_METRICS,
  ...DATA_LOSS,
  ...YEARS,
  ...OBJECTIVE,
};

/**
 * The service metrics that report several values. Each has one value per SLO, uncertain parameter, assumed
 * value or kind of loss.
 */
export const SERVICE_FAMILIES = {
  ...BY_OBJECTIVE,
  ...ERROR_BUDGET_METRICS,
  ...BY_PARAMETER,
  ...BY_ASSUMPTION,
  ...SLO_MARGINS,
  ...LOSS_BREAKDOWNS,
};
