/**
 * Tables for a sweep's SLOs other than a plain long-run availability target, such as windowed and recovery
 * SLOs.
 */

import { formatRareChance } from "../../../text/format/chance.ts";
import type { Estimate } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import {
  formatChanceOrBound,
  formatRoughInterval,
  formatRoughValue,
  PERCENT_SCALE,
} from "../../../text/format/rough.ts";
import {
  type Blocks,
  type Cell,
  numericColumn,
  quietLine,
  type TableColumn,
  table,
  text,
} from "../../document/document.ts";
import type { DesignResult, DesignSlo, SweepReportData } from "../../read/sweep.ts";
import { withConfidenceLevel } from "../services.ts";
import { SLO_VERDICT_CELLS } from "../verdict.ts";
import { parameterNames, tableLabelOf } from "./names.ts";

const BUDGET_USED: Readonly<Record<DesignSlo["measure"], string>> = {
  downtime: "error budget used",
  degraded: "degraded time budget used",
  windows: "windows breached",
  years: "years breached",
};

const STRICTER_NOTE =
  "Each verdict uses one design's CI. The selection needs more evidence, because it tests several designs.";

interface SloRow {
  readonly design: DesignResult;
  readonly slo: DesignSlo;
}

/**
 * Returns a table for each SLO of the service with index `service`, with a row for each design. Returns none
 * if the service has only long-run availability SLOs.
 */
export function sloTables(data: SweepReportData, designs: readonly DesignResult[], service: number): Blocks {
  if (designs.every(({ services }) => !hasNonLongRunSlo(services[service].slos))) return [];
  const rows = designs.flatMap((design) =>
    design.services[service].slos.map((slo): SloRow => ({ design, slo })),
  );
  const tables = groupByKey(rows, ({ slo }) => slo.words).map(([words, ofSlo]) => {
    const [{ slo: first }] = ofSlo;
    const isTime = first.measure === "downtime" || first.measure === "degraded";
    const isRecovery = first.kind === "recovery";
    const chance = "chance of a breach";
    return table(
      `SLO of ${data.run.services[service]}: ${words}`,
      ofSlo,
      [
        ["design", ({ design }) => `${design.number} ${tableLabelOf(data, design.number) ?? ""}`.trim()],
        ...parameterNames(data).map(
          (name, i): TableColumn<SloRow> => [
            { title: name, isOptional: true },
            ({ design }) => design.values[i] ?? "unchanged",
          ],
        ),
        ["verdict", ({ design, slo }) => verdictCell(data, design, slo)],
        [
          numericColumn(withConfidenceLevel(isRecovery ? chance : BUDGET_USED[first.measure], data.run)),
          ({ slo: { value, limit } }) =>
            value &&
            (isRecovery ? formatRareChance(value) : percentCell(isTime ? used(value, limit) : value)),
        ],
        [
          numericColumn("per window", chance),
          ({ slo }) => slo.measure !== "windows" && chanceText(slo.windowBreach),
        ],
        [
          numericColumn("per year", chance),
          ({ slo }) => slo.measure !== "years" && chanceText(slo.yearBreach),
        ],
      ],
      { hasTitle: true },
    );
  });
  const isOpen = data.run.selection !== undefined && !data.run.selection.decided;
  return [tables, isOpen && text(quietLine(STRICTER_NOTE))];
}

/** Returns whether any of `slos` is not a long-run availability target. */
export function hasNonLongRunSlo(slos: readonly DesignSlo[]): boolean {
  return slos.some(({ kind }) => kind !== "long run");
}

/**
 * Formats a design's verdict on one SLO. An undecided verdict is shown as met if the selection's own
 * sequential test confirmed the design.
 */
function verdictCell(
  { run: { selection } }: SweepReportData,
  { number }: DesignResult,
  { verdict }: DesignSlo,
): Cell {
  const isConfirmed =
    selection?.selected === number && (selection.decided || selection.points[number]?.standing === "meets");
  return SLO_VERDICT_CELLS[isConfirmed && verdict === "undecided" ? "met" : verdict];
}

function used(value: Estimate, limit: number): Estimate | undefined {
  return limit > 0
    ? { estimate: value.estimate / limit, lower: value.lower / limit, upper: value.upper / limit }
    : undefined;
}

function percentCell(share: Estimate | undefined): Cell | undefined {
  if (share === undefined) return undefined;
  return share.estimate === 0
    ? { estimate: `< ${formatRoughValue(share.upper, PERCENT_SCALE)}`, interval: "" }
    : formatRoughInterval(share, PERCENT_SCALE);
}

function chanceText(chance: Estimate | undefined): string | undefined {
  return chance && formatChanceOrBound(chance);
}
