/** Defines the data from which the metrics of a service are estimated. */

import type { WeeklySchedule } from "../../../model/hours.ts";
import type { ServiceObjectives } from "../../../model/services.ts";
import type { Interval } from "../../../statistics/interval.ts";
import type { ServiceAccumulator } from "../../accumulators/service-accumulator.ts";
import type { ConfidenceIntervalOptions } from "../estimators.ts";
import type { MetricCatalog, MetricFamily, MetricFamilyValue } from "../metric.ts";
import type { AssumptionEffectEstimates } from "./assumptions.ts";
import type { PeriodDowntimeEstimators } from "./periods.ts";

/** The estimates for one SLO that has a window, excludes maintenance or applies only in certain hours. */
export interface ErrorBudgetEstimates {
  /** The error budget per window, or per year if the SLO has no window, in seconds. */
  readonly allowed: Interval | undefined;
  /** The availability within the SLO's hours, without excluded downtime. */
  readonly availability: Interval | undefined;
  /** The expected share of the error budget that is used. Undefined if the SLO allows no downtime. */
  readonly used: Interval | undefined;
  /** The expected share of the error budget that each root cause uses, largest first. */
  readonly usedBy: readonly MetricFamilyValue[];
  /**
   * The probability that the SLO is breached in one window. Undefined if the SLO has no window, or if no
   * window was observed.
   */
  readonly windowBreach: Interval | undefined;
  /** The chance of at least one breach in a year. Undefined if no year was observed. */
  readonly yearBreach: Interval | undefined;
}

export interface ServiceEstimatorInput extends ServiceObjectives, ConfidenceIntervalOptions {
  readonly accumulator: ServiceAccumulator;
  /**
   * The estimators for the distribution of the service's downtime in one year, such as its quantiles.
   * Undefined if a replication is shorter than a year.
   */
  readonly years: PeriodDowntimeEstimators | undefined;
  /** The share of time in which the service is down, as estimated in unavailability.ts. */
  readonly unavailability: Interval;
  /**
   * The unavailability from infrastructure failures alone. Present only if the scenario also has other
   * causes.
   */
  readonly byInfrastructure?: Interval;
  /** The effects of assumed failure rates and repair times. Present only if some downtime depends on them. */
  readonly assumptions?: AssumptionEffectEstimates;
  /**
   * The estimates for each SLO that has a window, excludes maintenance or applies only in certain hours,
   * keyed by the text of the SLO.
   */
  readonly budgetEstimates: ReadonlyMap<string, ErrorBudgetEstimates>;
  /** The names of the root causes. A sweep does not provide them. */
  readonly causes?: readonly string[];
  /** The business hours of the first repair crew in the scenario. */
  readonly hours?: WeeklySchedule;
}

export type ServiceMetricCatalog = MetricCatalog<ServiceEstimatorInput>;
export type ServiceMetricFamilies = Readonly<Record<string, MetricFamily<ServiceEstimatorInput>>>;
