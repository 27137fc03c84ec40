/**
 * Replays a run's worst case for one service, and collects the events around that service's longest outage.
 * The worst case is the worst replication or, under importance sampling, the worst outage.
 */

import {
  findSamplePath,
  type RecordedSamplePath,
  recordSamplePath,
  type SamplePath,
  type SamplePathRequest,
} from "../../../workers/sample-paths.ts";
import type { StoredRunSource } from "../../metrics/accumulators/stored-rows.ts";
import type { RunEstimates } from "../../metrics/estimates/result.ts";
import type { Model } from "../../model/model.ts";
import type { StoredRun } from "../stored/stored-run.ts";
import { eventFilter } from "./filter.ts";
import {
  type ReplayedEvent,
  type ReplayedOutage,
  type ReplayOverview,
  replayEvents,
  simulateReplayOverview,
} from "./replay.ts";
import { samplePathRequest } from "./sample-path.ts";
import { worstOutage } from "./worst-outage.ts";
import { worstStoredReplication } from "./worst-replication.ts";

/** The maximum number of events to keep. */
const EVENTS_MAX = 50_000;
/**
 * The maximum number of contributing incidents whose events are kept in addition to those of the root cause.
 */
const CONTRIBUTING_MAX = 20;
/**
 * The time after the end of an outage for which events are still collected, as a fraction of the outage's
 * duration.
 */
const AFTERMATH_FRACTION = 0.1;

export interface WorstSamplePath extends SamplePath {
  readonly service: string;
  /** The number of replications from which the worst was chosen. */
  readonly of: number;
  /** The downtime of the service in this sample path, in seconds. */
  readonly downtime: number;
  /**
   * The expected time between outages that last at least as long as this worst-case outage, in seconds (its
   * return period). Set only if the run used importance sampling.
   */
  readonly apart?: number;
  readonly overview: ReplayOverview;
  /** The outage to show, normally the longest one of the service in this sample path. */
  readonly longest: ReplayedOutage;
  /**
   * The events of the incidents that caused the outage `longest`, from the start of those incidents until
   * shortly after the outage ends.
   */
  readonly events: readonly ReplayedEvent[];
  /**
   * The time in seconds at which `events` was cut off because it reached `EVENTS_MAX` entries, or undefined
   * if it was not cut off.
   */
  readonly cutAt: number | undefined;
}

/** The fields of a stored run that are needed to find and replay its worst sample path. */
type ReplayedRun = Pick<StoredRun, "folder" | "model" | "seed" | "finished" | "plan"> &
  Pick<StoredRunSource, "isStaged">;

/**
 * Replays the worst case for `service` in a stored run: its worst replication or, under importance sampling,
 * its worst outage. Returns undefined if the service was never down, or if the replay disagrees with the
 * stored results, as it may for a run made by another version. Rejects with a ResultsError if a table cannot
 * be read. `record` can move the simulation to another thread.
 */
export async function worstSamplePath(
  run: ReplayedRun,
  service: string,
  record: SamplePathRecorder = recordSamplePathOnCurrentThread,
): Promise<WorstSamplePath | undefined> {
  return (run.plan === undefined ? replayWorstReplication : replayWorstOutage)(run, service, record);
}

/**
 * Finds and records the replication or branch that `request` identifies. Resolves to undefined if the
 * requested branch does not exist.
 */
export type SamplePathRecorder = (request: SamplePathRequest) => Promise<RecordedSamplePath | undefined>;

/** Finds and records a sample path on the current thread. */
export async function recordSamplePathOnCurrentThread(
  request: SamplePathRequest,
): Promise<RecordedSamplePath | undefined> {
  const path = findSamplePath(request);
  return path && recordSamplePath(request.model, path);
}

/**
 * Returns the service whose worst case a run shows. Among the services that had downtime, it is the first
 * with an SLO, or else the first.
 */
export function worstCaseServiceName({ services }: Pick<RunEstimates, "services">): string | undefined {
  const down = services.filter(({ metrics }) => metrics.availability.estimate < 1);
  return firstServiceNamePreferringSlo(down, ({ thresholds }) => thresholds.length > 0);
}

/**
 * Returns the name of the first service in `down` that has an SLO, or else of the first service. `down` holds
 * the services that had downtime.
 */
export function firstServiceNamePreferringSlo<T extends { readonly name: string }>(
  down: readonly T[],
  hasSlo: (service: T) => boolean,
): string | undefined {
  return (down.find(hasSlo) ?? down[0])?.name;
}

async function replayWorstReplication(
  run: ReplayedRun,
  service: string,
  record: SamplePathRecorder,
): Promise<WorstSamplePath | undefined> {
  const { model } = run;
  const { replication, downtime, of } = await worstStoredReplication(run, service);
  if (replication === undefined) return undefined;
  const recorded = await record(samplePathRequest(run, replication));
  if (recorded === undefined) return undefined;
  const overview = simulateReplayOverview(model, recorded);
  const outages = overview.outages.filter((outage) => outage.service === service);
  if (downtimeIn(overview, service) !== downtime || outages.length === 0) return undefined;
  const longest = outages.reduce((a, b) => (b.duration > a.duration ? b : a));
  return {
    ...recorded.path,
    service,
    of,
    downtime,
    overview,
    longest,
    ...eventsAround(model, recorded, longest),
  };
}

/**
 * Replays the worst outage of `service` in an importance-sampling run, with the events that led to it.
 * "Worst" normally means an outage so long that it occurs about once in 1,000 years; see worst-outage.ts.
 */
async function replayWorstOutage(
  run: ReplayedRun,
  service: string,
  record: SamplePathRecorder,
): Promise<WorstSamplePath | undefined> {
  const worst = await worstOutage(run, service);
  if (worst === undefined) return undefined;
  const { start, duration, apart } = worst;
  const recorded = await record(samplePathRequest(run, worst.replication, worst.branch));
  if (recorded === undefined) return undefined;
  const { model, finished: of } = run;
  const overview = simulateReplayOverview(model, recorded);
  const longest = overview.outages.find(
    (outage) => outage.service === service && outage.start === start && outage.duration === duration,
  );
  if (longest === undefined) return undefined;
  const downtime = downtimeIn(overview, service);
  return {
    ...recorded.path,
    service,
    of,
    downtime,
    apart,
    overview,
    longest,
    ...eventsAround(model, recorded, longest),
  };
}

function downtimeIn({ services }: ReplayOverview, service: string): number {
  return services.find(({ name }) => name === service)?.downtime ?? 0;
}

function eventsAround(
  model: Model,
  recorded: RecordedSamplePath,
  { start, duration, incident, contributing }: ReplayedOutage,
): Pick<WorstSamplePath, "events" | "cutAt"> {
  const end = start + duration * (1 + AFTERMATH_FRACTION);
  const behind = [incident ?? [], contributing.slice(0, CONTRIBUTING_MAX)].flat();
  const filter = eventFilter(model, { incidents: new Set(behind), from: -Infinity, to: end });
  return replayEvents(model, recorded, filter, end, EVENTS_MAX);
}
