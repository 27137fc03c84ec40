/**
 * Tracks reserves that bridge an outage, such as a battery or the thermal mass of a room. Each reserve
 * belongs to one `DomainRequirement`: a dependency of a host or failure domain, such as a rack's need for
 * power. A reserve drains linearly during an outage and refills linearly afterward:
 * refill time = recharge * drain time
 * A second outage soon after the first therefore finds the reserve partly empty.
 */

import type { Engine } from "../../../kernel/engine.ts";
import type { UndoJournal } from "../../../kernel/journal.ts";
import type { DomainRequirement } from "../../../model/domains.ts";

export class RideThroughReserves {
  private readonly engine: Engine;
  private readonly journal: UndoJournal;
  /** For each ride-through reserve (such as a battery), its refill time divided by its drain time. */
  private readonly recharge: Float64Array;
  /**
   * For each reserve, the fraction of its capacity that was used up when it last started or stopped draining.
   */
  private readonly used: Float64Array;
  /** For each reserve, the time at which it last started or stopped draining, in seconds. */
  private readonly since: Float64Array;
  /**
   * For each ride-through reserve (such as a battery), how long a full charge would last in the current
   * supply outage, in seconds.
   */
  private readonly lasts: Float64Array;
  /**
   * For each ride-through reserve (such as a battery), the time that it takes to refill from empty, in
   * seconds.
   */
  private readonly fills: Float64Array;

  constructor(engine: Engine, requirements: readonly DomainRequirement[]) {
    this.engine = engine;
    this.recharge = Float64Array.from(requirements, ({ recharge = 0 }) => recharge);
    this.journal = engine.arrays.journal(requirements.length);
    this.used = this.journal.float64();
    this.since = this.journal.float64().fill(engine.start);
    this.lasts = this.journal.float64();
    this.fills = this.journal.float64();
  }

  /**
   * Starts draining the reserve (such as a battery) that bridges the loss of the dependency `requirement`.
   * `lasts` is how long a full reserve would last. Returns how long the remaining charge lasts. Both times
   * are in seconds.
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
   * Starts recharging the reserve of `requirement`, which is met again. `isEmpty` is true if the reserve had
   * run out.
   */
  end(requirement: number, isEmpty: boolean): void {
    const { now } = this.engine.queue;
    this.journal.changing(requirement);
    const lasts = this.lasts[requirement];
    if (isEmpty) this.used[requirement] = 1;
    else this.used[requirement] += (now - this.since[requirement]) / lasts;
    this.since[requirement] = now;
    // The refill time is proportional to `lasts`, the time for which a full reserve could bridge this outage.
    // `lasts` is infinite if the outage could be bridged indefinitely, for example by a generator. The refill
    // time would then be infinite too, so keep the previous refill time.
    if (lasts < Number.POSITIVE_INFINITY) this.fills[requirement] = this.recharge[requirement] * lasts;
  }
}
