import type { RawMap } from "../../scenario/paths.ts";
import type { InventoryCluster, NodeRole, Note } from "../inventory.ts";
import type { EstateDomains } from "./domains.ts";
import type { EstateNames } from "./names.ts";

/** The state shared by the functions that generate the YAML of one cluster. */
export interface ClusterWriteContext {
  readonly cluster: InventoryCluster;
  readonly domains: EstateDomains;
  /** The names of all clusters, hosts and domains in the estate. */
  readonly names: EstateNames;
  /** The namespace for the host groups and instance groups of this cluster. */
  readonly groupNames: EstateNames;
  /**
   * Returns the prefix for the group and service names of a node's Kubernetes cluster. It is empty if the
   * inventory has only one such cluster.
   */
  readonly prefixOf: (node: NodeRole) => string;
  readonly notes: Note[];
}

/** A named group of hosts or instances, with the keys that estate.yaml gives it. */
export interface WrittenGroup {
  readonly name: string;
  readonly written: RawMap;
  readonly remark?: string;
  /** The Kubernetes role of the group's members, if they are nodes. */
  readonly node?: NodeRole;
}

/** One key of a cluster in estate.yaml, with its value and an optional comment. */
export type ClusterSetting = readonly [key: string, value: unknown, remark?: string];
