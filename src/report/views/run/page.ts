/** The sections of a run's HTML report, in reading order. */

import type { Blocks } from "../../document/document.ts";
import type { RunReportData, RunReportWithCommands } from "../../read/run-data.ts";
import { withExactCellsIfRequested } from "../floor.ts";
import { isDrill } from "../period.ts";
import { quorumsOfRunsSection } from "../quorums.ts";
import { rolloutsSection } from "../rollouts.ts";
import { isSinglePointWarning, warningCountOf, warningsSection, withFilteredWarnings } from "../warnings.ts";
import { accountSection } from "./account.ts";
import {
  allMetricsSection,
  costSection,
  platformActivitySection,
  ruleViolationsSection,
} from "./all-metrics.ts";
import { inputsByOriginSection } from "./assumptions.ts";
import { errorBudgetsSection } from "./budgets.ts";
import { degradedSection } from "./degraded.ts";
import { dependenciesSection } from "./dependencies.ts";
import { downtimeByRootCauseSection } from "./downtime.ts";
import { outageDurationsSection } from "./durations.ts";
import { componentImportanceSection } from "./importance.ts";
import { recoverySection } from "./recovery.ts";
import { reproduceSection } from "./reproduce.ts";
import { proseSummarySection } from "./sentences.ts";
import { singlePointsOfFailureSection } from "./single-points.ts";
import { runOverviewSection } from "./summary.ts";
import { topologySection } from "./topology.tsx";
import { totalsSection } from "./totals.ts";
import { uncertaintySection } from "./uncertainty.ts";
import { worstCaseSection } from "./worst.tsx";
import { yearlyDowntimeSection } from "./years.ts";

/**
 * Builds the sections of a run's report. In a comparison, `baseline` is the reference run, and inputs and
 * scenario files shared with it are omitted. `prefix` makes the HTML ids unique.
 */
export function runSections(
  { run, commands }: RunReportWithCommands,
  prefix: string,
  baseline?: RunReportData,
): Blocks {
  const { result, shown, inputs } = run;
  const hasRates = !isDrill(result);
  const isHard = inputs.rules.map(({ must }) => must);
  const others = withFilteredWarnings(result, (warning) => !isSinglePointWarning(warning));
  const sections = [
    runOverviewSection(result, prefix),
    hasRates && totalsSection(result, prefix),
    singlePointsOfFailureSection(run, prefix),
    topologySection(run, prefix),
    dependenciesSection(result, prefix),
    hasRates && errorBudgetsSection(result, shown.length, prefix),
    hasRates && downtimeByRootCauseSection(result, shown.length, prefix),
    recoverySection(result, shown, prefix),
    degradedSection(result, prefix),
    warningsSection([others], prefix, "together", warningCountOf([result]) - warningCountOf([others])),
    hasRates && accountSection(result, shown.length, prefix),
    hasRates && [proseSummarySection(result, prefix), yearlyDowntimeSection(run, prefix)],
    outageDurationsSection(run, prefix),
    hasRates && [
      componentImportanceSection(result, shown.length, prefix),
      uncertaintySection(result, shown.length, prefix, inputs.values),
    ],
    worstCaseSection(run, prefix),
    costSection(result, prefix),
    hasRates && [
      allMetricsSection(result, prefix),
      ruleViolationsSection(result, isHard, prefix),
      platformActivitySection(result, prefix),
      rolloutsSection(result.changes, prefix),
    ],
    quorumsOfRunsSection([result], prefix),
    inputsByOriginSection(run, prefix, baseline),
    reproduceSection(run, commands, prefix, baseline),
  ];
  return withExactCellsIfRequested(sections, [result]);
}
