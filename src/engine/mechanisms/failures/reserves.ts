/**
 * What carries on without a domain for a while: a battery, a room that is still cool. Each requirement has one of its own. It
 * empties evenly while it carries and fills evenly while it need not, in so many times as long: what was used up by one loss is
 * missing at the next.
 */

import type { Engine } from "../../../kernel/engine.ts";
import type { Journal } from "../../../kernel/journal.ts";
import type { Requirement } from "../../../model/domains.ts";

export class Reserves {
  private readonly engine: Engine;
  private readonly journal: Journal;
  /** How many times as long it takes to fill as to empty. */
  private readonly recharge: Float64Array;
  /** Share used up when it last began or ceased to carry, and when that was, s. */
  private readonly used: Float64Array;
  private readonly since: Float64Array;
  /** How long a full one would carry this time, s; and from empty to full, s. */
  private readonly lasts: Float64Array;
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

  /** Begins to carry; a full one would do so for `lasts`, s. Returns how long this one does. */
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

  /** Need not carry any more, or `isEmpty` and has not for a while. */
  end(requirement: number, isEmpty: boolean): void {
    const { now } = this.engine.queue;
    this.journal.changing(requirement);
    const lasts = this.lasts[requirement];
    if (isEmpty) this.used[requirement] = 1;
    else this.used[requirement] += (now - this.since[requirement]) / lasts;
    this.since[requirement] = now;
    // What carried for ever this time, such as a generator that took over, says nothing of the battery.
    if (lasts < Number.POSITIVE_INFINITY) this.fills[requirement] = this.recharge[requirement] * lasts;
  }
}
