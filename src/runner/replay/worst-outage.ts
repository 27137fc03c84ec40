/**
 * Selects the representative worst outage of an importance-sampling run: the one with a return period of
 * 1,000 years. The longest forced outage is unsuitable, because it may occur only once in a million years.
 */
import { NONE } from "../../kernel/none.ts";
import { rowsOf } from "../../metrics/accumulators/columns.ts";
import { type RowsOfRun, storedRows } from "../../metrics/accumulators/stored-rows.ts";
import { OUTAGES } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";

/**
 * The return period, in seconds, of the outage that is selected as the worst case: an outage at least that
 * long occurs once in this time on average.
 */
const RETURN_PERIOD = 1000 * YEAR;
/**
 * The minimum return period, as a multiple of the service's mean time between outages. Without it, the
 * "worst" outage of a service that rarely fails would be merely a typical one.
 */
const OUTAGES_LEAST = 10;

/**
 * The number of outages after which the outage table is no longer read. The replications read so far then
 * represent the whole run.
 */
const OUTAGES_ENOUGH = 200_000;

export interface WorstOutage {
  readonly replication: number;
  /**
   * The number of the importance-sampling branch, or undefined if the outage occurred in the replication
   * itself, with no forced failures.
   */
  readonly branch: number | undefined;
  /** The start time in seconds. */
  readonly start: number;
  readonly duration: number;
  /**
   * The return period: the expected time in seconds between outages that last at least as long as this one.
   */
  readonly apart: number;
}

/**
 * Finds the worst outage of `service` that is still plausible: the longest one in a run's outage table whose
 * duration is expected to be reached at least once per `RETURN_PERIOD` (see also `OUTAGES_LEAST`). Returns
 * undefined if the service was never down. Rejects with a ResultsError if the table cannot be read.
 */
export async function worstOutage(run: RowsOfRun, service: string): Promise<WorstOutage | undefined> {
  const { outages, replications } = await outagesOf(run, service);
  const observed = replications * (run.model.horizon - run.model.warmUp);
  const totalWeight = outages.reduce((sum, { weight }) => sum + weight, 0);
  const enough = Math.min(observed / RETURN_PERIOD, totalWeight / OUTAGES_LEAST);
  let expected = 0;
  for (const { weight, ...outage } of outages.sort((a, b) => b.duration - a.duration)) {
    expected += weight;
    if (expected >= enough) return { ...outage, apart: observed / expected };
  }
  return undefined;
}

async function outagesOf(run: RowsOfRun, service: string) {
  const code = run.model.services.findIndex(({ name }) => name === service);
  const outages: (Omit<WorstOutage, "apart"> & { readonly weight: number })[] = [];
  let replications = 0;
  for await (const { to, batches } of storedRows(run, [OUTAGES])) {
    const { rows, columns } = rowsOf(batches, OUTAGES);
    for (let row = 0; row < rows; row++) {
      if (columns.service[row] !== code) continue;
      outages.push({
        replication: columns.replication[row],
        branch: columns.branch[row] === NONE ? undefined : columns.branch[row],
        start: columns.start_s[row],
        duration: columns.duration_s[row],
        weight: columns.weight[row],
      });
    }
    replications = to;
    if (outages.length > OUTAGES_ENOUGH) break;
  }
  return { outages, replications };
}
