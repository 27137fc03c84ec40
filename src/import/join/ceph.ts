/** Finds the hypervisors that also run Ceph, and records how many of them may be down before Ceph stops. */
import type { HostLossLimit } from "../../analysis/whatif/site.ts";
import { replicatedMinSize } from "../../catalog/platforms/ceph.ts";
import { majoritySize } from "../../model/structure/terms.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import type { VolumeProtection } from "../applications.ts";
import {
  type CephState,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  maxOf,
} from "../inventory.ts";
import { recordMissingCheckInputs } from "../restrictions.ts";

/** The default `size` of a pool (Ceph, osd_pool_default_size). */
const COPIES = 3;
const DEFAULT_POOL: VolumeProtection = { software: "ceph" };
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

export type OsdHosts = NonNullable<CephState["osdHosts"]>;

type HostLookup = (names: readonly string[]) => InventoryHost[];

/** The working hosts that a pool needs for I/O, and the number of lost hosts that it certainly survives. */
interface PoolLimits {
  readonly need: number;
  readonly tolerance: number;
}

function limitsOf({
  copies = COPIES,
  neededCopies,
  erasure,
  failureDomains,
}: VolumeProtection): PoolLimits[] {
  if (failureDomains?.includes("osd")) return [{ need: 1, tolerance: 0 }];
  const limits = (pieces: number, need: number): PoolLimits => ({ need, tolerance: pieces - need });
  return [
    limits(copies, neededCopies ?? replicatedMinSize(copies)),
    ...(erasure ? [limits(erasure.data + erasure.parity, erasure.need)] : []),
  ];
}

/** Returns the limits of the weakest pool of `volumes`. A pool that the exports lack has Ceph's defaults. */
function weakestPoolOf(volumes: readonly VolumeProtection[]): PoolLimits & { readonly isExported: boolean } {
  const used = volumes.length > 0 ? volumes : [DEFAULT_POOL];
  const limits = used.flatMap(limitsOf);
  return {
    need: maxOf(limits, ({ need }) => need),
    tolerance: limits.reduce((least, { tolerance }) => Math.min(least, tolerance), Infinity),
    isExported: used.some(({ copies }) => copies !== undefined),
  };
}

function addOsdReserves({ vms, facts }: InventoryCluster, osdHosts: OsdHosts, hostsNamed: HostLookup): void {
  const volumes = vms.flatMap(
    ({ rookVolumes, settings: { storage = "ceph" } }): readonly VolumeProtection[] =>
      storage === "ceph" ? (rookVolumes ?? [DEFAULT_POOL]) : [],
  );
  const { stops, mayStop } = osdHostLossLimits(volumes, osdHosts, hostsNamed);
  facts.areCopiesLocated ||= hostsNamed(osdHosts.map(({ name }) => name)).length > 0;
  facts.reserves.push(stops, mayStop);
}

/** Returns the limits on lost hosts beyond which a pool of `volumes` certainly stops, and may stop. */
export function osdHostLossLimits<Host>(
  volumes: readonly VolumeProtection[],
  osdHosts: OsdHosts,
  hostsNamed: (names: readonly string[]) => Host[],
): Record<"stops" | "mayStop", HostLossLimit<Host>> {
  const { need, tolerance, isExported } = weakestPoolOf(volumes);
  const namesWhere = (applies: (host: (typeof osdHosts)[number]) => boolean): string[] =>
    osdHosts.filter(applies).map(({ name }) => name);
  const [working, whole] = [namesWhere(({ up }) => up > 0), namesWhere(({ up, osds }) => up === osds)];
  const impaired = namesWhere(({ up, osds }) => up < osds);
  const already =
    impaired.length > 0 ? ` (OSDs are already down on ${formatAbridgedNameList(impaired, NAMES_MAX)})` : "";
  const stops: HostLossLimit<Host> = {
    check: "data-copies",
    hosts: hostsNamed(working),
    spare: working.length - need,
    outcome: "interrupted",
    subject: "Ceph",
    messageSuffix: `stops its I/O, because ${need === 1 ? "no host keeps" : `fewer than ${need} hosts keep`} working OSDs${already}`,
  };
  // Losing more hosts than the pools tolerate makes the verdict unknown rather than unsafe, because only the
  // placement groups show whether those hosts hold the same data.
  const reason = isExported
    ? `one of its pools ${tolerance === 0 ? "may not survive the loss of any host" : `is certain to survive only the loss of ${formatCountWithNoun(tolerance, "host")}`}${already}`
    : `OSDs of several hosts are down${already}, and the exports do not give its pools`;
  const mayStop: HostLossLimit<Host> = {
    check: "data-copies",
    hosts: hostsNamed(impaired.length > tolerance ? working : whole),
    spare: tolerance - impaired.length,
    outcome: "unknown",
    subject: "Ceph",
    messageSuffix: `may stop its I/O, because ${reason}`,
  };
  return { stops, mayStop };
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
