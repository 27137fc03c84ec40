/** The output of `quorate compare`, and of `quorate run` with several scenarios. */
import { type Document, list, quiet, section, text, warn } from "../../document/document.ts";
import { type OutputOptions, type PrintableRun, shownWarnings } from "../run/output.ts";
import { replicationsText } from "../run/sentences.ts";
import { differencesSection } from "./differences.ts";
import { sideBySideSection } from "./side-by-side.ts";
import { areScripts, type Compared, comparisonSummary } from "./summary.ts";

export interface FinishedRuns {
  readonly title: string;
  readonly finished: readonly PrintableRun[];
  /** The paired differences; empty unless the runs were compared. */
  readonly differences: Compared["differences"];
  /** The names of the scenarios that an interruption kept from starting. */
  readonly notRun: readonly string[];
}

/** The maximum number of table rows, for all services together, in a one-screen summary. */
const SCREEN_ROWS = 14;

/** Builds the output for several runs. `hints` are closing lines that Markdown output omits. */
export function severalOutput(
  several: FinishedRuns,
  hints: readonly string[],
  options: OutputOptions,
): Document {
  const { title, finished, differences, notRun } = several;
  const runs = finished.map(({ result }) => result);
  const compared = { runs, differences };
  const warnings = [
    ...notRun.map((name) => warn(`${name} was interrupted before it started.`)),
    ...shownWarnings(runs, options),
  ];
  const closing = options.markdown ? [] : hints.map(quiet);
  const summary = { elsewhere: "listed by --full", warnings };
  if (!options.full)
    return { title, blocks: comparisonSummary(compared, { ...summary, rows: SCREEN_ROWS, closing }) };
  const places = finished.map(
    ({ result: { run }, folder, replaced }) =>
      `${run.scenario.name}: ${replicationsText(run)}, seed ${run.seed}, in ${folder}${replaced ? ", replacing an earlier result" : ""}`,
  );
  return {
    title,
    blocks: [
      comparisonSummary(compared, { ...summary, rows: Infinity }),
      !areScripts(runs) && [differencesSection(compared), sideBySideSection(runs)],
      section({ title: "Runs" }, list(places)),
      text(...closing),
    ],
  };
}
