/** What a scenario costs over its period: what has to be paid, which is exact, and its downtime, which is estimated. */

import type { Cost, DowntimeCost } from "../../model/cost.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { formatMoney, formatMoneyInterval } from "../../text/format/format.ts";
import type { ServiceRecord } from "../accumulators/service-record.ts";
import { type Sureness, shareOfTime } from "./estimators.ts";
import { type Catalogue, exact, type Family } from "./metric.ts";

/** The unit of all of them; metrics.arrow has the name of the currency. */
export const CURRENCY = "currency";

export interface CostTotals {
  /** Without what can be left out. */
  readonly least: number;
  readonly most: number;
}

export function costTotals({ items }: Cost): CostTotals {
  const most = items.reduce((sum, { total }) => sum + total, 0);
  const left = items.reduce((sum, { total, optional }) => sum + (optional ? total : 0), 0);
  return { least: most - left, most };
}

/** One for each item. */
export const COST_ITEMS = {
  cost_period: {
    unit: CURRENCY,
    each: "ITEM",
    description: "Cost of one item: amount × count, scaled to the period if it recurs. Exact.",
    estimate: ({ items }) => items.map(({ name, total }) => ({ of: name, value: paid(total) })),
  },
} satisfies Readonly<Record<string, Family<Pick<Cost, "items">>>>;

export const PAID = {
  cost_period: {
    unit: CURRENCY,
    label: "cost excluding downtime",
    description: "Total of the items that are not optional. Exact.",
    tell: formatPaid,
    estimate: (cost) => paid(costTotals(cost).least),
  },
  cost_period_with_optional: {
    unit: CURRENCY,
    label: "cost with optional items",
    description: "Total of all items. Exact.",
    tell: formatPaid,
    estimate: (cost) => paid(costTotals(cost).most),
  },
} satisfies Catalogue<Cost>;

interface DowntimeSource extends Sureness {
  /** Of the services whose downtime is priced, by their numbers. */
  readonly records: readonly ServiceRecord[];
  readonly downtime: readonly DowntimeCost[];
  readonly period: number;
}

/** Of a service, and of all services together. */
export const DOWNTIME_COST = {
  cost_downtime_period: {
    unit: CURRENCY,
    label: "expected downtime cost",
    description: "Expected downtime cost: unavailability × price of downtime × period.",
    tell: formatMoneyInterval,
    estimate: downtimeCost,
  },
} satisfies Catalogue<DowntimeSource>;

function paid(amount: number): Interval {
  return exact(amount, 0, "sum of what the scenario states");
}

function formatPaid({ estimate }: Interval, currency: string) {
  return { estimate: formatMoney(estimate, currency), interval: "" };
}

/**
 * Services that are down at the same time make the sum vary more than each alone, so its interval is that of the sum
 * in each replication: of the mean, weighted by cost, of the shares of time in which services are down.
 */
function downtimeCost({ records, downtime, period, ...sure }: DowntimeSource): Interval | undefined {
  const rate = downtime.reduce((sum, { perSecond }) => sum + perSecond, 0);
  if (rate === 0) return undefined;
  const weighted = costsPerSecond(records, downtime).map((cost) => cost / rate);
  return scaleInterval(shareOfTime(weighted, sure), rate * period);
}

/** By replication: what the downtime of all services costs in a second of observed time. */
export function costsPerSecond(
  records: readonly ServiceRecord[],
  downtime: readonly DowntimeCost[],
): Float64Array {
  const costs = new Float64Array(records[0].replications);
  for (const { service, perSecond } of downtime) {
    const shares = records[service].downtimeShares.values();
    for (let i = 0; i < costs.length; i++) costs[i] += perSecond * shares[i];
  }
  return costs;
}
