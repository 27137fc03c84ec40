/**
 * Finds the host with the best score that still has enough free capacity, without looking at all of them: a binary
 * tree over the hosts of one cluster whose nodes hold the most free CPU, the most free memory and the best score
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

/** What a host with so many cores and bytes free is worth: more if it has more of either. */
export type Weigh = (cpu: number, memory: number) => number;

export class CapacityIndex {
  private readonly leaves: number;
  private readonly cpu: Float64Array;
  private readonly memory: Float64Array;
  private readonly score: Float64Array;
  // The search under way.
  private bestPosition = NONE;
  private bestScore = 0;
  private weigh: Weigh | undefined;

  constructor(arrays: StateArrays, hosts: number) {
    this.leaves = 1 << (32 - Math.clz32(Math.max(1, hosts) - 1));
    this.cpu = arrays.float64(2 * this.leaves).fill(Number.NEGATIVE_INFINITY);
    this.memory = arrays.float64(2 * this.leaves).fill(Number.NEGATIVE_INFINITY);
    this.score = arrays.float64(2 * this.leaves).fill(Number.NEGATIVE_INFINITY);
  }

  /** Sets what host number `position` of the cluster has free; -Infinity takes it out. */
  update(position: number, cpu: number, memory: number, score: number): void {
    const leaf = this.leaves + position;
    setLeaf(this.cpu, leaf, cpu);
    setLeaf(this.memory, leaf, memory);
    setLeaf(this.score, leaf, score);
  }

  /**
   * The best-scored position with at least `cpu` cores and `memory` bytes free for which `accepts` holds; of equals the
   * first. -1 when there is none. With `weigh` the score is what that says.
   */
  best(cpu: number, memory: number, accepts: (position: number) => boolean, weigh?: Weigh): number {
    this.weigh = weigh;
    this.bestPosition = NONE;
    this.bestScore = Number.NEGATIVE_INFINITY;
    this.search(1, leastFor(cpu), leastFor(memory), accepts);
    return this.bestPosition;
  }

  /** Free at a position, cores and bytes. */
  cpuAt(position: number): number {
    return this.cpu[this.leaves + position];
  }

  memoryAt(position: number): number {
    return this.memory[this.leaves + position];
  }

  /** The best score below a node, or more. */
  private scoreOf(node: number): number {
    return this.weigh === undefined ? this.score[node] : this.weigh(this.cpu[node], this.memory[node]);
  }

  private search(node: number, cpu: number, memory: number, accepts: (position: number) => boolean): void {
    if (this.cpu[node] < cpu || this.memory[node] < memory) return;
    const score = this.scoreOf(node);
    if (
      score < this.bestScore ||
      (score === this.bestScore && this.bestPosition >= 0 && !this.isBefore(node))
    )
      return;
    if (node >= this.leaves) {
      const position = node - this.leaves;
      if (this.score[node] === Number.NEGATIVE_INFINITY || !accepts(position)) return;
      this.bestPosition = position;
      this.bestScore = score;
      return;
    }
    const left = 2 * node;
    const rightFirst = this.scoreOf(left + 1) > this.scoreOf(left);
    this.search(rightFirst ? left + 1 : left, cpu, memory, accepts);
    this.search(rightFirst ? left : left + 1, cpu, memory, accepts);
  }

  /** Whether the first leaf below `node` comes before the best one so far. */
  private isBefore(node: number): boolean {
    let first = node;
    while (first < this.leaves) first *= 2;
    return first - this.leaves < this.bestPosition;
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
