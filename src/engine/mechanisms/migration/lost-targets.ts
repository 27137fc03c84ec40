/**
 * Keeps a drain from migrating a KubeVirt VM while the target pod of the VM's failed migration is stuck on a
 * lost node (watch/drain/evacuation/evacuation.go). The block ends once the node returns, or once fencing or
 * responders have removed the node's pods.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { SortedListSet } from "../../../kernel/short-lists.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { Responders } from "../responders/responders.ts";

export class StuckMigrationTargetTracker implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly responders: Responders;
  private readonly timer: number;
  private readonly streams: Int32Array;
  /**
   * For each instance, the lost host on which the target pod of the instance's failed migration is stuck, or
   * -1.
   */
  private readonly targetOf: Int32Array;
  /**
   * For each host, the instances that are blocked because the target pod of their failed migration is stuck
   * on it.
   */
  private readonly blocked: SortedListSet;

  constructor(context: MechanismContext, responders: Responders) {
    this.context = context;
    this.responders = responders;
    const { model, engine } = context;
    const isUsed = model.clusters.some(({ migration }) => migration.awaitsTargetPod);
    const [hosts, instances] = isUsed ? [model.hosts, model.instances] : [[], []];
    this.timer = engine.timers.block(hosts.length, (host) => this.removePods(host));
    this.streams = Int32Array.from(hosts, ({ name }) => engine.stream(`${name}|pod removal`));
    this.targetOf = engine.arrays.int32(instances.length).fill(NONE);
    this.blocked = new SortedListSet(engine.arrays, hosts.length, instances.length);
  }

  blocks(instance: number): boolean {
    return this.targetOf.length > 0 && this.targetOf[instance] !== NONE;
  }

  /**
   * Handles the failure of a started migration to `target`. If `target` is disconnected and the platform
   * waits for target pods to be removed, `instance` becomes blocked.
   */
  migrationFailed(instance: number, target: number): void {
    const { model, state } = this.context;
    if (!model.clusters[model.hosts[target].cluster].migration.awaitsTargetPod) return;
    if (state.isConnected(target) || this.blocks(instance)) return;
    this.targetOf[instance] = target;
    this.blocked.add(target, instance);
  }

  /**
   * Clears the block on a VM that has stopped. When it restarts, it is a new VirtualMachineInstance, whose
   * migrations no old pod can block.
   */
  instanceLost(instance: number): void {
    if (!this.blocks(instance)) return;
    this.blocked.remove(this.targetOf[instance], instance);
    this.targetOf[instance] = NONE;
  }

  hostReturned(host: number): void {
    if (this.hasPods(host) && this.context.state.isConnected(host)) this.removePods(host);
  }

  /**
   * Removes the pods on `host`, which has been declared dead, if the cluster's recovery is automatic. If
   * recovery is manual, leaves their removal to responders.
   */
  hostGivenUp(host: number): void {
    if (!this.hasPods(host)) return;
    const { model } = this.context;
    const { by } = model.clusters[model.hosts[host].cluster].recovery;
    if (by === "automatic") this.removePods(host);
    else if (by === "operator") this.hostLeftToResponders(host);
  }

  hostLeftToResponders(host: number): void {
    if (!this.hasPods(host)) return;
    const { model, engine } = this.context;
    const { cluster } = model.hosts[host];
    const { podRemoval } = model.clusters[cluster].recovery;
    const removal = podRemoval ? sample(podRemoval, engine.streams, this.streams[host]) : 0;
    const arrival = this.responders.taskFrom(cluster, engine.queue.incident, engine.queue.now);
    engine.queue.schedule(this.timer + host, arrival + removal);
  }

  private hasPods(host: number): boolean {
    return this.targetOf.length > 0 && this.blocked.count(host) > 0;
  }

  private removePods(host: number): void {
    this.context.engine.queue.cancel(this.timer + host);
    for (const instance of this.blocked.toArray(host)) {
      this.instanceLost(instance);
      this.context.events.targetPodRemoved(instance);
    }
  }
}
