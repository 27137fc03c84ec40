/** The HTML report of a sweep. */
import { SWEEP_FILE } from "../../../storage/run-folder.ts";
import { formatCountWithNoun } from "../../../text/format/format.ts";
import { type Blocks, type Document, quietLine, section, text } from "../../document/document.ts";
import type { StoredSweep } from "../../read/sweep.ts";
import { importGapsSection } from "../import-gaps.ts";
import { engineVersionMismatchWarning } from "../warnings.ts";
import { decidingServiceIndex, sweepAnswerOf } from "./answer.ts";
import { sweepDowntimeFigure } from "./chart.ts";
import { designSections, moreServicesLine, type SweepViewLimits, servicesOfDesignTable } from "./designs.ts";
import {
  multipleComparisonsNote,
  sharedScenarioTitle,
  sweepConclusionBlocks,
  sweepSetupText,
} from "./heading.ts";
import { overloadedDesignsSection } from "./overloaded.ts";
import {
  mainCausesLine,
  makesComparisonUnfair,
  sweepOmittedCausesLine,
  sweepWarningLine,
  sweepWarningsExceptImportGaps,
} from "./remarks.ts";
import { designCommands, sweepReproductionBlocks } from "./reproduce.ts";
import { rankSweepParameters, sensitivityFigure, sensitivitySections } from "./sensitivity.ts";

const REPORT: SweepViewLimits = { services: 10, rows: 200 };

/** The maximum number of services that get a chart. */
const CHARTS_MAX = 3;

/**
 * Builds the HTML report of a sweep. It omits timing and the results folder, so that identical sweeps produce
 * identical reports.
 */
export function sweepReport(data: StoredSweep): Document {
  const { run, designs } = data;
  const answer = sweepAnswerOf(data);
  const first = decidingServiceIndex(data);
  const others = [...run.services.keys()].filter((service) => service !== first).slice(0, CHARTS_MAX - 1);
  const chartOf = (service: number): Blocks => {
    const ranking = rankSweepParameters(data, run.services[service]);
    if (ranking !== undefined && ranking.measure !== "main_effect") return sensitivityFigure(data, ranking);
    return designs.length > 0 && sweepDowntimeFigure(data, answer, service);
  };
  const warnings = sweepWarningsExceptImportGaps(data);
  const blocks = [
    engineVersionMismatchWarning([run]),
    section(
      {
        id: "answer",
        title: run.selection === undefined ? "What mattered" : "Ranking and selection",
        label: "Result",
      },
      sweepConclusionBlocks(data, answer),
      text(
        mainCausesLine(data, first),
        sweepOmittedCausesLine(data, first),
        ...warnings.filter(makesComparisonUnfair).map(sweepWarningLine),
      ),
      chartOf(first),
      answer.design && !answer.tied?.length && servicesOfDesignTable(data, answer.design, CHARTS_MAX),
      others.map(chartOf),
      overloadedDesignsSection(data, REPORT.rows),
      text(
        moreServicesLine(data, CHARTS_MAX, `"All designs" or ${SWEEP_FILE}`),
        multipleComparisonsNote(data),
        quietLine(sweepSetupText(data)),
      ),
    ),
    section(
      { id: "warnings", title: "Warnings" },
      text(...warnings.filter((warning) => !makesComparisonUnfair(warning)).map(sweepWarningLine)),
    ),
    importGapsSection(run.diagnostics),
    section(
      {
        id: "designs",
        title: "All designs",
        label: "Designs",
        summary: `${formatCountWithNoun(designs.length, "design")} simulated${designs.length > REPORT.rows ? `; ${REPORT.rows} are listed per service` : ""}`,
        fold: "screen",
      },
      designSections(data, answer, REPORT),
    ),
    section(
      {
        id: "sensitivity",
        title: "Sensitivity",
        summary: "The effect of each parameter on downtime",
        fold: "screen",
      },
      sensitivitySections(data, REPORT),
    ),
    section(
      {
        id: "investigate",
        title: "Investigate a design",
        label: "Investigate",
        summary: "The commands that explain each design",
        fold: "screen",
      },
      designCommands(data, run.services[first], REPORT.rows),
    ),
    section(
      { id: "reproduce", title: "Reproduce", summary: "Command, parameters and scenario", fold: "screen" },
      sweepReproductionBlocks(data),
    ),
  ];
  return { title: sharedScenarioTitle(data), blocks };
}
