/** The work of `run`, `compare` or `sweep` in its folder, which is left with a whole result, or with parts to go on from. */

import { readdirSync } from "node:fs";
import type { ReplicationRunner } from "../../../workers/task.ts";
import { closing } from "../../storage/closing.ts";
import { Output } from "../../storage/folder/output.ts";
import { PART_NAME } from "../../storage/folder/part-file.ts";
import { codeOf, onDisk, ResultsError } from "../../storage/results-error.ts";
import { REQUEST_FILE, writeJson } from "../../storage/run-folder.ts";
import { formatCount } from "../../text/format/format.ts";
import { type Design, Parts } from "./parts.ts";
import {
  earlierResultIn,
  isSameWork,
  keyOf,
  type Request,
  unfinishedRequest,
  whyNotReusable,
  withChecksum,
} from "./request.ts";

/** One of so many equal shares of the replications, from 1. */
export interface Share {
  readonly number: number;
  readonly of: number;
}

export interface JobOptions {
  readonly folder: string;
  /** Of the variants in it. */
  readonly variants?: readonly string[];
  readonly signal?: AbortSignal;
  /** Nothing but parts is made, beside others that do. */
  readonly part?: Share;
  /** The result in the folder counts as done, and is replaced only by a complete one that has as much or more. */
  readonly resumes?: boolean;
}

export class Job {
  readonly parts: Parts;
  /** Replications of each design in the result that it goes on from; undefined without one. */
  readonly had: number | undefined;
  /** True if these replications can be reused, because the same engine stored them in the same format. */
  readonly reusesResult: boolean;
  readonly #output: Output;
  readonly #request: Request;
  readonly #options: JobOptions;

  private constructor(output: Output, request: Request, options: JobOptions) {
    const key = keyOf(request);
    this.#output = output;
    this.#request = request;
    this.#options = options;
    const earlier = options.resumes ? earlierResultIn(output.folder) : undefined;
    this.had = earlier && isSameWork(earlier.request, request) ? earlier.replications : undefined;
    this.reusesResult = earlier !== undefined && keyOf(earlier.request) === key;
    if (typeof request.replications === "number" && request.replications < (this.had ?? 0))
      throw new ResultsError(
        `${output.folder} already has ${formatCount(this.had ?? 0)} replications; request at least that many`,
      );
    dropOtherParts(output, request, options);
    this.parts = new Parts(output.unfinished, key);
    writeJson(output.unfinished, REQUEST_FILE, withChecksum(request));
  }

  /** Does the work with the folder to itself. Rejects with a ResultsError when the folder cannot be used, and as the work does. */
  static async do<T>(request: Request, options: JobOptions, work: (job: Job) => Promise<T>): Promise<T> {
    const purpose = { makes: options.part ? "part" : "result", key: keyOf(request) } as const;
    const output = await Output.open(options.folder, purpose, options.variants);
    return closing(output, async () => {
      const job = new Job(output, request, options);
      const done = await closing({ close: () => job.parts.flush() }, () => work(job)).catch((error) => {
        if (!(error instanceof ResultsError) || codeOf(error.cause) === "" || job.parts.isEmpty) throw error;
        throw new ResultsError(
          `${error.message}\nCompleted replications are saved. Fix the problem, then run quorate resume.`,
          { cause: error },
        );
      });
      // Stopped before anything was finished, it leaves the folder as it was.
      if (job.parts.isEmpty && !options.part && !options.resumes) output.removeUnfinished(() => true);
      return done;
    });
  }

  /** The folder held a result before. */
  get replaces(): boolean {
    return this.#output.replaces;
  }

  /** Makes the folder into which the result is written, up to its run.json, and returns it. */
  stage(): string {
    writeJson(this.#output.staged, REQUEST_FILE, this.#request);
    return this.#output.staged;
  }

  /** A runner that simulates only what is not there yet. */
  keeping(runner: ReplicationRunner, design: Omit<Design, "plan">): ReplicationRunner {
    return { ...runner, kept: this.parts.of({ ...design, plan: runner.plan }) };
  }

  /** Makes what was staged the result of the folder. Parts stay as long as it is not all that was asked for. */
  publish(): void {
    const { signal, resumes } = this.#options;
    if (signal?.aborted && resumes) return;
    this.parts.flush();
    this.#output.publish();
    if (signal?.aborted) return;
    // The request goes last: parts are never without it.
    this.#output.removeUnfinished((name) => name !== REQUEST_FILE);
    this.#output.removeUnfinished(() => true);
  }
}

/** Replications `first` on that are a share of so many. */
export function shareOf({ number, of }: Share, all: number): { first: number; count: number } {
  const first = Math.floor(((number - 1) * all) / of);
  return { first, count: Math.floor((number * all) / of) - first };
}

/**
 * Removes the parts that this job cannot use: those of the result that it replaces, and those that another engine made for the
 * same work. Parts of other work are all that exists of it, so the job is refused with a ResultsError.
 */
function dropOtherParts(output: Output, request: Request, { part }: JobOptions): void {
  const { folder, unfinished } = output;
  const key = keyOf(request);
  const keyOfPart = (name: string) => PART_NAME.exec(name)?.[1] ?? key;
  const others = new Set(onDisk(unfinished, "read", () => readdirSync(unfinished)).map(keyOfPart));
  others.delete(key);
  if (others.size === 0) return;
  const earlier = earlierResultIn(folder);
  if (earlier !== undefined) others.delete(keyOf(earlier.request));
  const begun = others.size > 0 ? unfinishedRequest(folder) : undefined;
  if (
    begun !== undefined &&
    isSameWork(begun, request) &&
    others.delete(keyOf(begun)) &&
    part !== undefined
  ) {
    throw new ResultsError(
      `${folder} contains shards from an incompatible version. ${whyNotReusable(begun)} Use the same version of quorate for all shards, or run quorate resume to recompute them.`,
    );
  }
  if (others.size > 0) {
    throw new ResultsError(
      `${folder} contains an unfinished run with a different scenario, seed or method; complete it with quorate resume, or delete ${unfinished}`,
    );
  }
  output.removeUnfinished((name) => keyOfPart(name) !== key);
}
