/**
 * Turns the events of an incident into sentences. Simultaneous events are ordered from cause to effect, from
 * domains up to services, and an event that another one implies is omitted. Events of the same kind share a
 * line if they are simultaneous or form an uninterrupted series, such as a wave of restarts.
 */

import type { ReplayedEvent } from "../../analysis/replay/replay.ts";
import type { LostBy, TimelineEvent, UnavailableBy } from "../../engine/observers/timeline-names.ts";
import type { Effect } from "../../model/effects.ts";
import { INJECTED_CAUSE } from "../../model/injection-points.ts";
import { formatCount, formatDuration } from "../../text/format/format.ts";
import { nameList } from "../../text/format/name-list.ts";

/** The tone of a line: `bad` affects users, `warning` affects infrastructure, and `good` is a recovery. */
export type EventTone = "bad" | "warning" | "good" | "plain";

export interface EventLine {
  /** The time of the line's first event, in seconds. */
  readonly time: number;
  readonly text: string;
  readonly tone: EventTone;
}

/** The wording of one kind of event, and the rules for merging such events into a line. */
interface EventPhrase {
  /** The sort order among simultaneous events, with causes before effects. */
  readonly layer: number;
  readonly tone?: EventTone;
  /** Whether the event is routine: it can merge into a series and does not interrupt other series. */
  readonly isQuiet?: boolean;
  /** The longest gap between two events of a series, in seconds. The default is `GAP_MAX`. */
  readonly gap?: number;
  /** The plural noun for the affected components, such as "hosts". */
  readonly noun: string;
  /** The predicate in the singular and in the plural. */
  readonly one: string;
  readonly many: string;
}

const DOMAIN = 0;
const EFFECT = 1;
/** Migrations sort before host events, because a host is drained before it enters maintenance. */
const MIGRATION = 2;
const HOST = 3;
const VOLUME = 4;
const INSTANCE = 5;
const QUORUM = 6;
const SERVICE = 7;

/** Returns a constructor for the phrases about one kind of component. */
function phrasesAbout(
  common: Omit<EventPhrase, "one" | "many">,
): (one: string, many: string, overrides?: Partial<EventPhrase>) => EventPhrase {
  return (one, many, overrides) => ({ ...common, one, many, ...overrides });
}

const components = phrasesAbout({ layer: DOMAIN, noun: "components" });
const domains = phrasesAbout({ layer: DOMAIN, noun: "failure domains" });
const effects = phrasesAbout({ layer: EFFECT, noun: "hosts" });
const migrations = phrasesAbout({ layer: MIGRATION, noun: "instances", isQuiet: true });
const hosts = phrasesAbout({ layer: HOST, noun: "hosts" });
const volumes = phrasesAbout({ layer: VOLUME, noun: "instances" });
const instances = phrasesAbout({ layer: INSTANCE, noun: "instances" });
const restarts = phrasesAbout({ layer: INSTANCE, noun: "instances", isQuiet: true });
const quorums = phrasesAbout({ layer: QUORUM, noun: "quorum groups", tone: "warning" });
const services = phrasesAbout({ layer: SERVICE, noun: "services" });

const GOOD = { tone: "good" } as const;
const WARNING = { tone: "warning" } as const;
const BAD = { tone: "bad" } as const;
const PLAIN = { tone: "plain" } as const;
const QUIET = { isQuiet: true } as const;

/** The key of a phrase: an event type, refined by its detail where that changes the wording. */
type PhraseKey =
  | Exclude<
      TimelineEvent,
      | "incident opened"
      | "effect began"
      | "effect ended"
      | "instance lost"
      | "instance unavailable"
      | "migration ended"
    >
  | `effect began ${Effect}`
  | `effect ended ${Effect}`
  | "host back from maintenance"
  | `instance lost ${LostBy}`
  | `instance unavailable ${UnavailableBy}`
  | "instance running first"
  | "migration completed"
  | "migration failed"
  | "quorum without majority";

const PHRASES: Readonly<Record<PhraseKey, EventPhrase>> = {
  "process failed": components("fails", "fail"),
  "process repaired": components("is repaired", "are repaired", QUIET),
  "fault noticed": components("is detected as failed", "are detected as failed"),
  "repair began": components("is being repaired", "are being repaired"),
  "domain down": domains("goes down", "go down"),
  "domain starting": domains("regains power and starts", "regain power and start", QUIET),
  "domain up": domains("comes back up", "come back up", GOOD),
  "effect began down": effects("loses power", "lose power"),
  "effect ended down": effects("regains power", "regain power"),
  "effect began cut-off": effects("loses all network connectivity", "lose all network connectivity"),
  "effect ended cut-off": effects("regains network connectivity", "regain network connectivity", GOOD),
  "effect began isolate": effects("loses the management network", "lose the management network"),
  "effect ended isolate": effects("regains the management network", "regain the management network", GOOD),
  "effect began partition": effects(
    "is cut off by a network partition",
    "are cut off by a network partition",
  ),
  "effect ended partition": effects("rejoins the network", "rejoin the network", GOOD),
  "effect began stall": effects("loses access to storage", "lose access to storage"),
  "effect ended stall": effects("regains access to storage", "regain access to storage", GOOD),
  "effect began slow": effects("slows down", "slow down"),
  "effect ended slow": effects("returns to normal speed", "return to normal speed"),
  "effect began unmanage": effects("loses its management agent", "lose their management agents"),
  "effect ended unmanage": effects("regains its management agent", "regain their management agents"),
  "host lost": hosts("goes down", "go down"),
  "host booting": hosts("boots", "boot", QUIET),
  "host stays down": hosts("stays down because of another failure", "stay down because of another failure"),
  "host back": hosts("returns to service", "return to service", { ...QUIET, ...GOOD }),
  "host back from maintenance": hosts("returns from maintenance", "return from maintenance", QUIET),
  "host fenced": hosts("is reset by fencing", "are reset by fencing"),
  "host declared dead": hosts("is declared dead", "are declared dead", QUIET),
  "host given up": hosts(
    "has been unreachable for too long, so its instances must stop",
    "have been unreachable for too long, so their instances must stop",
  ),
  "maintenance began": hosts("starts draining for maintenance", "start draining for maintenance"),
  "host taken out": hosts("is drained and enters maintenance", "are drained and enter maintenance"),
  "instance lost with its host": instances("goes down", "go down"),
  "instance lost stopped": instances("is stopped", "are stopped"),
  "instance lost hung": instances("fails with a disk I/O timeout", "fail with a disk I/O timeout"),
  "instance lost crashed": instances(
    "is found unresponsive and needs a reset",
    "are found unresponsive and need a reset",
  ),
  "instance lost stuck": instances("hangs during startup", "hang during startup"),
  "instance lost no room": instances(
    "cannot start because no host has free capacity",
    "cannot start because no host has free capacity",
  ),
  "instance unavailable network": instances("becomes unreachable", "become unreachable"),
  "instance unavailable storage": instances(
    "stalls because its storage is unavailable",
    "stall because their storage is unavailable",
  ),
  "instance unavailable volume": instances(
    "stalls because its volume is unavailable",
    "stall because their volumes are unavailable",
  ),
  "instance unavailable pause": instances("pauses for live migration", "pause for live migration"),
  "instance unavailable fault": instances("stops working", "stop working"),
  "instance available": restarts("becomes available again", "become available again", GOOD),
  "instance waiting": restarts("is queued for restart", "are queued for restart"),
  "instance stranded": restarts("cannot be placed on any host", "cannot be placed on any host", WARNING),
  "instance starting": restarts("starts", "start"),
  "instance running": restarts("comes back up", "come back up", GOOD),
  "instance running first": restarts("comes up", "come up"),
  "power-on failed": restarts("fails to power on", "fail to power on", WARNING),
  "operator called": restarts("needs an operator", "need an operator", WARNING),
  "migration started": migrations("starts migrating", "start migrating"),
  "migration completed": migrations("finishes migrating", "finish migrating"),
  "migration failed": migrations("fails to migrate", "fail to migrate", WARNING),
  "quorum down": quorums("loses its leader", "lose their leaders"),
  "quorum without majority": quorums("loses quorum", "lose quorum"),
  "quorum up": quorums("has a leader again", "have leaders again", GOOD),
  "majority lost": quorums("loses quorum", "lose quorum"),
  "leader elected": quorums("elects a leader", "elect leaders", PLAIN),
  "voter disk lost": quorums("loses the disk of a member", "lose the disk of a member"),
  "voter replaced": quorums("replaces a member", "replace a member", PLAIN),
  "quorum given up": quorums(
    "is being rebuilt from its remaining members",
    "are being rebuilt from their remaining members",
  ),
  "quorum data lost": quorums(
    "loses its data and must be restored from backup",
    "lose their data and must be restored from backup",
    BAD,
  ),
  "quorum data restored": quorums(
    "is restored with its remaining members",
    "are restored with their remaining members",
    GOOD,
  ),
  "volume down": volumes("loses access to its volume", "lose access to their volumes"),
  "volume lost": volumes("permanently loses its volume", "permanently lose their volumes", BAD),
  "piece rebuilt": volumes("rebuilds a volume replica", "are rebuilt", {
    ...QUIET,
    noun: "volume replicas",
    gap: 6 * 3600,
  }),
  "service down": services("goes down", "go down", BAD),
  "service up": services("comes back up", "come back up", GOOD),
};

/** An event together with the phrase that describes it. */
interface PhrasedEvent {
  readonly phrase: EventPhrase;
  /** Events with the same kind and note share a line. */
  readonly kind: PhraseKey;
  readonly note: string;
  readonly event: ReplayedEvent;
}

/** A group of events that will become one line, and to which later events may still be added. */
interface LineDraft {
  readonly phrased: PhrasedEvent[];
  /** The number of instances that were down when the line's first event occurred. */
  readonly lost: number;
}

/** The default for the longest gap between two events that share a line, in seconds. */
const GAP_MAX = 300;

/** The most names on a line, and the most if earlier lines have already named those instances. */
const NAMES_MAX = 6;
const REPEATED_NAMES_MAX = 4;

/** The kinds of event that first mention an instance in an incident, and therefore list its name. */
const FIRST_MENTIONS: readonly PhraseKey[] = [
  "instance lost with its host",
  "instance lost stopped",
  "instance lost no room",
  "instance unavailable network",
  "instance unavailable storage",
  "instance unavailable volume",
];

/** Returns one line per event, except "incident opened". `start` is the incident's start in seconds. */
export function everyLine(events: readonly ReplayedEvent[], start: number): EventLine[] {
  const emptyInstant = new Instant([]);
  return events
    .filter(({ event }) => event !== "incident opened")
    .map((event) => lineOf([withPhrase(event, emptyInstant)], 0, start));
}

/** Merges chronological `events` into a few lines. `start` is the start of their incident in seconds. */
export function foldedLines(events: readonly ReplayedEvent[], start: number): EventLine[] {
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

  /** Groups the events by kind and note, omitting implied events and putting causes before effects. */
  groups(): PhrasedEvent[][] {
    const groups = new Map<string, PhrasedEvent[]>();
    for (const event of this.events) {
      if (isImplied(event, this)) continue;
      const entry = withPhrase(event, this);
      const key = `${entry.kind}\n${entry.note}`;
      const group = groups.get(key);
      if (group === undefined) groups.set(key, [entry]);
      else group.push(entry);
    }
    return [...groups.values()].sort(([a], [b]) => a.phrase.layer - b.phrase.layer);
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

/** Returns whether an event needs no line, because a simultaneous or later event implies it. */
function isImplied({ event, part, duration }: ReplayedEvent, now: Instant): boolean {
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
      return now.has("host lost", part) || now.has("instance lost", part);
    case "effect ended":
      return now.has("host booting", part) || now.has("host back", part);
    case "host fenced":
      return now.has("host lost", part);
    case "instance waiting":
      return now.has("instance starting", part) || now.has("instance stranded", part);
    case "power-on failed":
      return now.has("operator called", part);
    case "volume down":
      return now.has("instance unavailable", part) || now.has("instance lost", part);
    case "majority lost":
      return now.has("quorum down", part);
    case "leader elected":
      return now.has("quorum up", part);
    case "quorum down":
      return now.has("quorum data lost", part);
    case "instance available":
      return duration === undefined;
    default:
      return false;
  }
}

/** Chooses the wording of `event`, which depends on the other events at the same instant. */
function withPhrase(event: ReplayedEvent, now: Instant): PhrasedEvent {
  const kind = kindOf(event, now);
  return { phrase: PHRASES[kind], kind, note: noteOf(event, now), event };
}

function kindOf({ event, part, cause, detail }: ReplayedEvent, now: Instant): PhraseKey {
  switch (event) {
    case "effect began":
    case "effect ended":
      return `${event} ${detail as Effect}`;
    case "instance unavailable":
      return `${event} ${detail as UnavailableBy}`;
    case "instance lost":
      return `${event} ${detail as LostBy}`;
    case "host back":
      return cause === "maintenance" ? "host back from maintenance" : event;
    case "instance running":
      return cause === "not yet started" ? "instance running first" : event;
    case "migration ended":
      return detail === "completed" ? "migration completed" : "migration failed";
    case "quorum down":
      return now.has("majority lost", part) ? "quorum without majority" : event;
    case "incident opened":
      throw new Error("the heading tells that an incident opened");
    default:
      return event;
  }
}

/** Returns the detail that follows the colon in an event's line, such as its cause, or an empty string. */
function noteOf({ event, part, detail }: ReplayedEvent, now: Instant): string {
  switch (event) {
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

function causeText(cause = ""): string {
  return cause === INJECTED_CAUSE ? "injected failure" : cause;
}

function lineOf(phrased: readonly PhrasedEvent[], lost: number, start: number): EventLine {
  const [{ phrase, event }] = phrased;
  const text = phrased.length === 1 ? sentenceOfOne(phrased[0], start) : sentenceOfMany(phrased, lost);
  return { time: event.time, text, tone: phrase.tone ?? "plain" };
}

/** Describes a single event, for example `prod/host-15 goes down: host crash`. */
function sentenceOfOne({ phrase, note, event }: PhrasedEvent, start: number): string {
  const { part, at, target, duration } = event;
  const where = placeOf(event, at, target);
  const length = duration === undefined ? "" : formatDuration(duration);
  // Omit a duration that only repeats the line's offset from the start of the incident.
  const isRedundant = phrase.layer !== SERVICE && length === formatDuration(event.time - start);
  const after = length === "" || isRedundant ? "" : ` after ${length}`;
  return `${part} ${phrase.one}${where}${after}${note === "" ? "" : `: ${note}`}`;
}

function placeOf({ event }: ReplayedEvent, at: string | undefined, target: string | undefined): string {
  switch (event) {
    case "instance starting":
      return ` on ${at}`;
    case "migration started":
    case "migration ended":
      return ` from ${at} to ${target}`;
    case "voter disk lost":
    case "voter replaced":
      return ` (${at})`;
    default:
      return "";
  }
}

/** Describes several events, for example `5 hosts go down: rack outage (prod/host-11 to host-15)`. */
function sentenceOfMany(phrased: readonly PhrasedEvent[], lost: number): string {
  const [{ phrase, kind, note }] = phrased;
  const { length } = phrased;
  const events = phrased.map(({ event }) => event);
  const lastTime = events[events.length - 1].time;
  const within =
    lastTime > events[0].time ? ` within the next ${formatDuration(lastTime - events[0].time)}` : "";
  if (kind === "piece rebuilt")
    return `${formatCount(length)} ${phrase.noun} ${phrase.many} in ${nameList(namesOf(events), NAMES_MAX)}${within}`;
  const isSubset = kind === "instance running" && length < lost;
  const count = `${formatCount(length)}${isSubset ? ` of ${formatCount(lost)}` : ""} ${phrase.noun}`;
  const what = `${phrase.many}${within}${note === "" ? "" : `: ${note}`}`;
  const names = namesOfMany(phrased[0], events);
  return `${count} ${what}${names === "" ? "" : ` (${names})`}`;
}

/** Lists the affected components. Instances that earlier lines named are listed again only if few. */
function namesOfMany({ phrase, kind }: PhrasedEvent, events: readonly ReplayedEvent[]): string {
  const names = namesOf(events);
  const isFirst = phrase.noun !== "instances" || FIRST_MENTIONS.includes(kind);
  if (isFirst || names.length <= REPEATED_NAMES_MAX) return nameList(names, NAMES_MAX);
  if (kind !== "instance starting") return "";
  return `on ${nameList(
    events.flatMap(({ at }) => at ?? []),
    REPEATED_NAMES_MAX,
  )}`;
}

function namesOf(events: readonly ReplayedEvent[]): string[] {
  return events.map(({ part }) => part);
}
