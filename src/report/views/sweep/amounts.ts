/** The formats of the costs and degraded times of a sweep. */

import type { Estimate } from "../../../text/format/estimate.ts";
import { formatMoney } from "../../../text/format/format.ts";
import type { UnitScale } from "../../../text/format/rough.ts";
import { formatPeriodLength } from "../../../text/format/span.ts";
import { YEAR } from "../../../text/units.ts";
import type { Cell } from "../../document/document.ts";
import type { DesignResult, DesignServiceResult, SweepReportData } from "../../read/sweep.ts";
import { DEGRADED_SHOWN_MIN } from "../services.ts";

/** Formats the cost of a design without its downtime. */
export function costText({ run, currency }: SweepReportData, { cost = 0 }: DesignResult): string {
  return (
    formatMoney(cost, currency) +
    (run.cost === undefined ? "" : ` over ${formatPeriodLength(run.cost.period_s)}`)
  );
}

export function isNotablyDegraded({ degraded, period }: DesignServiceResult): boolean {
  return (degraded?.estimate ?? 0) >= (DEGRADED_SHOWN_MIN * period) / YEAR;
}

/** Returns the decimals that give an amount at least three digits. */
export function costDecimalsOf(amount: number): number {
  return Number(amount < 10) + Number(amount < 100);
}

/** Formats a total cost with the digits of its parts, and rounds its bounds outwards. */
export function totalCostCell({ estimate, lower, upper }: Estimate, scale: UnitScale): Cell {
  const [amount, unit] = scale(estimate);
  const decimals = costDecimalsOf(amount);
  const factor = (amount / estimate || 1) * 10 ** decimals;
  const rounded = (value: number, round: (value: number) => number): string =>
    (round(value * factor) / 10 ** decimals).toFixed(decimals);
  return {
    estimate: rounded(estimate, Math.round) + unit,
    interval: `${rounded(lower, Math.floor)} … ${rounded(upper, Math.ceil)}`,
  };
}
