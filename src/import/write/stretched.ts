/** Generates the `storage` of a cluster whose mirrored arrays or Ceph pools span two sites. */
import { LINKED_SITES_MAX } from "../../model/sites.ts";
import type { RawMap } from "../../scenario/paths.ts";
import {
  addNote,
  type InventoryCluster,
  type InventoryHost,
  type Level,
  type StretchedStorage,
} from "../inventory.ts";
import type { ClusterWriteContext } from "./context.ts";
import { sortByName } from "./names.ts";

type StretchContext = Pick<ClusterWriteContext, "domains" | "sites" | "notes">;

const SECONDARY_NAME = /secondary|non.?preferred/i;
const PREFERRED_NAME = /preferred|primary/i;

/**
 * Returns the value of the scenario key `storage` for the `stretched` storage of `cluster`, if it has any.
 */
export function stretchedStorage(context: StretchContext, cluster: InventoryCluster): RawMap | undefined {
  if (cluster.stretched === undefined || !isInTwoPlaces(context, cluster.stretched)) return undefined;
  const { storage, level, halves, witness } = cluster.stretched;
  const note = (text: (subject: string) => string): void =>
    addNote(context, "check", [[cluster], "cluster"], text, {
      id: storage === "ceph" ? "stretched-ceph" : "mirrored-arrays",
      key: "storage",
    });
  const witnessName = context.sites.witness(
    witness,
    storage === "ceph" ? "Ceph tiebreaker" : "assumed witness",
  );
  linkHalves(context, cluster, cluster.stretched);
  if (storage === "ceph") {
    note(
      (subject) =>
        `Modeled ${subject} with Ceph in stretch mode: two replicas at each site, and a tiebreaker. Every host at the two sites is assumed to have OSDs.`,
    );
    return { ceph: { copies: 4, apart: level, witness: witnessName } };
  }
  note(
    (subject) =>
      `Hosts at both sites of ${subject} mount the same datastores. The exports do not describe the arrays, so a mirrored pair with a witness at a third site is assumed, and every host reaches both arrays. For one array, set "storage" to its name. Without a witness, set "witness" to none.`,
  );
  const preferred = preferredSite(context, cluster, halves, level);
  const arrays = context.sites.arrays(sitesOf(context, halves, level));
  return { mirrored: { arrays, witness: witnessName, preferred } };
}

/** Returns false if a half is several locations of one name, such as a zone that is divided among rooms. */
function isInTwoPlaces({ domains }: StretchContext, { halves, level }: StretchedStorage): boolean {
  return halves.every((hosts) => new Set(hosts.map((host) => domains.placeOf(host, level))).size === 1);
}

/**
 * Explains why the stretched storage of some `clusters` is not in the estate. Call this after writing them.
 */
export function noteUnwrittenStretches(context: StretchContext, clusters: readonly InventoryCluster[]): void {
  const divided = clusters.filter(({ stretched }) => stretched && !isInTwoPlaces(context, stretched));
  addNote(
    context,
    "check",
    [divided, "cluster"],
    (subject) =>
      `The storage of ${subject} is not modeled as stretched, because the location data divides one of its two sites. Make the locations agree.`,
  );
  const unused = clusters.filter(
    ({ stretched }) => stretched?.storage === "ceph" && !context.sites.isUsed(stretched.witness),
  );
  addNote(
    context,
    "check",
    [unused.filter((cluster) => !divided.includes(cluster)), "cluster"],
    (subject) =>
      `No VM or volume of ${subject} is known to be on Ceph, so its stretch mode is not modeled. Add the workloads with their storage classes.`,
  );
}

/**
 * Returns the name and definition of a corosync quorum with a vote at Ceph's tiebreaker, if that is outside a
 * Proxmox cluster with two equal halves. Without such a quorum device, neither half could run alone.
 */
export function corosyncWithQuorumDevice(context: ClusterWriteContext): [string, RawMap] | undefined {
  const { cluster, names, sites } = context;
  if (cluster.platform !== "proxmox" || cluster.stretched === undefined) return undefined;
  const { halves, witness } = cluster.stretched;
  if (!("hosts" in witness) || !sites.isUsed(witness) || halves[0].length !== halves[1].length)
    return undefined;
  addNote(
    context,
    "check",
    [[cluster], "cluster"],
    (subject) =>
      `Assumed that ${subject} has a QDevice beside Ceph's tiebreaker. Without one, losing either site stops the other; in that case, remove it from the corosync quorum.`,
    { id: "assumed-qdevice", key: "management" },
  );
  const name = names.of(cluster);
  return [names.reserve(`${name}-corosync`), { quorum: { corosync: [name, names.of(witness)] } }];
}

/** Adds the links between the two halves of `cluster` and its witness, which must already be declared. */
export function linkHalves(
  context: StretchContext,
  cluster: InventoryCluster,
  { halves, level, witness }: Omit<StretchedStorage, "storage">,
): void {
  if (context.sites.connect(sitesOf(context, halves, level), level, witness)) return;
  addNote(
    context,
    "check",
    [[cluster], "cluster"],
    (subject) =>
      `No links are modeled between the sites of ${subject}, because links can join only ${LINKED_SITES_MAX} locations, and none inside another. Import such a cluster separately.`,
  );
}

/** Returns the names of the locations at `level` that hold the two `halves` of a cluster, in order. */
function sitesOf(
  { domains }: StretchContext,
  halves: readonly (readonly InventoryHost[])[],
  level: Level,
): string[] {
  return sortByName(
    halves.flatMap(([host]) => domains.placeOf(host, level) ?? []),
    String,
  );
}

/**
 * Returns the site that continues when the link between the two fails. No export has that setting, but vSAN
 * names the fault domains Preferred and Secondary by default.
 */
export function preferredSite(
  context: StretchContext,
  cluster: InventoryCluster,
  halves: readonly (readonly InventoryHost[])[],
  level: Level,
): string {
  const [first, second] = halves.map(([{ faultDomain, place }]) => {
    const name = faultDomain ?? place[level] ?? "";
    return SECONDARY_NAME.test(name) ? -1 : Number(PREFERRED_NAME.test(name));
  });
  addNote(
    context,
    first === second ? "check" : "assumed",
    [[cluster], "cluster"],
    (subject) =>
      first === second
        ? `The exports do not give the preferred site of ${subject}, so the first in alphabetical order is assumed. Check "preferred" under "storage".`
        : `The preferred site of ${subject} is inferred from the names. To change it, set "preferred" under "storage".`,
    { id: "preferred-site", key: "storage.*.preferred" },
  );
  return sitesOf(context, first === second ? halves : [halves[first > second ? 0 : 1]], level)[0];
}
