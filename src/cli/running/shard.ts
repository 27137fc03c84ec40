/**
 * Implements `--shard 3/16`: simulates one shard of a run into a folder, without reporting any results yet.
 */

import type { Shard } from "../../runner/checkpoints/job.ts";
import type { RunnerOptions } from "../../runner/options.ts";
import { quoteForShell } from "../../text/shell-word.ts";
import { UsageError } from "../../usage-error.ts";
import type { CompiledInputScenario } from "../input/scenarios.ts";
import { type RunArguments, runOptionsOf } from "../options/run.ts";
import { installInterruptHandlers } from "./interrupt.ts";
import { type ShowProgress, withProgress } from "./progress.ts";

interface ShardArguments {
  readonly timeLimit?: number;
  readonly out?: string;
  readonly quiet?: boolean;
}

/**
 * Runs one shard, prints its status and sets the exit code. `work` resolves to true if the shard is complete.
 */
export async function executeShard(
  { number, of }: Shard,
  { out: folder, quiet, timeLimit }: ShardArguments,
  work: (folder: string, signal: AbortSignal, show: ShowProgress) => Promise<boolean>,
): Promise<void> {
  if (folder === undefined)
    throw new UsageError("--shard requires --out; specify the same folder for all shards");
  const interrupt = installInterruptHandlers({ timeLimit });
  const isComplete = await withProgress(quiet, (show) => work(folder, interrupt.signal, show));
  process.stdout.write(
    isComplete
      ? `Shard ${number} of ${of} is complete. After the last shard, run: quorate resume ${quoteForShell(folder)}\n`
      : `Shard ${number} of ${of} was interrupted. Run the same command again to resume it.\n`,
  );
  process.exitCode = isComplete ? 0 : interrupt.exitCode;
}

/**
 * Returns the total number of replications to divide among the shards. Throws a UsageError if the run has no
 * fixed number of replications.
 */
export function totalReplicationsToShard({ replications }: Pick<RunnerOptions, "replications">): number {
  if (typeof replications === "number") return replications;
  throw new UsageError(
    "--shard requires --replications; specify the total for all shards. To reach a target precision, run quorate resume --precision afterward",
  );
}

/** Simulates one shard of a run (one scenario) or of a comparison (several scenarios). */
export async function executeRunShard(
  designs: readonly CompiledInputScenario[],
  part: Shard,
  options: RunArguments,
): Promise<void> {
  const runOptions = runOptionsOf(options, designs);
  const replications = totalReplicationsToShard(runOptions);
  const { runShard } = await import("../../runner/run-study.ts");
  return executeShard(part, options, (folder, signal, show) =>
    runShard(designs.length === 1 ? "run" : "compare", designs, {
      ...runOptions,
      replications,
      part,
      folder,
      signal,
      onProgress: (now, i) => show(now, designs.length === 1 ? "" : `${designs[i].model.name}: `),
    }),
  );
}
