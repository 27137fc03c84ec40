/** One failure, drawn in the time of its film, in which 35 s and 3 h are both wide enough. */
import type { ReplayedEvent } from "../../analysis/replay/replay.ts";
import { formatDuration } from "../../text/format/format.ts";
import { grouped } from "../../text/format/grouped.ts";
import { nameList } from "../../text/format/name-list.ts";
import type { Chapter, Span } from "../narrative/story.ts";
import { Film, LEAD } from "./film.ts";

/** What happened on one site; of several each has a name. */
export interface Course extends Pick<Chapter, "outages" | "faults"> {
  readonly events: readonly ReplayedEvent[];
  readonly name?: string;
}

/** Parts of the width between times that are written out. */
const TICKS_APART = 0.13;

/** `courses` have at least one event. */
export function filmOf(courses: readonly Course[]): Film {
  const spans = courses.flatMap(({ outages }) => outages.flatMap(({ from, to }) => [from, to]));
  const times = [
    ...courses.flatMap(({ events }) => events.map(({ time }) => time)),
    ...spans.filter(Number.isFinite),
  ].sort((a, b) => a - b);
  return new Film(times[0] - LEAD, times[times.length - 1] + LEAD, times);
}

interface CloseUpProps {
  readonly film: Film;
  readonly courses: readonly Course[];
  /** Most lanes of services, and of failed parts, in each course. */
  readonly lanes: { readonly outages: number; readonly faults: number };
}

/** Red bars are outages, dark ones what is failed; the area behind them is the number of instances out of service. */
export function CloseUp({ film, courses, lanes }: CloseUpProps) {
  const at = (time: number) => Number(((100 * film.positionOf(time)) / film.length).toFixed(2));
  const curves = courses.map(({ events }) => outOfService(events));
  const most = curves.flat().reduce((highest, [, count]) => Math.max(highest, count), 1);
  const draw = (kind: "down" | "failed", spans: readonly Span[], count: number) =>
    lanesOf(spans, count).map((own) => (
      <div key={own[0].part} class="lane">
        {[...new Set(own.map(({ from, to }) => `left:${at(from)}%;right:${100 - at(to)}%`))].map((place) => (
          <i key={place} class={kind} style={place} />
        ))}
        <span style={`margin-left:${Math.min(55, at(own[0].from))}%`}>{labelOf(own, kind)}</span>
      </div>
    ));
  return (
    <div class="close-up">
      {courses.map(({ name, outages, faults }, i) => (
        <div key={name} class="course">
          <svg viewBox={`0 0 100 ${most}`} preserveAspectRatio="none" aria-hidden="true">
            <path
              d={`M0 ${most}${curves[i].map(([time, count]) => `H${at(time)}V${most - count}`).join("")}H100V${most}z`}
            />
          </svg>
          {name !== undefined && <b>{name}</b>}
          {draw("down", outages, lanes.outages)}
          {draw("failed", faults, lanes.faults)}
        </div>
      ))}
      <div class="axis">
        {ticksOf(film).map((time) => (
          <span key={time} style={`left:${at(time)}%`}>
            +{formatDuration(time - film.times[1])}
          </span>
        ))}
        {film.times.length > 3 && (
          <span class="last" style={`right:${100 - at(film.end - LEAD)}%`}>
            +{formatDuration(film.end - LEAD - film.times[1])}
          </span>
        )}
      </div>
    </div>
  );
}

/** Times at which the number of instances out of service changes, with that number. */
function outOfService(events: readonly ReplayedEvent[]): [time: number, count: number][] {
  const out = new Set<string>();
  const counts = new Map<number, number>();
  for (const { event, part, time } of events) {
    if (event === "instance lost" || event === "instance unavailable") out.add(part);
    else if (event === "instance running" || event === "instance available") out.delete(part);
    else continue;
    counts.set(time, out.size);
  }
  return [...counts];
}

const lengthOf = (spans: readonly Span[]) => spans.reduce((sum, { from, to }) => sum + to - from, 0);

/** A lane for each part, the longest first; those for which there are not enough share the last. */
function lanesOf(spans: readonly Span[], most: number): (readonly Span[])[] {
  const all = grouped(spans, ({ part }) => part)
    .map(([, own]) => own)
    .sort((a, b) => lengthOf(b) - lengthOf(a) || 0);
  return all.length <= most || most === 0
    ? all.slice(0, most)
    : [...all.slice(0, most - 1), all.slice(most - 1).flat()];
}

function labelOf(lane: readonly Span[], kind: string): string {
  const first = lane.filter(({ part }) => part === lane[0].part);
  const length = lengthOf(first);
  const howLong =
    length === Infinity
      ? "(ongoing)"
      : `for ${first.length < lane.length ? "up to " : ""}${formatDuration(length)}`;
  return `${nameList(
    lane.map(({ part }) => part),
    1,
  )} ${kind} ${howLong}`;
}

/** The first event, and others as far as there is room before the last. */
function ticksOf(film: Film): number[] {
  const apart = TICKS_APART * film.length;
  let free = 0;
  return film.times.slice(1, -1).filter((time) => {
    const position = film.positionOf(time);
    if (position < free || (free > 0 && position > film.positionOf(film.end - LEAD) - 2 * apart))
      return false;
    free = position + apart;
    return true;
  });
}
