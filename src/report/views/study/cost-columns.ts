/** The columns of costs that the tables of all studies share. */

import type { Estimate } from "../../../text/format/estimate.ts";
import { formatRoughValue, moneyScale, type UnitScale } from "../../../text/format/rough.ts";
import { formatPeriodLength } from "../../../text/format/span.ts";
import { type Cell, numericColumn, type TableColumn } from "../../document/document.ts";
import type { ServiceFigures } from "../../read/design-service.ts";
import { withConfidenceLevel } from "../services.ts";

export interface CostRow {
  readonly cost: number | undefined;
  /** The cost including downtime, if that has a price. */
  readonly totalCost?: Estimate;
  readonly services: readonly Pick<ServiceFigures, "spread">[];
}

/** One unit for all costs of a study. `scale` gives amounts in it without naming it. */
export interface CostUnit {
  readonly title: string;
  readonly scale: UnitScale;
}

export function costUnitOf(designs: readonly CostRow[], currency: string, period: number): CostUnit {
  const least = designs.reduce(
    (min, { totalCost, cost }) => Math.min(min, totalCost?.estimate || cost || Infinity),
    Infinity,
  );
  const typical = Number.isFinite(least) ? least : 1;
  const [amount, unit] = moneyScale(currency)(typical);
  return {
    title: `${unit.trim()} over ${formatPeriodLength(period)}`,
    scale: (value) => [(value * amount) / typical, ""],
  };
}

/** Returns whether the design is a drill whose replications all agree, so that its costs need no interval. */
export function hasExactCosts({ services }: CostRow): boolean {
  return services.every(({ spread }) => spread === "none");
}

export function costColumns(
  run: Parameters<typeof withConfidenceLevel>[1],
  { title, scale }: CostUnit,
): TableColumn<CostRow>[] {
  return [
    [numericColumn("cost", title), ({ cost }) => cost !== undefined && formatRoughValue(cost, scale, 3)],
    [
      numericColumn("outage cost", title),
      ({ cost = 0, totalCost }) =>
        totalCost &&
        scale(totalCost.estimate - cost)[0].toFixed(costDecimalsOf(scale(totalCost.estimate)[0])),
    ],
    [
      numericColumn(withConfidenceLevel("total", run), title),
      (design) => {
        const cell = design.totalCost && totalCostCell(design.totalCost, scale);
        return cell && hasExactCosts(design) ? cell.estimate : cell;
      },
    ],
  ];
}

/** Returns the decimals that give an amount at least three digits. */
function costDecimalsOf(amount: number): number {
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
