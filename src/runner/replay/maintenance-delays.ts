/**
 * Searches a timeline for the blocked drains and long waits of rollouts. A replay shows these delays by
 * default.
 */
import type { TimelineColumns } from "../../engine/timeline/names.ts";
import { TIMELINE_EVENTS } from "../../engine/timeline/table.ts";

const BLOCKED = TIMELINE_EVENTS.indexOf("drain blocked");
const ABANDONED = TIMELINE_EVENTS.indexOf("drain abandoned");
const WAITING = TIMELINE_EVENTS.indexOf("rollout waiting");
const WAIT_ENDED = TIMELINE_EVENTS.indexOf("rollout wait ended");

/** Waits shorter than this many seconds are routine, for example while replicas catch up after a reboot. */
const WAIT_MIN = 3600;

/** A blocked drain or a waiting rollout. Times are in seconds, and `to` is Infinity if it never ended. */
export interface MaintenanceDelay {
  /** The incident of a blocked drain. Undefined for a waiting rollout. */
  readonly incident?: number;
  /** The code of the host, cluster or other component in the timeline's "part" column. */
  readonly part: number;
  readonly from: number;
  to: number;
  isAbandoned?: boolean;
}

export class MaintenanceDelayFinder {
  readonly #drains = new Map<number, MaintenanceDelay>();
  readonly #longWaits: MaintenanceDelay[] = [];
  readonly #openWaits = new Map<number, MaintenanceDelay>();

  /** Reads one row of the timeline. Rows must be added in order. */
  add(columns: TimelineColumns, row: number): void {
    const event = columns.event[row];
    const incident = columns.incident[row];
    const part = columns.part[row];
    const time = columns.time_s[row];
    if (event === BLOCKED) this.#drains.set(incident, { incident, part, from: time, to: Infinity });
    const drain = this.#drains.get(incident);
    if (drain !== undefined) {
      drain.to = time;
      if (event === ABANDONED) drain.isAbandoned = true;
    } else if (event === WAITING && !this.#openWaits.has(part)) {
      this.#openWaits.set(part, { part, from: time, to: Infinity });
    } else if (event === WAIT_ENDED) {
      const wait = this.#openWaits.get(part);
      this.#openWaits.delete(part);
      if (wait !== undefined && time - wait.from >= WAIT_MIN) this.#longWaits.push({ ...wait, to: time });
    }
  }

  /** Returns all delays, longest first. Waits that never ended and abandoned drains count as the longest. */
  list(): MaintenanceDelay[] {
    const weight = ({ from, to, isAbandoned }: MaintenanceDelay): number =>
      isAbandoned ? Number.MAX_VALUE : to - from;
    return [...this.#drains.values(), ...this.#longWaits, ...this.#openWaits.values()].sort(
      (a, b) => weight(b) - weight(a) || a.from - b.from,
    );
  }
}

/** Returns a filter that keeps the events of `delays`. */
export function maintenanceDelayEventFilter(
  delays: readonly MaintenanceDelay[],
): (columns: TimelineColumns, row: number) => boolean {
  const incidents = new Set(delays.map(({ incident }) => incident));
  const waits = delays.filter(({ incident }) => incident === undefined);
  return ({ event, incident, part, time_s: time }, row) =>
    event[row] === WAITING || event[row] === WAIT_ENDED
      ? waits.some((wait) => wait.part === part[row] && time[row] >= wait.from && time[row] <= wait.to)
      : incidents.has(incident[row]);
}
