/** Checks that a replayed replication matches the results that its run stored. */
import { join } from "node:path";
import { NONE } from "../../kernel/none.ts";
import { readStoredRowBatches } from "../../metrics/accumulators/stored-rows.ts";
import type { ReplayedOutage } from "../../runner/replay/replay.ts";
import type { SamplePath } from "../../runner/replay/sample-path.ts";
import type { StoredRun } from "../../runner/stored/stored-run.ts";
import { entryExists } from "../../storage/folder/entries.ts";
import { engineMismatchNotice } from "../../storage/provenance.ts";
import { taskRowsForTable } from "../../tables/batch-rows.ts";
import { OUTAGES_TABLE } from "../../tables/tables.ts";

/**
 * Checks that a replay reproduced the original run: returns whether the replayed `outages` match the rows
 * stored for the same simulation in outages.arrow. Returns undefined if the run does not include the
 * replication, or was copied without that table. Rejects with a ResultsError if the table cannot be read.
 */
export async function matchesStoredOutages(
  run: StoredRun,
  { replication, branch }: SamplePath,
  outages: readonly ReplayedOutage[],
): Promise<boolean | undefined> {
  if (replication >= run.finished || !entryExists(join(run.folder, OUTAGES_TABLE.file))) return undefined;
  const replayed = new Set(outages.map(({ service, start, duration }) => `${service} ${start} ${duration}`));
  let stored = 0;
  for await (const { to, batches } of readStoredRowBatches(run, [OUTAGES_TABLE])) {
    const { rows, columns } = taskRowsForTable(batches, OUTAGES_TABLE);
    for (let row = 0; row < rows; row++) {
      if (columns.replication[row] !== replication || columns.branch[row] !== (branch?.number ?? NONE))
        continue;
      const { name } = run.model.services[columns.service[row]];
      if (!replayed.has(`${name} ${columns.start_s[row]} ${columns.duration_s[row]}`)) return false;
      stored++;
    }
    if (to > replication) break;
  }
  // With importance sampling, the replay may show more outages than were stored. The run measures some kinds
  // of outage by forcing failures, and omits their unforced occurrences to avoid counting them twice.
  return run.plan !== undefined || stored === outages.length;
}

/**
 * Returns a warning that a replayed timeline may differ from the stored run. Returns undefined if the engine
 * version is the same and `matches`, the result of comparing the outages, is not false.
 */
export function fidelityWarning({ provenance }: StoredRun, matches: boolean | undefined): string | undefined {
  const notice = engineMismatchNotice(provenance);
  if (matches === false) {
    const cause = notice ?? "This run was probably made by a different engine version.";
    return `${cause} This timeline was simulated again, and its outages differ from those that the run stored.`;
  }
  if (notice === undefined) return undefined;
  return matches
    ? `${notice} This timeline was simulated again; it has the stored outages, but other events may differ.`
    : `${notice} This timeline was simulated again, and may differ from what that version simulated.`;
}
