/**
 * Tracks the clients of silent quorum members, which are running but answer no requests. Each of the n
 * responsive members receives 1/n of the requests. A service cannot be partly down, so the model follows one
 * random client and counts the service as down while that client's member is silent. This gives the same
 * expected downtime as following all clients.
 */
import { NONE } from "../../../kernel/none.ts";
import { UNNOTICED_PAUSE_MAX } from "../../../model/effects.ts";
import type { MechanismContext } from "../context.ts";
import type { QuorumMembers } from "./members.ts";

/**
 * The values of `SilentMemberClientTracker.status`. `NOT_BLOCKING` means that no client waits for the member.
 */
const NOT_BLOCKING = 0;
/** The status of a member that hangs, but not yet for long enough to fail a request. */
const HANGING = 1;
const BLOCKING = 2;

/**
 * The callbacks through which `SilentMemberClientTracker` queries and notifies the quorum groups. Each takes
 * the index of a member.
 */
export interface QuorumClientCallbacks {
  canVote(member: number): boolean;
  /** Returns whether the member is still running, and is paused or waiting for its disk. */
  isSilent(member: number): boolean;
  /** Called when a timer expires, because `member` may then have started or stopped blocking its clients. */
  blockingChanged(member: number): void;
}

export class SilentMemberClientTracker {
  /** For each member, the incident in which it last became silent. */
  readonly incident: Int32Array;
  private readonly context: MechanismContext;
  private readonly members: QuorumMembers;
  private readonly listener: QuorumClientCallbacks;
  /** The first of the timers, one per member, that end the status `HANGING` or `BLOCKING`. */
  private readonly timer: number;
  private readonly stream: Int32Array;
  private readonly status: Uint8Array;
  /** For each member, the number of defragmentations in progress. */
  private readonly defragmentations: Int32Array;

  constructor(context: MechanismContext, members: QuorumMembers, listener: QuorumClientCallbacks) {
    this.context = context;
    this.members = members;
    this.listener = listener;
    const { model, engine } = context;
    const count = members.groupOf.length;
    this.timer = engine.timers.block(count, (member) => this.expired(member));
    this.stream = Int32Array.from(model.quorums, ({ name }) => engine.stream(`${name}|clients`));
    this.incident = engine.arrays.int32(count);
    this.status = engine.arrays.uint8(count);
    this.defragmentations = engine.arrays.int32(count);
  }

  /** Returns the unresponsive member of `group` that is blocking the simulated client, or -1. */
  blockerOf(group: number): number {
    for (const member of this.members.of[group]) if (this.status[member] === BLOCKING) return member;
    return NONE;
  }

  /** Handles the start of a pause of `member` that is known to be long enough to fail requests. */
  paused(member: number): void {
    if (!this.becomesSilent(member)) return;
    if (this.drawClient(member)) this.scheduleFailover(member);
  }

  /**
   * Handles the start of a hang of unknown length. Requests fail only once the hang has lasted
   * `UNNOTICED_PAUSE_MAX` seconds.
   */
  hangs(member: number): void {
    if (!this.becomesSilent(member)) return;
    const { queue } = this.context.engine;
    this.status[member] = HANGING;
    queue.schedule(this.timer + member, queue.now + UNNOTICED_PAUSE_MAX);
  }

  /** Releases the clients of `member`, which can vote again. */
  resumed(member: number): void {
    if (this.defragmentations[member] > 0) return;
    this.status[member] = NOT_BLOCKING;
    this.context.engine.queue.cancel(this.timer + member);
  }

  /**
   * Blocks the clients of `member` while it defragments. The member keeps its connections open, so the
   * clients do not fail over.
   */
  defragmentationBegan(member: number): void {
    if (this.listener.canVote(member) && this.becomesSilent(member)) this.drawClient(member);
    this.defragmentations[member]++;
  }

  defragmentationEnded(member: number): void {
    this.defragmentations[member]--;
    if (this.listener.canVote(member)) this.resumed(member);
    else if (this.status[member] === BLOCKING) this.scheduleFailover(member);
  }

  /**
   * Records the current incident as the cause of the silence of `member`, and returns true. Returns false
   * without recording if the group has no client failover time or the member is already defragmenting.
   */
  private becomesSilent(member: number): boolean {
    if (this.failoverOf(member) === 0 || this.defragmentations[member] > 0) return false;
    this.incident[member] = this.context.engine.queue.incident;
    return true;
  }

  /**
   * Decides at random whether the simulated client is connected to `member`. If so, marks the member as
   * `BLOCKING` and returns true. The client cannot be connected to a member that was already known to be
   * unresponsive.
   */
  private drawClient(member: number): boolean {
    const group = this.members.groupOf[member];
    let candidates = 1;
    for (const other of this.members.of[group]) {
      if (other === member) continue;
      if (this.status[other] === BLOCKING) return false;
      const answers = this.listener.canVote(other) && this.defragmentations[other] === 0;
      if (answers || this.status[other] === HANGING) candidates++;
    }
    if (this.context.engine.streams.uniform(this.stream[group]) * candidates >= 1) return false;
    this.status[member] = BLOCKING;
    return true;
  }

  private expired(member: number): void {
    const isNoticed = this.status[member] === HANGING && this.listener.isSilent(member);
    this.status[member] = NOT_BLOCKING;
    if (isNoticed && this.drawClient(member)) this.scheduleFailover(member);
    this.listener.blockingChanged(member);
  }

  private scheduleFailover(member: number): void {
    const { queue } = this.context.engine;
    queue.schedule(this.timer + member, queue.now + this.failoverOf(member));
  }

  private failoverOf(member: number): number {
    return this.context.model.quorums[this.members.groupOf[member]].clientFailover ?? 0;
  }
}
