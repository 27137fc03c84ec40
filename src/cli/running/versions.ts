/**
 * Simulates two versions of a scenario. `import` uses this to compare an inventory with the previous one, and
 * `compare --against` uses it to compare a scenario with a Git revision.
 */
import { type CompareOutcome, type ComparisonSetup, runComparison } from "../../analysis/compare/compare.ts";
import type { ImportSnapshot } from "../../import/changes.ts";
import type { RunScenario } from "../../runner/stored/described-scenario.ts";
import { describeScenarioForRun } from "../../runner/stored/scenario.ts";
import { installInterruptHandlers, printResumeHint } from "./interrupt.ts";
import { withProgress } from "./progress.ts";

/**
 * Simulates the versions of a scenario with common random numbers. Sets the exit code if the simulation is
 * interrupted.
 */
export async function simulateScenarioVersions(
  versions: readonly (ImportSnapshot & { readonly scenario?: RunScenario })[],
  options: ComparisonSetup,
  controls: { readonly quiet?: boolean; readonly timeLimit?: number },
): Promise<CompareOutcome> {
  const interrupt = installInterruptHandlers(controls);
  const variants = versions.map(
    ({ resolved, model, scenario = describeScenarioForRun(resolved, model) }) => ({
      model,
      scenario,
    }),
  );
  const outcome = await withProgress(controls.quiet, (show) =>
    runComparison(variants, {
      ...options,
      areVersions: true,
      signal: interrupt.signal,
      onProgress: (progress, i) => show(progress, `${variants[i].model.name}: `),
    }),
  ).finally(interrupt.finish);
  if (options.folder !== undefined) printResumeHint(interrupt, options.folder);
  process.exitCode = interrupt.exitCode;
  return outcome;
}
