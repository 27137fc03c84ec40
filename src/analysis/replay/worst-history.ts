/** The history in which a service was down longest, simulated again: what happened around its longest outage. */

import type { RowsOfRun } from "../../metrics/accumulators/stored-rows.ts";
import type { Estimates } from "../../metrics/estimates/result.ts";
import type { Model } from "../../model/model.ts";
import type { StoredRun } from "../../runner/stored-run.ts";
import { eventFilter } from "./filter.ts";
import { type History, historyOf } from "./history.ts";
import {
  eventsOf,
  overviewOf,
  type ReplayedEvent,
  type ReplayedOutage,
  type ReplayOverview,
} from "./replay.ts";
import { worstOfTable } from "./worst.ts";
import { worstOutage } from "./worst-outage.ts";

/** Events that are held. */
const EVENTS_MAX = 50_000;
/** Other incidents that kept the service down together with the one that caused the outage. */
const COMPANIONS_MAX = 20;
/** Part of its length by which an outage is followed further than its end. */
const AFTERWARDS = 0.1;

export interface WorstHistory extends History {
  readonly service: string;
  /** How many replications it is the worst of. */
  readonly of: number;
  /** Of the service, s. */
  readonly downtime: number;
  /** Where failures were forced: from one outage as long, or longer, to the next, by expectation, s. */
  readonly apart?: number;
  readonly overview: ReplayOverview;
  /** The outage it is about: the longest of the service. */
  readonly longest: ReplayedOutage;
  /** What happened by the incidents behind that outage, from their beginnings until after its end. */
  readonly events: readonly ReplayedEvent[];
  /** Events are missing from this time on, s. */
  readonly cutAt: number | undefined;
}

/** What is needed of a run. */
type ReplayedRun = Pick<StoredRun, "folder" | "model" | "seed" | "finished" | "plan"> &
  Pick<RowsOfRun, "isStaged">;

/**
 * Finds the history in a run's tables and simulates it twice. Undefined when the service was never down, or when the simulation
 * tells another history than the tables do, as one made by another version may. Rejects with a ResultsError when a table cannot
 * be read.
 */
export async function worstHistory(run: ReplayedRun, service: string): Promise<WorstHistory | undefined> {
  return run.plan === undefined ? ofReplications(run, service) : ofOutages(run, service);
}

/** The service whose worst history a run shows: of those that were ever down, the first with an SLO, or else the first. */
export function watchedService({ services }: Pick<Estimates, "services">): string | undefined {
  const down = services.filter(({ metrics }) => metrics.availability.estimate < 1);
  return (down.find(({ objective }) => objective !== undefined) ?? down[0])?.name;
}

async function ofReplications(run: ReplayedRun, service: string): Promise<WorstHistory | undefined> {
  const { model, seed } = run;
  const { replication, downtime, of } = await worstOfTable(run, service);
  if (replication === undefined) return undefined;
  const history = { seed, replication };
  const overview = overviewOf(model, history);
  const outages = overview.outages.filter((outage) => outage.service === service);
  if (downtimeIn(overview, service) !== downtime || outages.length === 0) return undefined;
  const longest = outages.reduce((a, b) => (b.duration > a.duration ? b : a));
  return { ...history, service, of, downtime, overview, longest, ...around(model, history, longest) };
}

/** Where failures were forced: the outage to reckon with, and what led to it. */
async function ofOutages(run: ReplayedRun, service: string): Promise<WorstHistory | undefined> {
  const worst = await worstOutage(run, service);
  if (worst === undefined) return undefined;
  const { start, duration, apart } = worst;
  const history = historyOf(run, worst.replication, worst.branch);
  if (history === undefined) return undefined;
  const { model, finished: of } = run;
  const overview = overviewOf(model, history);
  const longest = overview.outages.find(
    (outage) => outage.service === service && outage.start === start && outage.duration === duration,
  );
  if (longest === undefined) return undefined;
  const downtime = downtimeIn(overview, service);
  return { ...history, service, of, downtime, apart, overview, longest, ...around(model, history, longest) };
}

function downtimeIn({ services }: ReplayOverview, service: string): number {
  return services.find(({ name }) => name === service)?.downtime ?? 0;
}

function around(
  model: Model,
  history: History,
  { start, duration, incident, contributing }: ReplayedOutage,
): Pick<WorstHistory, "events" | "cutAt"> {
  const end = start + duration * (1 + AFTERWARDS);
  const behind = [incident ?? [], contributing.slice(0, COMPANIONS_MAX)].flat();
  const filter = eventFilter(model, { incidents: new Set(behind), from: 0, to: end });
  return eventsOf(model, history, filter, end, EVENTS_MAX);
}
