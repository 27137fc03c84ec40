/**
 * Simulates failures that stun an instance, as a VM snapshot does. The guest and everything nested in it
 * pause, and then continue without a restart. As with a migration, a pause counts as downtime only if clients
 * notice it, but any pause can depose a quorum leader. This module also simulates etcd defragmentations. A
 * defragmentation pauses only the clients of the etcd members on one host or instance. It too counts as
 * downtime only if they notice it.
 */
import { isNever, sample } from "../../../kernel/distributions.ts";
import { isNoticeablePause } from "../../../model/effects.ts";
import { isDefragmentation, isStun } from "../../../model/failures.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { InstanceLifecycle } from "../instances.ts";
import type { NestedClusters } from "../nesting.ts";
import type { QuorumGroups } from "../quorums/groups.ts";
import type { Failures } from "./failures.ts";

/**
 * The number of microseconds in a second. A stun length that is computed as the difference of two times is
 * rounded to microseconds, to remove floating-point noise.
 */
const MICROSECONDS = 1e6;

interface StunDependencies {
  readonly failures: Failures;
  readonly instances: InstanceLifecycle;
  readonly nesting: NestedClusters;
  readonly quorums: QuorumGroups;
}

export class InstanceStuns implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly deps: StunDependencies;
  /**
   * Maps each failure process that is a stun or a defragmentation to its index in `streams` and `isCounted`.
   */
  private readonly numberOf: ReadonlyMap<number, number>;
  private readonly streams: Int32Array;
  /** For each stun or defragmentation, 1 while it is in progress and is long enough to count as downtime. */
  private readonly isCounted: Uint8Array;

  constructor(context: MechanismContext, deps: StunDependencies) {
    this.context = context;
    this.deps = deps;
    const { model, engine } = context;
    const processes = model.processes.flatMap((process, index) =>
      isStun(process) || isDefragmentation(process) ? [index] : [],
    );
    this.numberOf = new Map(processes.map((process, stun) => [process, stun]));
    this.streams = Int32Array.from(processes, (process) =>
      engine.stream(`${model.processes[process].name}|stun`),
    );
    this.isCounted = engine.arrays.uint8(processes.length);
  }

  processFailed(process: number): void {
    const { model, state, events } = this.context;
    const instance = model.processes[process].subject;
    const pause = this.fixLength(process);
    if (state.phase[instance] !== INSTANCE_RUNNING) return;
    events.instanceStunned(instance, pause);
    if (isNoticeablePause(pause)) {
      this.isCounted[this.stunOf(process)] = 1;
      this.stunChanged(instance, true);
    } else this.deps.nesting.instancePausedBriefly(instance, pause);
  }

  processRepaired(process: number): void {
    const stun = this.stunOf(process);
    if (this.isCounted[stun] === 0) return;
    this.isCounted[stun] = 0;
    this.stunChanged(this.context.model.processes[process].subject, false);
  }

  defragmentationBegan(process: number): void {
    const { model, parts, events } = this.context;
    const part = parts.ownerOf(model.processes[process]);
    const length = this.fixLength(process);
    events.defragmentationBegan(part, length);
    if (!isNoticeablePause(length)) return;
    this.isCounted[this.stunOf(process)] = 1;
    this.deps.quorums.defragmentationChanged(part, true);
  }

  defragmentationEnded(process: number): void {
    const { model, parts } = this.context;
    const stun = this.stunOf(process);
    if (this.isCounted[stun] === 0) return;
    this.isCounted[stun] = 0;
    this.deps.quorums.defragmentationChanged(parts.ownerOf(model.processes[process]), false);
  }

  private stunChanged(instance: number, isStunned: boolean): void {
    const { state } = this.context;
    state.conditionJournal.changing(instance);
    state.stuns[instance] += isStunned ? 1 : -1;
    this.deps.instances.faultChanged(instance, isStunned);
  }

  /**
   * Returns the length of the stun that is beginning, in seconds. Unless a common cause or importance
   * sampling has already chosen the length, it is drawn here and preset as the failure's repair time.
   */
  private fixLength(process: number): number {
    const { model, engine } = this.context;
    const { presetDuration } = this.deps.failures.repairs;
    const { repair } = model.processes[process];
    if (!Number.isNaN(presetDuration.of(process))) return presetDuration.of(process);
    if (isNever(repair))
      return (
        Math.round((this.deps.failures.fixedEndOf(process) - engine.queue.now) * MICROSECONDS) / MICROSECONDS
      );
    const length = sample(repair, engine.streams, this.streams[this.stunOf(process)]);
    presetDuration.set(process, length);
    return length;
  }

  private stunOf(process: number): number {
    const stun = this.numberOf.get(process);
    if (stun === undefined) throw new Error("the failure mode is not a stun");
    return stun;
  }
}
