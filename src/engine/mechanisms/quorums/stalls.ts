/**
 * Tracks quorum members whose disks have stalled. One loop in etcd advances the Raft clock, sends messages
 * and syncs the log (server/etcdserver/raft.go), so a member that is blocked in fsync sends neither
 * heartbeats nor votes, although its host is up.
 *
 * In a stacked topology, each API server uses only its local member (Kubernetes documentation, "Options for
 * Highly Available Topology"). One of n stalled members then blocks 1/n of the requests. A service is either
 * up or down, so such a stall is an outage with probability 1/n, which gives the same expected downtime.
 */
import type { Context } from "../context.ts";

/**
 * The longest time, in seconds, for which clients stay with the API server of a stalled member. It is the
 * default --leader-elect-lease-duration of Kubernetes controllers; other clients are assumed to be as quick.
 */
const CLIENT_FAILOVER = 15;

/** The callbacks through which `MemberStalls` reports to the quorum groups. Each takes a member's index. */
export interface StallListener {
  /** Called when the disk of a member has stalled or resumed. */
  stallChanged(member: number, isStalled: boolean): void;
  /** Called when the clients of a member that is still stalled have moved to other members. */
  clientsMoved(member: number): void;
}

export class MemberStalls {
  private readonly context: Context;
  private readonly listener: StallListener;
  private readonly endTimer: number;
  private readonly failoverTimer: number;
  /** For each member, the number of causes that currently stall its disk. */
  private readonly causes: Int32Array;
  /** For each member, the time in seconds at which its latest stall of a known length ends. */
  private readonly endsAt: Float64Array;

  constructor(context: Context, members: number, listener: StallListener) {
    this.context = context;
    this.listener = listener;
    const { timers, arrays } = context.engine;
    this.endTimer = timers.block(members, (member) => this.end(member));
    this.failoverTimer = timers.block(members, (member) => listener.clientsMoved(member));
    this.causes = arrays.int32(members);
    this.endsAt = arrays.float64(members);
  }

  isStalled(member: number): boolean {
    return this.causes[member] > 0;
  }

  /** Stalls the disk of `member` until the matching call to `end`. */
  begin(member: number): void {
    if (++this.causes[member] === 1) this.listener.stallChanged(member, true);
  }

  end(member: number): void {
    if (--this.causes[member] > 0) return;
    this.context.engine.queue.cancel(this.failoverTimer + member);
    this.listener.stallChanged(member, false);
  }

  /** Stalls the disk of `member` for `seconds`. If such stalls overlap, the later end applies. */
  beginFor(member: number, seconds: number): void {
    const { queue } = this.context.engine;
    const timer = this.endTimer + member;
    const isUnderWay = queue.isPending(timer);
    this.endsAt[member] = Math.max(this.endsAt[member], queue.now + seconds);
    queue.schedule(timer, this.endsAt[member]);
    if (!isUnderWay) this.begin(member);
  }

  /** Makes the clients wait for the stalled `member` until it resumes or they fail over. */
  blockClients(member: number): void {
    const { queue } = this.context.engine;
    queue.schedule(this.failoverTimer + member, queue.now + CLIENT_FAILOVER);
  }

  blocksClients(member: number): boolean {
    return this.causes[member] > 0 && this.context.engine.queue.isPending(this.failoverTimer + member);
  }
}
