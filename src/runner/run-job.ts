/** A run, or the runs of a comparison, as a job in a folder. */
import { checkedVariant, checksumsIn, variantsAmong } from "../storage/folder/checksums.ts";
import { variantFolder } from "../storage/folder/variant-folder.ts";
import { Job, type Share, shareOf } from "./checkpoints/job.ts";
import { type Request, requestHead } from "./checkpoints/request.ts";
import { keepEarlierRows } from "./earlier-rows.ts";
import { type Simulated, simulatedBy } from "./method.ts";
import type { RunOptions, RunsOptions } from "./options.ts";
import { type ReplicationPool, withPool } from "./pool/pool.ts";
import { replicate } from "./pool/replicate.ts";
import { designOf } from "./run-tables.ts";
import { readStoredRun } from "./stored-run.ts";
import type { Compiled } from "./under-way.ts";

/** What runs are made with. */
export interface Ready {
  /** Undefined without a folder. */
  readonly job: Job | undefined;
  /** By design; none if it was stopped before that was known. */
  readonly ways: readonly Simulated[];
  readonly pool: ReplicationPool;
}

/** Does the work with threads, a way to simulate each design and, if there is a folder, what is in it already. Rejects as `Job.do` does. */
export function withRuns<T>(
  command: "run" | "compare",
  designs: readonly Compiled[],
  options: RunsOptions & { readonly part?: Share },
  work: (ready: Ready) => Promise<T>,
): Promise<T> {
  const { folder, migrations } = options;
  const models = designs.map(({ model }) => model);
  const simulate = (job?: Job) =>
    withPool({ models, migrations }, options, async (pool) => {
      const runners = models.map((_, i) => pool.runner(i));
      const ways = ((await simulatedBy(runners, models, options)) ?? []).map((way, i) => ({
        ...way,
        runner: job?.keeping(way.runner, designOf(models[i], i, migrations)) ?? way.runner,
      }));
      return work({ job, ways, pool });
    });
  if (folder === undefined) return simulate();
  const variants = command === "run" ? [] : models.map(({ name }) => variantFolder(name));
  return Job.do(requestOf(command, designs, options), { ...options, folder, variants }, async (job) => {
    if (job.reusesResult)
      for (const [number, own] of earlierRuns(folder, variants))
        await keepEarlierRows(job.parts, readStoredRun(own), number, options);
    return simulate(job);
  });
}

/** Simulates a share of the replications of each design, as far as it is not there, into parts. Returns whether all of it is there. */
export function runShare(
  command: "run" | "compare",
  designs: readonly Compiled[],
  options: RunsOptions & { readonly part: Share; readonly replications: number; readonly folder: string },
): Promise<boolean> {
  const { seed, part, replications, signal, onProgress } = options;
  const range = { seed, ...shareOf(part, replications) };
  return withRuns(command, designs, options, async ({ ways }) => {
    for (const [i, { runner }] of ways.entries()) {
      const began = performance.now();
      const tell = ({ to }: { to: number }) =>
        onProgress?.(
          {
            phase: "run",
            done: to - range.first,
            of: range.count,
            elapsed: (performance.now() - began) / 1000,
          },
          i,
        );
      await replicate(runner, range, tell, options);
    }
    return !signal?.aborted;
  });
}

/** Their places among the designs, and their folders. A comparison that was stopped lacks some. */
function earlierRuns(folder: string, variants: readonly string[]): [number, string][] {
  if (variants.length === 0) return [[0, folder]];
  const there = variantsAmong(checksumsIn(folder).keys());
  return variants.flatMap((name, i) => (there.includes(name) ? [[i, checkedVariant(folder, name)]] : []));
}

function requestOf(
  command: Request["command"],
  designs: readonly Compiled[],
  { version, seed, method = "forced", migrations, confidence, replications }: Omit<RunOptions, "onProgress">,
): Request {
  const scenarios = designs.map(({ scenario }) => scenario);
  return { ...requestHead(version, command, scenarios), seed, method, migrations, confidence, replications };
}
