/**
 * Tracks quorum members whose disks have stalled. One loop in etcd advances the Raft clock, sends messages
 * and syncs the log (server/etcdserver/raft.go), so a member that is blocked in fsync sends neither
 * heartbeats nor votes, although its host is up.
 */
import type { MechanismContext } from "../context.ts";

/**
 * A callback for a member whose disk has stalled or resumed. `isTimed` is true if a stall of a known length
 * has begun.
 */
export type MemberDiskStallListener = (member: number, isStalled: boolean, isTimed: boolean) => void;

export class QuorumDiskStallTracker {
  private readonly context: MechanismContext;
  private readonly listener: MemberDiskStallListener;
  private readonly endTimer: number;
  /** For each member, the number of causes that currently stall its disk. */
  private readonly causes: Int32Array;
  /** For each member, the time in seconds at which its latest stall of a known length ends. */
  private readonly endsAt: Float64Array;

  constructor(context: MechanismContext, members: number, listener: MemberDiskStallListener) {
    this.context = context;
    this.listener = listener;
    const { timers, arrays } = context.engine;
    this.endTimer = timers.block(members, (member) => this.end(member));
    this.causes = arrays.int32(members);
    this.endsAt = arrays.float64(members).fill(context.engine.start);
  }

  isStalled(member: number): boolean {
    return this.causes[member] > 0;
  }

  /** Stalls the disk of `member` until the matching call to `end`. */
  begin(member: number, isTimed = false): void {
    if (++this.causes[member] === 1) this.listener(member, true, isTimed);
  }

  end(member: number): void {
    if (--this.causes[member] === 0) this.listener(member, false, false);
  }

  /** Stalls the disk of `member` for `seconds`. If such stalls overlap, the later end applies. */
  beginFor(member: number, seconds: number): void {
    const { queue } = this.context.engine;
    const timer = this.endTimer + member;
    const isUnderWay = queue.isPending(timer);
    this.endsAt[member] = Math.max(this.endsAt[member], queue.now + seconds);
    queue.schedule(timer, this.endsAt[member]);
    if (!isUnderWay) this.begin(member, true);
  }
}
