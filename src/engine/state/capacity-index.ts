/**
 * A segment tree with branch-and-bound search, which finds the best-scoring host that has enough free
 * capacity without scanning all hosts. Each node holds the maximum free CPU, free memory and score in its
 * subtree. An update takes log2(hosts) steps. A search visits few nodes, because it descends into the better
 * half first and prunes any half that has too little capacity or cannot beat the best host so far.
 */

import type { StateArrays } from "../../kernel/arrays.ts";
import type { UndoJournal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";
import type { HostTieBreakOrder } from "./host-ranks.ts";

/**
 * The amount, in cores or bytes, by which a sum of reservations may exceed a capacity, to allow for rounding
 * errors.
 */
const ROUNDING = 1e-6;
/**
 * A second tolerance for rounding errors in capacity checks, as a fraction of the reservation being placed.
 * The absolute tolerance is too small for memory, because doubles near 1e12 bytes are about 1e-4 apart.
 */
const ROUNDING_SHARE = 1e-9;

/**
 * Returns whether `reservation` fits into `free`, allowing for rounding. Both are in cores, or both in bytes.
 */
export function fitsInto(free: number, reservation: number): boolean {
  return free >= minFreeFor(reservation);
}

/**
 * Returns the minimum free capacity that `reservation` needs. A reservation of 0 fits everywhere, even where
 * rounding has left the free capacity slightly negative.
 */
function minFreeFor(reservation: number): number {
  if (reservation === 0) return Number.NEGATIVE_INFINITY;
  return reservation - ROUNDING - ROUNDING_SHARE * reservation;
}

/**
 * A sentinel that is stored as a host's free capacity and score, so that no search for capacity returns that
 * host.
 */
export const EXCLUDED_HOST_CAPACITY = Number.NEGATIVE_INFINITY;

export type HostFilter = (host: number) => boolean;

/**
 * A function that scores a host by its free cores and free bytes. It must not decrease when either increases.
 */
export type CapacityScorer = (cpu: number, memory: number) => number;

export class CapacityIndex {
  /** The indexed hosts in ascending order. A host's position is its index in this array. */
  readonly hosts: Int32Array;
  /** The number of leaves, a power of two. Node 1 is the root, and node `leaves` is the first host. */
  readonly leaves: number;
  readonly cpu: Float64Array;
  readonly memory: Float64Array;
  readonly score: Float64Array;
  /** The undo log, which saves a full copy of the three trees when any of them first changes. */
  private readonly journal: UndoJournal;

  constructor(arrays: StateArrays, hosts: readonly number[]) {
    this.hosts = Int32Array.from(hosts);
    this.leaves = 1 << (32 - Math.clz32(Math.max(1, hosts.length) - 1));
    this.journal = arrays.journal(1, 2 * this.leaves);
    this.cpu = this.journal.float64().fill(EXCLUDED_HOST_CAPACITY);
    this.memory = this.journal.float64().fill(EXCLUDED_HOST_CAPACITY);
    this.score = this.journal.float64().fill(EXCLUDED_HOST_CAPACITY);
  }

  /** Whether every host in this index is excluded from searches. */
  get isEmpty(): boolean {
    return this.score[1] === EXCLUDED_HOST_CAPACITY;
  }

  /**
   * Sets the free cores, free bytes and score of the host at `position`. Pass `EXCLUDED_HOST_CAPACITY` to
   * exclude the host.
   */
  update(position: number, cpu: number, memory: number, score: number): void {
    const leaf = this.leaves + position;
    this.journal.changing(0);
    setLeaf(this.cpu, leaf, cpu);
    setLeaf(this.memory, leaf, memory);
    setLeaf(this.score, leaf, score);
  }

  /** Returns the lowest-numbered host in the subtree of `node`, which must contain at least one host. */
  firstBelow(node: number): number {
    return this.hosts[(node << (Math.clz32(node) - Math.clz32(this.leaves))) - this.leaves];
  }
}

/**
 * Search trees for finding a host with enough free CPU and memory, one per set of hosts. The sets may
 * overlap, so a change to a host updates every tree that contains it.
 */
export class CapacityIndexRegistry {
  private readonly arrays: StateArrays;
  private readonly known = new Map<string, CapacityIndex>();
  /**
   * For each host, the head of a linked list of the capacity indexes (search trees) that contain the host.
   * The list entries are stored in the three parallel arrays below. `index` is the tree, `position` is the
   * host's position in that tree, and `next` is the following entry or -1.
   */
  private readonly first: Int32Array;
  private readonly index: CapacityIndex[] = [];
  private readonly position: number[] = [];
  private readonly next: number[] = [];

  constructor(arrays: StateArrays, hosts: number) {
    this.arrays = arrays;
    this.first = new Int32Array(hosts).fill(NONE);
  }

  /**
   * Returns the capacity index over `hosts` (in ascending order), creating it if necessary. Request all
   * indexes before the first `update`.
   */
  of(hosts: readonly number[]): CapacityIndex {
    const key = hosts.join();
    const known = this.known.get(key);
    if (known !== undefined) return known;
    const index = new CapacityIndex(this.arrays, hosts);
    this.known.set(key, index);
    for (const [position, host] of hosts.entries()) {
      this.index.push(index);
      this.position.push(position);
      this.first[host] = this.next.push(this.first[host]) - 1;
    }
    return index;
  }

  /**
   * Records the free cores, free memory (bytes) and placement score of `host` in every search index that
   * contains it. To keep searches from finding the host, pass `EXCLUDED_HOST_CAPACITY` as `cpu`, `memory` and
   * `score`.
   */
  update(host: number, cpu: number, memory: number, score: number): void {
    for (let entry = this.first[host]; entry !== NONE; entry = this.next[entry])
      this.index[entry].update(this.position[entry], cpu, memory, score);
  }
}

export class HostSearch {
  // The state of the current host search (`best`): its arguments, and the highest-scoring host so far with
  // its score.
  private cpu = 0;
  private memory = 0;
  private accepts: HostFilter = () => true;
  private weigh: CapacityScorer | undefined = undefined;
  private host = NONE;
  private score = EXCLUDED_HOST_CAPACITY;
  /**
   * The tie-break value of the best host so far. It is the host's score in the capacity index if `breaksTies`
   * is set, and otherwise 0.
   */
  private tieBreak = 0;
  private readonly ranks: Pick<HostTieBreakOrder, "isRandom"> | undefined;
  private breaksTies = false;

  /**
   * Creates a reusable host search. If `ranks` orders the hosts randomly, a search with a `weigh` function
   * breaks ties by the scores stored in the capacity indexes.
   */
  constructor(ranks?: Pick<HostTieBreakOrder, "isRandom">) {
    this.ranks = ranks;
  }

  /**
   * Returns the best-scoring host in `indexes` that has at least `cpu` cores and `memory` bytes free and
   * passes the filter `accepts`, or -1 if there is none. If the function `weigh` is given, it scores the
   * hosts in place of the stored scores. A host's score must exceed `least`. Ties go to the lowest-numbered
   * host, so the stored scores should include `HostTieBreakOrder.tieBreak`.
   */
  best(
    indexes: readonly CapacityIndex[],
    cpu: number,
    memory: number,
    accepts: HostFilter,
    weigh?: CapacityScorer,
    least = EXCLUDED_HOST_CAPACITY,
  ): number {
    this.cpu = minFreeFor(cpu);
    this.memory = minFreeFor(memory);
    this.accepts = accepts;
    this.weigh = weigh;
    this.host = NONE;
    this.score = least;
    this.tieBreak = Infinity;
    this.breaksTies = weigh !== undefined && this.ranks?.isRandom === true;
    for (let i = 0; i < indexes.length; i++) {
      if (weigh !== undefined || !this.takesTop(indexes[i]))
        this.search(indexes[i], 1, this.scoreOf(indexes[i], 1));
    }
    return this.host;
  }

  /**
   * Tries the host with the highest stored score in `index`, and returns whether it has become the best host
   * so far. That host is usually acceptable, which makes a full search of `index` unnecessary.
   */
  private takesTop(index: CapacityIndex): boolean {
    const { score, leaves } = index;
    let node = 1;
    while (node < leaves) node = 2 * node + +(score[2 * node + 1] > score[2 * node]);
    const before = this.host;
    this.search(index, node, this.scoreOf(index, node));
    return this.host !== before;
  }

  /**
   * Returns an upper bound on the scores in the subtree of `node`, or `EXCLUDED_HOST_CAPACITY` if no host
   * there can have enough free capacity.
   */
  private scoreOf(index: CapacityIndex, node: number): number {
    if (
      index.score[node] === EXCLUDED_HOST_CAPACITY ||
      index.cpu[node] < this.cpu ||
      index.memory[node] < this.memory
    )
      return EXCLUDED_HOST_CAPACITY;
    return this.weigh === undefined ? index.score[node] : this.weigh(index.cpu[node], index.memory[node]);
  }

  /**
   * Searches the subtree of `node` for an acceptable host that beats the best so far, and stores it in
   * `this.host` and `this.score`. The argument `score` is an upper bound on the scores in the subtree.
   */
  private search(index: CapacityIndex, node: number, score: number): void {
    if (score === EXCLUDED_HOST_CAPACITY || score < this.score) return;
    const tieBreak = this.breaksTies ? index.score[node] : 0;
    if (
      score === this.score &&
      (tieBreak < this.tieBreak || (tieBreak === this.tieBreak && index.firstBelow(node) >= this.host))
    )
      return;
    if (node >= index.leaves) {
      const host = index.hosts[node - index.leaves];
      if (!this.accepts(host)) return;
      this.host = host;
      this.score = score;
      this.tieBreak = tieBreak;
      return;
    }
    const left = this.scoreOf(index, 2 * node);
    const right = this.scoreOf(index, 2 * node + 1);
    const isRightFirst =
      right > left ||
      (right === left && this.breaksTies && index.score[2 * node + 1] > index.score[2 * node]);
    if (isRightFirst) this.search(index, 2 * node + 1, right);
    this.search(index, 2 * node, left);
    if (!isRightFirst) this.search(index, 2 * node + 1, right);
  }
}

/** Sets a leaf of a max tree and updates its ancestors, stopping at the first that does not change. */
function setLeaf(tree: Float64Array, leaf: number, value: number): void {
  let most = value;
  for (let node = leaf; node >= 1 && tree[node] !== most; node >>= 1) {
    tree[node] = most;
    if (tree[node ^ 1] > most) most = tree[node ^ 1];
  }
}
