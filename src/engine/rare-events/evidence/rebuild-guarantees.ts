/**
 * Finds when a striped datastore is sure to rebuild a lost host. Such a host weakens the datastore only until
 * its data is rebuilt, and not until its repair.
 */
import { NONE } from "../../../kernel/none.ts";
import { dataShardsOf, type ReplicatedDatastore, replicaCounts } from "../../../model/datastores.ts";
import type { FailureProcess } from "../../../model/failures.ts";
import type { Host } from "../../../model/hosts.ts";
import type { Model } from "../../../model/model.ts";
import type { ReplicatedDataSets } from "../../../model/structure/data-sets.ts";
import { sum, sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { unlimitedIfZero } from "../../mechanisms/links.ts";
import type { PlacedGroup, PlacedGroups } from "./placed-groups.ts";
import { backfillTimeOf, chanceOfOutlasting, meanAgeOf, meanBackfillOf } from "./repair-times.ts";
import type { TimedSources } from "./timed-sources.ts";

export interface RebuildGuarantee {
  /**
   * The sources of failure that take down a single host, whose data is then rebuilt. Each has the mean time
   * for which the data is lacking, in seconds.
   */
  readonly lacking: ReadonlyMap<number, number>;
  /** For each other source, the mean time for which it has held up rebuilds when it is found in progress. */
  readonly delays: ReadonlyMap<number, number>;
  /** The number of hosts that can be down at once, wherever they are, with room left for every rebuild. */
  readonly spareHosts: number;
  /** The number of copies that can be lost with a source left for a rebuild. */
  readonly spareCopies: number;
}

/** A rebuild is assumed to get at least this share of a host's link, beside live migrations. */
const LINK_SHARE_MIN = 1 / 8;
/** Rebuilds run one at a time. If they take more than this share of the time, they may queue. */
const BUSY_SHARE_MAX = 0.05;

/** Returns undefined unless `group` is a striped datastore that can rebuild even after it has stopped. */
export function rebuildGuaranteeOf(
  model: Model,
  { sets }: PlacedGroups,
  timed: TimedSources,
  { requirement: { dataSet: set, tolerance }, victims }: PlacedGroup,
): RebuildGuarantee | undefined {
  if (set === NONE || sets.isStriped[set] === 0) return undefined;
  const store = sets.store[set];
  const hosts = [...store.placeOfHost.keys()].filter((host) => store.placeOfHost[host] !== NONE);
  // Hosts that are VMs can be lost together with the machine below them.
  const isPlain = ({ joins, nestedIn, backedBy }: Host): boolean =>
    (joins ?? nestedIn ?? backedBy) === undefined;
  if (!hosts.every((host) => isPlain(model.hosts[host]))) return undefined;
  // A stretched datastore needs both sides, and one that can lose no further host has nothing to copy from.
  const spareCopies = sets.fatalLosses[set] - 1;
  if (spareCopies <= tolerance || (store.arbitration?.sides.length ?? 0) > 0) return undefined;
  const spareHosts = spareHostsOf(model, store, hosts, sets.bytes[set]);
  const copyTime = copyTimeOf(model, store, hosts, sets.bytes[set], hosts.length - tolerance - 1);
  const seconds = Math.max(store.rebuildAfter, store.rebuildAfterDiskLoss) + (tolerance + 1) * copyTime;
  if (spareHosts <= tolerance || seconds === Infinity) return undefined;
  const lacking = new Map<number, number>();
  const delays = new Map<number, number>();
  const failures = [...victims.keys()].flatMap((source) => timed.of(source) ?? []);
  for (const { source, sourceClass } of failures) {
    const process = timed.processes[source];
    const lasts = timed.durationOf(sourceClass);
    const isOfOneHost = source < model.processes.length && process.owner === "host";
    if (isOfOneHost && (process.effect ?? "down") === "down")
      lacking.set(source, Math.min(lasts, seconds) + backfillBefore(sets, set, process, lasts, seconds));
    else {
      const backfill = meanBackfillOf(sets, set, process, lasts) > 0 ? backfillTimeOf(sets, set) : 0;
      // The chance that several hosts fail meanwhile rests on higher moments, which are not bounded here.
      delays.set(source, tolerance > 1 ? Infinity : meanAgeOf(process, lasts) + backfill);
    }
  }
  const busyShare = copyTime * sumBy(failures, ({ source, rate }) => (lacking.has(source) ? rate : 0));
  return busyShare > BUSY_SHARE_MAX ? undefined : { lacking, delays, spareHosts, spareCopies };
}

/** Returns the mean time of the backfill of a host that returns within `seconds`, before its rebuild ends. */
function backfillBefore(
  sets: ReplicatedDataSets,
  set: number,
  process: FailureProcess,
  lasts: number,
  seconds: number,
): number {
  const { backfillAfter = Infinity } = sets.store[set];
  const later = chanceOfOutlasting(process, lasts, seconds);
  const stale = Math.max(0, chanceOfOutlasting(process, lasts, backfillAfter) - later);
  return (stale + process.diskLoss * (1 - later)) * backfillTimeOf(sets, set);
}

/** Returns the seconds in which `serving` hosts rebuild the share of one. */
function copyTimeOf(
  model: Model,
  store: ReplicatedDatastore,
  hosts: readonly number[],
  bytes: number,
  serving: number,
): number {
  const links = hosts.map((host) => LINK_SHARE_MIN * unlimitedIfZero(model.hosts[host].bandwidth));
  return (dataShardsOf(store) * bytes) / serving / (serving * Math.min(store.rebuildBandwidth, ...links));
}

/** Applies each condition under which the engine refuses a rebuild (../../mechanisms/storage/). */
function spareHostsOf(
  model: Model,
  store: ReplicatedDatastore,
  hosts: readonly number[],
  bytes: number,
): number {
  const { placeOfHost, innerPlaceOfHost, locationOfHost, rebuildFillMax = 0, minIn } = store;
  const places = groupByKey(hosts, (host) => placeOfHost[host]).map(([, same]) => same);
  const innerDomains = places.map(
    (same) => new Set(same.map((host) => innerPlaceOfHost?.[host] ?? host)).size,
  );
  const bytesPerCopy = bytes / replicaCounts(store).copies;
  // A host that is a place of its own takes no more than the copies of one place.
  const most = places.length === hosts.length ? (store.copiesPerPlace ?? 1) : Infinity;
  const copiesOn = (host: number): number =>
    Math.min(most, (rebuildFillMax * (model.hosts[host].disk ?? Infinity)) / bytesPerCopy);
  const space = places.map((same) => sumBy(same, copiesOn));
  const largest = Math.max(...hosts.map(copiesOn));
  const isUnlimited =
    rebuildFillMax === 0 || bytes === 0 || hosts.every((host) => copiesOn(host) === Infinity);
  const locations = groupByKey(hosts, (host) => locationOfHost?.[host] ?? NONE).filter(([at]) => at !== NONE);
  return Math.min(
    Math.floor(surplusOf(store, innerDomains)),
    isUnlimited ? Infinity : Math.floor(surplusOf(store, space) / largest) || 0,
    Math.floor((1 - minIn) * hosts.length),
    ...locations.map(([, same]) => same.length - 1),
  );
}

/**
 * Returns the room, in copies of the data, that can be lost anywhere. `room` has that of each place, which
 * holds at most `copiesPerPlace`.
 */
function surplusOf(store: ReplicatedDatastore, room: readonly number[]): number {
  const { copiesPerPlace = 1 } = store;
  const usable = sum(room.map((copies) => Math.min(copiesPerPlace, copies)));
  return usable - replicaCounts(store).copies + Math.max(0, Math.min(...room) - copiesPerPlace);
}
