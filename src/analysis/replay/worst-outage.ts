/**
 * The outage to reckon with in a run whose failures were forced: one as long, or longer, comes once in a thousand years. The
 * longest that was made to happen may come once in a million.
 */
import { NONE } from "../../kernel/none.ts";
import { rowsOf } from "../../metrics/accumulators/columns.ts";
import { type RowsOfRun, storedRows } from "../../metrics/accumulators/stored-rows.ts";
import { OUTAGES } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";

/** From one to the next, s. Of a service that is down more seldom it is the longest of so many outages. */
const APART = 1000 * YEAR;
const OUTAGES_LEAST = 10;

/** Of more, those of the first replications stand for all. */
const OUTAGES_ENOUGH = 200_000;

export interface WorstOutage {
  readonly replication: number;
  /** Undefined when it came by itself. */
  readonly branch: number | undefined;
  /** s */
  readonly start: number;
  readonly duration: number;
  /** From one that lasts as long, or longer, to the next, by expectation, s. */
  readonly apart: number;
}

/** Finds it in the table of a run. Undefined when the service was never down. Rejects with a ResultsError when the table cannot be read. */
export async function worstOutage(run: RowsOfRun, service: string): Promise<WorstOutage | undefined> {
  const { outages, replications } = await outagesOf(run, service);
  const observed = replications * (run.model.horizon - run.model.warmUp);
  const all = outages.reduce((sum, { weight }) => sum + weight, 0);
  const enough = Math.min(observed / APART, all / OUTAGES_LEAST);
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
