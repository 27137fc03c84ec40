/**
 * Computes where the replicas of replicated datastores are initially placed.
 *
 * A data set is data that fails and is rebuilt as one unit. In the per-volume layout, each volume is a data
 * set. In the striped layout, every host holds part of each volume, so the whole datastore is one data set.
 *
 * The replicas of a data set are numbered consecutively. Witnesses, which vote but hold no data, come last.
 * If a failure domain acts as a witness, it gets a host index after those of the real hosts.
 */
import { NONE } from "../../../kernel/none.ts";
import { streamKey } from "../../../kernel/streams.ts";
import { type ReplicatedDatastore, replicaCounts } from "../../../model/datastores.ts";
import { flatten, type Lists } from "../../../model/lists.ts";
import type { Model } from "../../../model/model.ts";

export interface DataSets {
  readonly count: number;
  /**
   * The datastore of each data set (a volume, or all volumes of a striped datastore). `storeIndex` holds the
   * datastore's index in the model.
   */
  readonly store: readonly ReplicatedDatastore[];
  readonly storeIndex: Int32Array;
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
  /** For each data set, the number of copies of its data. */
  readonly copies: Int32Array;
  /**
   * For each data set, the number of replicas or witnesses that may be missing while it stays available. A
   * striped data set counts the missing hosts or failure domains instead.
   */
  readonly tolerance: Int32Array;
  /**
   * For each data set (a volume or a whole striped datastore), the number of replicas needed as sources for a
   * rebuild. A replica counts if it is "serving", that is, up to date and reachable. A volume needs 1. A
   * striped datastore that keeps n copies needs serving replicas on n different hosts or failure domains.
   */
  readonly minServing: Int32Array;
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
  readonly instances: Lists;
  /** For each replica or witness, the index of the volume or striped datastore that it belongs to. */
  readonly setOf: Int32Array;
  /**
   * For each replica or witness, a group number ("slot") used to count failures. Any number of failed
   * replicas in one slot count as a single failure. For example, if data is striped over all hosts and its
   * copies are kept in different racks, each rack is one slot. Without striping, each replica has its own
   * slot.
   */
  readonly slotOf: Int32Array;
  readonly initialHostOf: Int32Array;
}

/**
 * In a cluster with more hosts than this, a volume's replicas are placed among a random sample of this many
 * hosts. Sampling fills the hosts as evenly as a full search, to within about one replica.
 */
const SAMPLED_HOSTS = 256;

interface DataSet {
  readonly name: string;
  readonly storeIndex: number;
  readonly store: ReplicatedDatastore;
  readonly bytes: number;
  readonly instances: readonly number[];
  readonly hosts: readonly number[];
}

/**
 * Returns the data sets (units of replication) of all replicated datastores that hold a volume. Volumes are
 * placed one at a time on the hosts with the fewest bytes. A replica that none of the initial hosts can take
 * waits for the first suitable host to join.
 */
export function dataSetsOf(model: Model): DataSets {
  const sets: DataSet[] = [];
  const bytesOn = new Float64Array(model.hosts.length);
  model.stores.forEach((store, storeIndex) => {
    if (store.kind !== "replicated") return;
    const instances = model.clusters[store.cluster].instances.filter(
      (instance) => model.groups[model.instances[instance].group].store === storeIndex,
    );
    const disk = (instance: number) => model.groups[model.instances[instance].group].disk;
    if (store.layout === "volumes") {
      for (const instance of instances) {
        const { name } = model.instances[instance];
        const hosts = hostsForVolume(model, store, name, disk(instance), bytesOn);
        sets.push({ name, storeIndex, store, bytes: disk(instance), instances: [instance], hosts });
      }
    } else if (instances.length > 0) {
      const bytes =
        instances.reduce((sum, instance) => sum + disk(instance), 0) * replicaCounts(store).copies;
      sets.push({
        name: `${store.name}|store`,
        storeIndex,
        store,
        bytes,
        instances,
        hosts: hostsByPlace(store),
      });
    }
  });
  return columnsOf(sets);
}

/**
 * Returns a host for each replica and witness of a volume, all in different places (hosts or failure
 * domains). It prefers the hosts that join earliest, and then those with the fewest bytes. Ties are broken
 * pseudorandomly by the volume's `name`, because choosing adjacent hosts would put replicas in the same rack
 * too often.
 */
function hostsForVolume(
  { hosts: allHosts, clusters }: Model,
  store: ReplicatedDatastore,
  name: string,
  bytes: number,
  bytesOn: Float64Array,
): number[] {
  const { placeOfHost, replicas, witnessAt } = store;
  const { copies, total } = replicaCounts(store);
  const hosts: number[] = [];
  const tieBreaker = tieBreakerFor(name);
  const isBefore = (a: number, b: number) =>
    ((allHosts[a].joins ?? 0) - (allHosts[b].joins ?? 0) ||
      bytesOn[a] - bytesOn[b] ||
      tieBreaker(a) - tieBreaker(b)) < 0;
  const bestOf = (candidates: readonly number[]) => {
    let best = NONE;
    for (const host of candidates) {
      if (placeOfHost[host] < 0 || (best !== NONE && !isBefore(host, best))) continue;
      if (!hosts.some((other) => placeOfHost[other] === placeOfHost[host])) best = host;
    }
    return best;
  };
  const members = clusters[store.cluster].hosts;
  const sampled =
    members.length <= SAMPLED_HOSTS
      ? members
      : Array.from(
          { length: SAMPLED_HOSTS },
          (_, i) => members[tieBreaker(allHosts.length + i) % members.length],
        );
  while (hosts.length < (witnessAt === undefined ? total : copies)) {
    let best = bestOf(sampled);
    if (best === NONE || allHosts[best].joins !== undefined) best = bestOf(members);
    bytesOn[best] += hosts.length < replicas ? bytes : 0;
    hosts.push(best);
  }
  if (witnessAt !== undefined)
    hosts.push(witnessAt.index + (witnessAt.kind === "host" ? 0 : allHosts.length));
  return hosts;
}

/**
 * Returns a deterministic hash function of hosts, seeded by the volume's `name`, that breaks ties in replica
 * placement.
 */
export function tieBreakerFor(name: string): (host: number) => number {
  const [key] = streamKey(`${name}|places`);
  return (host) => {
    const mixed = Math.imul(key ^ (host + 1), 0x9e3779b1);
    const remixed = Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b);
    return (remixed ^ (remixed >>> 13)) >>> 0;
  };
}

function hostsByPlace({ placeOfHost }: ReplicatedDatastore): number[] {
  return [...placeOfHost.keys()]
    .filter((host) => placeOfHost[host] >= 0)
    .sort((a, b) => placeOfHost[a] - placeOfHost[b] || a - b);
}

function columnsOf(sets: readonly DataSet[]): DataSets {
  const replicas = sets.flatMap(({ hosts }, set) => hosts.map((host, n) => ({ host, n, set })));
  const firstReplica = flatten(sets.map(({ hosts }) => hosts)).start;
  const isStriped = ({ store }: DataSet) => store.layout === "spread";
  return {
    count: sets.length,
    store: sets.map(({ store }) => store),
    storeIndex: Int32Array.from(sets, ({ storeIndex }) => storeIndex),
    isStriped: Uint8Array.from(sets, (set) => (isStriped(set) ? 1 : 0)),
    name: sets.map(({ name }) => name),
    bytes: Float64Array.from(sets, ({ bytes }) => bytes),
    copies: Int32Array.from(sets, ({ store }) => replicaCounts(store).copies),
    tolerance: Int32Array.from(sets, ({ store }) => replicaCounts(store).total - store.need),
    minServing: Int32Array.from(sets, (set) => (isStriped(set) ? replicaCounts(set.store).copies : 1)),
    firstReplica,
    firstWitness: Int32Array.from(sets, (set, index) =>
      isStriped(set) ? firstReplica[index + 1] : firstReplica[index] + replicaCounts(set.store).copies,
    ),
    instances: flatten(sets.map(({ instances }) => instances)),
    setOf: Int32Array.from(replicas, ({ set }) => set),
    slotOf: Int32Array.from(replicas, ({ host, n, set }) =>
      isStriped(sets[set]) ? sets[set].store.placeOfHost[host] : n,
    ),
    initialHostOf: Int32Array.from(replicas, ({ host }) => host),
  };
}
