/** Remembers one time for each recent incident, such as the time at which a team arrived. */
import type { StateArrays } from "../../../kernel/arrays.ts";
import { NONE } from "../../../kernel/none.ts";

export class TimeByIncident {
  /** The incident in each slot, or `NONE` if the slot is empty. */
  readonly incidents: Int32Array;
  /** The time in each slot, in seconds. */
  readonly times: Float64Array;

  constructor(arrays: StateArrays, slots: number) {
    this.incidents = arrays.int32(slots).fill(NONE);
    this.times = arrays.float64(slots).fill(-Infinity);
  }

  /** Returns the time that was recorded for `incident`, or NaN if there is none. */
  of(incident: number): number {
    const slot = incident === NONE ? NONE : this.incidents.indexOf(incident);
    return slot === NONE ? Number.NaN : this.times[slot];
  }

  /**
   * Records the time of a new incident. If all slots are in use, the incident with the earliest time is
   * dropped.
   */
  add(incident: number, time: number): void {
    if (incident === NONE) return;
    const { times } = this;
    let earliest = 0;
    for (let slot = 1; slot < times.length; slot++) if (times[slot] < times[earliest]) earliest = slot;
    this.incidents[earliest] = incident;
    times[earliest] = time;
  }

  forget(incident: number): void {
    const slot = this.incidents.indexOf(incident);
    if (slot === NONE) return;
    this.incidents[slot] = NONE;
    this.times[slot] = -Infinity;
  }
}
