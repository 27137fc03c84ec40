/** Defines the columns of the sweep table for qualifiers, total costs and drills. */
import { type Interval, scaleInterval } from "../../../statistics/interval.ts";
import type { CellValue } from "../../../storage/write-rows.ts";
import { intervalBoundColumns } from "../../../tables/schemas/columns.ts";
import type { ColumnDefinition } from "../../../tables/table.ts";
import { YEAR } from "../../../text/units.ts";
import type { DesignServiceEstimates, SimulatedDesign } from "../simulation/design-accumulator.ts";
import { intervalCells } from "./slo-columns.ts";

export function estimateColumns(
  name: string,
  unit: string | undefined,
  description: string,
): ColumnDefinition[] {
  const columns: ColumnDefinition[] = [
    { name, type: "float64", nullable: true, description },
    ...intervalBoundColumns(`${name}_`, "its confidence interval"),
  ];
  return unit === undefined ? columns : columns.map((column) => ({ ...column, unit }));
}

export function decisionColumns(currency: string | undefined): ColumnDefinition[] {
  return [
    {
      name: "verdict_qualifier",
      type: "name",
      dictionary: "qualifiers",
      nullable: true,
      description: "`may miss` or `may meet` if errors in the assumed values could reverse the verdict.",
    },
    ...estimateColumns(
      "cost_downtime_period",
      currency,
      "Expected cost of the downtime of the services that all designs have, over the cost period; null without prices.",
    ),
    ...estimateColumns("cost_in_all", currency, "Total cost: `cost_period` plus `cost_downtime_period`."),
    {
      name: "drill_s",
      type: "float64",
      unit: "s",
      nullable: true,
      description: "Length of the drill; null unless all faults are scripted.",
    },
    ...estimateColumns(
      "drill_downtime_s",
      "s",
      "Expected downtime in the drill, which is not scaled to a year.",
    ),
    ...estimateColumns(
      "cost_service_downtime_period",
      currency,
      "This service's part of `cost_downtime_period`; null if it has no price.",
    ),
  ];
}

export function decisionCells(
  { summary: { isScripted, observed }, downtimeCost }: SimulatedDesign,
  { metrics, qualifier, costOfDowntime }: DesignServiceEstimates,
  totalCost: Interval | undefined,
): Record<string, CellValue> {
  const inDrill = isScripted ? scaleInterval(metrics.downtime_per_year, observed / YEAR) : undefined;
  return Object.fromEntries([
    ["verdict_qualifier", qualifier ?? null],
    ...intervalCells("cost_downtime_period", downtimeCost),
    ...intervalCells("cost_in_all", totalCost),
    ["drill_s", isScripted ? observed : null],
    ...intervalCells("drill_downtime_s", inDrill),
    ...intervalCells("cost_service_downtime_period", costOfDowntime),
  ]);
}
