/** worst.json: the worst timeline of a run, stored so that its report shows it whichever engine is installed later. */
import { join } from "node:path";
import { z } from "zod";
import {
  REASONS_LOST,
  REASONS_UNAVAILABLE,
  TIMELINE_EVENTS,
  type TimelineEvent,
} from "../../engine/observers/timeline.ts";
import { EFFECTS } from "../../model/effects.ts";
import type { Model } from "../../model/model.ts";
import { checked, checksumsIn, readJson } from "../../storage/folder/checksums.ts";
import { WORST_FILE } from "../../storage/run-folder.ts";
import { writeWhole } from "../../storage/whole-file.ts";
import { endOf } from "./history.ts";
import type { ReplayedEvent, ReplayedIncident, ReplayedOutage } from "./replay.ts";
import type { WorstHistory } from "./worst-history.ts";

export interface WorstTimeline
  extends Pick<WorstHistory, "service" | "seed" | "replication" | "of" | "downtime" | "apart" | "longest"> {
  /** The number of the branch, if the timeline is one of importance sampling. */
  readonly branch?: number;
  /** When the timeline ends, in seconds. */
  readonly end: number;
  /** The number of outages of all services in the timeline. */
  readonly outageCount: number;
  /** The longest of these outages, in the order of their starts. */
  readonly outages: readonly ReplayedOutage[];
  /** The incidents that these outages refer to. */
  readonly incidents: readonly Pick<ReplayedIncident, "incident" | "cause" | "part" | "start">[];
  /** The events of the incidents behind the `longest` outage. */
  readonly events: readonly ReplayedEvent[];
}

const OUTAGES_MAX = 10_000;

/** Keeps what the report shows of a simulated history. */
export function timelineOf(history: WorstHistory, model: Model): WorstTimeline {
  const { service, seed, replication, of, downtime, apart, longest, overview, events } = history;
  const outages = overview.outages
    .toSorted((a, b) => b.duration - a.duration)
    .slice(0, OUTAGES_MAX)
    .sort((a, b) => a.start - b.start);
  const referred = new Set(
    [longest, ...outages].flatMap(({ incident, contributing }) => [incident, ...contributing]),
  );
  return {
    service,
    seed,
    replication,
    branch: history.branch?.number,
    of,
    downtime,
    apart,
    end: endOf(model, history),
    longest,
    outageCount: overview.outages.length,
    outages,
    incidents: overview.incidents
      .filter(({ incident }) => referred.has(incident))
      .map(({ incident, cause, part, start }) => ({ incident, cause, part, start })),
    events,
  };
}

export function writeWorstTimeline(folder: string, timeline: WorstTimeline): void {
  writeWhole(join(folder, WORST_FILE), [`${JSON.stringify(timeline)}\n`]);
}

/** Returns undefined if the run has none. Throws a ResultsError if the file is damaged. */
export function readWorstTimeline(folder: string): WorstTimeline | undefined {
  return checksumsIn(folder).has(WORST_FILE) ? readJson(checked(folder, WORST_FILE), STORED) : undefined;
}

/** JSON omits a field that is undefined; the types of replayed rows require the key. */
function omissible<T>(type: z.ZodType<T>) {
  return type.optional().transform((value) => value);
}

/** The upper limit is far beyond any horizon; it keeps arithmetic on a forged file finite. */
const SECONDS = z.number().min(0).max(1e30);
const COUNT = z.int().nonnegative();

const OUTAGE = z.object({
  service: z.string(),
  start: SECONDS,
  duration: SECONDS,
  censored: z.boolean(),
  incident: omissible(COUNT),
  contributing: z.array(z.int()),
  way: z.array(z.string()),
});

/** The events whose wording depends on their `detail`, with its possible values. */
const DETAILS: Partial<Record<TimelineEvent, readonly (string | undefined)[]>> = {
  "effect began": EFFECTS,
  "effect ended": EFFECTS,
  "instance unavailable": REASONS_UNAVAILABLE,
  "instance lost": REASONS_LOST,
};

const STORED = z.object({
  service: z.string(),
  seed: z.string(),
  replication: COUNT,
  branch: COUNT.optional(),
  of: COUNT,
  downtime: SECONDS,
  apart: SECONDS.optional(),
  end: SECONDS,
  longest: OUTAGE,
  outageCount: COUNT,
  outages: z.array(OUTAGE),
  incidents: z.array(z.object({ incident: COUNT, cause: z.string(), part: z.string(), start: SECONDS })),
  events: z.array(
    z
      .object({
        time: SECONDS,
        incident: omissible(COUNT),
        cause: omissible(z.string()),
        event: z.enum(TIMELINE_EVENTS),
        part: z.string(),
        at: omissible(z.string()),
        target: omissible(z.string()),
        detail: omissible(z.string()),
        duration: omissible(SECONDS),
      })
      .refine(({ event, detail }) => DETAILS[event]?.includes(detail) ?? true, { path: ["detail"] }),
  ),
});
