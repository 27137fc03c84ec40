/**
 * Divides replicated datastores into data sets and numbers their replicas.
 *
 * A data set is data that fails and is rebuilt as one unit. In the per-volume layout, each volume is a data
 * set. In the striped layout, every host holds part of each volume, so the whole datastore is one data set.
 *
 * The replicas of a data set are numbered consecutively. Witnesses, which vote but hold no data, come last.
 * If a failure domain acts as a witness, it gets a host index after those of the real hosts.
 */

import { isNever } from "../../kernel/distributions.ts";
import { entryIn } from "../../kernel/entry-in.ts";
import { NONE } from "../../kernel/none.ts";
import { dataShardsOf, type ReplicatedDatastore, replicaCounts } from "../datastores.ts";
import { type PackedLists, packLists } from "../lists.ts";
import type { Model } from "../model.ts";

export interface ReplicatedDataSets {
  readonly count: number;
  /**
   * The datastore of each data set (a volume, or all volumes of a striped datastore). `storeIndex` holds the
   * datastore's index in the model.
   */
  readonly store: readonly ReplicatedDatastore[];
  readonly storeIndex: Int32Array;
  /** The first data set of each datastore and of each cluster, followed by the number of all data sets. */
  readonly firstOfStore: Int32Array;
  readonly firstOfCluster: Int32Array;
  /**
   * For each data set (data that fails and is rebuilt as a unit), 1 if it is striped across every host of its
   * datastore, and 0 if it is a single volume.
   */
  readonly isStriped: Uint8Array;
  /** The name of each data set, which seeds its random streams. */
  readonly name: readonly string[];
  /**
   * For each data set (a unit of replicated storage), the size of one replica in bytes. If the data is
   * striped over all hosts of its datastore, this is the size of all replicas together.
   */
  readonly bytes: Float64Array;
  /** For each data set, the number of missing copies or shards at which its data cannot be read. */
  readonly fatalLosses: Int32Array;
  /** For each data set, the components of one slot that can fail before the slot counts as failed. */
  readonly sparesPerSlot: Int32Array;
  /** For each replica, its domain within its slot. The failed replicas of one such domain count once. */
  readonly innerSlotOf: Int32Array;
  /** For each data set, the number of failed hosts that it survives wherever they are. */
  readonly assuredTolerance: Int32Array;
  /**
   * For each data set, the number of replicas or witnesses that may be missing while the data set stays
   * available. For a striped data set, it is the number of hosts or failure domains that may be missing.
   */
  readonly tolerance: Int32Array;
  /**
   * The replicas of data set `set`, including witnesses, are numbered from `firstReplica[set]` up to but
   * excluding `firstReplica[set + 1]`.
   */
  readonly firstReplica: Int32Array;
  /**
   * For each data set, the replica index of its first witness. A witness is a replica that votes but holds no
   * data. Witnesses are numbered after the data replicas.
   */
  readonly firstWitness: Int32Array;
  /** For each data set (data that is replicated as one unit), the instances whose volumes it contains. */
  readonly instances: PackedLists;
  /** For each replica or witness, the index of the volume or striped datastore that it belongs to. */
  readonly setOf: Int32Array;
  /**
   * For each replica or witness, the number of its "slot", a group within which failures are counted
   * together. The failed replicas of one slot count as at most `copiesPerSlot` failures, which is 1 by
   * default. For example, if data is striped over all hosts and its copies are kept in different racks, each
   * rack is one slot. Without striping, only the components of one replica share a slot.
   */
  readonly slotOf: Int32Array;
  /**
   * For each data set, the number of data copies that each slot (see `slotOf`) holds. The failed replicas of
   * one slot count as at most this many failures.
   */
  readonly copiesPerSlot: Int32Array;
  /** For each replica or witness, its host in every placement, or -1 if the placement decides that. */
  readonly fixedHostOf: Int32Array;
}

interface DataSet {
  readonly name: string;
  readonly storeIndex: number;
  readonly store: ReplicatedDatastore;
  readonly bytes: number;
  readonly instances: readonly number[];
  readonly hosts: readonly number[];
}

const known = new WeakMap<Model, ReplicatedDataSets>();

/** Returns the data sets of all replicated datastores that hold a volume. They are cached for each model. */
export function replicatedDataSetsOf(model: Model): ReplicatedDataSets {
  return entryIn(known, model, () => {
    const ofStores = model.stores.map((_, store) => dataSetsOn(model, store));
    const sets = ofStores.flat();
    const byCluster = Map.groupBy(sets, ({ store }) => store.cluster);
    const firstOf = (groups: readonly (readonly DataSet[])[]): Int32Array =>
      packLists(groups.map((group) => [...group.keys()])).start;
    return {
      ...columnsOf(sets),
      firstOfStore: firstOf(ofStores),
      firstOfCluster: firstOf(model.clusters.map((_, cluster) => byCluster.get(cluster) ?? [])),
    };
  });
}

function dataSetsOn(model: Model, storeIndex: number): DataSet[] {
  const store = model.stores[storeIndex];
  if (store.kind !== "replicated") return [];
  const instances = model.clusters[store.cluster].instances.filter(
    (instance) => model.groups[model.instances[instance].group].store === storeIndex,
  );
  if (instances.length === 0) return [];
  const disk = (instance: number): number =>
    model.groups[model.instances[instance].group].disk / dataShardsOf(store);
  if (store.layout === "spread") {
    const bytes = instances.reduce((sum, instance) => sum + disk(instance), 0) * replicaCounts(store).copies;
    return [{ name: `${store.name}|store`, storeIndex, store, bytes, instances, hosts: hostsByPlace(store) }];
  }
  const hosts = fixedHostsOfVolume(model, store);
  return clientsByVolume(model, instances).map((clients) => {
    const { name } = model.instances[clients[0]];
    return { name, storeIndex, store, bytes: disk(clients[0]), instances: clients, hosts };
  });
}

/** Groups `instances` by their volume. The pods of a workload with a share manager have one in common. */
function clientsByVolume(model: Model, instances: readonly number[]): number[][] {
  const volumes = new Map<number | string, number[]>();
  for (const instance of instances) {
    const { group } = model.instances[instance];
    const volume = model.groups[group].workload?.hasShareManager ? `group ${group}` : instance;
    if (volumes.get(volume)?.push(instance) === undefined) volumes.set(volume, [instance]);
  }
  return [...volumes.values()];
}

/** Returns the `fixedHostOf` of one volume's replicas. Only a dedicated witness has a fixed host. */
function fixedHostsOfVolume(model: Model, store: ReplicatedDatastore): number[] {
  const { witnessAt, localProtection } = store;
  const { copies, total } = replicaCounts(store);
  const placed = (witnessAt === undefined ? total : copies) * (localProtection?.components ?? 1);
  const hosts = new Array<number>(placed).fill(NONE);
  if (witnessAt === undefined) return hosts;
  return [...hosts, witnessAt.index + (witnessAt.kind === "host" ? 0 : model.hosts.length)];
}

function hostsByPlace({ placeOfHost, innerPlaceOfHost: inner = placeOfHost }: ReplicatedDatastore): number[] {
  return [...placeOfHost.keys()]
    .filter((host) => placeOfHost[host] >= 0)
    .sort((a, b) => placeOfHost[a] - placeOfHost[b] || inner[a] - inner[b] || a - b);
}

function localSparesOf({ localProtection: local }: ReplicatedDatastore): number {
  return local === undefined ? 0 : local.components - local.dataShards;
}

function assuredToleranceOf(store: ReplicatedDatastore): number {
  const { need, arbitration, copiesPerPlace = 1 } = store;
  const tolerance = replicaCounts(store).total - need + localSparesOf(store);
  return arbitration?.needsBothSides ? Math.min(tolerance, copiesPerPlace - 1) : tolerance;
}

function columnsOf(sets: readonly DataSet[]): Omit<ReplicatedDataSets, "firstOfStore" | "firstOfCluster"> {
  const replicas = sets.flatMap(({ hosts }, set) => hosts.map((host, n) => ({ host, n, set })));
  const firstReplica = packLists(sets.map(({ hosts }) => hosts)).start;
  const isStriped = ({ store }: DataSet) => store.layout === "spread";
  const componentsOf = ({ store }: DataSet): number => store.localProtection?.components ?? 1;
  return {
    count: sets.length,
    store: sets.map(({ store }) => store),
    storeIndex: Int32Array.from(sets, ({ storeIndex }) => storeIndex),
    isStriped: Uint8Array.from(sets, (set) => (isStriped(set) ? 1 : 0)),
    name: sets.map(({ name }) => name),
    bytes: Float64Array.from(sets, ({ bytes }) => bytes),
    fatalLosses: Int32Array.from(
      sets,
      ({ store }) => replicaCounts(store).copies - (store.dataShards ?? 1) + 1,
    ),
    sparesPerSlot: Int32Array.from(sets, ({ store }) => localSparesOf(store)),
    innerSlotOf: Int32Array.from(
      replicas,
      ({ host, n, set }) => sets[set].store.innerPlaceOfHost?.[host] ?? n,
    ),
    assuredTolerance: Int32Array.from(sets, ({ store }) => assuredToleranceOf(store)),
    tolerance: Int32Array.from(sets, ({ store }) => replicaCounts(store).total - store.need),
    firstReplica,
    firstWitness: Int32Array.from(sets, (set, index) =>
      isStriped(set)
        ? firstReplica[index + 1]
        : firstReplica[index] + replicaCounts(set.store).copies * componentsOf(set),
    ),
    instances: packLists(sets.map(({ instances }) => instances)),
    setOf: Int32Array.from(replicas, ({ set }) => set),
    slotOf: Int32Array.from(replicas, ({ host, n, set }) =>
      isStriped(sets[set]) ? sets[set].store.placeOfHost[host] : Math.floor(n / componentsOf(sets[set])),
    ),
    copiesPerSlot: Int32Array.from(sets, ({ store }) => store.copiesPerPlace ?? 1),
    fixedHostOf: Int32Array.from(replicas, ({ host }) => host),
  };
}

/**
 * Returns whether `set` keeps serving while the replicas in `lost` are unreachable and
 * none is rebuilt. The votes of its datastore are a separate condition.
 */
export function survivesLossOf(sets: ReplicatedDataSets, set: number, lost: readonly number[]): boolean {
  const { slotOf, innerSlotOf, firstWitness } = sets;
  const lostBySlot = new Map<number, { isWitness: boolean; inner: Set<number>; replicas: number }>();
  for (const replica of lost) {
    const isWitness = replica >= firstWitness[set];
    const slot = lostBySlot.get(slotOf[replica]) ?? { isWitness, inner: new Set<number>(), replicas: 0 };
    lostBySlot.set(slotOf[replica], slot);
    slot.inner.add(innerSlotOf[replica]);
    slot.replicas++;
  }
  const { arbitration } = sets.store[set];
  const perSlot = sets.copiesPerSlot[set];
  let copies = 0;
  let witnesses = 0;
  let hasEmptySlot = false;
  let isSideLost = false;
  for (const [slot, { isWitness, inner, replicas }] of lostBySlot) {
    const gone = Math.min(perSlot, Math.max(0, inner.size - (isWitness ? 0 : sets.sparesPerSlot[set])));
    if (isWitness) witnesses += gone;
    else copies += gone;
    hasEmptySlot ||= gone === perSlot;
    isSideLost ||= arbitration?.needsBothSides === true && replicas === replicasInSlot(sets, set, slot);
  }
  if (copies >= sets.fatalLosses[set]) return false;
  // In Ceph's stretch mode, one side continues alone only once the other has lost all its hosts.
  if (arbitration?.needsBothSides && hasEmptySlot) return isSideLost && !isNever(arbitration.ownerAfter);
  return copies + witnesses <= sets.tolerance[set];
}

function replicasInSlot({ slotOf, firstReplica }: ReplicatedDataSets, set: number, slot: number): number {
  return slotOf.subarray(firstReplica[set], firstReplica[set + 1]).filter((each) => each === slot).length;
}
