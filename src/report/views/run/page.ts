/** The sections of a run's HTML report, in reading order. */

import type { Blocks } from "../../document/document.ts";
import type { ReportedRun, RunData } from "../../read/run-data.ts";
import { withRequestedDigits } from "../floor.ts";
import {
  isSinglePointWarning,
  singlePointsSection,
  warningsSection,
  withFilteredWarnings,
} from "../warnings.ts";
import { activitySection, allMetricsSection, costSection, rulesSection } from "./all-metrics.ts";
import { assumptionsSection } from "./assumptions.ts";
import { budgetsSection } from "./budgets.ts";
import { degradedSection } from "./degraded.ts";
import { dependenciesSection } from "./dependencies.ts";
import { downtimeSection } from "./downtime.ts";
import { durationsSection } from "./durations.ts";
import { importanceSection } from "./importance.ts";
import { recoverySection } from "./recovery.ts";
import { reproduceSection } from "./reproduce.ts";
import { sentencesSection } from "./sentences.ts";
import { runOverviewSection } from "./summary.ts";
import { topologySection } from "./topology.tsx";
import { uncertaintySection } from "./uncertainty.ts";
import { worstCaseSection } from "./worst.tsx";
import { yearsSection } from "./years.ts";

/**
 * Builds the sections of a run's report. In a comparison, `baseline` is the reference run, and inputs and
 * scenario files shared with it are omitted. `prefix` makes the HTML ids unique.
 */
export function runSections({ run, commands }: ReportedRun, prefix: string, baseline?: RunData): Blocks {
  const { result, shown, inputs } = run;
  const hasRates = result.run.happened === undefined;
  const isHard = inputs.rules.map(({ must }) => must);
  const sections = [
    runOverviewSection(result, prefix),
    singlePointsSection(result, prefix),
    topologySection(run, prefix),
    dependenciesSection(result, prefix),
    hasRates && budgetsSection(result, shown.length, prefix),
    hasRates && downtimeSection(result, shown.length, prefix),
    recoverySection(result, shown, prefix),
    degradedSection(result, prefix),
    warningsSection([withFilteredWarnings(result, (warning) => !isSinglePointWarning(warning))], prefix),
    hasRates && [sentencesSection(result, prefix), yearsSection(run, prefix)],
    durationsSection(run, prefix),
    hasRates && [
      importanceSection(result, shown.length, prefix),
      uncertaintySection(result, shown.length, prefix, inputs.values),
    ],
    worstCaseSection(run, prefix),
    costSection(result, prefix),
    hasRates && [
      allMetricsSection(result, prefix),
      rulesSection(result, isHard, prefix),
      activitySection(result, prefix),
    ],
    assumptionsSection(run, prefix, baseline),
    reproduceSection(run, commands, prefix, baseline),
  ];
  return withRequestedDigits(sections, [result]);
}
