/** The result of a sweep in the terminal: one screen, or everything with `--full`. */
import { formatDuration, formatExpectedCount, pluralize } from "../../../text/format/format.ts";
import { shellWord } from "../../../text/shell-word.ts";
import { type Blocks, type Document, type Line, quiet, text } from "../../document/document.ts";
import type { SweepData } from "../../read/sweep.ts";
import { importGapsLine, importGapsSection } from "../import-gaps.ts";
import { decidingServiceIndex, type SweepAnswer, sortedDesigns, sweepAnswerOf } from "./answer.ts";
import { briefTable, designSections, type SweepViewLimits } from "./designs.ts";
import { multipleComparisonsNote, setupText, sweepConclusionBlocks, titleOf } from "./heading.ts";
import { overloadedSection } from "./overloaded.ts";
import {
  firstWarningLines,
  mainCausesLine,
  otherServiceLines,
  sweepOmittedCausesLine,
  sweepWarningLine,
  tableRemarks,
  warningsOf,
} from "./remarks.ts";
import { effectSection, sensitivitySections } from "./sensitivity.ts";

const ROWS_ON_SCREEN = 20;
const OVERLOADED_ON_SCREEN = 6;
const FULL: SweepViewLimits = { services: Infinity, rows: 200 };

export interface SweepOutputOptions {
  readonly folder: string;
  /** Whether the sweep overwrote an earlier result in `folder`. */
  readonly replaced: boolean;
  readonly full?: boolean;
}

export function sweepSummary(data: SweepData, output: SweepOutputOptions): Document {
  const answer = sweepAnswerOf(data);
  const blocks = [
    sweepConclusionBlocks(data, answer),
    output.full ? everything(data, answer) : oneScreen(data, answer),
    text(...closingLines(data, output)),
  ];
  return { title: titleOf(data), blocks };
}

/**
 * Returns whether the output lists the individual designs. Morris and Sobol sweeps do not, because they
 * sample designs only to estimate sensitivity.
 */
function listsDesigns({ run: { design }, designs }: SweepData): boolean {
  return designs.length > 0 && design.kind !== "morris" && design.kind !== "sobol";
}

function oneScreen(data: SweepData, answer: SweepAnswer): Blocks {
  const service = decidingServiceIndex(data);
  const { kind } = data.run.design;
  const remarks = listsDesigns(data)
    ? [...tableRemarks(data, service), ...otherServiceLines(data, service), mainCausesLine(data, service)]
    : [];
  return [
    // Grid and table sweeps omit this section, because their opening sentences already give the main effects.
    kind !== "grid" && kind !== "table" && effectSection(data, service, ROWS_ON_SCREEN),
    listsDesigns(data) && briefTable(data, answer, service, ROWS_ON_SCREEN),
    overloadedSection(data, OVERLOADED_ON_SCREEN),
    text(
      ...remarks,
      !listsDesigns(data) &&
        data.designs.length > 0 &&
        data.run.services.length > 1 &&
        quiet(`--full lists ${pluralize(data.run.services.length - 1, "more service")}.`),
      sweepOmittedCausesLine(data, service),
      importGapsLine(data.run.diagnostics, "--full"),
      ...firstWarningLines(data, service),
    ),
  ];
}

function everything(data: SweepData, answer: SweepAnswer): Blocks {
  const { replications, timing, services, diagnostics } = data.run;
  const threads = `${timing.workers > 1 ? "up to " : ""}${pluralize(timing.workers, "thread")}`;
  return [
    listsDesigns(data) && designSections(data, answer, FULL),
    overloadedSection(data, FULL.rows),
    sensitivitySections(data, FULL),
    text(
      ...services.map((_, service) => sweepOmittedCausesLine(data, service)),
      ...warningsOf(data).map(sweepWarningLine),
    ),
    importGapsSection(diagnostics),
    text(
      multipleComparisonsNote(data),
      quiet(
        `Simulated ${pluralize(replications.finished, "replication")} (${formatExpectedCount(timing.simulated_years)} years) in ${formatDuration(timing.wall_s)} on ${threads}.`,
      ),
    ),
  ];
}

function closingLines(data: SweepData, { folder, replaced }: SweepOutputOptions): Line[] {
  const service = decidingServiceIndex(data);
  const worst = sortedDesigns(data.designs, service).at(-1);
  const hasOutages = worst !== undefined && worst.services[service].downtime.estimate > 0;
  const replay = `quorate replay ${shellWord(folder)} --design ${worst?.number} --worst ${shellWord(data.run.services[service])}`;
  return [
    setupText(data),
    `Results folder: ${folder}${replaced ? " (replaced an earlier result)" : ""}`,
    ...(hasOutages && !data.run.interrupted ? [`Next: ${replay}`] : []),
  ].map(quiet);
}
