/** Compares two versions of a scenario, for the drift check of `import` and the gate of `compare`. */
import { type CompareOutcome, compareExperiment } from "../../analysis/compare/compare.ts";
import type { Difference } from "../../analysis/compare/comparison.ts";
import type { ImportSnapshot } from "../../import/changes.ts";
import type { MultiRunOptions } from "../../runner/options.ts";
import { runScenario } from "../../runner/stored/scenario.ts";
import { rough, TIME } from "../../text/format/rough.ts";
import { onInterrupt } from "./interrupt.ts";
import { withProgress } from "./progress.ts";

/** Simulates the versions with common random numbers, and sets the exit code if it is interrupted. */
export async function simulateVersions(
  versions: readonly ImportSnapshot[],
  options: MultiRunOptions,
  controls: { readonly quiet?: boolean; readonly timeLimit?: number },
): Promise<CompareOutcome> {
  const interrupt = onInterrupt(controls);
  const variants = versions.map(({ resolved, model }) => ({ model, scenario: runScenario(resolved, model) }));
  const outcome = await withProgress(controls.quiet, (show) =>
    compareExperiment(variants, {
      ...options,
      signal: interrupt.signal,
      onProgress: (progress, i) => show(progress, `${variants[i].model.name}: `),
    }),
  ).finally(interrupt.finish);
  process.exitCode = interrupt.exitCode;
  return outcome;
}

/**
 * Returns a clause for each service whose downtime is shown to rise by more than `tolerate` seconds a year.
 */
export function regressions(differences: readonly Difference[], tolerate: number): string[] {
  // The infrastructure's share is compared only if the rest is common, and it has less noise.
  const worse = differences.filter(
    ({ metric, lower }) => metric.endsWith("downtime_per_year") && lower > tolerate,
  );
  return [
    ...new Set(
      worse.map(
        ({ service }) =>
          `the expected downtime of ${service} rose by more than ${rough(tolerate, TIME)} per year`,
      ),
    ),
  ];
}
