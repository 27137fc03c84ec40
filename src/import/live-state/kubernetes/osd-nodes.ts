/** Finds the nodes that have Rook's OSDs, and confines the data of the pods' Ceph volumes to them. */
import type { ReplicatedDatastore } from "../../../model/datastores.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { hostNameMatcher } from "../../../text/host-names.ts";
import { isPodReady } from "../../formats/workloads/pods.ts";
import type { CephState } from "../../inventory.ts";
import { type OsdHosts, osdHostLossLimits } from "../../join/ceph.ts";
import { assumeNoCephRebuild } from "../storage.ts";
import type { LiveCluster } from "./live-cluster.ts";
import { OSD } from "./rook.ts";

export function locateRookData(cluster: LiveCluster, ceph: readonly CephState[]): void {
  const { draft } = cluster;
  const { model } = draft;
  const spellings = hostNameMatcher([...cluster.nodes.keys()].map(({ name }) => name));
  const nodesNamed = (names: readonly string[]): number[] =>
    names.flatMap((name) => cluster.hostOf(spellings(name)[0]) ?? []);
  // A tree with other hosts describes another Ceph cluster, such as that of the hypervisors.
  const trees = ceph.filter(({ osdHosts }) => osdHosts?.every(({ name }) => spellings(name).length > 0));
  const osdHosts = trees.length === 1 ? trees[0].osdHosts : osdHostsFromPods(cluster);

  const users = cluster.pods.filter(({ imported }) => imported.volume?.onNodes?.software === "ceph");
  const usersByStore = groupByKey(users, ({ replica }) => model.groups[model.instances[replica].group].store);
  for (const [index, pods] of usersByStore) {
    const store = model.stores[index];
    if (store?.kind !== "replicated") continue;
    // In stretch mode, the sites decide whether Ceph serves I/O, and the number of hosts does not.
    if (osdHosts === undefined || store.arbitration !== undefined) {
      assumeNoCephRebuild(draft, index, "services");
      continue;
    }
    const working = nodesNamed(osdHosts.filter(({ up }) => up > 0).map(({ name }) => name));
    const confined = confinedTo(store, new Set(working));
    const isWhole = confined.places >= store.replicas;
    if (isWhole) model.stores = model.stores.with(index, confined);
    else assumeNoCephRebuild(draft, index, "services");

    const volumes = pods.flatMap(({ imported }) => imported.volume?.onNodes ?? []);
    const { stops, mayStop } = osdHostLossLimits(volumes, osdHosts, nodesNamed);
    draft.reserves.push({ ...stops, check: "services" });
    // The simulation starts with all copies, so it misses the risk from OSDs that are already down.
    if (osdHosts.some(({ up, osds }) => up < osds)) draft.reserves.push({ ...mayStop, check: "services" });
  }
}

/**
 * Returns the nodes with OSD pods, provided that the pods belong to one Ceph cluster and stay on their nodes.
 * A pod without a node counts as a host that is down.
 */
function osdHostsFromPods({ pods }: LiveCluster): OsdHosts | undefined {
  const osds = pods.filter(({ labels }) => labels.app === OSD);
  const namespaces = new Set(osds.map(({ imported }) => imported.namespace));
  if (namespaces.size !== 1 || osds.some(({ labels }) => labels.portable === "true")) return undefined;
  return groupByKey(osds, ({ pod }) => pod.spec?.nodeName ?? pod.metadata.name).map(([name, same]) => ({
    name,
    osds: same.length,
    up: same.filter(({ pod }) => isPodReady(pod)).length,
  }));
}

function confinedTo(store: ReplicatedDatastore, hosts: ReadonlySet<number>): ReplicatedDatastore {
  const oldPlaces = store.placeOfHost.map((place, host) => (hosts.has(host) ? place : -1));
  const kept = [...new Set(oldPlaces)].filter((place) => place >= 0);
  return { ...store, places: kept.length, placeOfHost: oldPlaces.map((place) => kept.indexOf(place)) };
}
