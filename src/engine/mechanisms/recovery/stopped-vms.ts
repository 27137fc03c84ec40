/**
 * Evacuates the stopped VMs of a dead host, as Masakari does (engine/drivers/taskflow/host_failure.py). They
 * occupy capacity on their new hosts. Masakari evacuates the newest VMs first, but a scenario does not give
 * their ages. The model therefore moves stopped VMs first, which is the pessimistic order, because they can
 * take capacity that a running VM needs.
 */
import { NONE } from "../../../kernel/none.ts";
import { hostSizeRefusal } from "../../../model/host-size.ts";
import type { StoppedVm } from "../../../model/hosts.ts";
import { workerHostsOf } from "../../../model/structure/host-roles.ts";
import { HostSearch } from "../../state/capacity-index.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { FailoverHosts } from "../placement/failover-hosts.ts";
import type { ReservedHosts } from "./reserved-hosts.ts";

export class StoppedVmEvacuation implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly failoverHosts: FailoverHosts;
  private readonly reservedHosts: ReservedHosts;
  private readonly search = new HostSearch();
  /** The stopped VMs of all clusters that evacuate them. `hostOf` has their current hosts. */
  private readonly vms: readonly StoppedVm[];
  private readonly hostOf: Int32Array;
  private readonly workers: ReadonlySet<number>;

  constructor(context: MechanismContext, failoverHosts: FailoverHosts, reservedHosts: ReservedHosts) {
    this.context = context;
    this.failoverHosts = failoverHosts;
    this.reservedHosts = reservedHosts;
    const { model, engine } = context;
    const clusters = model.clusters.filter(
      ({ recovery, hosts }) => recovery.evacuatesStopped && hosts.some((host) => model.hosts[host].stopped),
    );
    const placed = clusters
      .flatMap(({ hosts }) => hosts)
      .flatMap((host) => (model.hosts[host].stopped ?? []).map((vm) => ({ vm, host })));
    this.vms = placed.map(({ vm }) => vm);
    this.hostOf = engine.arrays.int32(placed.length);
    this.hostOf.set(placed.map(({ host }) => host));
    this.workers = new Set(clusters.flatMap((cluster) => workerHostsOf(model, cluster)));
  }

  hostDeclaredDead(host: number): void {
    for (let vm = 0; vm < this.vms.length; vm++) {
      const target = this.hostOf[vm] === host ? this.targetFor(this.vms[vm], host) : NONE;
      if (target === NONE) continue;
      this.hostOf[vm] = target;
      this.context.state.moveStoppedVm(this.vms[vm], host, target);
      this.context.events.noted("stopped VM evacuated", host, target);
    }
  }

  /** Returns the host with the most free memory among those that can take `vm`, or -1. */
  private targetFor(vm: StoppedVm, source: number): number {
    const { model, state } = this.context;
    const reserved = this.reservedHosts.targetFor(source);
    const accepts = (host: number): boolean =>
      (reserved === NONE ? this.workers.has(host) && !this.failoverHosts.has(host) : host === reserved) &&
      hostSizeRefusal(model.hosts[host].size, { threads: vm.cpu, memory: vm.memory }) === undefined;
    const hosts = state.freeCapacity.whole[model.hosts[source].cluster];
    return this.search.best(hosts, vm.reservedCpu, vm.reservedMemory, accepts, (_, memory) => memory);
  }
}
