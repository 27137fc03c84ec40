/**
 * Nested clusters, whose hosts are instances of an outer cluster, to any depth. A nested host is down while
 * its instance is not running, and cut off while the instance is unreachable, hung or paused. In all other
 * respects it is an ordinary host, so the inner cluster has its own failure detection, restarts, storage and
 * rules.
 */
import { NONE } from "../../kernel/none.ts";
import { nestedHostByInstance } from "../../model/structure/nesting.ts";
import { INSTANCE_RUNNING } from "../state/phases.ts";
import type { Mechanism, MechanismContext } from "./context.ts";
import type { QuorumGroups } from "./quorums/groups.ts";

/**
 * A nested host is a host that runs as a VM in another cluster. This constant and the next two describe how
 * that VM's state affects the nested host. `NO_EFFECT` means that the host is neither cut off nor down
 * because of its VM.
 */
const NO_EFFECT = 0;
const CUT_OFF = 1;
const DOWN = 2;
const EFFECTS = ["cut-off", "cut-off", "down"] as const;

export class NestedClusters implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly quorums: QuorumGroups;
  /**
   * For each instance, the index of the host that it acts as in a nested cluster (such as a VM that is a
   * Kubernetes node), or -1.
   */
  private readonly innerHost: Int32Array;
  /**
   * For each nested host, the effect (none, cut off or down) that the state of its backing VM currently has
   * on it.
   */
  private readonly effect: Uint8Array;
  /** For each nested host, 1 from the destruction of its backing VM until that VM is available again. */
  private readonly isDestroyed: Uint8Array;

  constructor(context: MechanismContext, quorums: QuorumGroups) {
    this.context = context;
    this.quorums = quorums;
    this.innerHost = nestedHostByInstance(context.model);
    this.effect = context.engine.arrays.uint8(context.model.hosts.length);
    this.isDestroyed = context.engine.arrays.uint8(context.model.hosts.length);
  }

  /** Returns the nested host that `instance` backs, or -1 if there is none. */
  hostIn(instance: number): number {
    return this.innerHost[instance];
  }

  /**
   * Passes a change in the availability of a running instance on to the nested host that it backs, such as a
   * Kubernetes node. Does nothing if the instance is not running, because `instanceChanged` is then called
   * later.
   */
  availabilityChanged(instance: number): void {
    if (this.context.state.phase[instance] === INSTANCE_RUNNING) this.instanceChanged(instance);
  }

  /** Applies the current state of `instance` to the nested host that it backs, if any. */
  instanceChanged(instance: number): void {
    const host = this.innerHost[instance];
    if (host === NONE) return;
    const { state, events } = this.context;
    const { phase, available } = state;
    if (available[instance] === 1) this.isDestroyed[host] = 0;
    const whileRunning = available[instance] === 1 ? NO_EFFECT : CUT_OFF;
    const effect = phase[instance] === INSTANCE_RUNNING && this.isDestroyed[host] === 0 ? whileRunning : DOWN;
    const before = this.effect[host];
    if (effect === before) return;
    this.effect[host] = effect;
    // Begin the new effect before ending the old one, so that the host never appears healthy in between.
    if (effect !== NO_EFFECT) events.outerInstanceFailed(host, EFFECTS[effect]);
    if (before !== NO_EFFECT) events.outerInstanceRecovered(host, EFFECTS[before]);
  }

  /**
   * Takes down the nested host that the failed `instance` backs, so that nothing on that host resumes later.
   */
  instanceDestroyed(instance: number): void {
    if (this.innerHost[instance] === NONE) return;
    this.isDestroyed[this.innerHost[instance]] = 1;
    this.instanceChanged(instance);
  }

  /**
   * Reports a pause of `pause` seconds, too short to count as downtime, to the quorum groups that contain
   * `instance` or any host or instance nested in it.
   */
  instancePausedBriefly(instance: number, pause: number): void {
    if (pause === 0) return;
    const { state, parts } = this.context;
    this.quorums.memberPausedBriefly(parts.firstInstance + instance, pause);
    const host = this.innerHost[instance];
    if (host === NONE) return;
    // The quorums take a component index, which for a host equals the host index.
    this.quorums.memberPausedBriefly(host, pause);
    for (let inner = state.firstOn[host]; inner >= 0; inner = state.nextOn[inner]) {
      this.instancePausedBriefly(inner, pause);
    }
  }

  /**
   * Stalls the disks of all quorum members on `host` for `pause` seconds. These include the host itself, its
   * instances, and any hosts and instances nested in them.
   */
  hostDiskStalled(host: number, pause: number): void {
    const { state } = this.context;
    this.quorums.diskStalled(host, pause);
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance]) {
      this.instanceDiskStalled(instance, pause);
    }
  }

  /**
   * Stalls the disks of all quorum members in `instance` for `pause` seconds. These include the instance
   * itself and any hosts and instances nested in it.
   */
  instanceDiskStalled(instance: number, pause: number): void {
    this.quorums.diskStalled(this.context.parts.firstInstance + instance, pause);
    if (this.innerHost[instance] !== NONE) this.hostDiskStalled(this.innerHost[instance], pause);
  }

  /**
   * Reports an imminent graceful shutdown to the quorum groups that contain `instance` or any host or
   * instance nested in it.
   */
  instanceStopping(instance: number): void {
    const { state, parts } = this.context;
    this.quorums.memberStopping(parts.firstInstance + instance);
    const host = this.innerHost[instance];
    if (host === NONE) return;
    this.quorums.memberStopping(host);
    for (let inner = state.firstOn[host]; inner >= 0; inner = state.nextOn[inner]) {
      this.instanceStopping(inner);
    }
  }
}
