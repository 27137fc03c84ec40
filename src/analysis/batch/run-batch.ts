/**
 * Runs the scenarios of a batch, several at a time. Each is an independent run with its own folder, lock and
 * checkpoints. The batch folder adds the request that lists them all, and the combined tables.
 */

import { join } from "node:path";
import { RunawaySimulationError } from "../../kernel/runaway.ts";
import type { Shard } from "../../runner/checkpoints/job.ts";
import { checkpointKeyOf, wrapRequestWithChecksum } from "../../runner/checkpoints/request.ts";
import type { MultiRunOptions } from "../../runner/options.ts";
import { runInConcurrentSlots } from "../../runner/pool/in-order.ts";
import { ReplicationPool } from "../../runner/pool/replication-pool.ts";
import type { RunOutcome } from "../../runner/run.ts";
import { runShard } from "../../runner/run-study.ts";
import { readRunResult } from "../../runner/stored/read-result.ts";
import { closeAndThrow } from "../../storage/closing.ts";
import { holdsFinishedResult } from "../../storage/folder/finished-result.ts";
import { LockedResultsFolder } from "../../storage/folder/output.ts";
import { currentProvenance } from "../../storage/provenance.ts";
import { REQUEST_FILE, writeJson } from "../../storage/run-folder.ts";
import { sha256 } from "../../storage/sha256.ts";
import { diagnosticsField } from "../../warnings/warning.ts";
import { designsOfScenarios } from "../study/designs-table.ts";
import { skippedBaselineWarnings } from "../study/warnings.ts";
import { CoordinatorPool, coordinatorCountFor } from "./coordinator-pool.ts";
import {
  type BatchMember,
  isBatchMemberFinished,
  prepareBatchMemberFolders,
  storedRequestForBatchMember,
} from "./members.ts";
import { BatchProgressMerger } from "./overlap.ts";
import type { BatchRequest } from "./request.ts";
import { type BatchFindings, writeBatchTables } from "./tables.ts";

/**
 * The delay between the starts of successive slots of `runInConcurrentSlots`, in milliseconds. For a batch
 * that ends sooner, starting another slot would cost more time than it saves.
 */
const SLOT_DELAY_MS = 500;

export interface BatchSetup extends Pick<MultiRunOptions, "signal" | "onProgress"> {
  readonly folder: string;
  /** Whether the batch continues an earlier one. */
  readonly resumes?: boolean;
  /** Whether each scenario's coordinator also writes its HTML report. */
  readonly writesReports?: boolean;
  readonly skippedBaselines?: readonly string[];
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
  return withBatchFolder(members, options, "result", async (output, request) => {
    const isRerun = holdsFinishedResult(folder);
    const runs = await runMembers(members, options, isRerun);
    const interrupted = signal?.aborted ?? false;
    const written = members.filter((_, i) => runs[i]?.result.run.replications.finished > 0);
    if (written.length === 0 || (interrupted && (resumes || isRerun))) {
      const designs = designsOfScenarios(written.map(({ scenario }) => scenario));
      return { runs: runs.map((run) => ({ ...run, replaced: false })), isPublished: false, designs };
    }
    for (const [i, run] of runs.entries()) {
      const purpose = { makes: "result", key: checkpointKeyOf(request.runs[i].request) } as const;
      await LockedResultsFolder.endRerun(run.folder, purpose, !run.isReused, members[i].options.overwrite);
    }
    writeJson(output.staged, REQUEST_FILE, request);
    const findings = await writeBatchTables(output.staged, {
      folder,
      members: written.map((member) => member.folder),
      version: request.quorate,
      not_run: members.filter((member) => !written.includes(member)).map(({ model }) => model.name),
      interrupted,
      ...diagnosticsField(skippedBaselineWarnings(options.skippedBaselines)),
    });
    output.publish();
    if (!interrupted) output.removeUnfinished((name) => name === REQUEST_FILE);
    return { runs, isPublished: true, ...findings };
  });
}

/**
 * With `holdsResult`, no scenario replaces its finished result yet, so that the earlier batch stays whole.
 */
async function runMembers(
  members: readonly BatchMember[],
  options: BatchSetup,
  holdsResult: boolean,
): Promise<BatchOutcome["runs"]> {
  const { signal, writesReports = false } = options;
  const writesReport = writesReports && !holdsResult;
  const count = Math.min(members.length, coordinatorCountFor(members[0].options.workers));
  const workers = new ReplicationPool({ ...members[0].options, signal }, members.length);
  const progress = new BatchProgressMerger(members.length, options.onProgress);
  let coordinators: CoordinatorPool | undefined;
  const outcomeOf = async (member: BatchMember, i: number, folder: string): Promise<RunOutcome> => {
    if (isBatchMemberFinished(options.folder, member))
      return { result: (await readRunResult(folder)).result, replaced: false, isReused: true };
    coordinators ??= new CoordinatorPool(count);
    const runner = workers.runner(member.model, member.options);
    return coordinators.conduct(
      { ...member, options: { ...member.options, holdsResult } },
      { folder, runner, writesReport, signal, onProgress: progress.of(i) },
    );
  };
  const runMember = async (i: number): Promise<BatchOutcome["runs"][number]> => {
    const folder = join(options.folder, members[i].folder);
    const outcome = await outcomeOf(members[i], i, folder).catch(naming(members[i]));
    progress.finish(i);
    return { ...outcome, folder };
  };
  try {
    return await runInConcurrentSlots(members.length, count, runMember, signal, SLOT_DELAY_MS);
  } finally {
    await Promise.all([workers.close(), coordinators?.close()]);
  }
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
  const { signal } = options;
  return withBatchFolder(members, options, "part", async () => {
    await using workers = new ReplicationPool({ ...members[0].options, signal }, members.length);
    const progress = new BatchProgressMerger(members.length, options.onProgress);
    for (const [i, member] of members.entries()) {
      if (signal?.aborted) break;
      const folder = join(options.folder, member.folder);
      const replications = Number(member.options.replications);
      const own = { ...member.options, folder, replications, part, signal, onProgress: progress.of(i) };
      const runner = workers.runner(member.model, member.options);
      await runShard("run", [member], { ...own, runner }).catch(naming(member));
      progress.finish(i);
    }
    return !signal?.aborted;
  });
}

/** Locks the batch folder, checks the scenarios' folders and saves the request, and then calls `work`. */
async function withBatchFolder<T>(
  members: readonly BatchMember[],
  { folder, skippedBaselines }: BatchSetup,
  makes: "result" | "part",
  work: (output: LockedResultsFolder, request: BatchRequest) => Promise<T>,
): Promise<T> {
  const request: BatchRequest = {
    ...currentProvenance(members[0].options.version),
    command: "batch",
    runs: members.map((member) => ({ folder: member.folder, request: storedRequestForBatchMember(member) })),
    skipped_baselines: skippedBaselines,
  };
  const key = sha256(request.runs.map((run) => checkpointKeyOf(run.request))).slice(0, 16);
  const { overwrite } = members[0].options;
  const output = await LockedResultsFolder.open(folder, { makes, key }, { command: "batch", overwrite });
  let value: T;
  try {
    prepareBatchMemberFolders(folder, members, makes === "part");
    const extending = members.some(({ options }) => options.resumes);
    writeJson(output.unfinished, REQUEST_FILE, wrapRequestWithChecksum({ ...request, extends: extending }));
    value = await work(output, request);
  } catch (error) {
    return closeAndThrow(output, error);
  }
  output.close();
  return value;
}

/**
 * Returns a rejection handler that prefixes the message of a `RunawaySimulationError` with the scenario's
 * name. Other errors are rethrown unchanged.
 */
function naming({ model }: BatchMember): (error: unknown) => never {
  return (error) => {
    throw error instanceof RunawaySimulationError
      ? new RunawaySimulationError(`${model.name}: ${error.message}`)
      : error;
  };
}
