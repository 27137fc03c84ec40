/** Generates the settings of a Longhorn or Rook datastore, for the volumes of pods and of KubeVirt VMs. */
import { erasureMinSize, replicatedMinSize } from "../../catalog/platforms/ceph.ts";
import type { RawMap } from "../../scenario/paths.ts";
import type { VolumeProtection } from "../applications.ts";
import type { InventoryHost, LocationLevel } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { ClusterWriteContext } from "./context.ts";

/** The number of copies that Longhorn and the example pools of Rook keep. */
const DEFAULT_COPIES = 3;
/** The failure domains of a Ceph pool that are also kinds of location in an estate. */
const POOL_LEVELS: readonly LocationLevel[] = ["rack", "row", "room", "zone"];

export interface NodeDatastore {
  readonly software: VolumeProtection["software"];
  readonly volumes: readonly VolumeProtection[];
  readonly users: readonly { readonly name: string }[];
  readonly userNoun: "workload" | "VM";
  readonly nodeCount: number;
  /** The physical hosts that are the nodes, or undefined if some nodes are VMs. */
  readonly hosts: readonly InventoryHost[] | undefined;
}

/** A cluster has one datastore of each kind, so its weakest pool of data or metadata stands for all. */
export function nodeDatastoreSetting(
  context: Pick<ClusterWriteContext, "domains" | "notes">,
  { software, volumes, users, userNoun: noun, nodeCount, hosts = [] }: NodeDatastore,
): string | RawMap {
  const levels = new Set(volumes.flatMap(({ failureDomains }) => failureDomains ?? "host"));
  if (levels.has("osd")) {
    addNote(context, "ceph-copies-share-hosts", users, { noun });
    return { ceph: { copies: 1 } };
  }
  const apartFor = (pieces: number): LocationLevel | undefined => {
    const level = POOL_LEVELS.find((each) => levels.size === 1 && levels.has(each));
    const places = new Set(hosts.map((host) => level && context.domains.placeOf(host, level)));
    if (!places.has(undefined) && places.size >= pieces) return level;
    if (levels.size > 1 || !levels.has("host"))
      addNote(context, "unused-ceph-failure-domain", users, { noun });
    return undefined;
  };
  const stated = volumes.map(({ copies }) => copies ?? DEFAULT_COPIES);
  const copies = stated.reduce((fewest, each) => Math.min(fewest, each), nodeCount);
  const tolerance = volumes.reduce((least, each) => Math.min(least, toleranceOf(each, nodeCount)), Infinity);
  const [scheme] = volumes
    .flatMap(({ erasure }) => erasure ?? [])
    .sort((a, b) => a.parity - b.parity || b.data - a.data);
  if (scheme !== undefined) {
    const erasure = `${scheme.data}+${scheme.parity}`;
    const shards = scheme.data + scheme.parity;
    const isUsed = shards <= nodeCount && scheme.parity < copies;
    addNote(context, isUsed ? "ceph-erasure" : "unused-ceph-erasure", users, { details: { erasure }, noun });
    if (isUsed) {
      const need = Math.max(scheme.data, shards - tolerance);
      const minSize = need === erasureMinSize(scheme.data, scheme.parity) ? undefined : need;
      return { ceph: { erasure, minSize, apart: apartFor(shards) } };
    }
  }
  const isWarning = new Set(stated).size > 1;
  addNote(context, `${software}-copies`, users, { details: { copies }, isWarning, noun });
  const apart = apartFor(copies);
  const need = Math.max(1, copies - tolerance);
  const minSize = software === "ceph" && need !== replicatedMinSize(copies) ? need : undefined;
  return copies === DEFAULT_COPIES && !apart && !minSize
    ? software
    : { [software]: { copies, minSize, apart } };
}

/**
 * Returns the number of lost nodes with which the Ceph pools of a volume still serve I/O. A pool that the
 * exports lack is assumed to fit the nodes.
 */
function toleranceOf({ copies, neededCopies, erasure }: VolumeProtection, nodeCount: number): number {
  const placed = Math.min(copies ?? DEFAULT_COPIES, nodeCount);
  const ofCopies = placed - (neededCopies ?? replicatedMinSize(placed));
  const ofShards = erasure ? erasure.data + erasure.parity - erasure.need : Infinity;
  return Math.max(0, Math.min(ofCopies, ofShards));
}
