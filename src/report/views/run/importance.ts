/** The importance of components, and the minimal cut sets that took services down. */
import {
  type ComponentImportanceRow,
  downtimeSavedIfNeverFailing,
  importanceMeasureOf,
} from "../../../metrics/estimates/importance.ts";
import type { Result } from "../../../metrics/estimates/result.ts";
import {
  type Estimate,
  formatExpectedCount,
  formatPercentInterval,
  formatShareOfTotal,
} from "../../../text/format/format.ts";
import {
  type Cell,
  groupedTable,
  numericColumn,
  quietLine,
  type Section,
  section,
  text,
} from "../../document/document.ts";
import { hasSloBelowDowntimeFloor, yearlyDowntimeCell } from "../floor.ts";
import { servicesInDisplayOrder } from "../services.ts";

/** The maximum number of rows per service in each table. */
const ROWS_MAX = 8;

export function componentImportanceSection(result: Result, most: number, prefix = ""): Section | undefined {
  const services = servicesInDisplayOrder(result, most).filter(({ importance }) => importance.length > 0);
  if (services.length === 0) return undefined;
  const components = services.map(({ name, importance }) => ({
    title: name,
    rows: importance.slice(0, ROWS_MAX),
  }));
  const sets = services.map(({ name, cutSets }) => ({ title: name, rows: cutSets.slice(0, ROWS_MAX) }));
  return section(
    {
      id: `${prefix}parts`,
      title: "Component importance",
      summary: "Which components to improve, and minimal cut sets",
      fold: "screen",
    },
    text(
      "Fussell-Vesely importance is the share of the downtime that involves the component. Birnbaum importance is the share of the component's own downtime during which it takes the service down. A failure to start after a power loss is attributed to the component that caused the power loss.",
    ),
    groupedTable<ComponentImportanceRow>("Importance of components", components, [
      ["component", ({ part }) => part ?? "unknown"],
      [
        numericColumn("downtime saved per year if it never failed"),
        (row) =>
          yearlyDowntimeCell(downtimeSavedIfNeverFailing(row), services.some(hasSloBelowDowntimeFloor)),
      ],
      [
        numericColumn("Fussell-Vesely"),
        (row) => formatShareOfTotal(importanceMeasureOf(row, "fussell_vesely")),
      ],
      [numericColumn("Birnbaum"), (row) => birnbaumCell(importanceMeasureOf(row, "birnbaum"))],
    ]),
    groupedTable(
      "Minimal cut sets: failures that together took a service down",
      sets,
      [
        ["failures", ({ failures }) => failures],
        [numericColumn("share of downtime"), ({ downtime_share: share }) => percent(share)],
        [numericColumn("expected outages in the run"), ({ outages }) => formatExpectedCount(outages)],
      ],
      { hasTitle: true },
    ),
    text(quietLine("importance.arrow and cut_sets.arrow have all rows.")),
  );
}

/** Formats a Birnbaum importance, which is NaN for a component that was maintained but never failed. */
function birnbaumCell(share: Estimate): Cell | string {
  if (Number.isNaN(share.estimate)) return "never failed";
  const cell = formatPercentInterval(share);
  return share.estimate >= 1 ? { ...cell, estimate: "always" } : cell;
}

/** Formats a share from 0 to 1 as a percentage, never rounding a share below 1 up to 100 %. */
function percent(share: number): string {
  if (share < 1 && share >= 0.995) return "above 99 %";
  return share >= 0.0995 ? `${(100 * share).toFixed(0)} %` : `${Number((100 * share).toPrecision(1))} %`;
}
