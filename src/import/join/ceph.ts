/** Finds the hypervisors that also run Ceph, and records how many of them may be down before Ceph stops. */
import { majoritySize } from "../../model/structure/terms.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import type { CephState, Inventory, InventoryCluster, InventoryHost } from "../inventory.ts";
import { recordMissingCheckInputs } from "../restrictions.ts";

/** The default `size` and `min_size` of a pool (Ceph, osd_pool_default_size). */
const [COPIES, COPIES_MIN] = [3, 2];
const NAMES_MAX = 3;

export function recordCephHostLossLimits({ clusters, ceph }: Inventory): void {
  for (const cluster of clusters) {
    if (cluster.platform === "vsphere" || cluster.platform === "nutanix") continue;
    const hasTree = ceph.some(({ osdHosts }) => osdHosts !== undefined);
    // Only Proxmox VE's export shows which storage the guests use. On other platforms, a VM of unknown
    // storage may be on Ceph.
    const mayUseCeph = cluster.vms.some(({ settings }) => (settings.storage ?? "ceph") === "ceph");
    recordMissingCheckInputs(cluster, {
      "data-copies": hasTree || !mayUseCeph || cluster.platform === "harvester",
    });
    // A stretched cluster is skipped, because Ceph's availability then depends on the sites, which the
    // imported scenario already models.
    if (ceph.length === 0 || cluster.stretched !== undefined || cluster.vms.length === 0) continue;
    const spellings = hostNameMatcher(cluster.hosts.map(({ name }) => name));
    const byName = new Map(cluster.hosts.map((host) => [host.name, host]));
    const hostsNamed = (names: readonly string[]): InventoryHost[] =>
      names.flatMap((name) => byName.get(spellings(name)[0]) ?? []);
    for (const { osdHosts, monitors } of ceph) {
      if (osdHosts !== undefined) addOsdReserves(cluster, osdHosts, hostsNamed);
      if (monitors !== undefined) addMonitorReserve(cluster, monitors, hostsNamed);
    }
  }
}

type HostLookup = (names: readonly string[]) => InventoryHost[];

function addOsdReserves(
  { facts }: InventoryCluster,
  osdHosts: NonNullable<CephState["osdHosts"]>,
  hostsNamed: HostLookup,
): void {
  const namesWhere = (applies: (host: (typeof osdHosts)[number]) => boolean): string[] =>
    osdHosts.filter(applies).map(({ name }) => name);
  const [working, whole] = [namesWhere(({ up }) => up > 0), namesWhere(({ up, osds }) => up === osds)];
  const impaired = namesWhere(({ up, osds }) => up < osds);
  const already =
    impaired.length > 0 ? ` (OSDs are already down on ${formatAbridgedNameList(impaired, NAMES_MAX)})` : "";
  const hosts = hostsNamed(working);
  facts.areCopiesLocated ||= hostsNamed(namesWhere(() => true)).length > 0;
  facts.reserves.push({
    check: "data-copies",
    hosts,
    spare: working.length - COPIES_MIN,
    outcome: "interrupted",
    subject: "Ceph",
    messageSuffix: `stops its I/O, because fewer than ${COPIES_MIN} hosts keep working OSDs${already}`,
  });
  // The number of further hosts that can safely be lost. Losing more makes the verdict unknown rather than
  // unsafe. The exports lack the pools' sizes and CRUSH rules, which decide whether the lost hosts hold
  // copies of the same data.
  const spare = COPIES - COPIES_MIN - impaired.length;
  facts.reserves.push({
    check: "data-copies",
    hosts: hostsNamed(impaired.length > 1 ? working : whole),
    spare,
    outcome: "unknown",
    subject: "Ceph",
    messageSuffix: `may stop its I/O, because OSDs of several hosts are down${already}, and the exports do not give its pools`,
  });
}

function addMonitorReserve(
  { facts }: InventoryCluster,
  monitors: readonly string[],
  hostsNamed: HostLookup,
): void {
  facts.reserves.push({
    check: "data-copies",
    hosts: hostsNamed(monitors),
    spare: monitors.length - majoritySize(monitors.length),
    outcome: "interrupted",
    subject: "The quorum of Ceph's monitors",
    messageSuffix: "is lost",
  });
}
