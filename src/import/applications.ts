/** The workloads of a Kubernetes cluster in the inventory, and the services that are proposed for them. */

import type { RawMap } from "../scenario/paths.ts";
import type { RealWorkload } from "../scenario/real-names.ts";
import type { KubernetesNode } from "./node.ts";
import type { StorageSource } from "./storage-source.ts";

/** What runs in one Kubernetes cluster. */
export interface InventoryApplications {
  readonly workloads: readonly InventoryWorkload[];
  readonly services: readonly InventoryService[];
  readonly rook: readonly RookCluster[];
  /** The admission webhook services that must approve a workload's new pods, keyed by the workload's `id`. */
  readonly webhooks: ReadonlyMap<number, readonly InventoryService[]>;
  /** Returns the service that stands for the workload `id`. */
  readonly serviceOfWorkload: (id: number) => InventoryService | undefined;
  readonly endpoints: readonly ServiceEndpoint[];
}

/** A Kubernetes Service, with its IP addresses and the `id` of each workload behind it. */
export interface ServiceEndpoint {
  readonly name: string;
  readonly namespace: string;
  readonly clusterIp?: string;
  readonly addresses: readonly string[];
  readonly workloads: () => readonly number[];
}

/**
 * A service that the import proposes for the scenario. It is backed by one or more workloads (`members`),
 * unless it is an entry point, which has none.
 */
export interface InventoryService {
  readonly name: string;
  readonly namespace: string;
  /** The `id` of each of the service's workloads. */
  readonly members: readonly number[];
  /** True if the service is up while at least one pod of any of its workloads is up. */
  readonly needsAny?: boolean;
  /**
   * The evidence, such as "its name", from which the import guesses that the service needs a majority of its
   * pods. It is set only if the evidence is weak.
   */
  readonly quorumGuess?: string;
  /** True if the service is taken to need several replicas only because its software is not recognized. */
  readonly isReplicationUnknown?: boolean;
  readonly define?: ServiceKeysBuilder;
  readonly calls: Map<InventoryService, InventoryCall>;
  /**
   * True if the service gets its scenario name after all other services. In a name clash, this service is
   * then the one renamed, so names written by release 0.4.0 stay valid.
   */
  readonly namesLast?: boolean;
  /**
   * Whether the service is only a part of another service, such as the brokers in one rack of a broker
   * cluster.
   */
  readonly isPart?: boolean;
  role?: "entry" | "internal";
  /** The applications that the service may belong to, for the scenario key `application`. */
  applications?: readonly string[];
}

/** A call from one service to another, with the evidence for it. */
export interface InventoryCall {
  /** The evidence for the call, such as the name of an environment variable. */
  readonly source: string;
  /**
   * Whether the caller needs the callee. An `assumed` call counts as required, although nothing in the files
   * shows that it is.
   */
  readonly need: "required" | "optional" | "assumed";
}

export function isEntryPoint({ members }: InventoryService): boolean {
  return members.length === 0;
}

/**
 * Returns a service's keys in scenario syntax. `names` supplies the scenario's names for pods, services and
 * the Kubernetes API.
 */
export type ServiceKeysBuilder = (names: {
  podsOf(ids: readonly number[]): string;
  nameOf(service: InventoryService): string | undefined;
  api?: string;
}) => RawMap;

/**
 * Returns `services` and every service that they require, directly or indirectly. Optional calls are not
 * followed.
 */
export function withRequiredCallees(services: readonly InventoryService[]): Set<InventoryService> {
  const reached = new Set(services);
  for (const { calls } of reached)
    for (const [called, { need }] of calls) if (need !== "optional") reached.add(called);
  return reached;
}

/**
 * A pod affinity, anti-affinity or spread rule. `over` is its topology key, and `among` lists the workloads
 * whose pods it counts.
 */
export interface InventoryPodRule {
  readonly over: string;
  readonly among: readonly number[];
  readonly isPerRevision?: boolean;
}

export interface InventoryWorkload {
  /** The number by which rules and services refer to the workload. */
  readonly id: number;
  /**
   * True for a Deployment or StatefulSet that the files list. The import names these workloads before all
   * others, so that a name clash with another workload never changes their names.
   */
  readonly namesFirst: boolean;
  readonly name: string;
  readonly namespace: string;
  /** The workload's name in notes, with the namespace if its manifest has one. */
  readonly label: string;
  readonly kind: "Deployment" | "StatefulSet" | "DaemonSet";
  readonly count: number;
  /** The cores that one pod requests, or 0 if it has no request. `memory` holds the request in bytes. */
  readonly cpu: number;
  readonly memory: number;
  readonly priority: number;
  readonly preempts: boolean;
  readonly eligible: readonly KubernetesNode[];
  /**
   * The nodes that the workload could use if it tolerated their taints. They still count toward the skew of a
   * strict topology spread constraint.
   */
  readonly tainted?: readonly KubernetesNode[];
  /** The initial node of each replica, as far as it is known. */
  readonly placement: readonly (KubernetesNode | undefined)[];
  /** The number of replicas that have a pod on a node. */
  readonly running: number;
  readonly apart: readonly InventoryPodRule[];
  readonly preferApart: readonly InventoryPodRule[];
  readonly near: readonly InventoryPodRule[];
  /**
   * One pod's requests for resources such as GPUs, keyed by Kubernetes resource name. CPU, memory, ephemeral
   * storage and resources that no node offers are omitted.
   */
  readonly resources: ReadonlyMap<string, number>;
  readonly spread: readonly (InventoryPodRule & {
    skew: number;
    strict: boolean;
    honorsTaints: boolean;
    minDomains?: number;
  })[];
  readonly volume?: InventoryVolume;
  /** What each kind of volume with an attach step needs. `controllers` has the `id` of workloads. */
  readonly attachNeeds: readonly {
    readonly isExclusive: boolean;
    readonly controllers: readonly number[];
    readonly usesHypervisor: boolean;
  }[];
  readonly budget?: InventoryDisruptionBudget;
  readonly real: RealWorkload;
  /**
   * The evidence, such as "its port 9092", from which the import guesses that the workload is a data store.
   * It is set only if there is no firm evidence.
   */
  readonly storeGuess?: string;
  /** The node that runs Longhorn's share manager for the workload's volume. */
  readonly shareManager?: KubernetesNode;
  /** The remaining keys of the workload in scenario syntax, such as `maxSurge`. */
  readonly settings: RawMap;
}

export interface InventoryVolume {
  /** The area within which the volume can be attached. */
  readonly scope: "node" | "zone" | "cluster";
  /** True if only one node at a time can attach the volume. */
  readonly isExclusive: boolean;
  /** True if a Ceph CSI driver provides the volume. */
  readonly isOnCeph: boolean;
  /** Set if the copies of the volume are on the cluster's own nodes. */
  readonly onNodes?: VolumeProtection;
  /** True if the exports do not say which driver provides one of its claims. */
  readonly isUnresolved?: boolean;
  readonly sources: readonly StorageSource[];
  readonly size: number;
}

/** The default of Longhorn's numberOfReplicas. */
export const LONGHORN_COPIES = 3;

/** How Longhorn or Rook protects a volume on the nodes of its own cluster. */
export interface VolumeProtection {
  readonly software: "longhorn" | "ceph";
  /** The copies that a Longhorn class states. */
  readonly copies?: number;
  /** The Ceph pools of the volume's data and metadata, as far as the exports have them. */
  readonly pools?: readonly CephPool[];
}

/** A Ceph pool. A piece is a copy or a shard. */
export interface CephPool {
  readonly pieces: number;
  /** The pieces from which the data can be read, which is 1 for copies. */
  readonly data: number;
  /** The pieces that I/O needs (min_size). */
  readonly need: number;
  /** The CRUSH type that separates the pieces, such as "host" or "zone". */
  readonly domain: string;
  /** The most pieces in one such domain, and on one host. */
  readonly perDomain: number;
  readonly perHost: number;
  readonly deviceClass?: string;
  /** The namespace of the pool's Rook cluster, if it is known. */
  readonly cluster?: string;
  /** True if the exports lack the pool, so that it has Ceph's defaults. */
  readonly isAssumed?: boolean;
}

/** The OSDs or monitors of one machine, under the name that Ceph or Kubernetes gives it. */
export interface CephDaemons {
  readonly name: string;
  readonly count: number;
  readonly up: number;
  /** The device classes of the OSDs, as far as the exports give them. */
  readonly classes?: readonly string[];
  readonly buckets?: CrushBuckets;
}

/** Maps CRUSH types, such as "rack", to the names of buckets. */
export type CrushBuckets = Readonly<Record<string, string>>;

/** The daemons of one Rook cluster. */
export interface RookCluster {
  readonly namespace: string;
  /** The nodes with OSDs. It is undefined if there are none, or if they can move between nodes. */
  readonly osdHosts?: readonly CephDaemons[];
  /** The CRUSH hosts of the OSDs that can move, which are named after their claims. */
  readonly portableHosts: readonly string[];
  /** Each monitor, under the name of its node. `id` is its name in Ceph. */
  readonly monitors: readonly (CephDaemons & { readonly id?: string })[];
}

/** A disruption budget with exactly one limit, which is a count or a percentage such as "25%". */
export interface InventoryDisruptionBudget {
  readonly minAvailable?: number | string;
  readonly maxUnavailable?: number | string;
  readonly alwaysAllows?: boolean;
  /** The workloads that share the budget. */
  readonly among?: readonly number[];
}

/** A call that tracing or a service mesh has recorded. */
export interface ObservedCall {
  readonly caller: CallEndpoint;
  readonly callee: CallEndpoint;
}

/** The caller or the callee of an observed call. */
export interface CallEndpoint {
  readonly name: string;
  readonly namespace?: string;
  /** Set once a cluster is found to have a workload or Service of this name. */
  isMatched?: boolean;
}
