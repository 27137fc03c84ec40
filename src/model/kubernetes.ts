/** Kubernetes clusters, whose hosts are nodes and whose instances are the replicas of workloads. */
import type { Distribution } from "../kernel/distributions.ts";
import type { ComponentRef } from "./services.ts";

/** The name of the topology in which every node is a domain of its own. */
export const PER_NODE_TOPOLOGY_NAME = "host";

/** A node label that divides a cluster's nodes into topology domains, such as zones. */
export interface TopologyLabel {
  readonly name: string;
  /**
   * For each host of the model, the index of its topology domain, or -1 if it has none. A virtual node
   * without an entry of its own takes the domain of the host that runs its VM.
   */
  readonly placeOfHost: Int32Array;
  /** The number of topology domains. */
  readonly places: number;
  /** Whether the label follows a node's VM when it moves. Otherwise it is set when the node registers. */
  readonly followsVm: boolean;
}

/** The settings of the node lifecycle controller, which marks failed nodes and limits evictions per zone. */
export interface NodeMonitoring {
  /** The time without a lease renewal after which a node is NotReady, in seconds. */
  readonly gracePeriod: number;
  /** The node labels that the cluster uses. */
  readonly topologies: readonly TopologyLabel[];
  /** The zone label, as an index into `topologies`, or -1 if the nodes have none. */
  readonly zone: number;
}

/** Cluster API's MachineHealthCheck, which replaces the machine of a node that stays NotReady. */
export interface MachineHealthCheck {
  /** The time for which a node must be NotReady before its machine is replaced, in seconds. */
  readonly timeout: number;
  /** No machine is replaced while more than this many are unhealthy. */
  readonly maxUnhealthy: CountOrShare;
  /** The time after which the drain of the old machine is given up, in seconds, or Infinity. */
  readonly drainTimeout: number;
  /** The time from deleting the old VM until the new one is powered on, in seconds. */
  readonly provisioning: Distribution;
  /**
   * Unless this is false, the health check skips nodes that planned work has cordoned, as with the annotation
   * cluster.x-k8s.io/skip-remediation.
   */
  readonly skipsPlannedWork?: boolean;
}

/**
 * The reasons why an unhealthy machine is not replaced yet. The last three apply only to control plane
 * machines.
 * - "health": too many machines are unhealthy.
 * - "platform": the underlying platform cannot create the VM.
 * - "second machine": the control plane has no other machine.
 * - "other machine": another machine is being replaced.
 * - "quorum": etcd would lose its quorum.
 */
export type MachineReplacementObstacle =
  "health" | "platform" | "second machine" | "other machine" | "quorum";

export interface KubernetesSettings {
  /** The time to attach a volume to a node, in seconds. */
  readonly attach: number;
  /** The time to detach a volume from a node, in seconds. */
  readonly detach: number;
  /** The time after which a drain for maintenance is given up, in seconds, or Infinity. */
  readonly drainTimeout: number;
  /**
   * The time, in seconds, for which a restarted Longhorn share manager (NFS server) waits for a lost client
   * to reconnect before it serves requests.
   */
  readonly nfsGracePeriod?: number;
  /** The time that responders take to break a start deadlock (a circular start dependency), in seconds. */
  readonly deadlockRepair?: Distribution;
  readonly healthCheck?: MachineHealthCheck;
}

/** A number of pods or machines, either absolute or as a fraction of all of them. */
export type CountOrShare = { readonly count: number } | { readonly share: number };

/** The tolerance for rounding errors when a fraction is converted to a whole number. */
const ROUNDING = 1e-9;

/** Returns `amount` as a whole number out of `total`. A fraction is rounded in the given `direction`. */
export function resolveCountOrShare(amount: CountOrShare, total: number, direction: "up" | "down"): number {
  if ("count" in amount) return amount.count;
  const exact = amount.share * total;
  return direction === "up" ? Math.max(0, Math.ceil(exact - ROUNDING)) : Math.floor(exact + ROUNDING);
}

/**
 * The workloads that a label selector matches, as indices into `Model.groups`. Equal sets share one array, so
 * they can be compared by identity.
 */
export type WorkloadSet = readonly number[];

/** A service, domain or node agent (a DaemonSet's pod) without which a pod cannot start. */
export interface PodStartDependency extends ComponentRef {
  /**
   * Set if only new pods need this dependency, such as a webhook or a registry. Existing containers can then
   * restart on their node without it.
   */
  readonly isForNewPods: boolean;
  /**
   * If the dependency is a node agent, the host index of its node. Only the pods on that node need the agent.
   */
  readonly node?: number;
  /** Set if running pods also stop serving while this node agent is down. */
  readonly isForServing?: true;
  /** Set if only the detaching and attaching of the pod's volume needs this dependency. */
  readonly isForVolume?: true;
}

/**
 * When a platform frees the disks of a VM whose host is still down: once the VM is placed on another host, or
 * as soon as its host is fenced. Deleting the VM always frees them.
 */
export type DiskRelease = "placed" | "fenced";

/** A scheduling constraint on the pods of one workload. */
export interface PodConstraint {
  readonly kind: "affinity" | "anti-affinity" | "spread";
  /** The label that the constraint is about, as an index into `NodeMonitoring.topologies`. */
  readonly topology: number;
  /** Whether a pod stays pending rather than violate the constraint. */
  readonly isRequired: boolean;
  /**
   * For a spread constraint, the largest permitted difference in pod count between the fullest and the
   * emptiest topology domain.
   */
  readonly maxSkew: number;
  /**
   * For a spread constraint, whether tainted nodes are left out of the skew calculation (`nodeTaintsPolicy:
   * Honor`).
   */
  readonly honorsTaints: boolean;
  /**
   * For a spread constraint, the nodes that are included in the skew calculation although a taint keeps the
   * pods off them.
   */
  readonly tainted?: ReadonlySet<number>;
  /**
   * For a required spread constraint, the minimum number of topology domains. With fewer domains, the skew is
   * calculated as if the emptiest domain had no pods.
   */
  readonly minDomains?: number;
  /**
   * The workloads whose pods the constraint counts. By default, it counts only the pods of its own workload.
   */
  readonly among?: WorkloadSet;
  /**
   * Set if the constraint counts only the workload's pods that have the same revision as the pod being
   * scheduled.
   */
  readonly isPerRevision?: true;
}

/** The reasons for which a node cannot take a pod, in the order in which they are checked. */
export const NODE_REFUSALS = [
  "not permitted",
  "not ready",
  "cordoned",
  "volume",
  "anti-affinity",
  "affinity",
  "spread",
  "resource",
  "pod limit",
  "memory",
  "cpu",
] as const;
export type NodeRefusal = (typeof NODE_REFUSALS)[number];

export interface DisruptionBudget {
  /** The number of ready pods that evictions must leave. */
  readonly minAvailable: number;
  /** Whether an unready pod may be evicted while the budget is not met. */
  readonly alwaysEvictsUnready: boolean;
  /** The workloads that share the budget, if there are several. */
  readonly among?: WorkloadSet;
  /** The exact replicas that the budget selects, if they are known. This list overrides `among`. */
  readonly replicas?: readonly number[];
}

/** The Kubernetes settings of an instance group, which is a Deployment or a StatefulSet. */
export interface Workload {
  readonly kind: "Deployment" | "StatefulSet";
  /** Whether a StatefulSet creates a pod only once all pods with lower ordinals are ready. */
  readonly isOrdered: boolean;
  /**
   * Whether the cluster's own API needs these pods. They are then static pods, which their kubelet runs
   * without the API, and which are restarted in place instead of being evicted.
   */
  readonly isStatic: boolean;
  /**
   * Set for a DaemonSet. A DaemonSet is modeled as a StatefulSet whose replicas are tied to their nodes and
   * are never evicted by a drain.
   */
  readonly isDaemon?: true;
  /** Set if the pods name their node, so that they start on it even while it is cordoned. */
  readonly ignoresCordon?: true;
  readonly startNeeds?: readonly PodStartDependency[];
  /** Set if a volume is a disk of the node's VM, and so stays attached while the VM's host is down. */
  readonly diskRelease?: DiskRelease;
  /**
   * For each replica, the failure process that takes its running pod out of service while a node agent or
   * shared volume is down, as an index into `Model.processes`.
   */
  readonly blockages?: readonly number[];
  /**
   * Set if clients reach the pods directly instead of through a Kubernetes Service, so that the pods keep
   * serving on a NotReady node.
   */
  readonly isDirect?: true;
  /** The scheduling priority. A pod can preempt pods with a lower number. */
  readonly priority: number;
  readonly preempts: boolean;
  /** The amount of each extended resource, such as GPUs, that one pod requests, by resource name. */
  readonly resources?: ReadonlyMap<string, number>;
  /** The time for which a pod stays on a node that is tainted as unreachable, in seconds, or Infinity. */
  readonly toleration: number;
  /** The time that a pod takes to terminate, in seconds. */
  readonly stop: Distribution;
  /**
   * The scheduling constraints of the pods. They include the scheduler's default spread constraints if the
   * workload specifies none of its own.
   */
  readonly constraints: readonly PodConstraint[];
  /** For each host of the model, 1 if the pods may run on it. It is absent if they may run on all nodes. */
  readonly allowed?: Uint8Array;
  /** Whether each replica has a volume that only one node at a time can attach (ReadWriteOnce). */
  readonly attachesVolume: boolean;
  /** Set if Longhorn deletes a terminating pod on a NotReady node by force, and detaches its volume. */
  readonly isReleased?: true;
  /**
   * Set if the replicas share one Longhorn volume. A single NFS server, called the share manager, exports
   * that volume.
   */
  readonly hasShareManager?: true;
  /** The node on which the share manager starts. By default, it starts on a random one. */
  readonly shareManagerNode?: number;
  /**
   * Whether each replica's volume binds the replica to the node or to the zone where it was first scheduled.
   */
  readonly boundTo?: "node" | "zone";
  readonly budget?: DisruptionBudget;
  /** Whether an update stops all old pods before it creates new ones. */
  readonly recreates: boolean;
  /** The number of extra pods that a rolling update may create. */
  readonly maxSurge: number;
  /** The number of replicas that a rolling update may leave unavailable. */
  readonly maxUnavailable: number;
}

/** What a script does to nodes or pods through the Kubernetes API. */
export interface ScriptedKubernetesAction {
  readonly kind: "cordon" | "drain" | "delete-node" | "out-of-service" | "delete-pod" | "update" | "undo";
  readonly cluster: number;
  /** The nodes, as host indices, or the replicas, as instance indices. */
  readonly subjects: readonly number[];
  /** The time until a cordon or taint is removed, in seconds, or Infinity. */
  readonly duration: number;
  /** Whether a pod is deleted without waiting for its kubelet. */
  readonly isForced: boolean;
  /** Whether an update delivers a version that never becomes ready. */
  readonly isBroken: boolean;
}

/**
 * The limit that a ResourceQuota sets on one resource. Only the models that `whatif` builds from exports have
 * quotas.
 */
export interface PodQuota {
  /** The maximum amount of the resource that the pods of `users` may use in total. */
  readonly limit: number;
  /**
   * Maps each replica to its use of the resource: `exported` for the pod that the export shows, and `later`
   * for each replacement pod.
   */
  readonly users: ReadonlyMap<number, { readonly exported: number; readonly later: number }>;
}

/** Returns whether the controllers alone replace a pod of `workload` whose node has failed. */
export function isReplacedAfterEviction(workload: Workload): boolean {
  if (workload.isStatic || workload.isDaemon || workload.boundTo === "node") return false;
  return workload.toleration < Infinity && (workload.kind === "Deployment" || workload.isReleased === true);
}
