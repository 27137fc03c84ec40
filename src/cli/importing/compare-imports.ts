/**
 * Lists the changes since the last import and estimates their effect on downtime, by simulating the same
 * scenario with both inventories under common random numbers.
 */

import { compareExperiment } from "../../analysis/compare/compare.ts";
import {
  changesBetween,
  dependentsOfPods,
  type ImportSnapshot,
  newSinglePoints,
} from "../../import/changes.ts";
import { lostMembers } from "../../import/lost-members.ts";
import type { ImportComparison } from "../../report/views/import.ts";
import type { Method } from "../../runner/method.ts";
import { defaultWorkers } from "../../runner/pool/default-workers.ts";
import { runScenario } from "../../runner/stored/scenario.ts";
import { rough, TIME } from "../../text/format/rough.ts";
import { version } from "../../version.ts";
import { onInterrupt } from "../running/interrupt.ts";
import { withProgress } from "../running/progress.ts";

export interface CompareArguments {
  /** The allowed increase in a service's expected downtime, in seconds per year. */
  readonly tolerate: number;
  readonly replications?: number;
  readonly method: Method;
  readonly seed: string;
  readonly workers?: number;
  readonly quiet?: boolean;
}

const CONFIDENCE = 0.95;

/**
 * Compares the previous import with the new one. If interrupted, it sets the exit code and returns undefined.
 * If the workloads `areReinterpreted`, a change in what depends on pods is listed, but is not a failure.
 */
export async function compareImports(
  before: ImportSnapshot,
  now: ImportSnapshot,
  estate: ImportSnapshot,
  options: CompareArguments,
  areReinterpreted = false,
): Promise<ImportComparison | undefined> {
  const { seed, method, replications, workers = defaultWorkers(), tolerate } = options;
  const lost = lostMembers(before, now, estate);
  const changes = changesBetween(
    before,
    now,
    lost.map((clause) => `The service ${clause}.`),
  );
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
  const exempt = areReinterpreted ? dependentsOfPods(now.model) : new Set<string>();
  const worse = differences.filter(({ service, lower }) => lower > tolerate && !exempt.has(service));
  const losses = worse.map(
    ({ service }) =>
      `the expected downtime of ${service} rose by more than ${rough(tolerate, TIME)} per year`,
  );
  return {
    changes,
    differences,
    failures: [...lost, ...newSinglePoints(before.model, now.model, exempt), ...losses],
  };
}
