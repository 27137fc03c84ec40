/**
 * The mechanisms of a Kubernetes control plane that are needed both by clusters that run pods and by clusters
 * that run KubeVirt VMs.
 */
import type { Mechanism, MechanismContext } from "../context.ts";
import { ControlPlaneTracker } from "./controller-timers.ts";
import { NodeController } from "./node-controller.ts";
import { NodeLabels } from "./node-labels.ts";

/** Groups the node controller, the node labels and the control plane timers of all Kubernetes clusters. */
export class NodeControlMechanisms implements Mechanism {
  readonly hasUnfinishedWork = false;
  readonly planes: ControlPlaneTracker;
  readonly labels: NodeLabels;
  readonly nodes: NodeController;

  /** `isWatching` tells whether a cluster's controllers hold their leader lease. */
  constructor(context: MechanismContext, isWatching: (cluster: number) => boolean) {
    this.planes = new ControlPlaneTracker(context, isWatching);
    this.labels = new NodeLabels(context);
    this.nodes = new NodeController(context, this.planes, this.labels);
  }
}
