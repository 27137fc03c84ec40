/**
 * Selects the outage to show as the worst case of an importance-sampling run: one whose length is reached
 * once in 1,000 years on average. The longest simulated outage is unsuitable, because injected failures can
 * produce outages that occur only once in a million years.
 */

import { ParameterSampleSimulator } from "../../../workers/parameter-samples.ts";
import { BranchingSimulation } from "../../engine/rare-events/branching/branching-simulation.ts";
import { withSettledPlacements } from "../../engine/settling/settling.ts";
import { NONE } from "../../kernel/none.ts";
import { readStoredRowBatches, type StoredRunSource } from "../../metrics/accumulators/stored-rows.ts";
import { sumBy } from "../../statistics/sum.ts";
import { taskRowsForTable } from "../../tables/batch-rows.ts";
import type { ColumnBatch } from "../../tables/table.ts";
import { OUTAGES_TABLE } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";
import type { StoredRun } from "../stored/stored-run.ts";

/**
 * The return period, in seconds, of the outage that is selected as the worst case: an outage at least that
 * long occurs once in this time on average.
 */
const RETURN_PERIOD = 1000 * YEAR;
/**
 * The outage reported as the worst must be among the longest 1 / `OUTAGES_LEAST` of a service's outages.
 * Without this limit, a typical outage would be reported as the worst for a service that fails only about
 * once per `RETURN_PERIOD` (1,000 years).
 */
const OUTAGES_LEAST = 10;

/**
 * The search for the worst outage stops reading results after this many outages. The replications read so far
 * then stand in for the whole run.
 */
const OUTAGES_ENOUGH = 200_000;

export interface WorstOutage {
  readonly replication: number;
  /**
   * The number of the branch (a copy of the replication with an injected failure) in which the outage
   * occurred, or undefined if it occurred in the replication itself.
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
 * Finds the worst plausible outage of `service`. It finds two recorded outages and returns the longer one:
 * - the longest whose duration is equaled or exceeded at least once per 1,000 years on average;
 * - the one at the 90th percentile of duration, which matters for a service that rarely fails.
 * Returns undefined if the service was never down. Rejects with a ResultsError if the outage table cannot be
 * read.
 */
export async function worstOutage(run: RunWithOutages, service: string): Promise<WorstOutage | undefined> {
  const { outages, replications } = await outagesOf(run, service);
  const observed = replications * (run.model.horizon - run.model.warmUp);
  const totalWeight = sumBy(outages, ({ weight }) => weight);
  const enough = Math.min(observed / RETURN_PERIOD, totalWeight / OUTAGES_LEAST);
  let expected = 0;
  for (const { weight, ...outage } of outages.sort((a, b) => b.duration - a.duration)) {
    expected += weight;
    if (expected < enough) continue;
    const asLong = outages.filter(({ duration }) => duration >= outage.duration);
    return { ...outage, apart: observed / sumBy(asLong, (each) => each.weight) };
  }
  return undefined;
}

type SampledRun = Pick<StoredRun, "model" | "seed" | "plan" | "finished">;

/** A run whose outages are in its results folder, or can be simulated again. */
export type RunWithOutages = SampledRun &
  ((StoredRunSource & Pick<StoredRun, "lacksOutages">) | { readonly lacksOutages: true });

/**
 * The event budget for reproducing the outages of a run that did not store them. The run's first replications
 * are simulated again until they have used this many events.
 */
const REPEATED_EVENTS = 1_000_000;

function* repeatedRows({
  model,
  seed,
  plan,
  finished,
}: SampledRun): Generator<{ to: number; batches: ColumnBatch[] }> {
  const settled = withSettledPlacements(model);
  const simulator = model.unknowns
    ? new ParameterSampleSimulator(settled, {})
    : new BranchingSimulation(settled);
  for (let to = 1, events = 0; to <= finished && events < REPEATED_EVENTS; to++) {
    events += simulator.run(seed, to - 1, plan);
    yield { to, batches: simulator.take() };
  }
}

async function outagesOf(run: RunWithOutages, service: string) {
  const code = run.model.services.findIndex(({ name }) => name === service);
  const outages: (Omit<WorstOutage, "apart"> & { readonly weight: number })[] = [];
  let replications = 0;
  const source =
    "folder" in run && !run.lacksOutages ? readStoredRowBatches(run, [OUTAGES_TABLE]) : repeatedRows(run);
  for await (const { to, batches } of source) {
    const { rows, columns } = taskRowsForTable(batches, OUTAGES_TABLE);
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
