/**
 * Destroys the instance disks that are on arrays or on a cluster's unnamed shared storage. The shared storage
 * is lost once every array that the cluster's hosts depend on is destroyed. If the hosts depend on no array,
 * the storage is lost when one destructive failure, such as a fire, reaches all of them.
 */
import { NONE } from "../../../kernel/none.ts";
import { clustersOutermostFirst } from "../../../model/structure/nesting.ts";
import type { MechanismContext } from "../context.ts";

export class SharedStorageLoss {
  private readonly context: MechanismContext;
  /** For each cluster, the arrays that its hosts need. */
  private readonly arraysOf: readonly (readonly number[])[];
  /** For each array, 1 from its destruction until it is up again. */
  private readonly isDestroyed: Uint8Array;
  /** For each host, the latest incident that destroyed its disks. */
  private readonly hostLostIn: Int32Array;
  /** For each cluster, the latest incident that destroyed its shared storage. */
  private readonly clusterLostIn: Int32Array;

  constructor(context: MechanismContext) {
    this.context = context;
    const { model, engine } = context;
    this.arraysOf = model.clusters.map(({ hosts }) => {
      const needed = hosts.flatMap((host) =>
        model.hosts[host].requirements.flatMap(({ domains }) => domains),
      );
      return [...new Set(needed)].filter((domain) => model.domains[domain].level === "array");
    });
    this.isDestroyed = engine.arrays.uint8(model.domains.length);
    this.hostLostIn = engine.arrays.int32(model.hosts.length).fill(NONE);
    this.clusterLostIn = engine.arrays.int32(model.clusters.length).fill(NONE);
  }

  disksLost(host: number): void {
    this.hostLostIn[host] = this.context.engine.queue.incident;
  }

  domainReturned(domain: number): void {
    this.isDestroyed[domain] = 0;
  }

  arrayDestroyed(array: number): void {
    const { model, state, events } = this.context;
    this.isDestroyed[array] = 1;
    for (let instance = 0; instance < model.instances.length; instance++) {
      const store = model.stores[state.storeOf(instance)];
      if (store?.kind === "external" && store.domain === array) events.instanceDiskLost(instance);
    }
    this.arraysOf.forEach((arrays, cluster) => {
      if (arrays.includes(array) && arrays.every((each) => this.isDestroyed[each] === 1)) this.lose(cluster);
    });
  }

  /**
   * Destroys a cluster's unnamed shared storage if all of the cluster's hosts have lost their disks in the
   * current incident. This applies only to clusters whose hosts depend on no array.
   */
  destructionSpread(): void {
    const { model, state, engine } = this.context;
    const { incident } = engine.queue;
    for (const cluster of clustersOutermostFirst(model)) {
      const hosts = model.clusters[cluster].hosts.filter((host) => state.hasJoined(host));
      const isReached = hosts.length > 0 && hosts.every((host) => this.hostLostIn[host] === incident);
      if (isReached && this.arraysOf[cluster].length === 0) this.lose(cluster);
    }
  }

  private lose(cluster: number): void {
    const { model, state, engine, events } = this.context;
    if (this.clusterLostIn[cluster] === engine.queue.incident) return;
    this.clusterLostIn[cluster] = engine.queue.incident;
    for (const instance of model.clusters[cluster].instances)
      if (state.groupOf(instance).storage === "shared" && state.storeOf(instance) === NONE)
        events.instanceDiskLost(instance);
  }
}
