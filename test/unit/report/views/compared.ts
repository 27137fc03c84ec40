/** A test helper that compares the variants of a scenario in this process. */

import { join } from "node:path";
import { recommendDesign } from "../../../../src/analysis/compare/choice.ts";
import { compareDesigns } from "../../../../src/analysis/compare/comparison.ts";
import { renderTerminal } from "../../../../src/report/document/terminal.ts";
import { NO_COLORS } from "../../../../src/report/terminal/standard.ts";
import { conclusionsOfRuns } from "../../../../src/report/views/compare/conclusion.ts";
import { comparisonAnswer } from "../../../../src/report/views/compare/headline.ts";
import { severalRunsOutput } from "../../../../src/report/views/compare/output.ts";
import type { FinishedRun } from "../../../../src/runner/active-run.ts";
import { compile, parseVariants } from "../../../../src/scenario/index.ts";
import { NO_PARAMETER_UNCERTAINTY } from "../../../../src/statistics/uncertainty/parameter-uncertainty.ts";
import { runInto } from "../write-run.ts";

/** Compares the baseline of `scenario`, which is named "base", with its variants. */
export async function compared(folder: string, scenario: string, replications: number) {
  const variants = parseVariants(scenario, "base.yaml");
  const finished: FinishedRun[] = [];
  for (const [i, { variant }] of variants.entries())
    finished.push(await runInto(join(folder, `v${i}`), scenario, { name: "base", variant, replications }));
  const models = variants.map(compile);
  const accumulators = finished.map(({ accumulator }) => accumulator);
  const differences = compareDesigns(accumulators, 0.95, NO_PARAMETER_UNCERTAINTY, models);
  const runs = finished.map(({ result }) => result);
  const simulated = finished.map((run, i) => ({
    ...run,
    model: models[i],
    overloadOf: async () => undefined,
  }));
  const recommendation = await recommendDesign(simulated, { confidence: 0.95, workers: 1 });
  const { title, sentences } = comparisonAnswer({ runs, differences, recommendation });
  const printable = runs.map((result) => ({ result, folder, replaced: false }));
  const document = severalRunsOutput(
    { title, sentences, recommendation, finished: printable, differences, notRun: [], folder: "out" },
    [],
    {},
  );
  const screen = renderTerminal(document, { width: 80, colors: NO_COLORS });
  return {
    runs,
    differences,
    title,
    recommendation,
    conclusions: conclusionsOfRuns(runs, differences),
    /** The terminal output, with each run of white space replaced by one space. */
    text: screen.replace(/\s+/g, " "),
    /** Returns the difference in `metric` between `variant` and the baseline. */
    change: (metric: string, variant: string) =>
      differences.find((row) => row.metric === metric && row.variant === variant && row.than === "base"),
  };
}
