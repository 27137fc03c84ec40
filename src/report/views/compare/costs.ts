/** The total cost of each design, and the break-even price of the more expensive ones. */

import type { Difference } from "../../../analysis/study/differences/difference.ts";
import { unsharedPricedServices } from "../../../analysis/study/differences/shared-prices.ts";
import type { Result } from "../../../metrics/estimates/result.ts";
import { sumBy } from "../../../statistics/sum.ts";
import type { Estimate } from "../../../text/format/format.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughInterval,
  formatRoughValue,
  joinEstimateAndInterval,
  moneyScale,
  type UnitScale,
} from "../../../text/format/rough.ts";
import { formatPeriodLength } from "../../../text/format/span.ts";
import { HOUR, YEAR } from "../../../text/units.ts";
import { formatWarningMessage } from "../../../warnings/catalog.ts";
import { numericColumn, type TableBlock, table } from "../../document/document.ts";
import { figuresOfService } from "../../read/design-service.ts";
import { isMissingPriceWarning, missingPriceSentences } from "../missing-price.ts";
import { areDrills, inPeriod, perPeriod } from "../period.ts";
import { costColumns, costUnitOf, hasExactCosts } from "../study/cost-columns.ts";
import { baselineDifferenceCell, mapEstimate, wholePercentChanceText } from "./change.ts";
import { extraDataLossClause, servicesLosingMoreData } from "./data-loss.ts";
import { type ExtraDegradedTime, servicesDegradedLonger } from "./degraded.ts";
import { DESIGN_COLUMN } from "./design-rows.ts";

export function costTable(
  runs: readonly Result[],
  differences: readonly Difference[],
): TableBlock | undefined {
  const cost = runs.find(({ run }) => run.cost !== undefined)?.run.cost;
  if (cost === undefined) return undefined;
  const scale = moneyScale(cost.currency);
  const pairs = differences.filter(({ metric }) => metric === "cost_in_all");
  const unshared = unsharedServicesOf(runs, differences);
  const rows = runs.map((result) => {
    const outages = sharedOutageCostOf(result, unshared);
    return {
      design: result.run.scenario.name,
      cost: priceOf(result),
      totalCost: outages && mapEstimate(outages, (loss) => priceOf(result) + loss),
      services: result.services.map((service) => figuresOfService(result, service)),
    };
  });
  return table("The cost of each design", rows, [
    DESIGN_COLUMN,
    ...costColumns(runs[0].run, costUnitOf(rows, cost.currency, cost.period_s)),
    [
      numericColumn("change vs\u00a0baseline"),
      (row) => {
        const cell = baselineDifferenceCell(pairs, row.design, scale);
        return cell && [rows[0], row].every(hasExactCosts) ? { ...cell, interval: "" } : cell;
      },
    ],
  ]);
}

/** Scenarios that merely stand side by side have no differences, and keep all their services. */
function unsharedServicesOf(runs: readonly Result[], differences: readonly Difference[]): string[] {
  if (differences.length === 0) return [];
  return unsharedPricedServices(
    runs.map(({ services }) =>
      services.map(({ name, costOfDowntime }) => ({ name, isPriced: costOfDowntime !== undefined })),
    ),
  );
}

/** If services are left out, this adds up the bounds of the others, which is cautious. */
function sharedOutageCostOf({ cost, services }: Result, unshared: readonly string[]): Estimate | undefined {
  const all = cost.cost_downtime_period;
  if (all === undefined || !services.some(({ name }) => unshared.includes(name))) return all;
  const kept = services.flatMap(({ name, costOfDowntime }) =>
    unshared.includes(name) ? [] : (costOfDowntime ?? []),
  );
  const sumOf = (key: "estimate" | "lower" | "upper"): number => sumBy(kept, (each) => each[key]);
  return { ...all, estimate: sumOf("estimate"), lower: sumOf("lower"), upper: sumOf("upper") };
}

/** Returns a sentence on the outage costs that the totals leave out, if there are any. */
export function unsharedCostLine(
  runs: readonly Result[],
  differences: readonly Difference[],
): string | undefined {
  const parts = unsharedServicesOf(runs, differences);
  const currency = runs.find(({ run }) => run.cost !== undefined)?.run.cost?.currency;
  if (parts.length === 0 || currency === undefined) return undefined;
  const costs = runs.map(({ services }) =>
    sumBy(services, ({ name, costOfDowntime }) =>
      parts.includes(name) ? (costOfDowntime?.estimate ?? 0) : 0,
    ),
  );
  const cost = Math.max(...costs);
  const figures = { cost, currency, design: runs[costs.indexOf(cost)].run.scenario.name };
  return formatWarningMessage({ code: "unshared-outage-costs", parts, figures });
}

function priceOf({ run }: Result): number {
  return run.cost?.total ?? 0;
}

/**
 * Returns a sentence for each design whose cost differs from the baseline's, on whether the more expensive
 * of the two pays off. If the scenario gives no cost of downtime, the sentence states the break-even cost per
 * hour of `service` downtime.
 */
export function breakEvenLines(
  runs: readonly Result[],
  differences: readonly Difference[],
  service: string,
): string[] {
  const cost = runs.find(({ run }) => run.cost !== undefined)?.run.cost;
  if (cost === undefined) return [];
  const scale = moneyScale(cost.currency);
  const [baseline, ...others] = runs.map((result) => ({
    name: result.run.scenario.name,
    price: priceOf(result),
    missing: result.run.diagnostics.filter(isMissingPriceWarning),
    isMissed: result.run.objectives.some(({ verdict }) => verdict === "missed"),
  }));
  const excessOf = ({ name, price }: typeof baseline): number =>
    differences.find(
      ({ variant, than, metric }) => variant === name && than === baseline.name && metric === "cost_in_all",
    )?.estimate ?? price - baseline.price;
  // A design without a price must beat the cheapest one that has all its prices, and could replace it.
  const [rival] = [baseline, ...others]
    .filter(({ missing }) => missing.length === 0)
    .sort((a, b) => Number(a.isMissed) - Number(b.isMissed) || excessOf(a) - excessOf(b));
  const conditionOn = (unpriced: typeof baseline, other?: typeof baseline): string =>
    missingPriceSentences(
      unpriced.name,
      unpriced.missing,
      other && {
        rival: other.name,
        amount: excessOf(other) - excessOf(unpriced),
        currency: cost.currency,
        period: cost.period_s,
      },
    );
  return others.flatMap((other) => {
    const { name, price, missing } = other;
    if (missing.length > 0) return conditionOn(other, rival);
    if (baseline.missing.length > 0) return conditionOn(baseline, other);
    const pair = differences.filter(({ variant, than }) => variant === name && than === baseline.name);
    const total = pair.find(({ metric }) => metric === "cost_in_all");
    const change = total ?? pair.find((row) => row.service === service && row.metric === "downtime_per_year");
    const sign = Math.sign(price - baseline.price);
    if (sign === 0 || change === undefined) return [];
    const extra = Math.abs(price - baseline.price);
    const more = `${formatRoughValue(extra, scale, 3)} more`;
    const subject = sign > 0 ? `${name} costs ${more}` : `${baseline.name} costs ${more} than ${name}`;
    const [costlier, cheaper] = sign > 0 ? [name, baseline.name] : [baseline.name, name];
    const [gain] = servicesDegradedLonger(differences, cheaper, costlier, cost.period_s);
    const [loss] = servicesDegradedLonger(differences, costlier, cheaper, cost.period_s);
    const caveats = [
      degradedText(gain, cheaper, costlier),
      degradedText(loss, costlier, cheaper),
      lossText(runs[0], differences, cheaper, costlier),
      lossText(runs[0], differences, costlier, cheaper),
    ].join("");
    if (total === undefined) {
      const hours = mapEstimate(change, (seconds) => (-sign * seconds * cost.period_s) / YEAR / HOUR);
      return subject + breakEvenRate(extra, hours, service, scale) + caveats;
    }
    const avoided = mapEstimate(total, (amount) => extra - sign * amount);
    // A drill does not say how often its faults occur, and so not whether a design pays off.
    if (areDrills(runs) && avoided.estimate > 0)
      return `${subject} over ${formatPeriodLength(cost.period_s)}, and avoids ${formatRoughValue(avoided.estimate, scale)} of outage costs per drill.${caveats}`;
    const chance = sign > 0 ? total.chance_better : 1 - total.chance_better;
    return subject + breakEvenPrice(extra, avoided, chance, scale, caveats !== "") + caveats;
  });
}

/**
 * Returns a sentence on how much longer a service is degraded in `variant` than in `other`, or an empty
 * string if `found` is undefined.
 */
function degradedText(found: ExtraDegradedTime | undefined, variant: string, other: string): string {
  if (found === undefined) return "";
  const excess = joinEstimateAndInterval(formatRoughInterval(found.excess, DURATION_UNIT_SCALE));
  return ` Service ${found.service} is degraded ${excess} longer in ${variant} than in ${other}, which the costs leave out.`;
}

/**
 * Returns a sentence on how much more data a service loses in `variant` than in `other`, or an empty string
 * if no service loses more.
 */
function lossText(
  result: Result,
  differences: readonly Difference[],
  variant: string,
  other: string,
): string {
  const [found] = servicesLosingMoreData(differences, variant, other);
  if (found === undefined) return "";
  const loss = { ...found, excess: inPeriod(result, found.excess) };
  return ` Service ${found.service} ${extraDataLossClause(loss, variant, other, perPeriod(result))}, which the costs leave out.`;
}

/**
 * Returns text that says whether spending `extra` pays off. `avoided` is the downtime cost saved, which is
 * the break-even price. `chance` is the probability of paying off, or NaN if no parameter is uncertain.
 * `isPartial` means that the designs also differ in degraded time or data loss, so the text says that its
 * verdict covers only downtime.
 */
function breakEvenPrice(
  extra: number,
  avoided: Estimate,
  chance: number,
  scale: UnitScale,
  isPartial: boolean,
): string {
  if (avoided.estimate <= 0) return " and does not reduce the cost of downtime.";
  const price = `, and its break-even price (the downtime cost that it avoids) is ${joinEstimateAndInterval(formatRoughInterval(avoided, scale))}.`;
  const off = isPartial ? "off through downtime alone" : "off";
  if (avoided.lower > extra) return `${price} It pays ${off}.`;
  if (avoided.upper < extra) return `${price} It does not pay ${off}.`;
  return Number.isNaN(chance)
    ? `${price} More replications are needed to say whether it pays ${off}.`
    : `${price} The chance that it pays ${off} is ${wholePercentChanceText(chance)}.`;
}

/**
 * States the cost of an hour of downtime at which a design breaks even. The design costs `extra` more and
 * saves `hours` of downtime.
 */
function breakEvenRate(extra: number, hours: Estimate, service: string, scale: UnitScale): string {
  if (!(hours.lower > 0)) return ` and does not significantly reduce the downtime of ${service}.`;
  const rate = formatRoughInterval(
    mapEstimate(hours, (avoided) => extra / avoided),
    scale,
  );
  return ` and breaks even if an hour of ${service} downtime costs ${joinEstimateAndInterval(rate)}.`;
}
