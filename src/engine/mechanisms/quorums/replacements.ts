/**
 * Replaces quorum members that have lost their disks, or that a rebuild has removed. The member's machine
 * must be up, and the group must have a leader when the replacement starts and when it ends, because a
 * membership change is a write. Responders do the work, unless a controller replaces the machine or the
 * member rejoins by itself.
 */
import { sample } from "../../../kernel/distributions.ts";
import type { Model } from "../../../model/model.ts";
import { nestedHostByInstance } from "../../../model/structure/nesting.ts";
import type { MechanismContext } from "../context.ts";
import type { Responders } from "../responders/responders.ts";
import type { QuorumMembers } from "./members.ts";

/** The callbacks through which `QuorumMemberReplacements` queries and changes the quorum groups. */
export interface MemberReplacementCallbacks {
  isLed(group: number): boolean;
  /** Called when the replacement of a member is complete. */
  join(member: number): void;
}

export class QuorumMemberReplacements {
  private readonly context: MechanismContext;
  private readonly members: QuorumMembers;
  private readonly responders: Responders;
  private readonly groups: MemberReplacementCallbacks;
  /**
   * The first of the timers, one per member. A member's timer marks the end of its replacement if
   * `isUnderWay` is 1, and otherwise the arrival of responders.
   */
  private readonly timer: number;
  private readonly stream: Int32Array;
  private readonly isAutomatic: readonly boolean[];
  private readonly isUnderWay: Uint8Array;
  /** For each member, the incident in which it last left its group. */
  private readonly incident: Int32Array;
  /** For each member, the time at which it last left its group, in seconds. */
  private readonly leftAt: Float64Array;

  constructor(
    context: MechanismContext,
    members: QuorumMembers,
    responders: Responders,
    groups: MemberReplacementCallbacks,
  ) {
    this.context = context;
    this.members = members;
    this.responders = responders;
    this.groups = groups;
    const { engine, model } = context;
    const count = members.groupOf.length;
    this.timer = engine.timers.block(count, (member) => this.expired(member));
    this.stream = Int32Array.from(model.quorums, ({ name }) => engine.stream(`${name}|replacement`));
    this.isAutomatic = automaticMembers(model);
    this.isUnderWay = engine.arrays.uint8(count);
    this.incident = engine.arrays.int32(count);
    this.leftAt = engine.arrays.float64(count).fill(engine.start);
    responders.onArrivalsChanged(() => {
      for (let member = 0; member < count; member++) if (this.isUnderWay[member] === 0) this.begin(member);
    });
  }

  /** Records that `member` needs a replacement because of the current incident. */
  request(member: number): void {
    const { incident, now } = this.context.engine.queue;
    this.incident[member] = incident;
    this.leftAt[member] = now;
    this.cancel(member);
    this.begin(member);
  }

  cancel(member: number): void {
    this.context.engine.queue.cancel(this.timer + member);
    this.isUnderWay[member] = 0;
  }

  /**
   * Cancels any replacement of `member` after its machine has gone down or come up. If the machine is up, the
   * replacement starts again from the beginning.
   */
  machineChanged(member: number): void {
    this.cancel(member);
    this.begin(member);
  }

  /** Starts the replacements that were waiting for a leader of `group`. */
  leaderReturned(group: number): void {
    for (const member of this.members.of[group]) if (this.isUnderWay[member] === 0) this.begin(member);
  }

  /**
   * Starts to replace `member`, or to wait for responders. Does nothing unless the member lacks its disk, its
   * machine is up, and its group has a leader.
   */
  private begin(member: number): void {
    const { members } = this;
    const group = members.groupOf[member];
    if (members.hasDisk[member] === 1 || members.up[member] === 0 || !this.groups.isLed(group)) return;
    const { model, engine, events } = this.context;
    const { queue, streams } = engine;
    const current = queue.incident;
    queue.incident = this.incident[member];
    const from = this.isAutomatic[member]
      ? queue.now
      : this.responders.taskFrom(members.clusterOf[group], queue.incident, this.leftAt[member]);
    if (from > queue.now) {
      if (!queue.isPending(this.timer + member))
        events.memberAwaitsResponders(group, members.memberPart[member]);
      queue.schedule(this.timer + member, from);
    } else {
      this.isUnderWay[member] = 1;
      const work = sample(model.quorums[group].replacement, streams, this.stream[group]);
      queue.schedule(this.timer + member, from + work);
    }
    queue.incident = current;
  }

  private expired(member: number): void {
    const group = this.members.groupOf[member];
    const joins = this.isUnderWay[member] === 1 && this.groups.isLed(group);
    this.isUnderWay[member] = 0;
    if (joins) this.groups.join(member);
    else this.begin(member);
  }
}

/**
 * Returns, for each member of each quorum group, whether it is replaced without responders. A Kubernetes
 * machine health check replaces a node that is a VM, but only power-cycles a physical node.
 */
function automaticMembers(model: Model): boolean[] {
  const { quorums, hosts, clusters } = model;
  const nodeIn = nestedHostByInstance(model);
  return quorums.flatMap(({ members, rejoinsItself = false }) =>
    members.map(({ kind, index }) => {
      if (rejoinsItself || kind === "domain") return rejoinsItself;
      const node = hosts[kind === "host" ? index : nodeIn[index]];
      return node?.nestedIn !== undefined && clusters[node.cluster].kubernetes?.healthCheck !== undefined;
    }),
  );
}
