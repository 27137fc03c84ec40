/**
 * Runs the scenarios of a batch one after another. Each is an independent run with its own folder, lock and
 * checkpoints. The batch folder adds the request that lists them all, and the combined tables.
 */

import { join } from "node:path";
import { Runaway } from "../../kernel/runaway.ts";
import type { Shard } from "../../runner/checkpoints/job.ts";
import { keyOf, withChecksum } from "../../runner/checkpoints/request.ts";
import type { MultiRunOptions, RunnerOptions } from "../../runner/options.ts";
import { executeRun, type RunOutcome } from "../../runner/run.ts";
import { runShard } from "../../runner/run-shard.ts";
import { closeAndThrow } from "../../storage/closing.ts";
import { Output } from "../../storage/folder/output.ts";
import { currentProvenance } from "../../storage/provenance.ts";
import { REQUEST_FILE, writeJson } from "../../storage/run-folder.ts";
import { sha256 } from "../../storage/sha256.ts";
import { type BatchMember, isFinished, prepareFolders, requestFor } from "./members.ts";
import type { BatchRequest } from "./request.ts";
import { SharedWorkers } from "./shared-workers.ts";
import { type BatchFindings, storedRun, writeBatchTables } from "./tables.ts";

export interface BatchSetup extends Pick<MultiRunOptions, "signal" | "onProgress"> {
  readonly folder: string;
  /** Whether to keep the scenarios that are already finished, instead of running them again. */
  readonly resumes?: boolean;
}

export interface BatchOutcome extends Partial<BatchFindings> {
  /** The scenarios that started or were already finished, in order, each with the path of its folder. */
  readonly runs: readonly (RunOutcome & { readonly folder: string })[];
  /** Whether the combined tables were written. An interruption can prevent that. */
  readonly isPublished: boolean;
}

/**
 * Runs `members` and writes the combined tables. An interrupted batch can be resumed, and its tables cover
 * the results so far. Rejects with the same errors as a single run.
 */
export function executeBatch(members: readonly BatchMember[], options: BatchSetup): Promise<BatchOutcome> {
  const { folder, signal, resumes = false } = options;
  return withBatchFolder(members, options, "result", async (output, request, optionsFor) => {
    const runs: (RunOutcome & { folder: string })[] = [];
    for (const [i, member] of members.entries()) {
      if (i > 0 && signal?.aborted) break;
      const path = join(folder, member.folder);
      const outcome =
        resumes && isFinished(folder, member)
          ? { result: (await storedRun(path)).result, replaced: false }
          : await executeRun(member.scenario, member.model, await optionsFor(member)).catch(naming(member));
      runs.push({ ...outcome, folder: path });
    }
    const interrupted = signal?.aborted ?? false;
    const count = runs.filter(({ result }) => result.run.replications.finished > 0).length;
    if (count === 0 || (interrupted && resumes)) return { runs, isPublished: false };
    writeJson(output.staged, REQUEST_FILE, request);
    const findings = await writeBatchTables(output.staged, {
      folder,
      members: members.slice(0, count).map((member) => member.folder),
      version: request.quorate,
      not_run: members.slice(count).map(({ model }) => model.name),
      interrupted,
    });
    output.publish();
    if (!interrupted) output.removeUnfinished((name) => name === REQUEST_FILE);
    return { runs, isPublished: true, ...findings };
  });
}

/**
 * Simulates one shard of every scenario, each of which must have a fixed number of replications. Returns
 * whether the shard is complete.
 */
export function executeBatchShard(
  members: readonly BatchMember[],
  part: Shard,
  options: BatchSetup,
): Promise<boolean> {
  return withBatchFolder(members, options, "part", async (_output, _request, optionsFor) => {
    for (const member of members) {
      if (options.signal?.aborted) break;
      const runOptions = await optionsFor(member);
      const replications = Number(runOptions.replications);
      await runShard("run", [member], { ...runOptions, replications, part }).catch(naming(member));
    }
    return !options.signal?.aborted;
  });
}

type OptionsFor = (member: BatchMember) => Promise<RunnerOptions & { readonly folder: string }>;

/** Locks the batch folder, checks the scenarios' folders and saves the request, and then calls `work`. */
async function withBatchFolder<T>(
  members: readonly BatchMember[],
  { folder, signal, onProgress }: BatchSetup,
  makes: "result" | "part",
  work: (output: Output, request: BatchRequest, optionsFor: OptionsFor) => Promise<T>,
): Promise<T> {
  const request: BatchRequest = {
    ...currentProvenance(members[0].options.version),
    command: "batch",
    runs: members.map((member) => ({ folder: member.folder, request: requestFor(member) })),
  };
  const key = sha256(request.runs.map((run) => keyOf(run.request))).slice(0, 16);
  const output = await Output.openBatch(folder, { makes, key });
  const workers = new SharedWorkers(members, signal);
  let value: T;
  try {
    prepareFolders(folder, members, makes === "part");
    const extending = members.some(({ options }) => options.resumes);
    writeJson(output.unfinished, REQUEST_FILE, withChecksum({ ...request, extends: extending }));
    value = await work(output, request, async (member) => ({
      ...member.options,
      folder: join(folder, member.folder),
      runner: await workers.runnerFor(member),
      signal,
      onProgress: (progress) => {
        const index = members.indexOf(member);
        const { overall: own } = progress;
        const overall = own && ((): number => (index + own()) / members.length);
        onProgress?.({ ...progress, overall }, index);
      },
    })).finally(() => workers.close());
  } catch (error) {
    return closeAndThrow(output, error);
  }
  output.close();
  return value;
}

/** Returns a rejection handler that adds the scenario's name to an error that would not identify it. */
function naming({ model }: BatchMember): (error: unknown) => never {
  return (error) => {
    throw error instanceof Runaway ? new Runaway(`${model.name}: ${error.message}`) : error;
  };
}
