/**
 * Keeps a volume that is a disk of a node's VM attached while the VM's hypervisor is down, cut off or without
 * its agent. The platform then refuses the detach, whatever Kubernetes does with the node.
 */
import { BitSet } from "../../../kernel/bit-set.ts";
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";

export class HeldDisks {
  private readonly context: MechanismContext;
  /** For each instance, the host on which it was last lost, or -1 once it is deleted. */
  private readonly lostOn: Int32Array;
  /** The replicas whose volume waits. */
  private readonly held: BitSet;
  private readonly nodeOf: Int32Array;
  private readonly retry: (replica: number) => void;

  /** `nodeOf` holds the node of each replica's volume. `retry` is called when a volume has become free. */
  constructor(context: MechanismContext, nodeOf: Int32Array, retry: (replica: number) => void) {
    const { model, engine } = context;
    this.context = context;
    this.nodeOf = nodeOf;
    this.retry = retry;
    const isUsed = model.groups.some(({ workload }) => workload?.diskRelease);
    const vms = model.hosts.reduce((most, { nestedIn = NONE }) => Math.max(most, nestedIn + 1), 0);
    this.lostOn = engine.arrays.int32(isUsed ? vms : 0).fill(NONE);
    this.held = new BitSet(isUsed ? model.instances.length : 0, (length) => engine.arrays.int32(length));
  }

  /** Returns the hypervisor that keeps the volume of `replica` attached now, or -1. */
  hypervisorHolding(replica: number): number {
    const { model, state } = this.context;
    const release = state.groupOf(replica).workload?.diskRelease;
    const vm = model.hosts[this.nodeOf[replica]].nestedIn;
    if (release === undefined || vm === undefined) return NONE;
    const host = state.hostOf[vm] === NONE && release === "placed" ? this.lostOn[vm] : state.hostOf[vm];
    return host === NONE || (state.isConnected(host) && state.deadAgents[host] === 0) ? NONE : host;
  }

  /** Returns whether the volume of `replica` must stay on its node. If so, it is retried later. */
  hold(replica: number): boolean {
    const host = this.hypervisorHolding(replica);
    if (host === NONE) return false;
    if (!this.held.has(replica)) this.context.events.noted("volume held", replica, host);
    this.held.set(replica, true);
    return true;
  }

  instanceLost(instance: number): void {
    if (instance < this.lostOn.length) this.lostOn[instance] = this.context.state.hostOf[instance];
  }

  vmDeleted(vm: number): void {
    if (vm < this.lostOn.length) this.lostOn[vm] = NONE;
    this.wake();
  }

  /** Retries the volumes that have become free. Call it when a host returns or a VM leaves its host. */
  wake(): void {
    const { held } = this;
    if (held.count === 0) return;
    for (let replica = held.next(0); replica !== NONE; replica = held.next(replica + 1)) {
      if (this.hypervisorHolding(replica) !== NONE) continue;
      held.set(replica, false);
      this.retry(replica);
    }
  }
}
