/**
 * What replicated stores hold before time 0. A data set is what becomes unavailable, is rebuilt and is lost together: one
 * volume where each volume has its pieces on some hosts, all volumes of the store where every host holds a part of each.
 * Its pieces are on hosts, replicas first, then witnesses; pieces in one slot are missing together: a slot is a piece of
 * a volume, or the pieces at one place of a spread store. Where a domain votes it stands for a host, after all others.
 */
import { NONE } from "../../../kernel/none.ts";
import { streamKey } from "../../../kernel/streams.ts";
import { flatten, type Lists } from "../../../model/lists.ts";
import type { Model } from "../../../model/model.ts";
import { piecesOf, type ReplicatedStore } from "../../../model/stores.ts";

export interface DataSets {
  readonly count: number;
  /** By data set: its store; whether every host of the store holds a part of it. */
  readonly store: readonly ReplicatedStore[];
  readonly storeIndex: Int32Array;
  readonly isSpread: Uint8Array;
  /** Keys its random streams. */
  readonly name: readonly string[];
  /** Bytes of each of its replicas; of all of them together where it is spread. */
  readonly bytes: Float64Array;
  /** Copies there are of everything, and slots that may be missing while it stays available. */
  readonly copies: Int32Array;
  readonly tolerance: Int32Array;
  /** Replica slots that must serve for a piece to be rebuilt elsewhere. */
  readonly leastServing: Int32Array;
  /** Its pieces are numbered from firstPiece[set] to firstPiece[set + 1]; from firstWitness[set] on they hold no data. */
  readonly firstPiece: Int32Array;
  readonly firstWitness: Int32Array;
  /** Instances whose volumes are in it. */
  readonly instances: Lists;
  /** By piece. */
  readonly setOf: Int32Array;
  readonly slotOf: Int32Array;
  readonly hostAtFirst: Int32Array;
}

/** In a cluster with more hosts a volume chooses among so many, drawn by lot: that fills them as evenly but for a piece or so. */
const DRAWN = 256;

interface DataSet {
  readonly name: string;
  readonly storeIndex: number;
  readonly store: ReplicatedStore;
  readonly bytes: number;
  readonly instances: readonly number[];
  readonly hosts: readonly number[];
}

/**
 * Data sets of all replicated stores that hold any volume. Volumes are put where the fewest bytes are, one by one. A piece
 * without a place waits for the first host to join that offers one.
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
        const hosts = placesForVolume(model, store, name, disk(instance), bytesOn);
        sets.push({ name, storeIndex, store, bytes: disk(instance), instances: [instance], hosts });
      }
    } else if (instances.length > 0) {
      const bytes = instances.reduce((sum, instance) => sum + disk(instance), 0) * piecesOf(store).copies;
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
 * A host for each piece, all at different places: of those that are left, and there first, that with the least bytes; of several
 * any, by the volume's name: neighbours often share a rack, and the copies of a volume are no likelier to.
 */
function placesForVolume(
  { hosts: all, clusters }: Model,
  store: ReplicatedStore,
  name: string,
  bytes: number,
  bytesOn: Float64Array,
): number[] {
  const { placeOfHost, replicas, witnessAt } = store;
  const { copies, all: pieces } = piecesOf(store);
  const hosts: number[] = [];
  const lot = lotsOf(name);
  const isBefore = (a: number, b: number) =>
    ((all[a].joins ?? 0) - (all[b].joins ?? 0) || bytesOn[a] - bytesOn[b] || lot(a) - lot(b)) < 0;
  const bestOf = (some: readonly number[]) => {
    let best = NONE;
    for (const host of some) {
      if (placeOfHost[host] < 0 || (best !== NONE && !isBefore(host, best))) continue;
      if (!hosts.some((other) => placeOfHost[other] === placeOfHost[host])) best = host;
    }
    return best;
  };
  const members = clusters[store.cluster].hosts;
  const drawn =
    members.length <= DRAWN
      ? members
      : Array.from({ length: DRAWN }, (_, i) => members[lot(all.length + i) % members.length]);
  while (hosts.length < (witnessAt === undefined ? pieces : copies)) {
    let best = bestOf(drawn);
    if (best === NONE || all[best].joins !== undefined) best = bestOf(members);
    bytesOn[best] += hosts.length < replicas ? bytes : 0;
    hosts.push(best);
  }
  if (witnessAt !== undefined) hosts.push(witnessAt.index + (witnessAt.kind === "host" ? 0 : all.length));
  return hosts;
}

/** What each host draws for a volume of this name: any number, the same each time. */
export function lotsOf(name: string): (host: number) => number {
  const [key] = streamKey(`${name}|places`);
  return (host) => {
    const mixed = Math.imul(key ^ (host + 1), 0x9e3779b1);
    const again = Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b);
    return (again ^ (again >>> 13)) >>> 0;
  };
}

function hostsByPlace({ placeOfHost }: ReplicatedStore): number[] {
  return [...placeOfHost.keys()]
    .filter((host) => placeOfHost[host] >= 0)
    .sort((a, b) => placeOfHost[a] - placeOfHost[b] || a - b);
}

function columnsOf(sets: readonly DataSet[]): DataSets {
  const pieces = sets.flatMap(({ hosts }, set) => hosts.map((host, n) => ({ host, n, set })));
  const firstPiece = flatten(sets.map(({ hosts }) => hosts)).start;
  const isSpread = ({ store }: DataSet) => store.layout === "spread";
  return {
    count: sets.length,
    store: sets.map(({ store }) => store),
    storeIndex: Int32Array.from(sets, ({ storeIndex }) => storeIndex),
    isSpread: Uint8Array.from(sets, (set) => (isSpread(set) ? 1 : 0)),
    name: sets.map(({ name }) => name),
    bytes: Float64Array.from(sets, ({ bytes }) => bytes),
    copies: Int32Array.from(sets, ({ store }) => piecesOf(store).copies),
    tolerance: Int32Array.from(sets, ({ store }) => piecesOf(store).all - store.need),
    leastServing: Int32Array.from(sets, (set) => (isSpread(set) ? piecesOf(set.store).copies : 1)),
    firstPiece,
    firstWitness: Int32Array.from(sets, (set, index) =>
      isSpread(set) ? firstPiece[index + 1] : firstPiece[index] + piecesOf(set.store).copies,
    ),
    instances: flatten(sets.map(({ instances }) => instances)),
    setOf: Int32Array.from(pieces, ({ set }) => set),
    slotOf: Int32Array.from(pieces, ({ host, n, set }) =>
      isSpread(sets[set]) ? sets[set].store.placeOfHost[host] : n,
    ),
    hostAtFirst: Int32Array.from(pieces, ({ host }) => host),
  };
}
