/**
 * Tracks a split brain, in which a second member (the rival) accepts writes at the same time as the primary.
 * A split brain is possible only without fencing. The rival's writes are discarded when the rival stops or
 * reconnects to the primary.
 */
import { NONE } from "../../../kernel/none.ts";
import type { ServiceData } from "../../../model/service-data.ts";
import type { MechanismContext } from "../context.ts";
import type { ServiceDataCopyTracker } from "./copies.ts";
import type { LostWritesAnnouncer } from "./losses.ts";
import { type PrimaryRoleTimers, SPLIT_BRAIN_TIMER } from "./role-timers.ts";

export class SplitBrain {
  private readonly context: MechanismContext;
  private readonly data: ServiceData;
  private readonly copies: ServiceDataCopyTracker;
  private readonly timers: PrimaryRoleTimers;
  private readonly losses: LostWritesAnnouncer;
  /**
   * The member that acts as a second primary, or -1. It is a one-element array so that snapshots include it.
   */
  private readonly member: Int32Array;
  /**
   * The time, in seconds, since which the second primary has accepted writes that the real primary lacks. It
   * is stored in a one-element array.
   */
  private readonly since: Float64Array;

  constructor(
    context: MechanismContext,
    data: ServiceData,
    copies: ServiceDataCopyTracker,
    timers: PrimaryRoleTimers,
    losses: LostWritesAnnouncer,
  ) {
    this.context = context;
    this.data = data;
    this.copies = copies;
    this.timers = timers;
    this.losses = losses;
    this.member = context.engine.arrays.int32(1).fill(NONE);
    this.since = context.engine.arrays.float64(1);
  }

  /** The member that accepts writes beside the primary, or -1. */
  get rival(): number {
    return this.member[0];
  }

  /**
   * Updates the split-brain state while `holder` is the working primary. Discards the writes of the rival
   * (the second primary) if it has reconnected or stopped. Keeps `SPLIT_BRAIN_TIMER` running while a standby
   * that is cut off could promote itself.
   */
  update(holder: number): void {
    const { service, failover } = this.data;
    if (failover.isFenced) return;
    if (this.rival !== NONE && !this.runsApartFrom(holder, this.rival)) {
      this.member[0] = NONE;
      this.losses.announce(service, this.context.engine.queue.now - this.since[0], "split-brain");
    }
    this.timers.runWhile(
      SPLIT_BRAIN_TIMER,
      this.rival === NONE && this.challengerOf(holder) !== NONE,
      failover.takes,
    );
  }

  /** Starts a split brain: a standby that has timed out waiting for the primary `holder` promotes itself. */
  timedOut(holder: number): void {
    this.begin(this.challengerOf(holder), this.context.engine.queue.now);
  }

  /**
   * Handles the promotion of `next` in place of `former`, which lost the role at the time `since`. Without
   * fencing, a split brain starts if `former` is cut off but still running.
   */
  promoted(next: number, former: number, since: number): void {
    if (next === this.rival) this.member[0] = NONE;
    const isUnfenced = !this.data.failover.isFenced && this.rival === NONE;
    if (isUnfenced && this.copies.isOnlyCutOff(former)) this.begin(former, since);
  }

  /**
   * Returns the standby that would promote itself because it cannot reach the unfenced primary `holder`, or
   * -1.
   */
  private challengerOf(holder: number): number {
    const { copies } = this;
    if (!this.data.failover.isAutomatic) return NONE;
    return copies.freshest(
      (member) => this.runsApartFrom(holder, member) && copies.hasData(member) && copies.hasNeeds(member),
    );
  }

  private runsApartFrom(holder: number, member: number): boolean {
    const { copies } = this;
    if (member === holder) return false;
    return copies.isUp(member) ? !copies.reach(holder, member) : copies.isOnlyCutOff(member);
  }

  private begin(rival: number, since: number): void {
    if (rival === NONE) return;
    this.member[0] = rival;
    this.since[0] = since;
    this.context.events.brainSplit(this.data.service, this.copies.members[rival]);
  }
}
