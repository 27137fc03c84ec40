/** Defines the data from which the metrics of a service are estimated. */

import type { Hours } from "../../../model/hours.ts";
import type { ServiceObjectives } from "../../../model/services.ts";
import type { Interval } from "../../../statistics/interval.ts";
import type { ServiceAccumulator } from "../../accumulators/service-accumulator.ts";
import type { IntervalOptions } from "../estimators.ts";
import type { MetricCatalog, MetricFamily } from "../metric.ts";
import type { PeriodEstimators } from "./periods.ts";

export interface ServiceSource extends ServiceObjectives, IntervalOptions {
  readonly accumulator: ServiceAccumulator;
  /**
   * The estimators for the distribution of the service's downtime in one year, such as its quantiles.
   * Undefined if a replication is shorter than a year.
   */
  readonly years: PeriodEstimators | undefined;
  /** The share of time in which the service is down, as estimated in unavailability.ts. */
  readonly unavailability: Interval;
  /**
   * The unavailability from infrastructure failures alone. Present only if the scenario also has other
   * causes.
   */
  readonly byInfrastructure?: Interval;
  /** The business hours of the first repair crew in the scenario. */
  readonly hours?: Hours;
}

export type ServiceMetrics = MetricCatalog<ServiceSource>;
export type ServiceFamilies = Readonly<Record<string, MetricFamily<ServiceSource>>>;
