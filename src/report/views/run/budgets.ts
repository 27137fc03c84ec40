/** The error budgets of the SLOs that have a window, exclude maintenance or apply only in certain hours. */
import type { SloWithVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import type { RunManifest } from "../../../metrics/estimates/manifest.ts";
import type { Result, ServiceEstimates } from "../../../metrics/estimates/result.ts";
import { scaleInterval } from "../../../statistics/interval.ts";
import { causeDisplayName } from "../../../text/format/cause-name.ts";
import { formatErrorBudget } from "../../../text/format/objective.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughEstimate,
  formatRoughInterval,
  PERCENT_SCALE,
} from "../../../text/format/rough.ts";
import {
  groupedTable,
  numericColumn,
  quietLine,
  type Section,
  section,
  type TableBlock,
  text,
} from "../../document/document.ts";
import { servicesInDisplayOrder, withConfidenceLevel } from "../services.ts";
import { breachChanceCell, errorBudgetUsedCell } from "../verdict.ts";
import { withMinorCausesMerged } from "./minor-causes.ts";

/** One SLO, with the name of its service. */
export interface ErrorBudgetRow {
  readonly label: string;
  readonly threshold: SloWithVerdict;
}

/** The maximum number of root causes per SLO on the first screen. The others are listed by `--full`. */
const CAUSES_ON_SCREEN = 3;

/**
 * Returns a row for each SLO of `services` that has a window, excludes maintenance or applies only in certain
 * hours.
 */
export function errorBudgetRows(services: readonly ServiceEstimates[]): ErrorBudgetRow[] {
  return services.flatMap(({ name, thresholds }) =>
    thresholds.flatMap((threshold) => (threshold.estimates ? [{ label: name, threshold }] : [])),
  );
}

/** Builds a table of each SLO's error budget, the share used and the chance of a breach. */
export function errorBudgetTable(
  rows: readonly ErrorBudgetRow[],
  run: Pick<RunManifest, "confidence">,
): TableBlock | undefined {
  const shown = rows.filter(({ threshold }) => threshold.estimates !== undefined);
  const groups = [...new Set(shown.map(({ threshold }) => threshold.words))].map((words) => ({
    title: `SLO of ${words}`,
    rows: shown.filter(({ threshold }) => threshold.words === words),
  }));
  const [budget, chance] = ["error budget", withConfidenceLevel("chance of a breach", run)];
  return groupedTable("The error budget of each SLO, and the chance of a breach", groups, [
    ["service", ({ label }) => label],
    [
      numericColumn("allowed", budget),
      ({ threshold: { estimates } }) => estimates?.allowed && formatErrorBudget(estimates.allowed.estimate),
    ],
    [numericColumn("used", budget), ({ threshold }) => errorBudgetUsedCell(threshold)],
    [
      numericColumn("per window", chance),
      ({ threshold }) => breachChanceCell(threshold.estimates?.windowBreach),
    ],
    [
      numericColumn("in a year", chance),
      ({ threshold }) => breachChanceCell(threshold.estimates?.yearBreach),
    ],
  ]);
}

/** Names the root causes that use the most of an SLO's error budget, if there is any downtime. */
export function errorBudgetCausesLine({
  label,
  threshold: { estimates },
}: ErrorBudgetRow): string | undefined {
  const causes = (estimates?.usedBy ?? []).slice(0, CAUSES_ON_SCREEN).map(({ of, value }) => {
    const { estimate, interval } = formatRoughInterval(value, PERCENT_SCALE);
    return `${causeDisplayName(of)} ${estimate}${interval && ` (${interval})`}`;
  });
  return causes.length === 0 ? undefined : `Error budget of ${label} used by cause: ${causes.join(", ")}.`;
}

/** Lists the share of each error budget that each root cause uses. */
export function errorBudgetCausesTable(
  rows: readonly ErrorBudgetRow[],
  run: Pick<RunManifest, "confidence">,
): TableBlock | undefined {
  const groups = rows.map(({ label, threshold: { words, estimates } }) => ({
    title: `${label}: ${words}`,
    rows: withMinorCausesMerged(estimates?.usedBy ?? []).map((cause) => ({
      ...cause,
      allowed: estimates?.allowed?.estimate ?? 1,
    })),
  }));
  return groupedTable("The share of each error budget that each root cause uses", groups, [
    ["root cause", ({ of }) => causeDisplayName(of)],
    [
      numericColumn(withConfidenceLevel("share of the error budget", run)),
      ({ value }) => ({ ...formatRoughInterval(value, PERCENT_SCALE), bar: value.estimate }),
    ],
    [
      numericColumn("mean downtime"),
      ({ value, allowed }) => formatRoughEstimate(scaleInterval(value, allowed), DURATION_UNIT_SCALE),
    ],
  ]);
}

/** Shows the error budgets of up to `most` services, and their use by root cause. */
export function errorBudgetsSection(result: Result, most: number, prefix: string): Section | undefined {
  const rows = errorBudgetRows(servicesInDisplayOrder(result, most));
  if (rows.length === 0) return undefined;
  return section(
    { id: `${prefix}budgets`, title: "Error budgets" },
    errorBudgetTable(rows, result.run),
    // This table is folded because, for an SLO that counts all downtime, the chart of root causes shows the
    // same shares.
    section(
      { title: "Use of each budget by root cause", fold: "screen" },
      errorBudgetCausesTable(rows, result.run),
    ),
    text(
      quietLine(
        "Budgets and downtime are per window, or per year for an SLO without one. Calendar windows follow each other, whereas a rolling window ends at every moment.",
      ),
    ),
  );
}
