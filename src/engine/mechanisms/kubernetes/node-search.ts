/**
 * The order and extent of kube-scheduler's search for feasible nodes. In a large cluster the search stops
 * once it has found enough of them, and the next search continues from there (`numFeasibleNodesToFind` in
 * pkg/scheduler/schedule_one.go).
 */
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";

const MIN_NODES = 100;
const MIN_PERCENTAGE = 5;

/** Returns the number of feasible nodes that are scored in a cluster of `nodes` nodes. */
export function numberOfNodesToScore(nodes: number): number {
  const percentage = Math.max(MIN_PERCENTAGE, 50 - Math.floor(nodes / 125));
  return Math.min(nodes, Math.max(MIN_NODES, Math.floor((nodes * percentage) / 100)));
}

export class NodeSearchOrder {
  /** The nodes of each cluster in search order, listed twice so that a search never has to wrap around. */
  readonly order: Int32Array;
  private readonly context: MechanismContext;
  /** For each node, its position in the search order of its cluster. */
  private readonly position: Int32Array;
  /** For each cluster, the position at which the next search starts, or -1 before the first search. */
  private readonly next: Int32Array;

  constructor(context: MechanismContext) {
    this.context = context;
    const { model, engine } = context;
    this.order = engine.arrays.int32(2 * model.hosts.length);
    this.position = engine.arrays.int32(model.hosts.length);
    this.next = engine.arrays.int32(model.clusters.length).fill(NONE);
  }

  /** Returns the index in `order` at which the next search in `cluster` starts. */
  start(cluster: number): number {
    const { hosts } = this.context.model.clusters[cluster];
    if (this.next[cluster] === NONE) this.arrange(cluster, hosts);
    return 2 * hosts[0] + this.next[cluster];
  }

  /** Makes the next search in `cluster` start after `node`. */
  continueAfter(cluster: number, node: number): void {
    this.next[cluster] = this.position[node] + 1;
  }

  /**
   * Sets the search order of `cluster`. The order is random in a cluster large enough for searches to stop
   * early, so that a search does not cover only adjacent hosts.
   */
  private arrange(cluster: number, hosts: readonly number[]): void {
    const nodes = hosts.length > MIN_NODES ? hosts.toSorted(this.context.state.ranks.compare) : hosts;
    this.order.set(nodes, 2 * hosts[0]);
    this.order.set(nodes, 2 * hosts[0] + hosts.length);
    nodes.forEach((node, position) => {
      this.position[node] = position;
    });
    this.next[cluster] = 0;
  }
}
