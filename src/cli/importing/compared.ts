/** What has changed since the last import, and what it costs: the same scenario over both estates, on the same histories. */
import { availableParallelism } from "node:os";
import { compareExperiment } from "../../analysis/compare/compare.ts";
import { changesBetween, newlyFragile, type State } from "../../import/changes.ts";
import type { ImportComparison } from "../../report/views/import.ts";
import type { Method } from "../../runner/method.ts";
import { runScenario } from "../../runner/scenario.ts";
import { rough, TIME } from "../../text/format/rough.ts";
import { version } from "../../version.ts";
import { onInterrupt } from "../running/interrupt.ts";
import { withProgress } from "../running/progress.ts";

export interface CompareArguments {
  /** s a year */
  readonly tolerate: number;
  readonly replications?: number;
  readonly method: Method;
  readonly seed: string;
  readonly workers?: number;
  readonly quiet?: boolean;
}

const CONFIDENCE = 0.95;

/** Undefined if it was interrupted, and then the exit code is set. */
export async function compared(
  before: State,
  now: State,
  options: CompareArguments,
): Promise<ImportComparison | undefined> {
  const { seed, method, replications, workers = availableParallelism(), tolerate } = options;
  const changes = changesBetween(before, now);
  if (changes.length === 0) return { changes, differences: [], failures: [] };
  const interrupt = onInterrupt();
  const variants = [before, now].map(({ resolved, model }) => ({
    model,
    scenario: runScenario(resolved, model),
  }));
  const outcome = await withProgress(options.quiet, (show) =>
    compareExperiment(variants, {
      seed,
      method,
      replications,
      workers,
      confidence: CONFIDENCE,
      migrations: false,
      version: version(),
      signal: interrupt.signal,
      onProgress: (progress, i) => show(progress, `${variants[i].model.name}: `),
    }),
  );
  process.exitCode = interrupt.exitCode;
  if (outcome.interrupted) return undefined;
  const differences = outcome.differences.filter(({ metric }) => metric === "downtime_per_year");
  const worse = differences.filter(({ lower }) => lower > tolerate);
  const losses = worse.map(
    ({ service }) =>
      `the expected downtime of ${service} rose by more than ${rough(tolerate, TIME)} per year`,
  );
  return { changes, differences, failures: [...newlyFragile(before.model, now.model), ...losses] };
}
