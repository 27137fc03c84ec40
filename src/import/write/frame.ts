import type { RawMap } from "../../scenario/paths.ts";
import type { Cluster, Note, Role } from "../inventory.ts";
import type { Domains } from "./domains.ts";
import type { Names } from "./names.ts";

/** What the parts of one cluster are written with. */
export interface Frame {
  readonly cluster: Cluster;
  readonly domains: Domains;
  /** Of clusters, hosts and domains. */
  readonly names: Names;
  /** For its groups. */
  readonly own: Names;
  /** Before the names of groups and services of a Kubernetes cluster: nothing if there is only one. */
  readonly prefixOf: (node: Role) => string;
  readonly notes: Note[];
}

/** Hosts or instances under one name. */
export interface Group {
  readonly name: string;
  readonly written: RawMap;
  readonly remark?: string;
  /** What they are of Kubernetes. */
  readonly node?: Role;
}

/** A line of a cluster. */
export type Setting = readonly [key: string, value: unknown, remark?: string];
