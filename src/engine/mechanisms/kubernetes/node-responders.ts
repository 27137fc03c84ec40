/**
 * Manual recovery of a failed node, as the Kubernetes documentation describes it under "Non-graceful node
 * shutdown". Responders are called when a node becomes NotReady. If it still holds pods when they arrive,
 * they power it off and taint it as out of service, which releases its pods and volumes. They remove the
 * taint when the node is back.
 */
import { NONE } from "../../../kernel/none.ts";
import { HOST_UP } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { Responders } from "../responders/responders.ts";
import type { ControllerTimers, ControlPlaneTracker } from "./controller-timers.ts";
import type { NodeController } from "./node-controller.ts";
import type { PodEvictions } from "./pod-evictions.ts";
import { type PodTable, replicaOfPod } from "./pod-table.ts";

interface NodeResponderDeps {
  readonly planes: ControlPlaneTracker;
  readonly pods: PodTable;
  readonly nodes: NodeController;
  readonly evictions: PodEvictions;
  readonly responders: Responders;
}

export class ManualNodeRecovery {
  private readonly context: MechanismContext;
  private readonly deps: NodeResponderDeps;
  private readonly arrivalTimers: ControllerTimers;
  /** For each node, 1 while it has an out-of-service taint that responders added. */
  private readonly isTainted: Uint8Array;

  constructor(context: MechanismContext, deps: NodeResponderDeps) {
    this.context = context;
    this.deps = deps;
    const { model, engine } = context;
    this.arrivalTimers = deps.planes.hostTimers((node) => this.arrived(node));
    this.isTainted = engine.arrays.uint8(model.hosts.length);
    deps.responders.onArrivalsChanged(() => {
      for (let node = 0; node < model.hosts.length; node++)
        if (this.arrivalTimers.isPending(node)) this.nodeNotReady(node);
    });
  }

  nodeNotReady(node: number): void {
    const { model } = this.context;
    const { pods, nodes, responders } = this.deps;
    const pod = pods.onNode.first[node];
    if (pod === NONE || !this.isManual(node)) return;
    const team = responders.teamOfGroup[model.instances[replicaOfPod(pod)].group];
    const incident = nodes.incident[node];
    this.arrivalTimers.schedule(node, responders.workFrom(team, incident, nodes.silentSince[node]), incident);
  }

  nodeReady(node: number): void {
    this.arrivalTimers.cancel(node);
    if (this.isTainted[node] === 0) return;
    this.isTainted[node] = 0;
    this.deps.evictions.setOutOfService(node, false);
  }

  /** Returns whether responders are on their way to `node`. */
  areAwaited(node: number): boolean {
    return this.arrivalTimers.isPending(node);
  }

  private isManual(node: number): boolean {
    const { hosts, clusters } = this.context.model;
    return clusters[hosts[node].cluster].recovery.by === "operator";
  }

  private arrived(node: number): void {
    const { state, events } = this.context;
    const { pods, nodes, evictions } = this.deps;
    if (nodes.isNotReady[node] === 0 || pods.onNode.lengthAt(node) === 0) return;
    this.isTainted[node] = 1;
    evictions.setOutOfService(node, true);
    if (state.hostPhase[node] === HOST_UP) events.hostFenced(node);
  }
}
