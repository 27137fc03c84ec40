/** Declares the state that the writers of estate.yaml share. */

import type { RawMap } from "../../scenario/paths.ts";
import type { InventoryApplications, InventoryWorkload } from "../applications.ts";
import type {
  ImportNote,
  InventoryCluster,
  InventoryHost,
  InventoryKubernetesCluster,
  NodeRole,
  Vm,
} from "../inventory.ts";
import type { EstateDomains } from "./domains.ts";
import type { EstateNameAllocator } from "./names.ts";
import type { ServedArrays } from "./served-storage.ts";
import type { StretchedStorageDomains } from "./sites.ts";

/** The state shared by the functions that generate the YAML of one cluster. */
export interface ClusterWriteContext {
  readonly cluster: InventoryCluster;
  readonly domains: EstateDomains;
  readonly sites: StretchedStorageDomains;
  readonly served: ServedArrays;
  /** The names that all clusters, hosts and failure domains have in estate.yaml. */
  readonly names: EstateNameAllocator;
  /** Assigns names to the host groups and instance groups that the import generates for this cluster. */
  readonly groupNames: EstateNameAllocator;
  /**
   * Returns the prefix for the names of the groups and services that are generated for a node's Kubernetes
   * cluster. The prefix is empty if the inventory has only one Kubernetes cluster.
   */
  readonly prefixOf: (node: Pick<NodeRole, "of">) => string;
  /**
   * The names of the nodes that run workloads, without their trailing numbers, such as `worker` for worker-3.
   */
  readonly nodeStems: ReadonlySet<string>;
  /** Returns the name by which any cluster refers to a host, or to a VM that `needsOwnGroup`. */
  readonly referenceTo: (machine: InventoryHost | Vm) => string;
  readonly notes: ImportNote[];
  /** True for `whatif`, which gives each VM a group of its own and each host its exact size. */
  readonly keepsLiveState?: boolean;
}

/** The state shared by the functions that generate the YAML of a Kubernetes cluster with workloads. */
export interface KubernetesWriteContext
  extends Pick<ClusterWriteContext, "domains" | "sites" | "served" | "names" | "notes">,
    InventoryApplications {
  readonly kubernetes: InventoryKubernetesCluster;
  /**
   * The prefix for the names of the cluster and its services. It is empty if the inventory has only one
   * Kubernetes cluster.
   */
  readonly prefix: string;
  readonly externalCeph: ExternalCephCalls;
}

export interface ExternalCephCalls {
  /** The workloads whose volumes may be on a Ceph cluster outside Kubernetes. */
  readonly clients: ReadonlySet<InventoryWorkload>;
  /** The name of each such cluster's service. */
  readonly names: readonly string[];
}

/**
 * A named group of hosts or instances, with the YAML keys and values to write for it in the generated
 * estate.yaml.
 */
export interface WrittenGroup {
  readonly name: string;
  readonly written: RawMap;
  readonly remark?: string;
  /** The Kubernetes role of the group's hosts or instances, if they are Kubernetes nodes. */
  readonly node?: NodeRole;
}

/** One key of a cluster in estate.yaml, with its value and an optional comment. */
export type ClusterSetting = readonly [key: string, value: unknown, remark?: string];
