/**
 * Ride-through reserves, such as a battery or the thermal mass of a room, one for each requirement. A reserve
 * drains linearly while its requirement is unmet, and refills linearly, `recharge` times more slowly, while
 * it is met. Losses in quick succession therefore accumulate.
 */

import type { Engine } from "../../../kernel/engine.ts";
import type { Journal } from "../../../kernel/journal.ts";
import type { Requirement } from "../../../model/domains.ts";

export class Reserves {
  private readonly engine: Engine;
  private readonly journal: Journal;
  /** For each reserve, the ratio of its time to refill to its time to drain. */
  private readonly recharge: Float64Array;
  /** For each reserve, the fraction that was used up when it last started or stopped draining. */
  private readonly used: Float64Array;
  /** For each reserve, the time at which it last started or stopped draining, in seconds. */
  private readonly since: Float64Array;
  /**
   * For each ride-through reserve, how long it would last from full during the current supply outage, in
   * seconds.
   */
  private readonly lasts: Float64Array;
  /** For each reserve, the time to refill from empty, in seconds. */
  private readonly fills: Float64Array;

  constructor(engine: Engine, requirements: readonly Requirement[]) {
    this.engine = engine;
    this.recharge = Float64Array.from(requirements, ({ recharge = 0 }) => recharge);
    this.journal = engine.arrays.journal(requirements.length);
    this.used = this.journal.float64();
    this.since = this.journal.float64();
    this.lasts = this.journal.float64();
    this.fills = this.journal.float64();
  }

  /**
   * Starts draining the ride-through reserve of `requirement`, which would last for `lasts` seconds if it
   * were full. Returns how long the reserve lasts from its actual level, in seconds.
   */
  begin(requirement: number, lasts: number): number {
    const { now } = this.engine.queue;
    this.journal.changing(requirement);
    const fills = this.fills[requirement];
    const regained = fills > 0 ? (now - this.since[requirement]) / fills : 1;
    const used = Math.max(0, this.used[requirement] - regained);
    this.used[requirement] = used;
    this.since[requirement] = now;
    this.lasts[requirement] = lasts;
    return used < 1 ? (1 - used) * lasts : 0;
  }

  /**
   * Starts refilling the reserve of `requirement`, which is met again. `isEmpty` is true if the reserve had
   * run out.
   */
  end(requirement: number, isEmpty: boolean): void {
    const { now } = this.engine.queue;
    this.journal.changing(requirement);
    const lasts = this.lasts[requirement];
    if (isEmpty) this.used[requirement] = 1;
    else this.used[requirement] += (now - this.since[requirement]) / lasts;
    this.since[requirement] = now;
    // An infinite ride-through time, as when a generator took over, says nothing about the battery's refill
    // time, so keep the previous value.
    if (lasts < Number.POSITIVE_INFINITY) this.fills[requirement] = this.recharge[requirement] * lasts;
  }
}
