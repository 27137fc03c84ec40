/** Limits how many hosts and VMs a question may take from a Ceph cluster that runs on them. */

import type { HostLossLimit } from "../../analysis/whatif/site.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { possibleCephClientsOf } from "../ceph/external.ts";
import {
  monitorLossLimits,
  osdHostLossLimits,
  unlistedOsdHostLimits,
  unlocatedMonitorLimits,
} from "../ceph/limits.ts";
import type { CephLayout, Inventory, Machine } from "../inventory.ts";
import type { ClusterDraft, LiveSiteDraft } from "./draft.ts";

const MAY_STOP_WITH_CEPH = "stays down with its callers, unless its volume is on another Ceph cluster";

export function addCephLimits(
  draft: LiveSiteDraft,
  clusters: readonly ClusterDraft[],
  inventory: Inventory,
): void {
  const { cephOnVms: onVms = [] } = inventory;
  const limits: HostLossLimit[] = [];
  const hostIndexes = new Map(clusters.flatMap(({ hosts }) => [...hosts]));
  const vmIndexes = new Map(clusters.flatMap(({ instances }) => [...instances]));
  const indexes = {
    hostsOf: ({ host }: Machine) => (host ? [hostIndexes.get(host) ?? []].flat() : []),
    vmsOf: ({ vm }: Machine) => (vm ? [vmIndexes.get(vm) ?? []].flat() : []),
  };
  for (const { source, hosts } of clusters)
    for (const layout of source.ceph ?? []) {
      limits.push(...monitorLossLimits(layout, { ...indexes, all: [...hosts.values()] }));
      // The sites of a stretched cluster decide whether its data is available, and the estate models them.
      if (source.stretched === undefined) limits.push(...dataLimitsOf(layout, hosts, [...hosts.values()]));
    }
  for (const layout of onVms)
    limits.push(
      ...monitorLossLimits(layout, { ...indexes, all: [...hostIndexes.values()] }),
      ...dataLimitsOf(layout, vmIndexes).map((limit) => ({ ...limit, hosts: [], vms: limit.hosts })),
    );
  draft.reserves.push(...limits);
  for (const { label } of possibleCephClientsOf(inventory))
    for (const limit of limits.filter(({ outcome }) => outcome === "interrupted"))
      draft.reserves.push({
        ...limit,
        outcome: "unknown",
        subject: label,
        messageSuffix: MAY_STOP_WITH_CEPH,
      });
  for (const { osdHosts = [], quorums } of [
    ...clusters.flatMap(({ source }) => source.ceph ?? []),
    ...onVms,
  ]) {
    for (const { name, up, count } of osdHosts)
      if (up < count) draft.brokenDaemons.push(`OSDs are down on ${name}.`);
    for (const { name, up, count } of quorums.flat())
      if (up < count) draft.brokenDaemons.push(`A monitor of Ceph is down on ${name}.`);
  }
}

/** Returns the limits on the machines with OSDs. Their `hosts` are the values of `indexes`. */
function dataLimitsOf(
  layout: CephLayout,
  indexes: ReadonlyMap<{ name: string }, number>,
  monitorHosts?: readonly number[],
): HostLossLimit[] {
  if (layout.osdHosts === undefined) return [];
  const byName = new Map(groupByKey([...indexes], ([{ name }]) => name));
  const named = (names: readonly string[]): number[] =>
    names.flatMap((name) => byName.get(name)?.map(([, index]) => index) ?? []);
  const { stops, mayStop } = osdHostLossLimits(layout, layout.osdHosts, named);
  return [
    stops,
    mayStop,
    ...unlistedOsdHostLimits(layout, [...byName.keys()], named),
    ...unlocatedMonitorLimits(layout, named, monitorHosts),
  ];
}
