/** Groups the events of a timeline into segments, one for each failure and its consequences. */

import { INJECTED_CAUSE } from "../../model/injection/injection-points.ts";
import type { ReplayedEvent } from "../../runner/replay/replay.ts";
import { causeDisplayName } from "../../text/format/cause-name.ts";
import { formatCountWithNoun, formatDuration } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { DAY } from "../../text/units.ts";

/** A period in which a service was down or a component was failed. */
export interface DownSpan {
  readonly part: string;
  readonly cause: string;
  /** The start and end of the period in seconds. `to` is Infinity until the end is known. */
  readonly from: number;
  to: number;
}

export interface IncidentSegment {
  readonly cause: string;
  /**
   * The components whose failures started this segment. Empty if the segment's events belong to no incident.
   */
  readonly parts: string[];
  /** The time of the segment's first event, in seconds. */
  readonly start: number;
  /**
   * The time of the last step of the recovery. If a component stays failed, later events can follow until the
   * horizon, such as a shortage of CPU at each daily peak.
   */
  settled: number;
  readonly events: ReplayedEvent[];
  readonly outages: DownSpan[];
  /** The failures of components, and the drains of hosts. */
  readonly faults: DownSpan[];
  readonly degradations: DownSpan[];
}

export const DRAIN_CAUSE = "maintenance";

/** A recovery is over after this long without progress, unless a repair or the end of an outage follows. */
export const SETTLED_AFTER = 2 * DAY;

/** The events that changes of demand cause on an overloaded host. */
const CONTENTION = / (short of|starved of|no longer degraded)|^instance available/;
const DRAIN_ENDS: readonly string[] = ["host back", "host back from maintenance", "drain abandoned"];

/** Consecutive incidents with the same cause are merged if they start within this many seconds. */
const MERGE_WINDOW = 600;

export class IncidentNarrator {
  /** The events of the timeline. They are sorted by time, as are `segments`, `outages` and `faults`. */
  readonly events: ReplayedEvent[] = [];
  readonly segments: IncidentSegment[] = [];
  readonly outages: DownSpan[] = [];
  readonly faults: DownSpan[] = [];
  /** The periods in which a service lacked CPU or memory. */
  readonly degradations: DownSpan[] = [];
  readonly #segmentByIncident = new Map<number | undefined, IncidentSegment>();
  readonly #open = new Map<string, DownSpan>();
  /** The services whose current outage began when an instance starved. */
  readonly #starved = new Set<string>();
  /** For each degraded service, the segment during whose recovery that began. */
  readonly #degradedIn = new Map<string, IncidentSegment>();
  #starvedAt = Number.NaN;

  constructor(events: readonly ReplayedEvent[]) {
    this.add(events);
  }

  /** Appends `events`, which must not be earlier than the events added so far. */
  add(events: readonly ReplayedEvent[]): void {
    for (const entry of events) {
      const { event, time, part, detail, incident } = entry;
      const segment = this.#segmentByIncident.get(incident) ?? this.#begin(entry);
      this.events.push(entry);
      segment.events.push(entry);
      if (this.#isStepOfRecovery(entry, segment)) segment.settled = time;
      const key = `${incident} ${detail} ${part}`;
      const span = { part, cause: detail ?? segment.cause, from: time, to: Infinity };
      if (event === "incident opened") segment.parts.push(part);
      else if (event === "service down") this.#start(key, span, this.outages, segment.outages);
      else if (event === "process failed") this.#start(key, span, this.faults, segment.faults);
      else if (event === "service up" || event === "process repaired") this.#end(key, time);
      else if (event === "maintenance began")
        this.#start(`drain ${part}`, { ...span, cause: DRAIN_CAUSE }, segment.faults);
      else if (DRAIN_ENDS.includes(event)) this.#end(`drain ${part}`, time);
      if (event.startsWith("service ")) this.#followDegradation(event, span, segment);
    }
  }

  /** A degradation that began during a recovery belongs to it, even if later rebalancing ends it. */
  #followDegradation(event: string, span: DownSpan, segment: IncidentSegment): void {
    const { part, from: time } = span;
    const owner = this.#degradedIn.get(part);
    if (owner !== undefined && event === "service no longer degraded") owner.settled = time;
    this.#end(`degraded ${part}`, time);
    if (!event.startsWith("service short of")) {
      this.#degradedIn.delete(part);
      return;
    }
    this.#start(`degraded ${part}`, span, this.degradations, segment.degradations);
    if (time === segment.settled) this.#degradedIn.set(part, segment);
  }

  #start(key: string, span: DownSpan, ...lists: DownSpan[][]): void {
    this.#open.set(key, span);
    for (const list of lists) list.push(span);
  }

  #end(key: string, time: number): void {
    const span = this.#open.get(key);
    if (span !== undefined) span.to = time;
    this.#open.delete(key);
  }

  #isStepOfRecovery({ event, time, part }: ReplayedEvent, { settled }: IncidentSegment): boolean {
    if (event.startsWith("instance starved")) this.#starvedAt = time;
    if (event === "service down" && time === this.#starvedAt) this.#starved.add(part);
    if (event === "service up") return !this.#starved.delete(part);
    if (CONTENTION.test(event) || this.#starved.has(part)) return false;
    return event === "process repaired" || time <= settled + SETTLED_AFTER;
  }

  segmentOf({ incident }: ReplayedEvent): IncidentSegment | undefined {
    return this.#segmentByIncident.get(incident);
  }

  #begin({ time, incident, cause = "Events outside any incident" }: ReplayedEvent): IncidentSegment {
    let segment = this.segments.at(-1);
    if (segment === undefined || segment.cause !== cause || time > segment.start + MERGE_WINDOW) {
      segment = {
        cause,
        parts: [],
        start: time,
        settled: time,
        events: [],
        outages: [],
        faults: [],
        degradations: [],
      };
      this.segments.push(segment);
    }
    this.#segmentByIncident.set(incident, segment);
    return segment;
  }
}

const NAMES_MAX = 3;

/** Returns a heading naming what failed, such as "rack-4: rack outage" or "Injected failure of rack-2". */
export function incidentHeading({ cause, parts }: IncidentSegment): string {
  const names = formatAbridgedNameList(parts, NAMES_MAX);
  if (cause === INJECTED_CAUSE) return `Injected failure of ${names}`;
  return names === "" || cause.includes(names)
    ? causeDisplayName(cause)
    : `${names}: ${causeDisplayName(cause)}`;
}

/**
 * Sums the downtime of each service up to `until` seconds, as in "api down for 2 min, db down for 40 s". The
 * longest comes first, and services beyond the `most` that are named have an upper bound.
 */
export function downtimeByServiceText(
  outages: readonly DownSpan[],
  until: number,
  most = NAMES_MAX,
  state = "down",
): string {
  const services = groupByKey(
    outages.filter(({ from }) => from <= until),
    ({ part }) => part,
  )
    .map(([name, spans]) => ({
      name,
      down: spans.reduce((sum, { from, to }) => sum + Math.min(to, until) - from, 0),
    }))
    .sort((a, b) => b.down - a.down);
  const phrases = services
    .slice(0, most)
    .map(({ name, down }) => `${name} ${state} for ${formatDuration(down)}`);
  const rest = services.slice(most);
  const others =
    rest.length > 0
      ? ` and ${formatCountWithNoun(rest.length, "more service")} for up to ${formatDuration(rest[0].down)}`
      : "";
  return phrases.length === 0 ? "no outages" : `${phrases.join(", ")}${others}`;
}

/** Returns the names of the instances that `events` put on another host than the one that they began on. */
export function movedInstancesOf(events: readonly ReplayedEvent[]): Set<string> {
  const [first, last] = [new Map<string, string | undefined>(), new Map<string, string | undefined>()];
  for (const { event, part, at, target, detail } of events) {
    if (!first.has(part) && at !== undefined) first.set(part, at);
    if (event === "instance starting" || event === "pod replaced") last.set(part, at);
    else if (event === "migration ended" && detail === "completed") last.set(part, target);
  }
  return new Set([...last].flatMap(([part, host]) => (host === first.get(part) ? [] : part)));
}
