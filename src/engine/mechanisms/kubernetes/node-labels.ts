/**
 * The topology labels of nodes. A node that is a VM is labeled with the place where its VM runs when the node
 * registers, and keeps that label when DRS or HA moves the VM. Only the hypervisor label follows the VM.
 */
import { NONE } from "../../../kernel/none.ts";
import type { TopologyLabel } from "../../../model/kubernetes.ts";
import type { MechanismContext } from "../context.ts";

export class NodeLabels {
  private readonly context: MechanismContext;
  /**
   * The topology domain of each node, indexed by cluster, then by topology, then by the node's position in
   * the cluster.
   */
  private readonly places: readonly (readonly Int32Array[])[];

  constructor(context: MechanismContext) {
    this.context = context;
    this.places = context.model.clusters.map(({ nodes, hosts }) =>
      (nodes?.topologies ?? []).map(() => context.engine.arrays.int32(hosts.length).fill(NONE)),
    );
  }

  /** Labels `node` according to where it runs now. */
  register(node: number): void {
    const { model, state } = this.context;
    const { cluster } = model.hosts[node];
    model.clusters[cluster].nodes?.topologies.forEach((topology, index) => {
      this.places[cluster][index][state.positionOf(node)] = this.locate(topology, node);
    });
  }

  /**
   * Updates the node labels of `cluster` that track where a node's VM currently runs, such as the hypervisor
   * label.
   */
  refresh(cluster: number): void {
    const { hosts, nodes } = this.context.model.clusters[cluster];
    nodes?.topologies.forEach((topology, index) => {
      if (!topology.followsVm) return;
      const places = this.places[cluster][index];
      for (let i = 0; i < hosts.length; i++) places[i] = this.locate(topology, hosts[i]);
    });
  }

  /** Returns the topology domain of each node of `cluster`, by position, or -1 for a node without a label. */
  of(cluster: number, topology: number): Int32Array {
    return this.places[cluster][topology];
  }

  /** Returns the zone of `node`, or -1 if it has no zone label. */
  zoneOf(node: number): number {
    const { model, state } = this.context;
    const { cluster } = model.hosts[node];
    const zone = model.clusters[cluster].nodes?.zone ?? NONE;
    return zone === NONE ? NONE : this.places[cluster][zone][state.positionOf(node)];
  }

  private locate({ placeOfHost }: TopologyLabel, node: number): number {
    const { model, state } = this.context;
    let host = node;
    while (host !== NONE && placeOfHost[host] === NONE) {
      const { nestedIn } = model.hosts[host];
      host = nestedIn === undefined ? NONE : state.hostOf[nestedIn];
    }
    return host === NONE ? NONE : placeOfHost[host];
  }
}
