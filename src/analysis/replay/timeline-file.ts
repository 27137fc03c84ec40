/** The whole timeline of a history as an Arrow file, written as it is simulated. */

import { timelineDictionaries } from "../../engine/observers/timeline.ts";
import type { Model } from "../../model/model.ts";
import { ResultsError } from "../../storage/results-error.ts";
import { TableWriter } from "../../storage/table-writer.ts";
import { TIMELINE } from "../../tables/tables.ts";
import type { History } from "./history.ts";
import { overviewOf, type ReplayOverview } from "./replay.ts";

/** Rejects nothing itself; throws a ResultsError when the file cannot be written, and leaves none behind then. */
export function writeTimeline(
  path: string,
  model: Model,
  history: History,
  metadata: Readonly<Record<string, string>>,
): ReplayOverview {
  const { seed, replication, branch } = history;
  const writer = openWriter(path, model, {
    ...metadata,
    seed,
    replication: String(replication),
    ...(branch !== undefined && { branch: String(branch.number) }),
    horizon_s: String(model.horizon),
    warm_up_s: String(model.warmUp),
  });
  try {
    const overview = overviewOf(model, history, (batch) => writer.append(batch));
    writer.close();
    return overview;
  } catch (error) {
    writer.abort();
    throw asResultsError(path, error);
  }
}

function openWriter(path: string, model: Model, metadata: Readonly<Record<string, string>>): TableWriter {
  try {
    return new TableWriter(path, TIMELINE, timelineDictionaries(model), metadata);
  } catch (error) {
    throw asResultsError(path, error);
  }
}

/** What the file system says is for the person at the terminal; all else is ours. */
function asResultsError(path: string, error: unknown): unknown {
  if (!(error instanceof Error && "syscall" in error)) return error;
  return new ResultsError(`${path} cannot be written: ${error.message}`, { cause: error });
}
