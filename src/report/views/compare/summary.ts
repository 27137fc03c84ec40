/** The summary of several runs: each service in each design, changes against the baseline, and costs. */

import { isDesignRankingRobust } from "../../../metrics/estimates/plausible-order.ts";
import type { Result } from "../../../metrics/estimates/result.ts";
import { hasReversibleVerdict } from "../../../metrics/estimates/verdict-doubts.ts";
import { formatCountWithNoun } from "../../../text/format/format.ts";
import { joined } from "../../../text/format/joined.ts";
import { type Blocks, quietLine, type TextLine, text, warningToneLine } from "../../document/document.ts";
import { omittedCausesLine } from "../omissions.ts";
import { areDrills } from "../period.ts";
import { isAlwaysShown } from "../service-importance.ts";
import {
  intervalUncertaintyKindsNote,
  metricsOnlyFlagNote,
  omittedServicesLine,
  SCRIPTED_FAULTS_NOTE,
} from "../services.ts";
import { sloRowsOf } from "../study/slo-tables.ts";
import { wholePercentChanceText } from "./change.ts";
import { breakEvenLines, costTable, unsharedCostLine } from "./costs.ts";
import { isDegradedInAnyRun } from "./degraded.ts";
import { type ComparedRuns, differencesInMetric, leadingMetric } from "./design-pairs.ts";
import { rowsOfService } from "./design-rows.ts";
import { rebalancingBlocks } from "./rebalancing.ts";
import { anyRunHasDataLossOrRecoverySlo } from "./recovery.ts";
import { importanceByName, serviceNamesByImportance } from "./service-order.ts";
import { infrastructureDowntimeNote, serviceTables } from "./service-tables.ts";
import { comparedSloTables } from "./slo-table.ts";

/** The maximum number of table rows, for all services together, in a one-screen summary. */
export const ONE_SCREEN_TABLE_ROWS_MAX = 14;

interface SummaryOptions {
  /** The row limit of the table of services. The first service is always shown. */
  readonly rows: number;
  /** Tells the reader where to find services left out of the table. */
  readonly elsewhere: string;
  readonly warnings?: readonly TextLine[];
  readonly closing?: readonly TextLine[];
}

export function comparisonSummary(compared: ComparedRuns, options: SummaryOptions): Blocks {
  const { runs, differences } = compared;
  const { rows, elsewhere, warnings = [], closing = [] } = options;
  const names = servicesThatFitTable(runs, rows);
  const isByGuess = compared.recommendation?.guess !== undefined;
  const shown = runs.flatMap(({ services }) => services.filter(({ name }) => names.includes(name)));
  return [
    serviceTables(compared, names),
    comparedSloTables(compared, names),
    rebalancingBlocks(compared),
    costTable(runs, differences),
    text(
      omittedCausesLine(runs, names[0]),
      !areDrills(runs) && !isByGuess && assumptionsLine(compared),
      unsharedCostLine(runs, differences),
      ...(isByGuess ? [] : breakEvenLines(runs, differences, names[0])),
      ...warnings,
      omittedServicesLine(serviceNamesByImportance(runs).length - names.length, elsewhere),
      metricsOnlyFlagNote(runs[0]),
      infrastructureDowntimeNote(differences, names),
      areDrills(runs) ? SCRIPTED_FAULTS_NOTE : intervalUncertaintyKindsNote(runs, shown),
      differences.some(({ verdict, service }) => verdict === "negligible" && names.includes(service)) &&
        quietLine("A change below 1 % of the error budget, or below 1 s a year, counts as a tie."),
      differences.length > 0 &&
        quietLine(
          runs.length > 2
            ? "A change is significant if its CI excludes 0. The CIs of changes hold jointly for all pairs, so they can be wider than those of the designs."
            : "A change is significant if its CI excludes 0. Uncertain digits are rounded off.",
        ),
      ...closing,
    ),
  ];
}

/**
 * Says whether the ranking of the designs and their SLO verdicts hold across the plausible range of the
 * assumed values.
 */
function assumptionsLine(compared: ComparedRuns): TextLine | false {
  const { runs, differences } = compared;
  const pairs = serviceNamesByImportance(runs)
    .flatMap((name) => differencesInMetric(differences, name, leadingMetric(differences, name)))
    .filter(({ order_chance }) => order_chance >= 0);
  const weak = pairs.filter(
    ({ order_chance, confidence }) => !isDesignRankingRobust(order_chance, confidence),
  );
  const hasVerdicts = runs.some(({ services }) => services.some(hasReversibleVerdict));
  const hasOrder = pairs.some(
    ({ service, verdict }) =>
      service === compared.recommendation?.service && (verdict === "better" || verdict === "worse"),
  );
  if (!hasOrder && weak.length === 0)
    return hasVerdicts && { text: "Assumed values could reverse the SLO verdicts." };
  if (weak.length === 0)
    return {
      text: `The order holds across the plausible range, but the amounts ${hasVerdicts ? "and verdicts " : ""}vary.`,
    };
  const [{ variant, than, service, order_chance }] = weak;
  const others = [
    `the order of ${variant} and ${than} for ${service} (a chance of ${wholePercentChanceText(1 - order_chance)})`,
    ...(weak.length > 1 ? [formatCountWithNoun(weak.length - 1, "more pair")] : []),
    ...(hasVerdicts ? ["the SLO verdicts"] : []),
  ];
  return warningToneLine(`Assumed values could reverse ${joined(others)}.`);
}

/** Returns the names of the services that fit in `rows` rows, the first, and those always shown. */
export function servicesThatFitTable(runs: readonly Result[], rows: number): string[] {
  const importances = importanceByName(runs);
  let left = rows;
  return serviceNamesByImportance(runs).filter((name, i) => {
    const slos = new Set(sloRowsOf(rowsOfService(runs, name)).map(({ slo }) => slo.words));
    const tables =
      1 + Number(isDegradedInAnyRun(runs, name)) + Number(anyRunHasDataLossOrRecoverySlo(runs, name));
    left -= (runs.length + 1) * (tables + slos.size);
    return i === 0 || left >= 0 || isAlwaysShown(importances.get(name)!);
  });
}
