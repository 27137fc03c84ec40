/** `--part 3/16`: a share of the work goes into a folder, and nothing is said of services yet. */

import { shellWord } from "../../report/shell-word.ts";
import type { Share } from "../../runner/checkpoints/job.ts";
import { UsageError } from "../../usage-error.ts";
import type { ReadScenario } from "../input/scenarios.ts";
import { type RunArguments, runOptionsOf } from "../options/run.ts";
import { onInterrupt } from "./interrupt.ts";
import { type ShowProgress, withProgress } from "./progress.ts";

interface PartArguments {
  readonly out?: string;
  readonly quiet?: boolean;
}

/** `work` tells whether all of the share is there. */
export async function doPart(
  { number, of }: Share,
  { out: folder, quiet }: PartArguments,
  work: (folder: string, signal: AbortSignal, show: ShowProgress) => Promise<boolean>,
): Promise<void> {
  if (folder === undefined)
    throw new UsageError("--part requires --out; specify the same folder for all shards");
  const interrupt = onInterrupt();
  const isWhole = await withProgress(quiet, (show) => work(folder, interrupt.signal, show));
  process.stdout.write(
    isWhole
      ? `Shard ${number} of ${of} is complete. After the last shard, run: quorate resume ${shellWord(folder)}\n`
      : `Shard ${number} of ${of} was interrupted. Run the same command again to resume it.\n`,
  );
  process.exitCode = isWhole ? 0 : interrupt.exitCode;
}

/** That of a run, or of a comparison. */
export async function doPartOfRuns(
  designs: readonly ReadScenario[],
  part: Share,
  options: RunArguments,
): Promise<void> {
  const runOptions = runOptionsOf(
    options,
    designs.map(({ model }) => model),
  );
  const { replications } = runOptions;
  if (typeof replications !== "number")
    throw new UsageError(
      "--part requires --replications; specify the total for all shards. To reach a target precision, run quorate resume --precision afterward",
    );
  const { runShare } = await import("../../runner/run-job.ts");
  return doPart(part, options, (folder, signal, show) =>
    runShare(designs.length === 1 ? "run" : "compare", designs, {
      ...runOptions,
      replications,
      part,
      folder,
      signal,
      onProgress: (now, i) => show(now, designs.length === 1 ? "" : `${designs[i].model.name}: `),
    }),
  );
}
