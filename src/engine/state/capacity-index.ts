/**
 * Finds the host with the best score that still has enough free capacity, without looking at all of them: a binary
 * tree over some hosts whose nodes hold the most free CPU, the most free memory and the best score
 * below them. An update costs log2(hosts) steps; a search visits few nodes, since it goes for the better half first
 * and leaves out any half that has too little or cannot beat what was found.
 */

import type { StateArrays } from "../../kernel/arrays.ts";
import { NONE } from "../../kernel/none.ts";

/**
 * Slack for sums of reservations that differ from the capacity by rounding only: cores or bytes, and a fraction of the
 * reservation, since a host of 1e12 bytes counts in steps of 1e-4.
 */
const ROUNDING = 1e-6;
const ROUNDING_SHARE = 1e-9;

/** Whether a reservation fits into what is free, both in cores or both in bytes. */
export function fitsInto(free: number, reservation: number): boolean {
  return free >= leastFor(reservation);
}

/** What reserves nothing fits everywhere, also where rounding has left a little less than nothing. */
function leastFor(reservation: number): number {
  if (reservation === 0) return Number.NEGATIVE_INFINITY;
  return reservation - ROUNDING - ROUNDING_SHARE * reservation;
}

/** In place of all that a host has free, and of its score: it takes nothing. */
export const OUT = Number.NEGATIVE_INFINITY;

export type Accepts = (host: number) => boolean;

/** What a host with so many cores and bytes free is worth: more if it has more of either. */
export type Weigh = (cpu: number, memory: number) => number;

export class CapacityIndex {
  /** Ascending; a host's position is its place here. */
  readonly hosts: Int32Array;
  /** Node 1 is the root, node `leaves` the first host. */
  readonly leaves: number;
  readonly cpu: Float64Array;
  readonly memory: Float64Array;
  readonly score: Float64Array;

  constructor(arrays: StateArrays, hosts: readonly number[]) {
    this.hosts = Int32Array.from(hosts);
    this.leaves = 1 << (32 - Math.clz32(Math.max(1, hosts.length) - 1));
    this.cpu = arrays.float64(2 * this.leaves).fill(OUT);
    this.memory = arrays.float64(2 * this.leaves).fill(OUT);
    this.score = arrays.float64(2 * this.leaves).fill(OUT);
  }

  /** Whether all its hosts are out. */
  get isEmpty(): boolean {
    return this.score[1] === OUT;
  }

  /** Sets what the host at a position has free, and its score; OUT takes it out. */
  update(position: number, cpu: number, memory: number, score: number): void {
    const leaf = this.leaves + position;
    setLeaf(this.cpu, leaf, cpu);
    setLeaf(this.memory, leaf, memory);
    setLeaf(this.score, leaf, score);
  }

  /** The first host below a node, if there is any. */
  firstBelow(node: number): number {
    return this.hosts[(node << (Math.clz32(node) - Math.clz32(this.leaves))) - this.leaves];
  }
}

/** Indexes over sets of hosts that may overlap, kept up to date together. */
export class CapacityIndexes {
  private readonly arrays: StateArrays;
  private readonly known = new Map<string, CapacityIndex>();
  /** By host: the first of its entries. By entry: an index, the host's position there, and its next entry or -1. */
  private readonly first: Int32Array;
  private readonly index: CapacityIndex[] = [];
  private readonly position: number[] = [];
  private readonly next: number[] = [];

  constructor(arrays: StateArrays, hosts: number) {
    this.arrays = arrays;
    this.first = new Int32Array(hosts).fill(NONE);
  }

  /** That of some hosts in ascending order; to be asked for before the first update. */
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

  /** Sets what a host has free, cores and bytes, and its score; OUT takes it out. */
  update(host: number, cpu: number, memory: number, score: number): void {
    for (let entry = this.first[host]; entry !== NONE; entry = this.next[entry])
      this.index[entry].update(this.position[entry], cpu, memory, score);
  }
}

export class HostSearch {
  // The search under way.
  private cpu = 0;
  private memory = 0;
  private accepts: Accepts = () => true;
  private weigh: Weigh | undefined = undefined;
  private host = NONE;
  private score = OUT;

  /**
   * Of the hosts in some indexes with at least `cpu` cores and `memory` bytes free for which `accepts` holds, that with the best score; of
   * equals the first; -1 when there is none. With `weigh` the score is what that says. It must be more than `least`.
   */
  best(
    indexes: readonly CapacityIndex[],
    cpu: number,
    memory: number,
    accepts: Accepts,
    weigh?: Weigh,
    least = OUT,
  ): number {
    this.cpu = leastFor(cpu);
    this.memory = leastFor(memory);
    this.accepts = accepts;
    this.weigh = weigh;
    this.host = NONE;
    this.score = least;
    for (let i = 0; i < indexes.length; i++) this.search(indexes[i], 1, this.scoreOf(indexes[i], 1));
    return this.host;
  }

  /** The best score below a node, or more; OUT where no host can have enough. */
  private scoreOf(index: CapacityIndex, node: number): number {
    if (index.score[node] === OUT || index.cpu[node] < this.cpu || index.memory[node] < this.memory)
      return OUT;
    return this.weigh === undefined ? index.score[node] : this.weigh(index.cpu[node], index.memory[node]);
  }

  /** Below a node that has this score. */
  private search(index: CapacityIndex, node: number, score: number): void {
    if (score === OUT || score < this.score || (score === this.score && index.firstBelow(node) >= this.host))
      return;
    if (node >= index.leaves) {
      const host = index.hosts[node - index.leaves];
      if (!this.accepts(host)) return;
      this.host = host;
      this.score = score;
      return;
    }
    const left = this.scoreOf(index, 2 * node);
    const right = this.scoreOf(index, 2 * node + 1);
    if (right > left) this.search(index, 2 * node + 1, right);
    this.search(index, 2 * node, left);
    if (right <= left) this.search(index, 2 * node + 1, right);
  }
}

/** Sets a leaf and the nodes above it, as far up as that changes them. */
function setLeaf(tree: Float64Array, leaf: number, value: number): void {
  let most = value;
  for (let node = leaf; node >= 1 && tree[node] !== most; node >>= 1) {
    tree[node] = most;
    if (tree[node ^ 1] > most) most = tree[node ^ 1];
  }
}
