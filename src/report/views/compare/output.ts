/** The output of `quorate compare`, and of `quorate run` with several scenarios. */

import type { GridEffects } from "../../../analysis/batch/grid-effects.ts";
import { pluralize } from "../../../text/format/format.ts";
import { type Blocks, type Document, list, quiet, section, text, warn } from "../../document/document.ts";
import { effectTables, largestEffectBlock } from "../batch/effects.ts";
import {
  BATCH_ROWS,
  batchHeadline,
  batchSummary,
  fitsSideBySide,
  metricsSection,
  unfinishedLine,
} from "../batch/summary.ts";
import { withRequestedDigits } from "../floor.ts";
import { importGapsSection } from "../import-gaps.ts";
import { type OutputOptions, type PrintableRun, shownWarnings } from "../run/output.ts";
import { marginsSection } from "../run/plausible-range.ts";
import { replicationsText } from "../run/sentences.ts";
import { diagnosticsOf } from "../warnings.ts";
import { differencesSection } from "./differences.ts";
import { sideBySideSection } from "./side-by-side.ts";
import { areAllScripted, comparisonSummary, SCREEN_ROWS } from "./summary.ts";
import type { ComparedRuns } from "./variant-pairs.ts";

export interface FinishedRuns {
  /**
   * The title of the side-by-side output. The batch summary, which groups services by SLO verdict, uses a
   * different title.
   */
  readonly title: string;
  readonly finished: readonly PrintableRun[];
  /** The paired differences; empty unless the runs were compared. */
  readonly differences: ComparedRuns["differences"];
  /** The names of the scenarios that an interruption kept from starting. */
  readonly notRun: readonly string[];
  /** The results folder of the comparison or batch. */
  readonly folder: string;
  /** Present if the runs are a batch that forms a grid. */
  readonly grid?: GridEffects;
}

/** The maximum number of services whose main effects a summary shows. */
const GRID_SERVICES = 2;

/** Builds the output for several runs. `hints` are closing lines that Markdown output omits. */
export function severalRunsOutput(
  several: FinishedRuns,
  hints: readonly string[],
  options: OutputOptions,
): Document {
  const { title, blocks } = flooredOutput(several, hints, options);
  return {
    title,
    blocks: withRequestedDigits(
      blocks,
      several.finished.map(({ result }) => result),
      options.full,
    ),
  };
}

function flooredOutput(several: FinishedRuns, hints: readonly string[], options: OutputOptions): Document {
  const { title, finished, differences, notRun, folder } = several;
  const runs = finished.map(({ result }) => result);
  const closing = options.markdown ? [] : hints.map(quiet);
  const { grid } = several;
  const effects = [
    largestEffectBlock(grid, runs),
    effectTables(grid, runs, options.full ? Infinity : GRID_SERVICES),
  ];
  if (differences.length === 0 && !fitsSideBySide(runs, notRun.length))
    return {
      title: pluralize(runs.length + notRun.length, "scenario"),
      blocks: [batchBlocks(several, options), effects, text(...closing)],
    };
  const compared = { runs, differences };
  const warnings = [
    ...notRun.map((name) => warn(`${name} was interrupted before it started.`)),
    ...shownWarnings(runs, { folder, isBatch: differences.length === 0 }, options),
  ];
  const summary = { elsewhere: "listed by --full", warnings };
  if (!options.full && grid !== undefined)
    return {
      title,
      blocks: [comparisonSummary(compared, { ...summary, rows: SCREEN_ROWS }), effects, text(...closing)],
    };
  if (!options.full)
    return { title, blocks: comparisonSummary(compared, { ...summary, rows: SCREEN_ROWS, closing }) };
  return {
    title,
    blocks: [
      comparisonSummary(compared, { ...summary, rows: Infinity }),
      effects,
      importGapsSection(diagnosticsOf(runs)),
      !areAllScripted(runs) && [differencesSection(compared), sideBySideSection(runs)],
      marginsSection(runs),
      runsSection(finished),
      text(...closing),
    ],
  };
}

function batchBlocks({ finished, notRun, folder }: FinishedRuns, options: OutputOptions): Blocks {
  const results = finished.map(({ result }) => result);
  const runs = results.filter(({ run }) => run.replications.finished > 0);
  return [
    text(`${batchHeadline(runs)}.`, unfinishedLine(results, notRun)),
    batchSummary(runs, { rows: options.full ? Infinity : BATCH_ROWS, elsewhere: "listed by --full" }),
    text(...shownWarnings(runs, { folder, isBatch: true }, options)),
    options.full && [
      importGapsSection(diagnosticsOf(runs)),
      metricsSection(runs),
      marginsSection(runs),
      runsSection(finished),
    ],
  ];
}

function runsSection(finished: readonly PrintableRun[]): Blocks {
  const places = finished.map(
    ({ result: { run }, folder, replaced }) =>
      `${run.scenario.name}: ${replicationsText(run)}, seed ${run.seed}, in ${folder}${replaced ? ", replacing an earlier result" : ""}`,
  );
  return section({ title: "Runs" }, list(places));
}
