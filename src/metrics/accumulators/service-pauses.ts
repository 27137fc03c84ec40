/** Finds the assumed I/O pause that affects a service. */
import { expectedGroupsOn } from "../../engine/mechanisms/storage/data-loss.ts";
import { mean } from "../../kernel/distributions.ts";
import { type ReplicatedDatastore, replicaCounts } from "../../model/datastores.ts";
import type { Model } from "../../model/model.ts";
import { transitiveDependencies } from "../../model/structure/terms.ts";
import { groupByKey } from "../../text/format/grouped.ts";

export interface DatastorePause {
  readonly datastore: string;
  readonly setting: string;
  readonly mean_s: number;
  /** Whether the loss of any host pauses every volume. */
  readonly layout: "striped" | "volumes";
  /** For a large Ceph cluster, the fewest hosts whose loss stops every volume of unknown size. */
  readonly stop_hosts?: number;
  /** The share of the data that really has a copy on each of so many hosts. */
  readonly data_share?: number;
}

/** Stopping every volume counts as cautious if the lost hosts share less than this part of the data. */
const SHARED_DATA_MAX = 0.1;

/** Returns the instance groups that a service needs, and those of the VMs that are their nodes. */
export function groupsBeneath(model: Model, service: number): number[] {
  const { instances, groups, clusters, hosts } = model;
  const needed = transitiveDependencies(model, { kind: "service", index: service });
  const used = new Set(
    needed.flatMap(({ kind, index }) => (kind === "instance" ? instances[index].group : [])),
  );
  for (const group of used)
    for (const host of clusters[groups[group].cluster].hosts) {
      const { nestedIn } = hosts[host];
      if (nestedIn !== undefined) used.add(instances[nestedIn].group);
    }
  return [...used];
}

/** Returns the longest assumed pause among the datastores of a service's instances, and of their nodes. */
export function assumedPauseOf(model: Model, service: number): DatastorePause | undefined {
  const { groups, stores, assumedPauses = [] } = model;
  const used = groupsBeneath(model, service);
  return assumedPauses
    .filter(({ store }) => used.some((group) => groups[group].store === store))
    .flatMap(({ store, setting }): DatastorePause | [] => {
      const datastore = stores[store];
      if (datastore.kind === "external") return [];
      const isStriped = datastore.kind === "replicated" && datastore.layout === "spread";
      const hasUnknownSize = used.some(
        (group) => groups[group].store === store && !groups[group].isDiskKnown,
      );
      return {
        datastore: datastore.name,
        setting,
        mean_s: mean(datastore.pause),
        layout: isStriped ? "striped" : "volumes",
        ...(isStriped && hasUnknownSize && stopOf(datastore)),
      };
    })
    .sort((a, b) => b.mean_s - a.mean_s)[0];
}

function stopOf(store: ReplicatedDatastore): Pick<DatastorePause, "stop_hosts" | "data_share"> {
  const { placeOfHost, copiesPerPlace = 1, need, placementGroupsPerHost } = store;
  const { copies, total } = replicaCounts(store);
  const hosts = [...placeOfHost.keys()].filter((host) => placeOfHost[host] >= 0);
  const lost = groupByKey(hosts, (host) => placeOfHost[host])
    .flatMap(([, same]) => same.slice(0, copiesPerPlace))
    .slice(0, total - need + 1);
  if (!placementGroupsPerHost || lost.length < 2) return {};
  const share =
    expectedGroupsOn(store, lost, lost.length) / ((placementGroupsPerHost * hosts.length) / copies);
  return share < SHARED_DATA_MAX ? { stop_hosts: lost.length, data_share: share } : {};
}
