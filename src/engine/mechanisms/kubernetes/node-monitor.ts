/**
 * The mechanisms of a Kubernetes control plane that are needed both by clusters that run pods and by clusters
 * that run KubeVirt VMs.
 */
import type { Context, Mechanism } from "../context.ts";
import { ControlPlanes } from "./controller-timers.ts";
import { NodeController } from "./node-controller.ts";
import { NodeLabels } from "./node-labels.ts";

/** Groups the node controller, the node labels and the control plane timers of all Kubernetes clusters. */
export class NodeControlMechanisms implements Mechanism {
  readonly hasUnfinishedWork = false;
  readonly planes: ControlPlanes;
  readonly labels: NodeLabels;
  readonly nodes: NodeController;

  /** `isWatching` tells whether a cluster's controllers hold their leader lease. */
  constructor(context: Context, isWatching: (cluster: number) => boolean) {
    this.planes = new ControlPlanes(context, isWatching);
    this.labels = new NodeLabels(context);
    this.nodes = new NodeController(context, this.planes, this.labels);
  }
}
