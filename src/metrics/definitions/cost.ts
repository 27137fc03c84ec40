/**
 * Defines a scenario's cost metrics, totaled over the period that the scenario specifies: the exact cost of
 * its listed items, and the estimated cost of downtime.
 */

import type { CostModel, DowntimeCost } from "../../model/cost.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { formatMoney, formatMoneyInterval } from "../../text/format/format.ts";
import type { ServiceAccumulator } from "../accumulators/service-accumulator.ts";
import { weightedByPrice } from "../accumulators/total-accumulator.ts";
import type { ConfidenceIntervalOptions } from "./estimators.ts";
import { type MetricCatalog, type MetricFamily, valueWithoutInterval } from "./metric.ts";
import { weightedShares, weightedUnavailability } from "./service/weighted.ts";

/** The placeholder unit of all cost metrics. In metrics.arrow, the scenario's currency replaces it. */
export const CURRENCY_PLACEHOLDER = "currency";

export interface CostTotals {
  /** The total cost excluding optional items. The field `most` is the total including them. */
  readonly least: number;
  readonly most: number;
}

export function costTotals({ items }: CostModel): CostTotals {
  const most = items.reduce((sum, { total }) => sum + total, 0);
  const optionalTotal = items.reduce((sum, { total, optional }) => sum + (optional ? total : 0), 0);
  return { least: most - optionalTotal, most };
}

/**
 * Defines the metric that is reported separately for each cost item in the scenario: the item's cost over the
 * period.
 */
export const COST_ITEM_METRIC_FAMILIES = {
  cost_period: {
    unit: CURRENCY_PLACEHOLDER,
    each: "ITEM",
    description: "Cost of one item: amount × count, scaled to the period if it recurs. Exact.",
    estimate: ({ items }) => items.map(({ name, total }) => ({ of: name, value: exactCost(total) })),
  },
} satisfies Readonly<Record<string, MetricFamily<Pick<CostModel, "items">>>>;

/** The metrics for the total of the cost items that the scenario lists, excluding the cost of downtime. */
export const COST_TOTAL_METRICS = {
  cost_period: {
    unit: CURRENCY_PLACEHOLDER,
    label: "cost excluding downtime",
    description: "Total of the items that are not optional. Exact.",
    format: formatExactCost,
    estimate: (cost) => exactCost(costTotals(cost).least),
  },
  cost_period_with_optional: {
    unit: CURRENCY_PLACEHOLDER,
    label: "cost with optional items",
    description: "Total of all items. Exact.",
    format: formatExactCost,
    estimate: (cost) => exactCost(costTotals(cost).most),
  },
} satisfies MetricCatalog<CostModel>;

interface DowntimeSource extends ConfidenceIntervalOptions {
  /** The accumulators by service index. Only those of services with a downtime price are read. */
  readonly accumulators: readonly ServiceAccumulator[];
  readonly downtime: readonly DowntimeCost[];
  readonly period: number;
}

/** The metric for the expected cost of downtime, which applies to one service or to all services together. */
export const DOWNTIME_COST_METRICS = {
  cost_downtime_period: {
    unit: CURRENCY_PLACEHOLDER,
    label: "expected downtime cost",
    description: "Expected downtime cost: unavailability × price of downtime × period.",
    format: formatMoneyInterval,
    estimate: downtimeCost,
  },
} satisfies MetricCatalog<DowntimeSource>;

function exactCost(amount: number): Interval {
  return valueWithoutInterval(amount, 0, "sum of what the scenario states");
}

function formatExactCost({ estimate }: Interval, currency: string) {
  return { estimate: formatMoney(estimate, currency), interval: "" };
}

/** Estimates the total cost of downtime over the scenario's costing period. */
function downtimeCost({ accumulators, downtime, period, ...options }: DowntimeSource): Interval | undefined {
  const rate = downtime.reduce((sum, { perSecond }) => sum + perSecond, 0);
  if (rate === 0) return undefined;
  return scaleInterval(
    weightedUnavailability(accumulators, weightedByPrice(downtime), options),
    rate * period,
  );
}

/** Returns, for each replication, the downtime cost of all services per second of observed time. */
export function downtimeCostsPerSecond(
  accumulators: readonly ServiceAccumulator[],
  downtime: readonly DowntimeCost[],
): Float64Array {
  return weightedShares(
    accumulators,
    downtime.map(({ service, perSecond }) => ({ service, weight: perSecond })),
  );
}
