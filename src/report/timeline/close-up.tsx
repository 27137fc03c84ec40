/**
 * Draws one incident on a nonlinear time axis, so that periods as different as 35 s and 3 h are both visible.
 */
import type { ReplayedEvent } from "../../runner/replay/replay.ts";
import { formatDuration } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { type DownSpan, DRAIN_CAUSE, type IncidentSegment } from "../narrative/incident-narrative.ts";
import { SLOWDOWN_LEAD_SECONDS, TimeScale } from "./time-scale.ts";

/**
 * The events, outages and faults that the chart shows for one simulation. `name` is the track's label when
 * several simulations are compared.
 */
export interface SimulationTrack extends Pick<IncidentSegment, "outages" | "faults"> {
  readonly events: readonly ReplayedEvent[];
  readonly name?: string;
}

/** The minimum distance between time labels, as a fraction of the width. */
const TICKS_APART = 0.13;

/** Returns a time scale that covers all `tracks`, which together must have at least one event. */
export function timeScaleOf(tracks: readonly SimulationTrack[]): TimeScale {
  const spans = tracks.flatMap(({ outages }) => outages.flatMap(({ from, to }) => [from, to]));
  const times = [
    ...tracks.flatMap(({ events }) => events.map(({ time }) => time)),
    ...spans.filter(Number.isFinite),
  ].sort((a, b) => a - b);
  return new TimeScale(
    times[0] - SLOWDOWN_LEAD_SECONDS,
    times[times.length - 1] + SLOWDOWN_LEAD_SECONDS,
    times,
  );
}

interface CloseUpProps {
  readonly scale: TimeScale;
  readonly tracks: readonly SimulationTrack[];
  /** The maximum number of lanes (rows of bars) per track, for service outages and for component failures. */
  readonly lanes: { readonly outages: number; readonly faults: number };
}

/** Draws outages as red bars and faults as dark bars, over an area chart of unavailable instances. */
export function IncidentChart({ scale, tracks, lanes }: CloseUpProps) {
  const at = (time: number) => Number(((100 * scale.positionOf(time)) / scale.length).toFixed(2));
  const curves = tracks.map(({ events }) => outOfService(events));
  const most = curves.flat().reduce((highest, [, count]) => Math.max(highest, count), 1);
  const [ticks, end] = [ticksOf(scale), scale.end - SLOWDOWN_LEAD_SECONDS];
  const labels = tickLabels(scale.times.length > 3 ? [...ticks, end] : ticks);
  const draw = (kind: "down" | "failed", spans: readonly DownSpan[], count: number) =>
    lanesOf(spans, count).map((lane) => (
      <div key={lane[0].part} class="lane">
        {[...new Set(lane.map(({ from, to }) => `left:${at(from)}%;right:${100 - at(to)}%`))].map((place) => (
          <i key={place} class={kind} style={place} />
        ))}
        <span style={`margin-left:${Math.min(55, at(lane[0].from))}%`}>{labelOf(lane, kind)}</span>
      </div>
    ));
  return (
    <div class="close-up">
      {tracks.map(({ name, outages, faults }, i) => (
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
        {ticks.map((time, i) => (
          <span key={time} style={`left:${at(time)}%`}>
            {labels[i]}
          </span>
        ))}
        {scale.times.length > 3 && (
          <span class="last" style={`right:${100 - at(end)}%`}>
            {labels.at(-1)}
          </span>
        )}
      </div>
    </div>
  );
}

/** Labels the `times` by their distance from the first or, if two would read the same, from the previous. */
function tickLabels(times: readonly number[]): string[] {
  const offsets = times.map((time) => `+${formatDuration(time - times[0])}`);
  if (new Set(offsets).size === offsets.length) return offsets;
  return times.map((time, i) => (i === 0 ? offsets[0] : `${formatDuration(time - times[i - 1])} later`));
}

/** Returns the number of unavailable instances over time, as the points of a step function. */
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

const lengthOf = (spans: readonly DownSpan[]) => spans.reduce((sum, { from, to }) => sum + to - from, 0);

/**
 * Groups `spans` into one chart lane per component, longest total downtime first. Returns at most `most`
 * lanes; if there are more components, those with the least downtime share the last lane.
 */
function lanesOf(spans: readonly DownSpan[], most: number): (readonly DownSpan[])[] {
  const lanes = groupByKey(spans, ({ part }) => part)
    .map(([, lane]) => lane)
    .sort((a, b) => lengthOf(b) - lengthOf(a) || 0);
  return lanes.length <= most || most === 0
    ? lanes.slice(0, most)
    : [...lanes.slice(0, most - 1), lanes.slice(most - 1).flat()];
}

function labelOf(lane: readonly DownSpan[], kind: string): string {
  const first = lane.filter(({ part }) => part === lane[0].part);
  const length = lengthOf(first);
  const howLong =
    length === Infinity
      ? "(ongoing)"
      : `for ${first.length < lane.length ? "up to " : ""}${formatDuration(length)}`;
  return `${formatAbridgedNameList(
    lane.map(({ part }) => part),
    1,
  )} ${lane.every(({ cause }) => cause === DRAIN_CAUSE) && kind === "failed" ? "in maintenance" : kind} ${howLong}`;
}

/**
 * Returns the event times to label on the axis: the first event, and each later event that is far enough from
 * the neighboring labels.
 */
function ticksOf(scale: TimeScale): number[] {
  const apart = TICKS_APART * scale.length;
  let free = 0;
  return scale.times.slice(1, -1).filter((time) => {
    const position = scale.positionOf(time);
    if (
      position < free ||
      (free > 0 && position > scale.positionOf(scale.end - SLOWDOWN_LEAD_SECONDS) - 2 * apart)
    )
      return false;
    free = position + apart;
    return true;
  });
}
