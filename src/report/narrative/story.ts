/** The events of a history sorted into chapters, one for each failure with all that followed from it. */
import type { ReplayedEvent } from "../../analysis/replay/replay.ts";
import { BY_HAND } from "../../model/levers.ts";
import { formatDuration } from "../../text/format/format.ts";
import { grouped } from "../../text/format/grouped.ts";
import { nameList } from "../../text/format/name-list.ts";
import { counted } from "../topology/names.ts";

/** A time in which a service was down, or a part failed. */
export interface Span {
  readonly part: string;
  readonly cause: string;
  /** s; `to` is Infinity as long as no end is known. */
  readonly from: number;
  to: number;
}

export interface Chapter {
  readonly cause: string;
  /** What it began with; nothing where routine took a service down. */
  readonly parts: string[];
  /** Its first and its last event, s. */
  readonly start: number;
  end: number;
  readonly events: ReplayedEvent[];
  readonly outages: Span[];
  readonly faults: Span[];
}

/** Incidents of one cause that begin within so long are one chapter, s. */
const TOGETHER = 600;

export class Story {
  /** All in the order of their beginnings. */
  readonly events: ReplayedEvent[] = [];
  readonly chapters: Chapter[] = [];
  readonly outages: Span[] = [];
  readonly faults: Span[] = [];
  readonly #chapterOf = new Map<number | undefined, Chapter>();
  readonly #open = new Map<string, Span>();

  constructor(events: readonly ReplayedEvent[]) {
    this.add(events);
  }

  /** Goes on with later events. */
  add(events: readonly ReplayedEvent[]): void {
    for (const one of events) {
      const { event, time, part, detail, incident } = one;
      const chapter = this.#chapterOf.get(incident) ?? this.#begin(one);
      this.events.push(one);
      chapter.events.push(one);
      chapter.end = time;
      const key = `${incident} ${detail} ${part}`;
      if (event === "incident opened") chapter.parts.push(part);
      else if (event === "service down" || event === "process failed") {
        const span = { part, cause: detail ?? chapter.cause, from: time, to: Infinity };
        const list = event === "service down" ? "outages" : "faults";
        this.#open.set(key, span);
        this[list].push(span);
        chapter[list].push(span);
      } else if (event === "service up" || event === "process repaired") {
        const span = this.#open.get(key);
        if (span !== undefined) span.to = time;
        this.#open.delete(key);
      }
    }
  }

  chapterOf({ incident }: ReplayedEvent): Chapter | undefined {
    return this.#chapterOf.get(incident);
  }

  #begin({ time, incident, cause = "Events outside any incident" }: ReplayedEvent): Chapter {
    let chapter = this.chapters.at(-1);
    if (chapter === undefined || chapter.cause !== cause || time > chapter.start + TOGETHER) {
      chapter = { cause, parts: [], start: time, end: time, events: [], outages: [], faults: [] };
      this.chapters.push(chapter);
    }
    this.#chapterOf.set(incident, chapter);
    return chapter;
  }
}

const NAMES_MAX = 3;

/** "rack-4: rack outage", "Injected failure of rack-2". */
export function headingOf({ cause, parts }: Chapter): string {
  const names = nameList(parts, NAMES_MAX);
  if (cause === BY_HAND) return `Injected failure of ${names}`;
  return names === "" || cause.includes(names) ? cause : `${names}: ${cause}`;
}

/** "api down for 2 min, workers down for 40 s", up to a time, s. */
export function downtimeText(outages: readonly Span[], until: number): string {
  const services = grouped(
    outages.filter(({ from }) => from <= until),
    ({ part }) => part,
  )
    .map(([name, own]) => ({
      name,
      down: own.reduce((sum, { from, to }) => sum + Math.min(to, until) - from, 0),
    }))
    .sort((a, b) => b.down - a.down);
  const told = services
    .slice(0, NAMES_MAX)
    .map(({ name, down }) => `${name} down for ${formatDuration(down)}`);
  const others =
    services.length > NAMES_MAX ? ` and ${counted(services.length - NAMES_MAX, "more service")}` : "";
  return told.length === 0 ? "no outages" : `${told.join(", ")}${others}`;
}
