/**
 * Manages the results folder of a command that can be resumed. The folder ends up with a complete result, or
 * with checkpoints to resume from.
 */

import { readdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import type { ReplicationRunner } from "../../../workers/task.ts";
import { closeAndThrow } from "../../storage/closing.ts";
import { holdsFinishedResult } from "../../storage/folder/finished-result.ts";
import { LockedResultsFolder } from "../../storage/folder/output.ts";
import type { ResultsOverwritePolicy } from "../../storage/ownership/result-files.ts";
import {
  ResultsError,
  systemErrorCode,
  unlessDamaged,
  withFileErrorContext,
} from "../../storage/results-error.ts";
import {
  CHECKPOINT_NAME_PATTERN,
  REQUEST_FILE,
  UNFINISHED_FOLDER,
  writeJson,
} from "../../storage/run-folder.ts";
import { formatCount } from "../../text/format/format.ts";
import { WorkerError } from "../pool/worker-error.ts";
import { type CheckpointedDesign, CheckpointStore } from "./checkpoint-store.ts";
import { readKeptReplications, writeKeptReplications } from "./kept-replications.ts";
import { type PilotChoice, type PilotRunner, PilotStore } from "./pilot-store.ts";
import {
  checkpointKeyOf,
  readEarlierResult,
  readUnfinishedRunRequest,
  requestsDescribeSameWork,
  type StoredRequest,
  whyNotReusable,
  wrapRequestWithChecksum,
} from "./request.ts";

/** These commands keep their replications, and reuse the designs of any earlier request. */
const COMMANDS_BY_CONTENT: readonly StoredRequest["command"][] = ["sweep", "advise", "size"];

/** Shard `number` (counted from 1) out of `of` equal shards of a run's replications. */
export interface Shard {
  readonly number: number;
  readonly of: number;
}

export interface ResumableJobOptions {
  readonly folder: string;
  /** The names of the variants' subfolders in `folder`. */
  readonly variants?: readonly string[];
  readonly overwrite?: ResultsOverwritePolicy;
  readonly signal?: AbortSignal;
  /**
   * The shard (share of the replications) to simulate. The job then writes only checkpoints, and other shards
   * may use the folder concurrently.
   */
  readonly part?: Shard;
  /**
   * Whether to continue from the result already saved in the folder. The saved result is overwritten only if
   * the new run completes with at least as many replications.
   */
  readonly resumes?: boolean;
  /** Whether a result that would replace a finished one is held for `LockedResultsFolder.endRerun`. */
  readonly holdsResult?: boolean;
}

/**
 * Holds the lock on a results folder while a command runs, and manages the folder's checkpoints. The caller
 * of `open` must pass any error to `fail`, and call `close` in a `finally` block.
 */
export class ResumableJob {
  readonly checkpoints: CheckpointStore;
  /**
   * The number of replications per scenario in the result that is being resumed. Undefined if there is no
   * such result.
   */
  readonly earlierReplications: number | undefined;
  /**
   * The number of replications of each design in the sweep that is being resumed. Empty for any other job.
   */
  readonly earlierOfDesigns: readonly number[];
  /**
   * True if the replications of the folder's result can be reused. This requires the same inputs, engine
   * version and storage format.
   */
  readonly reusesResult: boolean;
  readonly #output: LockedResultsFolder;
  readonly #pilot: PilotStore;
  readonly #request: StoredRequest;
  readonly #options: ResumableJobOptions;
  /** Whether the job is to replace a finished result, which stays until the new one is complete. */
  #isRerun: boolean;
  /** The error that `close` reports. Undefined while nothing has failed. */
  #failure: { readonly error: unknown } | undefined;

  private constructor(output: LockedResultsFolder, request: StoredRequest, options: ResumableJobOptions) {
    const key = checkpointKeyOf(request);
    this.#output = output;
    this.#request = request;
    this.#options = options;
    this.#isRerun = options.resumes
      ? readUnfinishedRunRequest(output.folder)?.rerun !== undefined
      : !options.part && !options.signal?.aborted && holdsFinishedResult(output.folder);
    const earlier = options.resumes && !this.#isRerun ? readEarlierResult(output.folder) : undefined;
    const extended = earlier && requestsDescribeSameWork(earlier.request, request) ? earlier : undefined;
    this.earlierReplications = extended?.replications;
    this.earlierOfDesigns = extended?.ofDesigns ?? [];
    // A comparison or batch also keeps the replications of the result that it replaces. With a precision
    // goal, kept replications would look like those that `resume` adds beyond it.
    const isStudy =
      (request.command === "compare" || options.holdsResult) && typeof request.replications !== "object";
    const reused =
      earlier ??
      (isStudy && this.#isRerun ? unlessDamaged(() => readEarlierResult(output.folder)) : undefined);
    this.reusesResult = reused !== undefined && checkpointKeyOf(reused.request) === key;
    if (typeof request.replications === "number" && request.replications < (this.earlierReplications ?? 0))
      throw new ResultsError(
        `${output.folder} already has ${formatCount(this.earlierReplications ?? 0)} replications; request at least that many`,
      );
    const stale = staleCheckpointKeys(output.folder, request, options.part !== undefined);
    const isByContent = COMMANDS_BY_CONTENT.includes(request.command);
    if (isByContent && !options.part) adoptCheckpoints(output, stale, request);
    if (stale.length > 0) output.removeUnfinished((name) => stale.includes(checkpointKey(name) ?? key));
    const kept = isByContent ? readKeptReplications(output.folder) : [];
    this.checkpoints = new CheckpointStore(output.unfinished, key, kept);
    this.#pilot = new PilotStore(output.folder, this.reusesResult || isByContent);
    this.#saveRequest("started");
  }

  /** Locks the results folder and indexes its checkpoints. Rejects with a ResultsError if it is unusable. */
  static async open(request: StoredRequest, options: ResumableJobOptions): Promise<ResumableJob> {
    const purpose = { makes: options.part ? "part" : "result", key: checkpointKeyOf(request) } as const;
    const output = await LockedResultsFolder.open(options.folder, purpose, {
      ...options,
      command: request.command,
    });
    try {
      return new ResumableJob(output, request, options);
    } catch (error) {
      return closeAndThrow(output, error);
    }
  }

  /** Whether the result of the job replaces an earlier one. */
  get replaces(): boolean {
    return this.#output.replaces && !(this.#isRerun && this.#options.signal?.aborted);
  }

  /**
   * Returns the pilot's choice for each of `designs`. Calls `work` to run the pilot, unless another shard or
   * an earlier command has already run it. Returns undefined if the job is interrupted.
   */
  pilot(
    designs: readonly number[],
    work: PilotRunner,
    key = checkpointKeyOf(this.#request),
  ): Promise<readonly PilotChoice[] | undefined> {
    if (this.#request.method === "plain") return work();
    return this.#pilot.obtain(key, designs, work, this.#options.signal);
  }

  /**
   * Creates the staging folder, in which the new result is written until it is published, and returns its
   * path.
   */
  stage(): string {
    writeJson(this.#output.staged, REQUEST_FILE, { ...this.#request, ...this.#pilot.json });
    return this.#output.staged;
  }

  /**
   * Returns a copy of `runner` that saves finished replications to checkpoint files and reuses those already
   * saved. `design` identifies the simulated configuration that they belong to.
   */
  withCheckpoints(runner: ReplicationRunner, design: Omit<CheckpointedDesign, "plan">): ReplicationRunner {
    return { ...runner, checkpoints: this.checkpoints.of({ ...design, plan: runner.plan }) };
  }

  /**
   * Copies the checkpointed replications into the staged result. `counts` gives the number of replications
   * for each design.
   */
  keepReplications(counts: readonly number[]): void {
    this.checkpoints.flush();
    writeKeptReplications(this.#output.staged, this.checkpoints.designsWith(counts));
  }

  /**
   * Moves the staged result into the results folder. If the job was interrupted, its checkpoints are kept,
   * and only a first run publishes its partial result.
   */
  publish(): void {
    const { signal, resumes, holdsResult } = this.#options;
    if (signal?.aborted && (resumes || this.#isRerun)) return;
    this.checkpoints.flush();
    if (holdsResult && holdsFinishedResult(this.#output.folder)) {
      this.#output.hold();
      this.#saveRequest("stopped");
      return;
    }
    this.#output.publish();
    this.#isRerun = false;
    if (!signal?.aborted) this.#output.clearUnfinished();
  }

  /** Records `error` as the reason why the job failed, so that an error in `close` cannot hide it. */
  fail(error: unknown): void {
    this.#failure = { error };
  }

  /**
   * Saves the pending checkpoints and unlocks the folder. Throws the error that was passed to `fail` or, if
   * there was none, the first error that occurred while closing.
   */
  close(): void {
    const { part, resumes, signal } = this.#options;
    try {
      this.checkpoints.flush();
    } catch (error) {
      this.#failure ??= { error };
    }
    try {
      if (this.#failure !== undefined) throw this.#withResumeHint(this.#failure.error);
      if (this.#isRerun && signal?.aborted) this.#saveRequest("stopped");
      // A first run that is interrupted before its first checkpoint leaves the folder unchanged.
      if (this.checkpoints.isEmpty && !part && !resumes && !this.#isRerun) this.#output.clearUnfinished();
    } catch (error) {
      closeAndThrow(this.#output, error);
    }
    this.#output.close();
  }

  #saveRequest(rerun: StoredRequest["rerun"]): void {
    const request = { ...this.#request, ...(this.#isRerun && { rerun }) };
    writeJson(this.#output.unfinished, REQUEST_FILE, wrapRequestWithChecksum(request));
  }

  /** Adds advice to resume if a worker or the file system failed and there are checkpoints to resume from. */
  #withResumeHint(error: unknown): unknown {
    if (this.checkpoints.isEmpty) return error;
    const hint = "Completed replications are saved. Fix the problem, then run quorate resume.";
    if (error instanceof WorkerError) return new WorkerError(`${error.message}\n${hint}`, { cause: error });
    if (!(error instanceof ResultsError) || systemErrorCode(error.cause) === "") return error;
    return new ResultsError(`${error.message}\n${hint}`, { cause: error });
  }
}

/** Returns the range of replication numbers that a shard covers in a run of `total` replications. */
export function shardRange({ number, of }: Shard, total: number): { first: number; count: number } {
  const first = Math.floor(((number - 1) * total) / of);
  return { first, count: Math.floor((number * total) / of) - first };
}

/** Gives the `stale` checkpoints of the same command to `request`, if this version wrote them. */
function adoptCheckpoints(
  { folder, unfinished }: LockedResultsFolder,
  stale: string[],
  request: StoredRequest,
): void {
  const begun = unlessDamaged(() => readUnfinishedRunRequest(folder));
  if (begun?.command !== request.command || whyNotReusable(begun)) return;
  const [old, key] = [begun, request].map(checkpointKeyOf);
  if (!stale.includes(old)) return;
  withFileErrorContext(unfinished, "written", () => {
    for (const name of readdirSync(unfinished).filter((each) => checkpointKey(each) === old))
      renameSync(join(unfinished, name), join(unfinished, name.replace(old, key)));
  });
}

function checkpointKey(name: string): string | undefined {
  return CHECKPOINT_NAME_PATTERN.exec(name)?.[1];
}

/**
 * Returns the keys of the checkpoints in `folder` that `request` cannot use. A checkpoint is stale if it
 * belongs to the result being replaced, or if another engine version wrote it for the same inputs. Throws a
 * ResultsError if checkpoints belong to a run with other inputs, because they are the only copy of its
 * replications.
 */
export function staleCheckpointKeys(folder: string, request: StoredRequest, isShard: boolean): string[] {
  const unfinished = join(folder, UNFINISHED_FOLDER);
  const names = withFileErrorContext(unfinished, "read", () => readdirSync(unfinished));
  const otherKeys = new Set(names.flatMap((name) => checkpointKey(name) ?? []));
  otherKeys.delete(checkpointKeyOf(request));
  const stale = [...otherKeys];
  if (stale.length === 0) return stale;
  const earlier = readEarlierResult(folder);
  if (earlier !== undefined) otherKeys.delete(checkpointKeyOf(earlier.request));
  const begun = otherKeys.size > 0 ? readUnfinishedRunRequest(folder) : undefined;
  if (
    begun !== undefined &&
    requestsDescribeSameWork(begun, request) &&
    otherKeys.delete(checkpointKeyOf(begun)) &&
    isShard
  ) {
    throw new ResultsError(
      `${folder} contains shards from an incompatible version. ${whyNotReusable(begun)} Use the same version of quorate for all shards, or run quorate resume to recompute them.`,
    );
  }
  // A search is quick to repeat, so the checkpoints of `advise` and `size` do not prevent another run from
  // using the folder. Neither do those of a rerun that the user has stopped.
  if (begun?.rerun === "stopped" || begun?.command === "advise" || begun?.command === "size")
    otherKeys.delete(checkpointKeyOf(begun));
  if (otherKeys.size > 0) {
    throw new ResultsError(
      `${folder} contains an unfinished run with a different scenario, seed or method; complete it with quorate resume, or delete ${unfinished}`,
    );
  }
  return stale;
}
