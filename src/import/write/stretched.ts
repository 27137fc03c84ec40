/** Generates the `storage` of a cluster whose Ceph pools span two sites. */

import { LINKED_SITES_MAX } from "../../model/sites.ts";
import type { RawMap } from "../../scenario/paths.ts";
import type {
  CephLayout,
  InventoryCluster,
  InventoryHost,
  LocatedMonitors,
  LocationLevel,
  StretchedStorage,
} from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import { monitorNamesOf } from "./ceph.ts";
import type { ClusterWriteContext } from "./context.ts";
import { sortByName } from "./names.ts";

type StretchContext = Pick<ClusterWriteContext, "domains" | "sites" | "notes">;

const SECONDARY_NAME = /secondary|non.?preferred/i;
const PREFERRED_NAME = /preferred|primary/i;

/**
 * Returns the value of the scenario key `storage` for the `stretched` storage of `cluster`, if it has any.
 */
export function stretchedStorageSetting(
  context: StretchContext &
    Pick<ClusterWriteContext, "names"> &
    Partial<Pick<ClusterWriteContext, "referenceTo">>,
  cluster: InventoryCluster,
  [ceph]: readonly (CephLayout | undefined)[] = [],
): RawMap | undefined {
  if (cluster.stretched === undefined || !isInTwoPlaces(context, cluster.stretched)) return undefined;
  const { level, halves, witness } = cluster.stretched;
  const witnessName = context.sites.witness(witness, "Ceph tiebreaker");
  addStretchedClusterLinks(context, cluster, cluster.stretched);
  const named = new Set(ceph?.osdHosts?.map(({ name }) => name));
  const holders = halves.map((half) => half.filter(({ name }) => named.has(name)));
  const isLocated = holders.every(({ length }) => length >= 2);
  addNote(context, "stretched-ceph", [cluster], { details: { isLocated } });
  const isNarrower = isLocated && holders.flat().length < halves.flat().length;
  const hosts = holders.flat().map((host) => context.names.of(host));
  const machines = cluster.hosts.map((host) => ({ name: host.name, written: context.names.of(host) }));
  const quorum = ceph?.quorums.at(0);
  return {
    ceph: {
      copies: 4,
      apart: level,
      witness: witnessName,
      hosts: isNarrower ? sortByName(hosts, String) : undefined,
      monitors:
        quorum &&
        monitorNamesOf(context, { machines, referenceTo: context.referenceTo }, quorum, witnessName),
    },
  };
}

/**
 * Returns whether each half of the storage is in a single location. This can be false if several locations
 * have the same name, as when a zone is divided among rooms.
 */
function isInTwoPlaces({ domains }: StretchContext, { halves, level }: StretchedStorage): boolean {
  return halves.every((hosts) => new Set(hosts.map((host) => domains.placeOf(host, level))).size === 1);
}

/**
 * Adds notes that explain why the stretched storage of some `clusters` is not in the estate. Call it after
 * the clusters are written.
 */
export function noteOmittedStretchedStorage(
  context: StretchContext,
  clusters: readonly InventoryCluster[],
): void {
  const divided = clusters.filter(({ stretched }) => stretched && !isInTwoPlaces(context, stretched));
  addNote(context, "divided-storage-site", divided);
  const unused = clusters.filter(({ stretched }) => stretched && !context.sites.isUsed(stretched.witness));
  addNote(
    context,
    "unused-ceph-stretch-mode",
    unused.filter((cluster) => !divided.includes(cluster)),
  );
}

/**
 * Notes a Proxmox VE cluster that has two equal halves and whose Ceph tiebreaker is outside the cluster.
 * Neither half can run alone without an extra vote (a QDevice), which no export shows.
 */
export function noteMissingQuorumDevice(context: ClusterWriteContext): void {
  const { cluster, sites } = context;
  if (cluster.platform !== "proxmox" || cluster.stretched === undefined) return;
  const { halves, witness } = cluster.stretched;
  if (!("hosts" in witness) || !sites.isUsed(witness) || halves[0].length !== halves[1].length) return;
  const monitors = cluster.ceph?.flatMap(({ quorums }) => quorums.flat()) ?? [];
  const isOwn = ({ machine: { match } }: LocatedMonitors): boolean =>
    cluster.hosts.some((host) => host === match?.host) || cluster.vms.some((vm) => vm === match?.vm);
  if (context.keepsLiveState || (monitors.length > 0 && monitors.every(isOwn))) return;
  addNote(context, "missing-qdevice", [cluster]);
}

/** Adds the links between the two halves of `cluster` and its witness, which must already be declared. */
export function addStretchedClusterLinks(
  context: StretchContext,
  cluster: InventoryCluster,
  { halves, level, witness }: StretchedStorage,
): void {
  if (context.sites.connect(sitesOf(context, halves, level), level, witness)) return;
  addNote(context, "too-many-linked-sites", [cluster], { details: { limit: LINKED_SITES_MAX } });
}

/** Returns the names of the locations at `level` that hold the two `halves` of a cluster, in order. */
function sitesOf(
  { domains }: StretchContext,
  halves: readonly (readonly InventoryHost[])[],
  level: LocationLevel,
): string[] {
  return sortByName(
    halves.flatMap(([host]) => domains.placeOf(host, level) ?? []),
    String,
  );
}

/**
 * Returns the site that keeps running if the link between the two `halves` fails. No export includes this
 * setting, so it is inferred from names: vSAN calls its fault domains Preferred and Secondary by default.
 */
export function preferredSite(
  context: StretchContext,
  cluster: InventoryCluster,
  halves: readonly (readonly InventoryHost[])[],
  level: LocationLevel,
): string {
  const [first, second] = halves.map(([{ faultDomain, place }]) => {
    const name = faultDomain ?? place[level] ?? "";
    return SECONDARY_NAME.test(name) ? -1 : Number(PREFERRED_NAME.test(name));
  });
  addNote(context, first === second ? "unknown-preferred-site" : "inferred-preferred-site", [cluster]);
  return sitesOf(context, first === second ? halves : [halves[first > second ? 0 : 1]], level)[0];
}
