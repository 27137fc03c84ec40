/** The tables of the elections of each quorum and the losses of its majority. */

import type { StoredEstimate } from "../../analysis/designs/figures.ts";
import { labeledMetrics } from "../../metrics/definitions/metric.ts";
import { QUORUM_METRICS } from "../../metrics/definitions/quorum.ts";
import type { QuorumResult, Result } from "../../metrics/estimates/result.ts";
import { QUORUM_EVENT_TRIGGERS } from "../../tables/schemas/quorum-events.ts";
import { formatCountWithNoun, formatDuration } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughInterval,
  formatRoughValue,
  UNITLESS_SCALE,
  type UnitScale,
} from "../../text/format/rough.ts";
import { YEAR } from "../../text/units.ts";
import {
  type Cell,
  groupedTable,
  numericColumn,
  quietLine,
  type Section,
  section,
  type TableColumn,
  text,
} from "../document/document.ts";
import { firstOfLargeSets } from "./copies.ts";
import { areDrills, isDrill } from "./period.ts";
import { withConfidenceLevel } from "./services.ts";

export interface QuorumOfDesign {
  /** Absent if there is only one design. */
  readonly design?: string;
  readonly name: string;
  readonly metrics: Readonly<Record<string, StoredEstimate | undefined>>;
  readonly each?: QuorumResult["each"];
}

const TITLE = "Quorum losses and elections";
const ROWS_MAX = 200;

export function quorumsSection(
  quorums: readonly QuorumOfDesign[] | undefined,
  run: { readonly confidence: number },
  prefix = "",
): Section | undefined {
  if (!quorums?.length) return undefined;
  const byName = groupByKey(quorums, ({ name }) => name).flatMap(([, rows]) => rows);
  const hasDesigns = quorums[0].design !== undefined;
  const groups = groupByKey(byName.slice(0, ROWS_MAX), ({ name }) => (hasDesigns ? name : ""));
  return section(
    {
      id: `${prefix}quorums`,
      title: TITLE,
      label: "Quorums",
      summary: withConfidenceLevel("Time without a majority, and elections", run),
      fold: "screen",
    },
    groupedTable(
      TITLE,
      groups.map(([name, rows]) => ({ title: name, rows })),
      [
        [hasDesigns ? "design" : "quorum", ({ design, name }) => design ?? name],
        ...labeledMetrics(QUORUM_METRICS, "page").map(
          ({ name, label, unit }): TableColumn<QuorumOfDesign> => [
            numericColumn(label),
            ({ metrics }) =>
              boundedCell(metrics[name], unit === "1/year" ? UNITLESS_SCALE : DURATION_UNIT_SCALE),
          ],
        ),
      ],
    ),
    omittedRowsText(quorums.length),
    triggersTable(byName.slice(0, ROWS_MAX)),
  );
}

/** A quorum with `years` belongs to a drill of that length, and gets means instead of rates. */
function triggersTable(
  quorums: readonly (Omit<QuorumOfDesign, "metrics"> & { readonly years?: number })[],
): ReturnType<typeof groupedTable> {
  const groups = quorums.map(({ design, name, each, years }) => {
    const cellOf = (family: keyof NonNullable<typeof each>, trigger: string): Cell | string | undefined => {
      const rate = each?.[family].find(({ of }) => of === trigger)?.value;
      if (years === undefined) return boundedCell(rate, UNITLESS_SCALE);
      return rate && formatRoughValue(rate.estimate * years, UNITLESS_SCALE, 3);
    };
    const rows = QUORUM_EVENT_TRIGGERS.map((trigger) => ({
      trigger,
      losses: cellOf("majority_losses_per_year", trigger),
      elections: cellOf("leader_elections_per_year", trigger),
    }));
    return {
      title: design === undefined ? name : `${name} in ${design}`,
      rows: rows.filter(({ losses, elections }) => losses ?? elections),
    };
  });
  const perYear = quorums[0].years === undefined ? " per year" : "";
  return groupedTable(
    "Quorum losses and elections by cause",
    groups.filter(({ rows }) => rows.length > 0),
    [
      ["cause", ({ trigger }) => trigger],
      [numericColumn(`losses${perYear}`), ({ losses }) => losses ?? "none seen"],
      [numericColumn(`elections${perYear}`), ({ elections }) => elections ?? "none seen"],
    ],
  );
}

/** Gives the means of one replication, because a drill has no yearly figures. */
function quorumsOfDrillsSection(runs: readonly Result[], prefix: string): Section | undefined {
  const rows = runs.flatMap(({ run, quorums = [] }) =>
    quorums.map(({ name, metrics, each }) => {
      const years = (run.horizon_s - run.warm_up_s) / YEAR;
      return {
        name: runs.length > 1 ? `${run.scenario.name}: ${name}` : name,
        each,
        years,
        losses: (metrics.majority_losses_per_year?.estimate ?? 0) * years,
        elections: metrics.leader_elections_per_year && metrics.leader_elections_per_year.estimate * years,
        seconds: (metrics.time_without_majority_per_year?.estimate ?? 0) * years,
      };
    }),
  );
  if (rows.length === 0) return undefined;
  return section(
    {
      id: `${prefix}quorums`,
      title: TITLE,
      label: "Quorums",
      summary: "Means per replication",
      fold: "screen",
    },
    groupedTable(
      TITLE,
      [{ title: "", rows: rows.slice(0, ROWS_MAX) }],
      [
        ["quorum", ({ name }) => name],
        [numericColumn("losses"), ({ losses }) => formatRoughValue(losses, UNITLESS_SCALE, 3)],
        [numericColumn("time without a majority"), ({ seconds }) => formatDuration(seconds)],
        [
          numericColumn("elections"),
          ({ elections }) => elections !== undefined && formatRoughValue(elections, UNITLESS_SCALE, 3),
        ],
      ],
    ),
    omittedRowsText(rows.length),
    triggersTable(rows.slice(0, ROWS_MAX)),
  );
}

function omittedRowsText(count: number): ReturnType<typeof text> {
  const rest = count - ROWS_MAX;
  return text(rest > 0 && quietLine(`The results folder has ${formatCountWithNoun(rest, "more row")}.`));
}

/** Leaves out the drills among `runs`, unless all are drills. */
export function quorumsOfRunsSection(runs: readonly Result[], prefix = ""): Section | undefined {
  if (areDrills(runs)) return quorumsOfDrillsSection(runs, prefix);
  const rows = runs
    .filter((result) => !isDrill(result))
    .flatMap(({ run, quorums = [] }) =>
      firstOfLargeSets(quorums, ({ name }) => name).map((quorum) => ({
        ...quorum,
        name: quorum.label,
        design: runs.length > 1 ? run.scenario.name : undefined,
      })),
    );
  return runs[0] && quorumsSection(rows, runs[0].run, prefix);
}

/** Gives the upper bound of something that was never seen. */
export function boundedCell(value: StoredEstimate | undefined, scale: UnitScale): Cell | undefined {
  if (value === undefined) return undefined;
  const [estimate, lower, upper] = [value.estimate, value.lower ?? 0, value.upper ?? Infinity];
  if (estimate > 0) return formatRoughInterval({ estimate, lower, upper }, scale);
  return {
    estimate: "none seen",
    interval: Number.isFinite(upper) ? `< ${formatRoughValue(upper, scale, 2)}` : "",
  };
}
