/** Replaces quorum members that have lost their disks, or that a rebuild has removed. */
import { sample } from "../../../kernel/distributions.ts";
import type { Context } from "../context.ts";
import type { QuorumMembers } from "./members.ts";
import type { QuorumRebuilds } from "./rebuilds.ts";

export class Replacements {
  private readonly context: Context;
  private readonly members: QuorumMembers;
  private readonly timer: number;
  private readonly stream: Int32Array;
  /** For each member, 1 if its replacement is ready but cannot join until the group has a leader. */
  private readonly isDue: Uint8Array;

  constructor(
    context: Context,
    members: QuorumMembers,
    rebuilds: QuorumRebuilds,
    isLed: (group: number) => boolean,
  ) {
    this.context = context;
    this.members = members;
    const { engine, model } = context;
    this.stream = Int32Array.from(model.quorums, ({ name }) => engine.stream(`${name}|replacement`));
    this.isDue = engine.arrays.uint8(members.groupOf.length);
    this.timer = engine.timers.block(members.groupOf.length, (member) => {
      if (rebuilds.isDataLost(members.groupOf[member])) return;
      this.isDue[member] = 1;
      if (isLed(members.groupOf[member])) this.joinIfDue(member);
    });
  }

  schedule(member: number): void {
    const { engine, model } = this.context;
    const group = this.members.groupOf[member];
    const duration = sample(model.quorums[group].replacement, engine.streams, this.stream[group]);
    engine.queue.schedule(this.timer + member, engine.queue.now + duration);
  }

  cancel(member: number): void {
    this.context.engine.queue.cancel(this.timer + member);
    this.isDue[member] = 0;
  }

  /** A removed member rejoins as a replacement, if it stays up for long enough. */
  removedMemberChanged(member: number, up: boolean): void {
    this.cancel(member);
    if (up) this.schedule(member);
  }

  joinIfDue(member: number): void {
    if (this.isDue[member] === 0) return;
    this.isDue[member] = 0;
    this.members.hasDisk[member] = 1;
    this.members.isEnrolled[member] = 1;
    this.context.events.memberReplaced(this.members.groupOf[member], this.members.memberPart[member]);
  }
}
