/** Describes the scenarios of a batch, and inspects their results folders. */

import { join } from "node:path";
import type { CompiledScenario } from "../../runner/active-run.ts";
import { holdsRequestedResult } from "../../runner/checkpoints/finished.ts";
import { staleCheckpointKeys } from "../../runner/checkpoints/job.ts";
import {
  readEarlierResult,
  requestsDescribeSameWork,
  type StoredRequest,
} from "../../runner/checkpoints/request.ts";
import type { RunnerOptions } from "../../runner/options.ts";
import { buildStoredRequest } from "../../runner/run-study.ts";
import { entryExists } from "../../storage/folder/entries.ts";
import { prepareResultsFolder } from "../../storage/folder/prepare.ts";
import { commandOfStoredResult, folderOccupiedMessage } from "../../storage/folder/stored-command.ts";
import { ResultsError } from "../../storage/results-error.ts";
import { UNFINISHED_FOLDER } from "../../storage/run-folder.ts";
import { formatCount } from "../../text/format/format.ts";

/** One scenario of a batch. */
export interface BatchMember extends CompiledScenario {
  /** The scenario's results folder, relative to the batch folder. */
  readonly folder: string;
  readonly options: Omit<RunnerOptions, "folder" | "signal" | "onProgress">;
}

export function storedRequestForBatchMember(member: BatchMember): StoredRequest {
  return buildStoredRequest("run", [member], member.options);
}

/**
 * Creates the scenarios' folders in the batch folder `batch`. Throws a ResultsError if any folder holds
 * results that its scenario cannot use, so that the error appears before the first scenario runs.
 */
export function prepareBatchMemberFolders(
  batch: string,
  members: readonly BatchMember[],
  isShard: boolean,
): void {
  let largest: { readonly folder: string; readonly replications: number } | undefined;
  for (const member of members) {
    const folder = join(batch, member.folder);
    const command = commandOfStoredResult(folder);
    if (command === undefined) continue;
    if (command !== "run") throw new ResultsError(folderOccupiedMessage(folder, command));
    const request = storedRequestForBatchMember(member);
    if (entryExists(join(folder, UNFINISHED_FOLDER))) staleCheckpointKeys(folder, request, isShard);
    const earlier = member.options.resumes ? readEarlierResult(folder) : undefined;
    if (earlier === undefined || typeof request.replications !== "number") continue;
    const limit = Math.max(request.replications, largest?.replications ?? 0);
    if (requestsDescribeSameWork(earlier.request, request) && earlier.replications > limit)
      largest = { folder, ...earlier };
  }
  if (largest !== undefined)
    throw new ResultsError(
      `${largest.folder} already has ${formatCount(largest.replications)} replications; request at least that many`,
    );
  for (const { folder, options } of members)
    prepareResultsFolder(join(batch, folder), { command: "run", overwrite: options.overwrite });
}

/** Returns whether the folder of `member` holds the complete and intact result that the batch requests. */
export function isBatchMemberFinished(batch: string, member: BatchMember): boolean {
  return holdsRequestedResult(
    join(batch, member.folder),
    storedRequestForBatchMember(member),
    member.options.resumes,
  );
}
