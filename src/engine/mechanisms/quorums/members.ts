/**
 * Tracks the members of all quorum groups: whether each still belongs to its group, is up and has its disk.
 */
import { NONE } from "../../../kernel/none.ts";
import { type PackedLists, packLists } from "../../../model/lists.ts";
import { majoritySize } from "../../../model/structure/terms.ts";
import { HOST_UP, INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";

/**
 * The nonzero values of `QuorumMembers.severed`. They record whether a member that a partition has cut off is
 * itself up or down.
 */
export const CUT_OFF_AND_UP = 1;
export const CUT_OFF_AND_DOWN = 2;

/**
 * The reason that a running member does not respond. A "pause", such as a stun or a live migration's
 * switchover, is known to be long enough to count as downtime. A "hang" lasts until storage returns.
 */
export type UnresponsiveReason = "pause" | "hang";

export class QuorumMembers {
  /**
   * For each quorum member, the index of its quorum group. Members are numbered consecutively across all
   * groups.
   */
  readonly groupOf: Int32Array;
  /**
   * For each quorum group, the index of its first member. Members are numbered consecutively across all
   * groups. A final entry holds the total number of members.
   */
  readonly firstMember: Int32Array;
  /** The members of each group. */
  readonly of: readonly (readonly number[])[];
  /** For each quorum member, the component index of its host or instance. */
  readonly memberPart: Int32Array;
  /** For each component, its quorum member indices, one for each quorum group that it belongs to. */
  readonly membersAt: PackedLists;
  /** For each quorum group, the cluster whose responders repair it. */
  readonly clusterOf: Int32Array;

  /**
   * For each quorum member, 1 while it belongs to its group and counts toward the size of the majority.
   * Rebuilding a group removes the members that are unavailable.
   */
  readonly isEnrolled: Uint8Array;
  /** For each member, 1 while it is available and not cut off by a partition. */
  readonly up: Uint8Array;
  /**
   * For each member, `CUT_OFF_AND_UP` or `CUT_OFF_AND_DOWN` while a partition cuts it off from the side on
   * which its group continues, and otherwise 0.
   */
  readonly severed: Uint8Array;
  /**
   * For each member, 1 while it has its disk. It is 0 from the loss of the disk, or the member's removal from
   * its group, until the member is replaced.
   */
  readonly hasDisk: Uint8Array;
  private readonly context: MechanismContext;

  constructor(context: MechanismContext) {
    this.context = context;
    const { model, engine, state, parts } = context;
    const { quorums } = model;
    this.groupOf = Int32Array.from(quorums.flatMap(({ members }, group) => members.map(() => group)));
    this.memberPart = Int32Array.from(quorums.flatMap(({ members }) => members.map((m) => parts.of(m))));
    this.firstMember = new Int32Array(quorums.length + 1);
    quorums.forEach(({ members }, group) => {
      this.firstMember[group + 1] = this.firstMember[group] + members.length;
    });
    this.of = quorums.map(({ members }, group) => members.map((_, i) => this.firstMember[group] + i));
    const membersAt: number[][] = Array.from({ length: parts.count }, () => []);
    this.memberPart.forEach((part, member) => {
      membersAt[part].push(member);
    });
    this.membersAt = packLists(membersAt);
    this.clusterOf = Int32Array.from(quorums, ({ members }) => {
      const machine = members.find(({ kind }) => kind !== "domain");
      if (machine === undefined) return 0;
      return machine.kind === "host" ? model.hosts[machine.index].cluster : state.clusterOf(machine.index);
    });
    const count = this.groupOf.length;
    this.isEnrolled = engine.arrays.uint8(count).fill(1);
    this.up = engine.arrays.uint8(count);
    this.severed = engine.arrays.uint8(count);
    this.hasDisk = engine.arrays.uint8(count).fill(1);
  }

  isRunning(member: number): boolean {
    return this.up[member] === 1 || this.severed[member] === CUT_OFF_AND_UP;
  }

  /**
   * Returns whether the quorum member `part` could vote again without a host repair. That is the case if its
   * host is up, even if the member is cut off from the network or has yet to start. `part` is an instance or
   * the host itself.
   */
  isRecoverable(part: number): boolean {
    const { state, parts } = this.context;
    const instance = part - parts.firstInstance;
    const host = instance < 0 ? part : state.hostOf[instance];
    return host !== NONE && state.hostPhase[host] === HOST_UP;
  }

  /** Returns the number of members that have their disks, and could vote again without a host repair. */
  recoverableCount(group: number): number {
    let recoverable = 0;
    for (const member of this.of[group])
      if (this.hasDisk[member] === 1 && this.isRecoverable(this.memberPart[member])) recoverable++;
    return recoverable;
  }

  hasAvailableMember(group: number): boolean {
    for (const member of this.of[group]) if (this.up[member] === 1) return true;
    return false;
  }

  /** Returns whether `member` is a survivor: it is available and has its disk. */
  isSurvivor(member: number): boolean {
    return this.up[member] === 1 && this.hasDisk[member] === 1;
  }

  hasSurvivor(group: number): boolean {
    for (const member of this.of[group]) if (this.isSurvivor(member)) return true;
    return false;
  }

  /** Returns whether any member has its disk, is on a working host, and has not failed itself. */
  hasWorkingDisk(group: number): boolean {
    const { state, parts } = this.context;
    return this.of[group].some((member) => {
      const part = this.memberPart[member];
      const instance = part - parts.firstInstance;
      const hasFailed = instance >= 0 && state.faults[instance] > state.stuns[instance];
      return this.hasDisk[member] === 1 && this.isRecoverable(part) && !hasFailed;
    });
  }

  /** Returns whether fewer than a majority of the members of `group` have an intact disk. */
  lacksDisks(group: number): boolean {
    return this.intactDiskCount(group) < this.majority(group);
  }

  /**
   * Returns "pause" or "hang" if the unavailable component `part`, or a VM that it is nested in, is paused or
   * hung. Returns undefined if it has crashed or has lost its network.
   */
  silenceOf(part: number): UnresponsiveReason | undefined {
    const { model, state, parts } = this.context;
    if (part >= parts.firstDomain) return undefined;
    if (part < parts.firstInstance) {
      const { nestedIn } = model.hosts[part];
      if (nestedIn === undefined || state.hostPhase[part] !== HOST_UP) return undefined;
      return this.silenceOf(parts.firstInstance + nestedIn);
    }
    const instance = part - parts.firstInstance;
    if (state.phase[instance] !== INSTANCE_RUNNING) return undefined;
    const host = state.hostOf[instance];
    if (state.isCutOff(host)) return this.silenceOf(host);
    if (state.paused[instance] === 1 || state.stuns[instance] > 0) return "pause";
    return state.hangs[instance] === 1 ? "hang" : undefined;
  }

  /**
   * Returns whether every member of `group` is down or has lost its disk. A member that is only stalled or
   * cut off by a partition counts as up.
   */
  areAllDown(group: number): boolean {
    for (const member of this.of[group])
      if (this.isRunning(member) && this.hasDisk[member] === 1) return false;
    return true;
  }

  intactDiskCount(group: number): number {
    let disks = 0;
    for (const member of this.of[group]) disks += this.hasDisk[member];
    return disks;
  }

  memberCount(group: number): number {
    let members = 0;
    for (const member of this.of[group]) members += this.isEnrolled[member];
    return members;
  }

  majority(group: number): number {
    return majoritySize(this.memberCount(group));
  }

  /** Returns whether `member` still runs and has its disk, even if it is paused, stalled or unreachable. */
  mayResume(member: number): boolean {
    const { state, parts } = this.context;
    const part = this.memberPart[member];
    if (this.hasDisk[member] === 0) return false;
    if (part >= parts.firstDomain) return true;
    return (
      (part < parts.firstInstance || state.phase[part - parts.firstInstance] === INSTANCE_RUNNING) &&
      this.isRecoverable(part)
    );
  }

  areOfOneInstanceGroup(member: number, other: number): boolean {
    const { model, state, parts } = this.context;
    const a = this.memberPart[member] - parts.firstInstance;
    const b = this.memberPart[other] - parts.firstInstance;
    if (Math.min(a, b) < 0 || Math.max(a, b) >= model.instances.length) return false;
    return state.groupOf(a) === state.groupOf(b);
  }

  /**
   * Returns whether a partition has cut off the member at `position` in `group`, and whether that member is
   * running and has its disk.
   */
  voteOf(group: number, position: number): { readonly isSevered: boolean; readonly hasVote: boolean } {
    const member = this.firstMember[group] + position;
    return {
      isSevered: this.severed[member] !== 0,
      hasVote: this.isRunning(member) && this.hasDisk[member] === 1,
    };
  }
}
