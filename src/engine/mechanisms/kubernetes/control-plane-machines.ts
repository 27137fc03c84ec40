/**
 * The conditions under which Cluster API's KubeadmControlPlane replaces a control plane machine
 * (kubeadmcontrolplane/remediation.go). A node counts as a control plane machine if its cluster's management
 * plane depends on it.
 */
import { NONE } from "../../../kernel/none.ts";
import type { MachineReplacementObstacle } from "../../../model/kubernetes.ts";
import type { Model } from "../../../model/model.ts";
import type { ComponentRef } from "../../../model/services.ts";
import { nestedHostByInstance } from "../../../model/structure/nesting.ts";
import { majoritySize, transitiveDependencies } from "../../../model/structure/terms.ts";
import type { MechanismContext } from "../context.ts";
import type { QuorumGroups } from "../quorums/groups.ts";
import type { NodeController } from "./node-controller.ts";

/** A member of etcd, with the node that it runs on, or -1 if it runs outside the cluster. */
interface EtcdMember {
  readonly part: number;
  readonly node: number;
}

interface ControlPlane {
  readonly machines: readonly number[];
  readonly quorums: readonly { readonly index: number; readonly members: readonly EtcdMember[] }[];
}

export class ControlPlaneReplacementRules {
  private readonly context: MechanismContext;
  private readonly quorums: Pick<QuorumGroups, "hasVoteOf">;
  private readonly nodes: NodeController;
  /**
   * The control plane of each cluster. Its list of machines is empty if the cluster has no
   * MachineHealthCheck.
   */
  private readonly planes: readonly ControlPlane[];

  constructor(context: MechanismContext, quorums: Pick<QuorumGroups, "hasVoteOf">, nodes: NodeController) {
    this.context = context;
    this.quorums = quorums;
    this.nodes = nodes;
    const nodeIn = nestedHostByInstance(context.model);
    this.planes = context.model.clusters.map((_, cluster) => controlPlaneOf(context, cluster, nodeIn));
  }

  /**
   * Returns what prevents the deletion of the control plane machine `node` now. Returns undefined if nothing
   * does, or if `node` is a worker.
   */
  obstacleTo(
    node: number,
    isBeingReplaced: (node: number) => boolean,
  ): MachineReplacementObstacle | undefined {
    const { machines, quorums } = this.planes[this.context.model.hosts[node].cluster];
    if (!machines.includes(node)) return undefined;
    if (machines.length < 2) return "second machine";
    if (machines.some((other) => other !== node && isBeingReplaced(other))) return "other machine";
    const keepsQuorum = quorums.every(({ index, members }) => {
      const others = members.filter((member) => member.node !== node);
      const healthy = others.filter((member) => this.isHealthy(index, member));
      return others.length === members.length || healthy.length >= majoritySize(members.length);
    });
    return keepsQuorum ? undefined : "quorum";
  }

  /**
   * Returns whether Cluster API considers an etcd member healthy. Cluster API reaches the member through the
   * node's kubelet, so a member on a NotReady node is unhealthy.
   */
  private isHealthy(quorum: number, { part, node }: EtcdMember): boolean {
    return this.quorums.hasVoteOf(quorum, part) && (node === NONE || this.nodes.isNotReady[node] === 0);
  }
}

function controlPlaneOf(
  { model, parts }: MechanismContext,
  cluster: number,
  nodeIn: Int32Array,
): ControlPlane {
  const { management, kubernetes } = model.clusters[cluster];
  if (management === NONE || kubernetes?.healthCheck === undefined) return { machines: [], quorums: [] };
  const nodeOf = (part: ComponentRef): number => {
    const node = machineOf(model, part, nodeIn);
    return node !== NONE && model.hosts[node].cluster === cluster ? node : NONE;
  };
  const needed = transitiveDependencies(model, { kind: "service", index: management });
  return {
    machines: [...new Set(needed.map(nodeOf))].filter((node) => node !== NONE),
    quorums: needed
      .filter(({ kind }) => kind === "quorum")
      .map(({ index }) => ({
        index,
        members: model.quorums[index].members.map((member) => ({
          part: parts.of(member),
          node: nodeOf(member),
        })),
      })),
  };
}

/**
 * Returns the host that corresponds to a component: a host itself, the nested host that a VM backs, or the
 * node of a static pod. Returns -1 for any other component.
 */
function machineOf({ instances, groups }: Model, { kind, index }: ComponentRef, nodeIn: Int32Array): number {
  if (kind !== "instance") return kind === "host" ? index : NONE;
  const { group, beginsOn } = instances[index];
  const isStatic = groups[group].workload?.isStatic === true && beginsOn?.length === 1;
  return isStatic ? beginsOn[0] : nodeIn[index];
}
