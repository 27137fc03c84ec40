/** Describes a design's clusters, instance groups and locations for the catalog of changes. */

import type { SoftwareKind } from "../../../catalog/stateful-software.ts";
import type { Cluster } from "../../../model/clusters.ts";
import type { InstanceGroup } from "../../../model/instances.ts";
import type { Model } from "../../../model/model.ts";
import type { ComponentRef } from "../../../model/services.ts";
import { enclosingSite } from "../../../model/sites.ts";
import { isMap, type KeyPath, type RawMap, valueAt } from "../../../scenario/paths.ts";
import type { RealVm, RealWorkload } from "../../../scenario/real-names.ts";
import type { AnyInstanceGroupSpec } from "../../../scenario/schema/workloads.ts";
import { targetAndSloServices } from "../../designs/targets.ts";
import { groupsAffecting } from "../dependents.ts";
import type { PatchedDesign } from "../design.ts";
import { RealNameLookup } from "./commands/real-objects.ts";

/** The kinds of location, from the largest to the smallest. */
export const LOCATION_LEVELS = ["site", "zone", "room", "row", "rack"];

const PRODUCTS: Readonly<Record<string, string>> = {
  harvester: "kubevirt",
  kubermatic: "kubevirt",
  openshift: "kubevirt",
};

/** The locations of one kind that together hold all hosts of a cluster. */
export interface LocationsAtLevel {
  readonly level: string;
  readonly places: readonly { readonly name: string; readonly hosts: readonly string[] }[];
}

/** A cluster of the model, with the scenario path, locations and real names that catalog entries need. */
export interface SiteCluster extends Cluster {
  readonly path: KeyPath;
  /** The platform, or "kubevirt" for every platform that is built on KubeVirt. */
  readonly product: string;
  /** The names of the hosts, without the cluster's prefix. */
  readonly hostNames: readonly string[];
  /**
   * The locations of the hosts by kind, from the largest kind to the smallest. A kind is listed only if the
   * hosts span several locations of it.
   */
  readonly locations: readonly LocationsAtLevel[];
  /** If this cluster's hosts are VMs, the cluster that runs those VMs. */
  readonly below?: SiteCluster;
  readonly real: RealNameLookup;
  /**
   * Whether the scenario has several Kubernetes or KubeVirt clusters, so that kubectl commands need
   * `--context`.
   */
  readonly needsContext: boolean;
}

/** An instance group of the model, with the scenario path, roles and real names that catalog entries need. */
export interface SiteGroup extends Omit<InstanceGroup, "cluster"> {
  /** The index of this group in `model.groups`. */
  readonly index: number;
  readonly cluster: SiteCluster;
  readonly path: KeyPath;
  /** The name without the cluster's prefix. */
  readonly localName: string;
  /**
   * The group's name in messages. It has the cluster's prefix only if another group has the same `localName`.
   * The copies that the scenario key `per` makes of a group share one label, because they can only change
   * together.
   */
  readonly label: string;
  /**
   * The hosts and domains to which the scenario key `in` confines the group. The list is empty if the group
   * may run anywhere.
   */
  readonly affinity: readonly unknown[];
  /** The initial placements listed under the group's scenario key `in`. */
  readonly initialPlacements: readonly unknown[];
  readonly instances: readonly number[];
  /** The names of the instances, without the cluster's prefix. */
  readonly instanceNames: readonly string[];
  /** The real VM of each instance. */
  readonly vms: readonly RealVm[];
  /** The details of the real workload as recorded by `quorate import`, or undefined if there are none. */
  readonly imported: RealWorkload | undefined;
  /** Whether the instances vote in a quorum. */
  readonly votes: boolean;
  /** Whether the instances vote in a quorum, or are a primary and its standbys. */
  readonly areMembers: boolean;
  /** Whether the instances are the nodes of a nested cluster. */
  readonly areNodes: boolean;
  /**
   * The largest number of instances that any service requires directly of this group, or 0 if no service
   * refers to it.
   */
  readonly need: number;
  /** Whether the group can affect a service that gets advice or has an SLO. */
  readonly matters: boolean;
  /**
   * Whether the group is defined in an imported estate. Unlike `imported`, this is known even without the
   * file of real object names.
   */
  readonly isInEstate: boolean;
  /**
   * The value of the workload's scenario key `runs`. Likewise, `replicable` holds the value of the key
   * `replicable`.
   */
  readonly runs: SoftwareKind | undefined;
  readonly replicable: boolean | undefined;
}

/** A design as the catalog of changes reads it. */
export class CatalogDesignView {
  readonly model: Model;
  /** The scenario as the user wrote it, without defaults. */
  readonly written: RawMap;
  /** The effective values of the scenario, with defaults. */
  readonly effective: RawMap;
  readonly clusters: readonly SiteCluster[];
  /** The groups that the scenario defines. Those that a platform adds are left out. */
  readonly groups: readonly SiteGroup[];

  constructor(design: PatchedDesign) {
    const { model, resolved } = design;
    this.model = model;
    this.written = resolved.written;
    this.effective = resolved.raw;
    const clusters = model.clusters.map((_, index) => clusterOf(design, index));
    this.clusters = clusters.filter(({ path }) => this.at(path) !== undefined);
    this.groups = groupsOf(design, clusters);
  }

  /** The clusters that run VMs. */
  get vmClusters(): SiteCluster[] {
    return this.clusters.filter(({ instances, kubernetes }) => instances.length > 0 && !kubernetes);
  }

  get vmGroups(): SiteGroup[] {
    return this.groups.filter(({ workload }) => workload === undefined);
  }

  /** The members of `allWorkloads` that can affect an advised service or a service with an SLO. */
  get workloads(): SiteGroup[] {
    return this.allWorkloads.filter(({ matters }) => matters);
  }

  /**
   * The Deployments and StatefulSets that a service needs. Static pods and operator-managed workloads are
   * left out.
   */
  get allWorkloads(): SiteGroup[] {
    return this.groups.filter(
      ({ workload, imported, need, areMembers }) =>
        workload?.isStatic === false &&
        !workload.isDaemon &&
        !imported?.isManaged &&
        (need > 0 || areMembers),
    );
  }

  /** Returns the value that the user wrote at the path `[...path, ...keys]`. */
  at(path: KeyPath, ...keys: KeyPath): unknown {
    return valueAt(this.written, [...path, ...keys]);
  }

  /**
   * Returns whether `product` is the cluster-wide storage of `cluster`. Storage set on individual groups does
   * not count.
   */
  usesStorage({ path }: SiteCluster, product: string): boolean {
    const storage = valueAt(this.effective, [...path, "storage"]);
    return storage === product || valueAt(storage, [product]) !== undefined;
  }

  /** Returns the name of the storage of `group`, and the path of the group or cluster that sets it. */
  storageOf(group: SiteGroup): { readonly name: string; readonly owner: KeyPath } {
    const owner = this.at(group.path, "storage") === undefined ? group.cluster.path : group.path;
    const storage = valueAt(this.effective, [...owner, "storage"]);
    return { name: isMap(storage) ? Object.keys(storage)[0] : String(storage), owner };
  }

  /** Returns the keys of the map that the user wrote at `path`. */
  keysAt(...path: KeyPath): string[] {
    return Object.keys(this.at(path) ?? {});
  }
}

const sites = new WeakMap<PatchedDesign, CatalogDesignView>();

/** Returns the catalog's view of `design`, which is cached. */
export function catalogViewOf(design: PatchedDesign): CatalogDesignView {
  return sites.getOrInsertComputed(design, () => new CatalogDesignView(design));
}

/** Returns whether the services can stay up after losing at least one instance of `group`. */
export function isRedundant({ areMembers, areNodes, need, instances }: SiteGroup): boolean {
  return instances.length > 1 && (areMembers || areNodes || (need > 0 && need < instances.length));
}

export function withoutClusterPrefix(name: string): string {
  return name.slice(name.indexOf("/") + 1);
}

function productOf({ platform }: Cluster): string {
  return PRODUCTS[platform] ?? platform;
}

function clusterOf(design: PatchedDesign, index: number): SiteCluster {
  const { model, realNames, resolved } = design;
  const { domains, hosts, groups, instances } = model;
  const cluster = model.clusters[index];
  const hostNames = cluster.hosts.map((host) => withoutClusterPrefix(hosts[host].name));
  const locations = LOCATION_LEVELS.flatMap((level): LocationsAtLevel[] => {
    const all = [...domains.keys()].filter((domain) => domains[domain].level === level);
    const around = cluster.hosts.map((host) => enclosingSite(domains, hosts[host].requirements, all));
    const places = [...new Set(around)].sort((a, b) => a - b);
    if (places.length < 2 || places[0] < 0) return [];
    const hostsIn = (place: number): string[] => hostNames.filter((_, i) => around[i] === place);
    return [{ level, places: places.map((place) => ({ name: domains[place].name, hosts: hostsIn(place) })) }];
  });
  const nestedIn = hosts[cluster.hosts[0]]?.nestedIn;
  return {
    ...cluster,
    path: ["clusters", cluster.name],
    product: productOf(cluster),
    hostNames,
    locations,
    real: new RealNameLookup(
      realNames,
      cluster.name,
      Object.keys(resolved.scenario.clusters[cluster.name]?.hosts ?? {}),
    ),
    needsContext:
      model.clusters.filter((each) => each.kubernetes || productOf(each) === "kubevirt").length > 1,
    ...(nestedIn !== undefined && { below: clusterOf(design, groups[instances[nestedIn].group].cluster) }),
  };
}

function groupsOf({ model, resolved, estate }: PatchedDesign, clusters: readonly SiteCluster[]): SiteGroup[] {
  const { written, scenario } = resolved;
  const affecting = groupsAffecting(model, targetAndSloServices(model));
  const { groups, instances, quorums, data = [], services, hosts } = model;
  const groupsIn = (parts: readonly ComponentRef[]): number[] =>
    parts.flatMap(({ kind, index }) => (kind === "instance" ? instances[index].group : []));
  const voting = new Set(quorums.flatMap(({ members }) => groupsIn(members)));
  const holding = new Set(data.flatMap(({ members }) => groupsIn(members)));
  const nodes = new Set(hosts.map(({ nestedIn }) => instances[nestedIn ?? -1]?.group));
  const needs = groups.map(() => 0);
  for (const { need, parts } of services.flatMap(({ terms }) => terms))
    for (const group of groupsIn(parts)) needs[group] = Math.max(needs[group], need);
  const members = groups.map((): number[] => []);
  for (const [instance, { group }] of instances.entries()) members[group].push(instance);
  const localNames = groups.map(({ name }) => withoutClusterPrefix(name));
  return groups.flatMap((group, index): SiteGroup[] => {
    const cluster = clusters[group.cluster];
    const localName = localNames[index];
    const path = [...cluster.path, "instances"];
    const keys = Object.keys(valueAt(written, path) ?? {});
    // A group with `per` has one copy for each service. The name of a copy starts with the name of its
    // service, and ends with a hyphen and the group's key.
    const isCopyOf = (key: string): boolean =>
      valueAt(written, [...path, key, "per"]) !== undefined && localName.endsWith(`-${key}`);
    const key = keys.includes(localName) ? localName : keys.find(isCopyOf);
    if (key === undefined) return [];
    const per = valueAt(written, [...path, key, "per"]);
    const { runs, replicable } =
      (scenario.clusters[cluster.name].instances?.[key] as AnyInstanceGroupSpec | undefined)?.workload ?? {};
    const places = [valueAt(written, [...path, key, "in"]) ?? []].flat();
    const instanceNames = members[index].map((instance) => withoutClusterPrefix(instances[instance].name));
    const ownLabel =
      localNames.indexOf(localName) === localNames.lastIndexOf(localName) ? localName : group.name;
    return [
      {
        ...group,
        index,
        cluster,
        path: [...path, key],
        localName,
        label: per === undefined ? ownLabel : `${key} of each ${per}`,
        affinity: places.filter((place) => !isMap(place)),
        initialPlacements: places.filter(isMap),
        instances: members[index],
        instanceNames,
        vms: cluster.real.vms(localName, instanceNames),
        imported: cluster.real.workload(localName),
        votes: voting.has(index),
        areMembers: voting.has(index) || holding.has(index),
        areNodes: nodes.has(index),
        need: needs[index],
        matters: affecting.has(index),
        isInEstate: valueAt(estate, [...path, key]) !== undefined,
        runs,
        replicable,
      },
    ];
  });
}
