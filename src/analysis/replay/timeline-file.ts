/** Streams the full timeline of a sample path to an Arrow file while it is simulated. */

import { timelineDictionaries } from "../../engine/timeline/names.ts";
import type { Model } from "../../model/model.ts";
import { type ReplayOverview, simulateReplayOverview } from "../../runner/replay/replay.ts";
import type { SamplePath } from "../../runner/replay/sample-path.ts";
import { ResultsError } from "../../storage/results-error.ts";
import { TableWriter } from "../../storage/table-writer.ts";
import { taskRowsForTable } from "../../tables/batch-rows.ts";
import type { ColumnBatch } from "../../tables/table.ts";
import { TIMELINE_TABLE } from "../../tables/tables.ts";

/**
 * Simulates a sample path, writes its timeline to `path` and returns its summary. If the file cannot be
 * written, it throws a ResultsError and leaves no partial file.
 */
export function writeTimeline(
  path: string,
  model: Model,
  samplePath: SamplePath,
  metadata: Readonly<Record<string, string>>,
): ReplayOverview {
  const { seed, replication, branch } = samplePath;
  const writer = openWriter(path, model, {
    ...metadata,
    seed,
    replication: String(replication),
    ...(branch !== undefined && { branch: String(branch.number) }),
    horizon_s: String(model.horizon),
    warm_up_s: String(model.warmUp),
  });
  try {
    const overview = simulateReplayOverview(model, samplePath, (batch) => writer.append(fromTimeZero(batch)));
    writer.close();
    return overview;
  } catch (error) {
    writer.abort();
    throw asResultsError(path, error);
  }
}

/** Omits the events of the default warm-up. */
function fromTimeZero(batch: ColumnBatch): ColumnBatch {
  const { time_s } = taskRowsForTable([batch], TIMELINE_TABLE).columns;
  const first = time_s.findLastIndex((time) => time < 0) + 1;
  return { ...batch, rows: batch.rows - first, columns: batch.columns.map((each) => each.subarray(first)) };
}

function openWriter(path: string, model: Model, metadata: Readonly<Record<string, string>>): TableWriter {
  try {
    return new TableWriter(path, TIMELINE_TABLE, timelineDictionaries(model), metadata);
  } catch (error) {
    throw asResultsError(path, error);
  }
}

/**
 * Wraps a file system error in a user-facing ResultsError. Any other error is a bug and is returned
 * unchanged.
 */
function asResultsError(path: string, error: unknown): unknown {
  if (!(error instanceof Error && "syscall" in error)) return error;
  return new ResultsError(`${path} cannot be written: ${error.message}`, { cause: error });
}
