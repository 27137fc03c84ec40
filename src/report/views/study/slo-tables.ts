/** The tables of the SLOs that a verdict and a downtime do not describe, such as windows and RTOs. */

import { formatRareChance } from "../../../text/format/chance.ts";
import type { Estimate } from "../../../text/format/estimate.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { formatChanceOrBound } from "../../../text/format/rough.ts";
import {
  type Blocks,
  type Cell,
  groupedTable,
  numericColumn,
  type TableColumn,
} from "../../document/document.ts";
import type { DesignSlo, ServiceFigures } from "../../read/design-service.ts";
import { withConfidenceLevel } from "../services.ts";
import { budgetShareCell, percentCell, SLO_VERDICT_CELLS } from "../verdict.ts";
import type { ServiceRow } from "./service-columns.ts";

/** One SLO of one service in one design. */
export type SloRow<Row> = Row & { readonly slo: DesignSlo };

export const BREACH_SPAN = "chance of a breach";

const TITLES: Readonly<Record<DesignSlo["measure"], string>> = {
  downtime: "error budget used",
  degraded: "degraded time budget used",
  windows: "windows breached",
  years: "years breached",
};

/** Returns whether any SLO is more than a target for long-run availability. */
export function hasNonLongRunSlo({ slos }: Pick<ServiceFigures, "slos">): boolean {
  return slos.some(({ kind }) => kind !== "long run");
}

/** Returns a row for each SLO of the services that have, in any of `rows`, an SLO that needs a table. */
export function sloRowsOf<Row extends ServiceRow>(rows: readonly Row[]): SloRow<Row>[] {
  const names = new Set(
    rows.flatMap(({ figures }) => (hasNonLongRunSlo(figures) || figures.slos.length > 1 ? figures.name : [])),
  );
  return rows
    .filter(({ figures }) => names.has(figures.name))
    .flatMap((row) => row.figures.slos.map((slo) => ({ ...row, slo })));
}

/**
 * Returns a table for each kind of SLO, with a group of rows for each SLO. `leading` name the design, and
 * `afterWindow` follow the chance of a breach per window.
 */
export function sloTables<Row extends ServiceRow>(
  run: Parameters<typeof withConfidenceLevel>[1],
  rows: readonly SloRow<Row>[],
  leading: readonly TableColumn<SloRow<Row>>[],
  afterWindow: readonly TableColumn<SloRow<Row>>[] = [],
): Blocks {
  return groupByKey(rows, titleOf).map(([title, same]) => {
    const groups = groupByKey(same, ({ figures, slo }) => `service ${figures.name}: ${slo.words}`);
    return groupedTable(
      `The verdict on each SLO, and the ${title}`,
      groups.map(([heading, own]) => ({ title: heading, rows: own })),
      [
        ...leading,
        ["verdict", ({ slo }) => SLO_VERDICT_CELLS[slo.verdict]],
        [numericColumn(withConfidenceLevel(title, run)), ({ slo }) => valueCell(slo)],
        [
          numericColumn("per window", BREACH_SPAN),
          ({ slo }) => slo.measure !== "windows" && chanceText(slo.windowBreach),
        ],
        ...afterWindow,
        [
          numericColumn("in a year", BREACH_SPAN),
          ({ slo }) => slo.measure !== "years" && chanceText(slo.yearBreach),
        ],
      ],
    );
  });
}

function titleOf({ figures, slo }: SloRow<ServiceRow>): string {
  if (slo.kind !== "recovery") return TITLES[slo.measure];
  return figures.isDrill ? BREACH_SPAN : `${BREACH_SPAN} in a year`;
}

function valueCell({ kind, measure, value, limit, used }: DesignSlo): Cell | undefined {
  if (value === undefined) return undefined;
  if (kind === "recovery") return formatRareChance(value);
  if (measure === "windows" || measure === "years") return percentCell(value);
  const share = { estimate: value.estimate / limit, lower: value.lower / limit, upper: value.upper / limit };
  return limit > 0 ? budgetShareCell(used ?? share) : undefined;
}

function chanceText(chance: Estimate | undefined): string | undefined {
  return chance && formatChanceOrBound(chance);
}
