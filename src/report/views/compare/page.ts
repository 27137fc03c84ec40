/** The HTML report of several runs: first their differences, then each run in a collapsed section. */

import { REPLICATIONS_TO_DECIDE_MIN } from "../../../metrics/definitions/service/objective.ts";
import type { Result } from "../../../metrics/estimates/result.ts";
import { hasUnseenFailures } from "../../../metrics/estimates/unseen-warnings.ts";
import { causeDisplayName } from "../../../text/format/cause-name.ts";
import { joined } from "../../../text/format/joined.ts";
import { type Blocks, type Document, type Section, section, text } from "../../document/document.ts";
import type { RunReportData, RunReportWithCommands, ShellCommand } from "../../read/run-data.ts";
import { withExactCellsIfRequested } from "../floor.ts";
import { mainCausesSentence } from "../main-causes.ts";
import { areDrills } from "../period.ts";
import { quorumsOfRunsSection } from "../quorums.ts";
import { rolloutsOfRunsSection } from "../rollouts.ts";
import { runSections } from "../run/page.ts";
import { sloMarginsSection } from "../run/plausible-range.ts";
import { commandBlocks, REPRODUCE_HEADING } from "../run/reproduce.ts";
import { YEARLY_DOWNTIME_HEADING, yearlyDowntimeFigure } from "../run/years.ts";
import { servicesToChart } from "../services.ts";
import { sloHeadline } from "../verdict.ts";
import { assumedRecoveryLines, engineVersionMismatchWarning, warningsSection } from "../warnings.ts";
import type { ComparedRuns } from "./design-pairs.ts";
import { differencesFigure, differencesSection } from "./differences.ts";
import { comparisonAnswer } from "./headline.ts";
import { anyRunHasDataLossOrRecoverySlo, comparedRecoverySection } from "./recovery.ts";
import { serviceNamesByImportance } from "./service-order.ts";
import { sideBySideSection } from "./side-by-side.ts";
import { comparisonSummary, servicesThatFitTable } from "./summary.ts";

/** The maximum number of design names in the title. With more designs, the title gives only their count. */
const NAMES_MAX = 3;
const ROWS_MAX = 24;
const YEAR_CHARTS_MAX = 3;

/** Builds the report of several runs. `differences` is undefined if they were not compared. */
export function comparisonDocument(
  variants: readonly RunReportWithCommands[],
  { differences, recommendation }: Partial<ComparedRuns>,
  commands: readonly ShellCommand[],
): Document {
  const data = variants.map(({ run }) => run);
  const runs = data.map(({ result }) => result);
  const names = runs.map(({ run }) => run.scenario.name);
  const compared = { runs, differences: differences ?? [], recommendation };
  const answer = differences
    ? comparisonAnswer(compared)
    : { title: "Downtime of each scenario", sentences: [] };
  const hasRates = !areDrills(runs);
  const blocks = [
    engineVersionMismatchWarning(runs.map(({ run }) => run)),
    section(
      {
        id: "answer",
        label: "Overview",
        title: answer.title,
      },
      text(...answer.sentences, hasRates && mainCausesOf(runs)),
      hasRates && differencesFigure(compared.differences, servicesThatFitTable(runs, ROWS_MAX)),
      comparisonSummary(compared, {
        rows: ROWS_MAX,
        elsewhere: "listed under Side by side",
        warnings: assumedRecoveryLines(runs),
      }),
    ),
    warningsSection(runs, "", differences === undefined ? "none" : "together"),
    comparedRecoverySection(
      data,
      serviceNamesByImportance(runs).find((name) => anyRunHasDataLossOrRecoverySlo(runs, name)),
    ),
    hasRates && [
      differencesSection(compared),
      sideBySideSection(runs),
      quorumsOfRunsSection(runs),
      rolloutsOfRunsSection(runs),
      sloMarginsSection(runs),
      yearsSection(data),
    ],
    commands.length > 0 &&
      section({ id: "again", ...REPRODUCE_HEADING, summary: undefined }, commandBlocks(commands, data)),
    variants.map((variant, i) => variantSection(variant, `v${i + 1}-`, i === 0 ? undefined : data[0])),
  ];
  return {
    title: `Comparison of ${names.length > NAMES_MAX ? `${names.length} designs` : joined(names)}`,
    blocks: withExactCellsIfRequested(blocks, runs),
  };
}

function mainCausesOf(runs: readonly Result[]): string | false {
  const [service] = serviceNamesByImportance(runs);
  const designs = runs.map(({ run, services }) => {
    const found = services.find(({ name }) => name === service);
    const isKnown =
      found && !hasUnseenFailures(found) && run.replications.finished >= REPLICATIONS_TO_DECIDE_MIN;
    const cause = isKnown ? found.shares.downtime_share.at(0)?.of : undefined;
    return { name: run.scenario.name, cause: causeDisplayName(cause ?? "") };
  });
  return mainCausesSentence(service, designs);
}

function yearsSection(data: readonly RunReportData[]): Section | undefined {
  const charted = new Set(
    data.flatMap(({ result, shown }) => servicesToChart(result, shown)).map(({ name }) => name),
  );
  const figures = serviceNamesByImportance(data.map(({ result }) => result))
    .filter((name) => charted.has(name))
    .map((name) =>
      data.flatMap(({ result, shown }) =>
        shown
          .filter((service) => service.name === name && service.years.length > 0)
          .map((service) => ({ label: result.run.scenario.name, service })),
      ),
    )
    .filter((curves) => curves.length > 0)
    .slice(0, YEAR_CHARTS_MAX)
    .map((curves, i) => yearlyDowntimeFigure(`years-compared-${i}`, curves));
  return section({ id: "years", ...YEARLY_DOWNTIME_HEADING }, figures);
}

/**
 * Builds a design's report as a collapsed section. In print, the section is expanded only if the design is
 * the baseline or the user has opened it.
 */
function variantSection(
  variant: RunReportWithCommands,
  prefix: string,
  baseline: RunReportData | undefined,
): Blocks {
  const { run, services } = variant.run.result;
  const { name, title } = run.scenario;
  const details = [
    ...(title === name || title === baseline?.result.run.scenario.title ? [] : [title]),
    ...(services.some(({ thresholds }) => thresholds.length > 0) ? [sloHeadline(services)] : []),
  ];
  return section(
    {
      id: `${prefix}title`,
      title: `Full report: ${name}`,
      label: name,
      summary: details.join(" · ") || undefined,
      fold: baseline === undefined ? "screen" : "always",
    },
    runSections(variant, prefix, baseline),
  );
}
