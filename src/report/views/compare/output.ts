/** The output of `quorate compare`, and of `quorate run` with several scenarios. */

import type { GridParameterEffects } from "../../../analysis/batch/grid-effects.ts";
import { formatCountWithNoun } from "../../../text/format/format.ts";
import type { Warning } from "../../../warnings/warning.ts";
import {
  type Blocks,
  type Document,
  list,
  quietLine,
  section,
  text,
  warningToneLine,
} from "../../document/document.ts";
import { mostInfluentialParameterBlock, parameterEffectTables } from "../batch/effects.ts";
import {
  BATCH_SUMMARY_ROWS_MAX,
  batchHeadline,
  batchSummary,
  fitsSideBySide,
  metricsByRunSection,
  unfinishedRunsWarning,
} from "../batch/summary.ts";
import { withExactCellsIfRequested } from "../floor.ts";
import { importGapsSection } from "../import-gaps.ts";
import { areDrills } from "../period.ts";
import { quorumsOfRunsSection } from "../quorums.ts";
import { rolloutsOfRunsSection } from "../rollouts.ts";
import { type PrintableRun, type RunOutputOptions, warningLinesToPrint } from "../run/output.ts";
import { sloMarginsSection } from "../run/plausible-range.ts";
import { replicationsText } from "../run/sentences.ts";
import { warningsOfRuns, withInterruptionOfUnfinished } from "../warnings.ts";
import type { ComparedRuns } from "./design-pairs.ts";
import { differencesSection } from "./differences.ts";
import { sideBySideSection } from "./side-by-side.ts";
import { comparisonSummary, ONE_SCREEN_TABLE_ROWS_MAX } from "./summary.ts";

export interface SeveralRunsOutputInput {
  /**
   * The title of the side-by-side output. The batch summary, which groups services by SLO verdict, uses a
   * different title.
   */
  readonly title: string;
  readonly finished: readonly PrintableRun[];
  /** The paired differences; empty unless the runs were compared. */
  readonly differences: ComparedRuns["differences"];
  readonly recommendation?: ComparedRuns["recommendation"];
  /** The sentences that follow the title. */
  readonly sentences?: readonly string[];
  /** The names of the scenarios that an interruption kept from starting. */
  readonly notRun: readonly string[];
  /** The results folder of the comparison or batch. */
  readonly folder: string;
  /**
   * The effects of the grid's parameters. Present only if the runs are a batch whose scenarios form a grid.
   */
  readonly grid?: GridParameterEffects;
  /** The warnings about the choice of the scenarios. */
  readonly warnings?: readonly Warning[];
}

/** The maximum number of services whose main effects a summary shows. */
const GRID_SERVICES = 2;

/** Builds the output for several runs. `hints` are closing lines that Markdown output omits. */
export function severalRunsOutput(
  several: SeveralRunsOutputInput,
  hints: readonly string[],
  options: RunOutputOptions,
): Document {
  const { title, blocks } = flooredOutput(several, hints, options);
  return {
    title,
    blocks: withExactCellsIfRequested(
      [text(...(several.sentences ?? [])), blocks],
      several.finished.map(({ result }) => result),
      options.full,
    ),
  };
}

function flooredOutput(
  several: SeveralRunsOutputInput,
  hints: readonly string[],
  options: RunOutputOptions,
): Document {
  const { title, finished, differences, notRun, folder } = several;
  const runs = finished.map(({ result }) => result);
  const closing = [
    ...(several.warnings ?? []).map(({ message }) => warningToneLine(message)),
    ...(options.markdown ? [] : hints.map(quietLine)),
  ];
  const { grid } = several;
  const effects = [
    mostInfluentialParameterBlock(grid, runs),
    parameterEffectTables(grid, runs, options.full ? Infinity : GRID_SERVICES),
  ];
  if (differences.length === 0 && !fitsSideBySide(runs, notRun.length))
    return {
      title: formatCountWithNoun(runs.length + notRun.length, "scenario"),
      blocks: [batchBlocks(several, options), effects, text(...closing)],
    };
  const compared = { runs, differences, recommendation: several.recommendation };
  const warnings = [
    ...notRun.map((name) => warningToneLine(`${name} was interrupted before it started.`)),
    ...warningLinesToPrint(
      withInterruptionOfUnfinished(runs, notRun),
      { folder, isBatch: differences.length === 0 },
      options,
    ),
  ];
  const summary = { elsewhere: "listed by --full", warnings };
  if (!options.full && grid !== undefined)
    return {
      title,
      blocks: [
        comparisonSummary(compared, { ...summary, rows: ONE_SCREEN_TABLE_ROWS_MAX }),
        effects,
        text(...closing),
      ],
    };
  if (!options.full)
    return {
      title,
      blocks: comparisonSummary(compared, { ...summary, rows: ONE_SCREEN_TABLE_ROWS_MAX, closing }),
    };
  return {
    title,
    blocks: [
      comparisonSummary(compared, { ...summary, rows: Infinity }),
      effects,
      importGapsSection(warningsOfRuns(runs)),
      !areDrills(runs) && [
        differencesSection(compared),
        sideBySideSection(runs),
        quorumsOfRunsSection(runs),
        rolloutsOfRunsSection(runs),
      ],
      sloMarginsSection(runs),
      runsSection(finished),
      text(...closing),
    ],
  };
}

function batchBlocks(
  { finished, notRun, folder }: SeveralRunsOutputInput,
  options: RunOutputOptions,
): Blocks {
  const results = finished.map(({ result }) => result);
  const runs = results.filter(({ run }) => run.replications.finished > 0);
  return [
    text(`${batchHeadline(runs)}.`, unfinishedRunsWarning(results, notRun)),
    batchSummary(runs, {
      rows: options.full ? Infinity : BATCH_SUMMARY_ROWS_MAX,
      elsewhere: "listed by --full",
    }),
    text(...warningLinesToPrint(runs, { folder, isBatch: true }, options)),
    options.full && [
      importGapsSection(warningsOfRuns(runs)),
      metricsByRunSection(runs),
      sloMarginsSection(runs),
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
