/**
 * Builds the cost model of a 0.1.0 scenario, in which costs are summed over `cost.period` instead of the
 * horizon.
 */
import type { CostModel } from "../../../model/cost.ts";
import type { LegacyCompileContext } from "./context.ts";

export function costOf(context: LegacyCompileContext): CostModel | undefined {
  const { cost, services = {} } = context.old;
  if (cost === undefined) return undefined;
  const { period, items = {}, downtime = {} } = cost;
  const amounts = [
    ...Object.entries(items).map(([name, { amount }]) => ({
      path: ["cost", "items", name, "amount"],
      amount,
    })),
    ...Object.entries(downtime).map(([name, amount]) => ({ path: ["cost", "downtime", name], amount })),
  ];
  const currency = amounts[0]?.amount.currency;
  if (currency === undefined)
    context.report(["cost"], '"cost" is empty; specify "items" or "downtime"', true);
  for (const { path, amount } of amounts)
    if (amount.currency !== currency)
      context.report(
        path,
        `all costs must be in one currency, but this is in ${amount.currency} and the first is in ${currency}`,
      );
  const names = Object.keys(services);
  return {
    currency,
    period,
    items: Object.entries(items).map(([name, { amount, count = 1, optional = false }]) => ({
      name,
      total: amount.amount * (amount.per === undefined ? 1 : period / amount.per) * count,
      optional,
    })),
    downtime: Object.entries(downtime).map(([name, { amount, per = 1 }]) => {
      if (!names.includes(name)) context.reportUnknown(["cost", "downtime", name], "service", name, names);
      return { service: names.indexOf(name), perSecond: amount / per };
    }),
  };
}
