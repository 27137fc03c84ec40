/**
 * Gives undescribed shared storage a location if its cluster spans several rooms, zones or sites. Otherwise,
 * the disks would survive the loss of each of them.
 */

import { assumed, type DefaultTree } from "../../../catalog/sourced-default.ts";
import { assumedArrayName } from "../../../model/domains.ts";
import {
  hostsOnUndescribedStorage,
  physicalHostsBeneath,
} from "../../../model/structure/undescribed-storage.ts";
import { formatKeyPath } from "../../paths.ts";
import { arraysNeededBy } from "../array-needs.ts";
import type { Compilation } from "../compilation.ts";
import { locationsOf } from "../domains/domain-graph.ts";
import { LOCATION_KINDS, type StatedSite } from "./stated-site.ts";

/** Returns the defaults that add each assumed array. */
export function assumedArrayDefaults(stated: StatedSite): DefaultTree[] {
  return Object.keys(stated.scenario.clusters).flatMap((name): DefaultTree[] => {
    const site = stated.hasSeveralLocations && hasUndescribedDisks(stated, name) && stated.compiled();
    const location = site && locationOfArray(site, name);
    return location ? [defaultsFor(stated, name, location)] : [];
  });
}

/** Returns whether the `storage` of a cluster says nothing about the location of its shared disks. */
function isUndescribed(stated: StatedSite, cluster: string): boolean {
  const { scenario, isStated } = stated;
  if (stated.hasStatelessPods(cluster)) return false;
  const { storage } = scenario.clusters[cluster];
  return storage.isUndescribed ?? (storage.name === "shared" && !isStated(["clusters", cluster, "storage"]));
}

/** Returns the instance groups of `cluster` whose disks are on undescribed storage. */
function undescribedGroupsOf(stated: StatedSite, cluster: string): string[] {
  const { instances = {} } = stated.scenario.clusters[cluster];
  return Object.entries(instances).flatMap(([name, { storage }]) =>
    (storage === undefined ? isUndescribed(stated, cluster) : storage.isUndescribed) ? name : [],
  );
}

/** Built-in appliances such as vCenter do not count, because the user has not written them. */
function hasUndescribedDisks(stated: StatedSite, cluster: string): boolean {
  return undescribedGroupsOf(stated, cluster).some((name) =>
    stated.isStated(["clusters", cluster, "instances", name]),
  );
}

/**
 * Returns the hosts in whose locations the array of a cluster can be. Nested hosts use the storage of their
 * VMs, unless the scenario says `undescribed`, and gives those hosts no array.
 */
function hostsAroundArray(site: Compilation, name: string): number[] {
  const cluster = site.clusters[site.clusters.findIndex((each) => each.name === name)];
  const { storage, instances = {} } = site.scenario.clusters[name];
  const isSeparate =
    [storage, ...Object.values(instances).map((group) => group.storage)].some(
      (each) => each?.isUndescribed,
    ) &&
    cluster.hosts.some(
      (host) => site.hosts[host].nestedIn !== undefined && arraysNeededBy(site, host).length === 0,
    );
  return isSeparate ? physicalHostsBeneath(site, cluster) : hostsOnUndescribedStorage(site, cluster);
}

/** Returns the first of the smallest locations in the first of the largest ones that the cluster spans. */
function locationOfArray(site: Compilation, name: string): string | undefined {
  const { domains, hosts } = site;
  let around = hostsAroundArray(site, name).map((host) => locationsOf(domains, hosts[host].requirements));
  let first: number | undefined;
  let isSpanned = false;
  for (const kind of LOCATION_KINDS) {
    const locations = new Set(around.flat().filter((domain) => domains[domain].level === kind));
    if (locations.size === 0) continue;
    const lowest = Math.min(...locations);
    around = around.filter((own) => own.includes(lowest));
    first = lowest;
    isSpanned ||= locations.size > 1;
  }
  return isSpanned && first !== undefined ? domains[first].name : undefined;
}

function defaultsFor(stated: StatedSite, cluster: string, location: string): DefaultTree {
  const array = assumedArrayName(cluster);
  const setting = formatKeyPath(["clusters", cluster, "storage"]);
  const reason = `the disks are on one array in the first location, because ${setting} does not describe them`;
  const storage = assumed(array, reason);
  const groups = stated.scenario.clusters[cluster].instances ?? {};
  // A cluster's array stalls all of its shared disks, but an explicit `storage: shared` never fails.
  const hasSharedGroup = Object.entries(groups).some(
    ([name, group]) =>
      group.storage?.name === "shared" &&
      !group.storage.isUndescribed &&
      stated.isStated(["clusters", cluster, "instances", name, "storage"]),
  );
  const isOfCluster = isUndescribed(stated, cluster) && !hasSharedGroup;
  const own = undescribedGroupsOf(stated, cluster).filter((name) => !isOfCluster || groups[name].storage);
  const instances = Object.fromEntries(own.map((name) => [name, { storage }]));
  return {
    domains: { [array]: { in: assumed(location, reason), failures: assumed("none", reason) } },
    clusters: { [cluster]: { ...(isOfCluster && { storage }), ...(own.length > 0 && { instances }) } },
  };
}
