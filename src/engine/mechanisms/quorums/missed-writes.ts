/**
 * Tracks how far each quorum member's disk is behind its group. This determines how many writes are lost if
 * the group is rebuilt from that disk.
 */
import type { MechanismContext } from "../context.ts";
import type { QuorumMembers } from "./members.ts";

export class QuorumMemberLagTracker {
  private readonly context: MechanismContext;
  private readonly members: QuorumMembers;
  /**
   * For each member, the time in seconds since which it has received no writes, or Infinity if it is up to
   * date.
   */
  private readonly missingSince: Float64Array;
  /** For each group, the time at which it last lost its leader, in seconds. */
  private readonly lastWrite: Float64Array;

  constructor(context: MechanismContext, members: QuorumMembers) {
    this.context = context;
    this.members = members;
    const { arrays } = context.engine;
    this.missingSince = arrays.float64(members.groupOf.length).fill(Infinity);
    this.lastWrite = arrays.float64(members.of.length).fill(context.engine.start);
  }

  memberLeft(member: number): void {
    this.missingSince[member] = Math.min(this.missingSince[member], this.context.engine.queue.now);
  }

  /**
   * Records that `member` has all the writes of its group. The leader sends the missing writes as soon as the
   * member can vote.
   */
  caughtUp(member: number): void {
    this.missingSince[member] = Infinity;
  }

  writesStopped(group: number): void {
    this.lastWrite[group] = this.context.engine.queue.now;
  }

  /**
   * Returns the seconds of writes that are missing from the most up-to-date disk among the available members
   * of `group`.
   */
  ofSurvivors(group: number): number {
    let latest = 0;
    for (const member of this.members.of[group])
      if (this.members.isSurvivor(member)) latest = Math.max(latest, this.missingSince[member]);
    return Math.max(0, this.lastWrite[group] - latest);
  }
}
