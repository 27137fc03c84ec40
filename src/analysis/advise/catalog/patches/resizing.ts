/** Builds the patches that change the number of instances or hosts. */

import { listedHostNames } from "../../../../scenario/load/resized-hosts.ts";
import { formatKeyPath, isMap, type KeyPath } from "../../../../scenario/paths.ts";
import { type Patch, patchAt } from "../../patch.ts";
import type { CatalogDesignView, SiteCluster, SiteGroup } from "../site.ts";

/**
 * Returns the patch that gives `group` a new `count`. A relative need such as `80% of worker` would grow with
 * the group, so the patch replaces it with the number of instances that it requires now.
 */
export function resizingPatch(site: CatalogDesignView, group: SiteGroup, count: number): Patch {
  const size = group.instances.length;
  const names = [String(group.path.at(-1)), group.name];
  const frozen = site.keysAt("services").flatMap((service) => {
    const path = ["services", service, "needs"];
    const needs = site.at(path);
    return [needs].flat().flatMap((need, i): [string, string][] => {
      const [, amount = "all", name] = /^(?:([\d.]+ ?%|all) of )?(.*)$/s.exec(String(need).trim()) ?? [];
      const isService = amount === "all" && site.keysAt("services").includes(name) && name !== service;
      if (!names.includes(name) || isService) return [];
      const needed = amount === "all" ? size : Math.ceil((Number.parseFloat(amount) * size) / 100 - 1e-9);
      return [[formatKeyPath(Array.isArray(needs) ? [...path, i] : path), `${needed} of ${name}`]];
    });
  });
  return { ...patchAt(group.path, { count }), ...Object.fromEntries(frozen) };
}

/** A group of physical hosts whose size can change in equal steps. */
export interface ResizableHostGroup {
  readonly path: KeyPath;
  readonly hosts: number;
  /**
   * The number of hosts to add or remove at a time, so that the group stays evenly spread over its locations.
   */
  readonly step: number;
  /**
   * Returns the patch that resizes the group to `hosts` hosts. The size must change by a multiple of `step`.
   */
  resized(hosts: number): Patch;
}

/**
 * Returns the largest host group of `cluster`, or undefined if the cluster's hosts are VMs or the group's
 * count is not a number.
 */
export function largestHostGroup(
  site: CatalogDesignView,
  cluster: SiteCluster,
): ResizableHostGroup | undefined {
  const groups = site.keysAt(...cluster.path, "hosts").map((key) => {
    const listed = new Set(listedHostNames({ [key]: site.at(cluster.path, "hosts", key) }));
    const isMember = (host: string): boolean =>
      listed.has(host) || (host.startsWith(key) && /^((-new)?-\d+)?$/.test(host.slice(key.length)));
    const places = cluster.locations.at(-1)?.places.filter(({ hosts }) => hosts.some(isMember));
    return {
      path: [...cluster.path, "hosts", key],
      hosts: cluster.hostNames.filter(isMember).length,
      places,
    };
  });
  const [{ path, hosts, places }] = groups.sort((a, b) => b.hosts - a.hosts);
  const written = site.at(path);
  const count = isMap(written) ? (written.count ?? (written.per === undefined ? hosts : 1)) : written;
  if (cluster.below !== undefined || typeof count !== "number") return undefined;
  const perCount = hosts / count;
  return {
    path,
    hosts,
    step: perCount > 1 ? perCount : (places?.length ?? 1),
    resized: (total) => patchAt(path, { count: total / perCount }),
  };
}
