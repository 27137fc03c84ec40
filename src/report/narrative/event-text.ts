/**
 * Turns the events of an incident into sentences. Simultaneous events are ordered from cause to effect, from
 * domains up to services, and an event that another one implies is omitted. Events of the same kind share a
 * line if they are simultaneous or form an uninterrupted series, such as a wave of restarts.
 */

import type { InstanceLossReason, UnavailableReason } from "../../engine/timeline/names.ts";
import {
  type EventTone,
  SERVICE_EVENT_LAYER,
  TIMELINE_EVENT_TABLE,
  TIMELINE_PHRASES,
  type TimelineEvent,
  type TimelineEventDefinition,
  type TimelinePhraseKey,
} from "../../engine/timeline/table.ts";
import type { FailureEffect } from "../../model/effects.ts";
import { INJECTED_CAUSE } from "../../model/injection/injection-points.ts";
import type { NodeRefusal } from "../../model/kubernetes.ts";
import { isPlacementRefusal } from "../../model/placement-refusals.ts";
import type { ReplayedEvent } from "../../runner/replay/replay.ts";
import { causeDisplayName } from "../../text/format/cause-name.ts";
import { formatCount, formatDuration } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { placementRefusalPhrase } from "../../text/format/refusal.ts";
import { maintenanceObstacleText } from "./maintenance-text.ts";

export interface EventLine {
  /** The time of the line's first event, in seconds. */
  readonly time: number;
  readonly text: string;
  readonly tone: EventTone;
  /** For a line about several starts or migrations, where each instance went. */
  readonly moves?: readonly string[];
}

/** An event together with the phrase that describes it. */
interface PhrasedEvent {
  readonly phrase: TimelineEventDefinition;
  /** The key that selects the phrase. Events with the same `kind` and `note` share a line. */
  readonly kind: TimelinePhraseKey;
  readonly note: string;
  readonly event: ReplayedEvent;
}

/** A group of events that will become one line, and to which later events may still be added. */
interface LineDraft {
  readonly phrased: PhrasedEvent[];
  /**
   * The number of instances that were down when the line's first event occurred. It is the total in a phrase
   * such as "3 of 5 instances".
   */
  readonly lost: number;
}

/**
 * The longest gap between two events that share a line, in seconds, unless their phrase sets its own `gap`.
 */
const GAP_MAX = 300;

/** The maximum number of component names on one line. */
const NAMES_MAX = 6;
const REPEATED_NAMES_MAX = 4;

/**
 * The kinds of event that are the first to mention an instance in an incident. Their lines therefore list the
 * instances' names.
 */
const FIRST_MENTIONS: readonly TimelinePhraseKey[] = [
  "instance lost with its host",
  "instance lost stopped",
  "instance lost no room",
  "instance unavailable network",
  "instance unavailable storage",
  "instance unavailable volume",
  "moved to make room",
  "moved for preference",
];

/** Returns one line per event, except "incident opened". `start` is the incident's start in seconds. */
export function linePerEvent(events: readonly ReplayedEvent[], start: number): EventLine[] {
  const emptyInstant = new Instant([]);
  return events
    .filter(({ event }) => event !== "incident opened")
    .map((event) => lineOf([withPhrase(event, emptyInstant)], 0, start));
}

/** Merges chronological `events` into a few lines. `start` is the start of their incident in seconds. */
export function mergedEventLines(events: readonly ReplayedEvent[], start: number): EventLine[] {
  const drafts: LineDraft[] = [];
  let open = new Map<string, LineDraft>();
  const lost = new Set<string>();
  for (const instant of instantsOf(events)) {
    for (const { event, part } of instant.events) if (event === "instance lost") lost.add(part);
    for (const phrased of instant.groups()) {
      const [{ phrase, kind, note }] = phrased;
      const key = `${kind}\n${note}`;
      const series = phrase.isQuiet ? open.get(key) : undefined;
      const last = series?.phrased.at(-1)?.event.time ?? Number.NEGATIVE_INFINITY;
      if (series !== undefined && phrased[0].event.time - last <= (phrase.gap ?? GAP_MAX)) {
        series.phrased.push(...phrased);
        continue;
      }
      if (!phrase.isQuiet) open = new Map();
      const next = { phrased, lost: lost.size };
      drafts.push(next);
      if (phrase.isQuiet) open.set(key, next);
    }
    for (const { event, part } of instant.events) if (event === "instance running") lost.delete(part);
  }
  return drafts.map((line) => lineOf(line.phrased, line.lost, start));
}

/** The events that occur at the same simulated time. */
class Instant {
  readonly events: readonly ReplayedEvent[];
  readonly #seen: ReadonlySet<string>;

  constructor(events: readonly ReplayedEvent[]) {
    this.events = events;
    this.#seen = new Set(events.map(({ event, part }) => `${event}\n${part}`));
  }

  has(event: TimelineEvent, part: string | undefined): boolean {
    return this.#seen.has(`${event}\n${part}`);
  }

  /** Returns the causes of the failures of component `name` at this instant, separated by commas. */
  causesOf(name: string): string {
    const causes = this.events.flatMap(({ event, part, detail }) =>
      event === "process failed" && part === name ? [causeText(detail)] : [],
    );
    return [...new Set(causes)].join(", ");
  }

  /** Groups the events that share a line of text, omitting implied ones. Causes come before effects. */
  groups(): PhrasedEvent[][] {
    const phrased = this.events.flatMap((event) => (isImplied(event, this) ? [] : withPhrase(event, this)));
    const groups = groupByKey(phrased, ({ kind, note }) => `${kind}\n${note}`).map(([, group]) => group);
    return groups.sort(([a], [b]) => a.phrase.layer - b.phrase.layer);
  }
}

function instantsOf(events: readonly ReplayedEvent[]): Instant[] {
  const instants: ReplayedEvent[][] = [];
  for (const event of events) {
    const last = instants.at(-1);
    if (last?.[0].time === event.time) last.push(event);
    else instants.push([event]);
  }
  return instants.map((simultaneous) => new Instant(simultaneous));
}

const ENDS_OF_FAULTS = ["host back", "host booting", "domain up", "instance lost"] as const;
const SUCCESSORS_OF_WAIT = [
  "instance starting",
  "instance stranded",
  "detach awaited",
  "termination awaited",
] as const;

/** Returns whether an event needs no line, because a simultaneous or later event implies it. */
function isImplied({ event, part, at, duration }: ReplayedEvent, now: Instant): boolean {
  switch (event) {
    case "incident opened":
    case "migration started":
      return true;
    case "process failed":
      return now.has("host lost", part) || now.has("domain down", part);
    case "process repaired":
      return ENDS_OF_FAULTS.some((end) => now.has(end, part));
    case "effect began":
    case "instance unavailable":
      return (
        now.has("host lost", part) || now.has("instance lost", part) || now.has("instance stunned", part)
      );
    case "effect ended":
      return now.has("host booting", part) || now.has("host back", part) || now.has("host lost", part);
    case "host fenced":
      return now.has("host lost", part);
    case "instance waiting":
      return SUCCESSORS_OF_WAIT.some((next) => now.has(next, part));
    case "node cordoned":
      return now.has("maintenance began", part) || now.has("replacement began", part);
    case "power-on failed":
      return now.has("operator called", part);
    case "volume down":
      return now.has("instance unavailable", part) || now.has("instance lost", part);
    case "majority lost":
      return now.has("quorum down", part);
    case "leader elected":
      return now.has("quorum up", part);
    case "role awaits restore":
      return now.has("role awaits responders", part);
    case "role awaits standby":
      return now.has("service up", part);
    case "voter cut off":
      return now.has("effect began", at);
    case "voter reconnected":
      return now.has("effect ended", at);
    case "quorum down":
      return now.has("quorum data lost", part);
    case "instance available":
      return duration === undefined;
    default:
      return false;
  }
}

/** Chooses the wording of `event`. The wording depends on the other events at the same instant. */
function withPhrase(event: ReplayedEvent, now: Instant): PhrasedEvent {
  const kind = kindOf(event, now);
  return { phrase: TIMELINE_PHRASES[kind], kind, note: noteOf(event, now), event };
}

function kindOf({ event, part, cause, detail }: ReplayedEvent, now: Instant): TimelinePhraseKey {
  switch (event) {
    case "effect began":
    case "effect ended":
      return `${event} ${detail as FailureEffect}`;
    case "instance unavailable":
      return `${event} ${detail as UnavailableReason}`;
    case "instance lost":
      return `${event} ${detail as InstanceLossReason}`;
    case "host back":
      return cause === "maintenance" ? "host back from maintenance" : event;
    case "instance running":
      return cause === "not yet started" ? "instance running first" : event;
    case "migration ended":
      return detail === "completed" ? "migration completed" : "migration failed";
    case "quorum down":
      return now.has("majority lost", part)
        ? "quorum without majority"
        : ((detail as TimelinePhraseKey | undefined) ?? event);
    case "quorum up":
      return detail === "resumed" ? "quorum resumed" : ((detail as TimelinePhraseKey | undefined) ?? event);
    case "incident opened":
      throw new Error("the opening of an incident has a heading instead of a line");
    default:
      return event;
  }
}

function unplacedText(refusal: string): string {
  if (refusal === "storage") return "the storage is unavailable";
  if (!isPlacementRefusal(refusal))
    return `the remaining nodes ${placementRefusalPhrase(refusal as NodeRefusal, true)}`;
  return `the ${refusal === "out of service" ? "" : "remaining "}hosts ${placementRefusalPhrase(refusal, true)}`;
}

/** Returns the detail that follows the colon in an event's line, such as its cause, or an empty string. */
function noteOf(replayed: ReplayedEvent, now: Instant): string {
  const { event, part, detail, duration = 0 } = replayed;
  if (isLoss(event)) return `the last ${formatDuration(duration)}`;
  switch (event) {
    case "drain blocked":
    case "drain forced":
    case "drain abandoned":
    case "rollout waiting":
      return maintenanceObstacleText(replayed);
    case "moved to make room":
      return `${replayed.at} fits on no host`;
    case "instance stranded":
    case "target lacking":
      return detail === undefined ? "" : unplacedText(detail);
    case "process failed":
    case "process repaired":
      return causeText(detail);
    case "host lost":
      return now.has("host fenced", part) ? "reset by fencing" : now.causesOf(part);
    case "domain down":
      return now.causesOf(part);
    case "migration ended":
      return detail === "completed" ? "" : (detail ?? "");
    default:
      return "";
  }
}

/** Returns whether `event` is a data loss, whose `duration` is the period of writes that were lost. */
function isLoss(event: TimelineEvent): boolean {
  return TIMELINE_EVENT_TABLE[event]?.isDataLoss === true;
}

function causeText(cause = ""): string {
  return cause === INJECTED_CAUSE ? "injected failure" : causeDisplayName(cause);
}

function lineOf(phrased: readonly PhrasedEvent[], lost: number, start: number): EventLine {
  const [{ phrase, event }] = phrased;
  const text = phrased.length === 1 ? singularSentence(phrased[0], start) : pluralSentence(phrased, lost);
  const isMove = event.event === "instance starting" || event.event === "migration ended";
  const moves = isMove && phrased.length > 1 && { moves: phrased.map((each) => moveText(each.event)) };
  return { time: event.time, text, tone: phrase.tone ?? "plain", ...moves };
}

/** Describes one of several starts or migrations, such as `vm-1 from host-1 to host-2, paused for 80 ms`. */
function moveText(event: ReplayedEvent): string {
  return `${event.part}${placeOf(event, event.at, event.target)}${pauseText(event)}`;
}

function pauseText({ pause = 0 }: ReplayedEvent): string {
  return pause > 0 ? `, paused for ${formatDuration(pause)}` : "";
}

/** Describes a single event, for example `prod/host-15 goes down: host crash`. */
function singularSentence({ phrase, note, event }: PhrasedEvent, start: number): string {
  const { part, at, target, duration } = event;
  const where = placeOf(event, at, target);
  const length = duration === undefined || isLoss(event.event) ? "" : formatDuration(duration);
  // Omit the duration if it equals the time since the incident began, which the line already shows.
  const isRedundant = phrase.layer !== SERVICE_EVENT_LAYER && length === formatDuration(event.time - start);
  const isPause = ["instance stunned", "disk stalled", "defragmentation"].includes(event.event);
  const after = length === "" || isRedundant ? "" : ` ${isPause ? "for" : "after"} ${length}`;
  return `${part} ${phrase.singular}${where}${after}${pauseText(event)}${note === "" ? "" : `: ${note}`}`;
}

function placeOf({ event }: ReplayedEvent, at: string | undefined, target: string | undefined): string {
  switch (event) {
    case "instance starting":
    case "pod replaced":
    case "termination awaited":
      return ` on ${at}`;
    case "detach awaited":
    case "volume forced off":
      return ` from ${at}`;
    case "volume held":
      return ` by ${at}, which is down`;
    case "pod preempted":
      return ` by ${at}`;
    case "storage in one site":
      return ` in ${at}`;
    case "votes moved":
    case "role moved":
      return ` to ${at}`;
    case "piece rebuilt":
      return at === undefined ? "" : ` on ${at}`;
    case "migration started":
    case "migration ended":
      return ` from ${at} to ${target}`;
    case "predecessor awaited":
    case "dependency awaited":
    case "voter disk lost":
    case "voter replaced":
    case "voter awaits responders":
    case "voter cut off":
    case "voter reconnected":
    case "split brain":
      return ` (${at})`;
    default:
      return "";
  }
}

/** Describes several events, for example `5 hosts go down: rack outage (prod/host-11 to host-15)`. */
function pluralSentence(phrased: readonly PhrasedEvent[], lost: number): string {
  const [{ phrase, kind, note }] = phrased;
  const { length } = phrased;
  const events = phrased.map(({ event }) => event);
  const lastTime = events[events.length - 1].time;
  const within =
    lastTime > events[0].time ? ` within the next ${formatDuration(lastTime - events[0].time)}` : "";
  if (kind === "drain retried")
    return `the drain of ${formatAbridgedNameList([...new Set(namesOf(events))], NAMES_MAX)} is retried ${formatCount(length)} times${within}`;
  if (kind === "piece rebuilt")
    return `${formatCount(length)} ${phrase.noun} ${phrase.plural}${within} (${formatAbridgedNameList(namesOf(events), NAMES_MAX)})`;
  // An instance can repeat an event, as when its restart is retried.
  const distinct =
    phrase.noun === "instances" ? groupByKey(events, ({ part }) => part).map(([, [first]]) => first) : events;
  const times =
    distinct.length < length ? ` ${formatCount(length)} times${distinct.length > 1 ? " in all" : ""}` : "";
  const detail = `${times}${within}${note === "" ? "" : `: ${note}`}`;
  if (distinct.length === 1) return `${distinct[0].part} ${phrase.singular}${detail}`;
  const isSubset = kind === "instance running" && distinct.length < lost;
  const count = `${formatCount(distinct.length)}${isSubset ? ` of ${formatCount(lost)}` : ""} ${phrase.noun}`;
  const what = `${phrase.plural}${detail}`;
  const names = namesOfMany(phrased[0], distinct);
  return `${count} ${what}${names === "" ? "" : ` (${names})`}`;
}

/**
 * Lists the affected components. If the event concerns instances that an earlier event has already named,
 * their names are repeated only if there are few.
 */
function namesOfMany({ phrase, kind }: PhrasedEvent, events: readonly ReplayedEvent[]): string {
  const names = phrase.noun === "volume replicas" ? [...new Set(namesOf(events))] : namesOf(events);
  const isFirst = phrase.noun !== "instances" || FIRST_MENTIONS.includes(kind);
  if (isFirst || names.length <= REPEATED_NAMES_MAX) return formatAbridgedNameList(names, NAMES_MAX);
  if (kind !== "instance starting") return "";
  const hosts = events.flatMap(({ at }) => at ?? []);
  return `on ${formatAbridgedNameList(hosts, REPEATED_NAMES_MAX)}`;
}

function namesOf(events: readonly ReplayedEvent[]): string[] {
  return events.map(({ part }) => part);
}
