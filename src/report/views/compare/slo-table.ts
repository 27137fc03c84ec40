/**
 * Tabulates each variant's verdicts and breach chances for the SLOs that have a window, apply only in certain
 * hours or exclude maintenance.
 */
import type { SloWithVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import type { Result } from "../../../metrics/estimates/result.ts";
import type { Estimate } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import {
  formatRoughEstimate,
  formatRoughValue,
  PERCENT_SCALE,
  type UnitScale,
} from "../../../text/format/rough.ts";
import { groupedTable, numericColumn, type RowGroup, type TableBlock } from "../../document/document.ts";
import { withConfidenceLevel } from "../services.ts";
import { breachChanceCell, SLO_VERDICT_CELLS } from "../verdict.ts";
import { baselineDifferenceCell } from "./change.ts";
import { type ComparedRuns, differencesInMetric } from "./variant-pairs.ts";

/**
 * Formats a difference between two percentages as percentage points, because "%" would suggest a relative
 * change.
 */
const POINTS: UnitScale = (difference) => [100 * difference, " points"];

interface SloRow {
  readonly variant: string;
  readonly service: string;
  readonly slo: SloWithVerdict;
  /**
   * Whether this is the service's first SLO with a window. Paired differences are stored only for that SLO.
   */
  readonly isCompared: boolean;
}

/**
 * Returns a group of rows for each SLO of `service` that has a window, applies only in certain hours or
 * excludes maintenance.
 */
export function errorBudgetSloRowGroups(runs: readonly Result[], service: string): RowGroup<SloRow>[] {
  const rows = runs.flatMap(({ run, services }) => {
    const { thresholds = [] } = services.find(({ name }) => name === service) ?? {};
    const first = thresholds.find(({ budget }) => budget?.window !== undefined);
    return thresholds
      .filter(({ budget }) => budget !== undefined)
      .map((slo) => ({ variant: run.scenario.name, service, slo, isCompared: slo === first }));
  });
  return groupByKey(rows, ({ slo }) => `service ${service}: ${slo.words}`).map(([title, rows]) => ({
    title,
    rows,
  }));
}

export function comparedErrorBudgetTable(
  { runs, differences }: ComparedRuns,
  names: readonly string[],
): TableBlock | undefined {
  const chance = "chance of a breach";
  return groupedTable(
    "Error budgets and breaches in each variant",
    names.flatMap((name) => errorBudgetSloRowGroups(runs, name)),
    [
      [differences.length > 0 ? "variant" : "scenario", ({ variant }) => variant],
      [numericColumn("budget used"), ({ slo }) => shortShare(slo.estimates?.used)],
      [
        numericColumn(withConfidenceLevel("per window", runs[0].run), chance),
        ({ slo }) => breachChanceCell(slo.estimates?.windowBreach),
      ],
      [
        numericColumn("change vs\u00a0baseline", chance),
        ({ variant, service, isCompared }) =>
          isCompared &&
          baselineDifferenceCell(
            differencesInMetric(differences, service, "window_breach_chance"),
            variant,
            POINTS,
          ),
      ],
      [
        numericColumn("in a year", chance),
        ({ slo }) => breachChanceCell(slo.estimates?.yearBreach)?.estimate,
      ],
      ["SLO", ({ slo }) => SLO_VERDICT_CELLS[slo.verdict]],
    ],
  );
}

/** Formats a share without its interval. For an estimate of 0, it formats the upper bound instead. */
function shortShare(share: Estimate | undefined): string | undefined {
  return (
    share &&
    (share.estimate === 0
      ? `< ${formatRoughValue(share.upper, PERCENT_SCALE)}`
      : formatRoughEstimate(share, PERCENT_SCALE))
  );
}
