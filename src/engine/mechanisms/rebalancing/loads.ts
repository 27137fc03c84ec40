/**
 * The loads of the hosts of one cluster, by position, with their mean, their population standard deviation and their order. Part of
 * the state: it is kept from look to look, so that a change of one host costs two binary searches, and it is sorted only if asked.
 */
import type { StateArrays } from "../../../kernel/arrays.ts";
import { sortPositions } from "../../../kernel/sort-positions.ts";

/** The load of a host that takes no part. */
export const ABSENT = Infinity;

/** Loads, or sums of their squares, that differ by less are equal: the first of equals is taken, not what rounding makes of them. */
export const ROUNDING = 1e-12;

/** Ranks that a loop shifts sooner than `copyWithin` is called. */
const NEAR = 48;

export class Loads {
  readonly cores: Float64Array;
  readonly fewestCores: number;
  readonly mostCores: number;
  readonly load: Float64Array;
  /** Load of one core; 0 where a host takes no part. */
  readonly perCore: Float64Array;
  /** Of the hosts that take part: how many there are; their loads, the squares of these, and loads times cores, summed. */
  private readonly members: Int32Array;
  private readonly sums: Float64Array;
  private readonly ranking: Int32Array;
  private readonly isSorted: Uint8Array;
  private readonly spare: Int32Array;

  /** Of hosts with so many cores each. */
  constructor(arrays: StateArrays, cores: readonly number[]) {
    this.cores = Float64Array.from(cores);
    this.fewestCores = cores.reduce((a, b) => Math.min(a, b), Infinity);
    this.mostCores = cores.reduce((a, b) => Math.max(a, b), 0);
    this.load = arrays.float64(cores.length).fill(ABSENT);
    this.perCore = arrays.float64(cores.length);
    this.members = arrays.int32(1);
    this.sums = arrays.float64(3);
    this.ranking = arrays.int32(cores.length);
    this.isSorted = arrays.uint8(1);
    this.spare = new Int32Array(cores.length + 2);
  }

  /** Hosts that take part. */
  get count(): number {
    return this.members[0];
  }

  get mean(): number {
    return this.sums[0] / this.count;
  }

  /** Of load times cores. */
  get meanDemand(): number {
    return this.sums[2] / this.count;
  }

  get standardDeviation(): number {
    const variance = this.sums[1] / this.count - this.mean * this.mean;
    return variance > ROUNDING ? Math.sqrt(variance) : 0;
  }

  /** Positions by rising load, the first of equals first: the first `count` of them take part. */
  order(): Int32Array {
    if (this.isSorted[0] === 0) sortPositions(this.ranking, this.load, this.spare);
    this.isSorted[0] = 1;
    return this.ranking;
  }

  /** How many hosts are loaded less; the order must have been asked for. */
  countBelow(load: number): number {
    return this.rankOf(0, load);
  }

  /** Sets the loads of all that take part: of the `hosts` at the positions, by the cores asked of each host. */
  setAll(hosts: Int32Array, demandOn: Float64Array): void {
    const { load, cores } = this;
    let sum = 0;
    let squares = 0;
    let demand = 0;
    for (let position = 0; position < load.length; position++) {
      if (load[position] === Infinity) continue;
      const asked = demandOn[hosts[position]];
      const own = asked / cores[position];
      load[position] = own;
      sum += own;
      squares += own * own;
      demand += asked;
    }
    this.sums[0] = sum;
    this.sums[1] = squares;
    this.sums[2] = demand;
    this.isSorted[0] = 0;
  }

  set(position: number, load: number): void {
    const before = this.load[position];
    if (load === before) return;
    if (before !== ABSENT) this.add(position, before, -1);
    if (load !== ABSENT) this.add(position, load, 1);
    if (this.isSorted[0] === 1) this.reorder(position, before, load);
    this.load[position] = load;
    this.perCore[position] = load === ABSENT ? 0 : 1 / this.cores[position];
  }

  /** By how much count * variance changes when `demand` cores move from one position to another. */
  changeOfSpread(from: number, to: number, demand: number): number {
    return this.changeBy(from, to, demand / this.cores[from], demand / this.cores[to]);
  }

  /** No move of so many cores to a host that is loaded as `to` is, or more, changes it by less, whatever the size of that host. */
  leastChangeOfSpread(from: number, to: number, demand: number): number {
    if (this.fewestCores === this.mostCores) return this.changeOfSpread(from, to, demand);
    const down = demand / this.cores[from];
    const vertex = ((this.mean - this.load[to]) * this.count - down) / (this.count - 1);
    const up = Math.min(Math.max(vertex, demand / this.mostCores), demand / this.fewestCores);
    return this.changeBy(from, to, down, up);
  }

  /** The difference of the sums of squares about the mean, less what the mean's own shift takes away. */
  private changeBy(from: number, to: number, down: number, up: number): number {
    const { load, mean } = this;
    const shift = up - down;
    const squares = down * (down - 2 * (load[from] - mean)) + up * (up + 2 * (load[to] - mean));
    return squares - (shift * shift) / this.count;
  }

  private add(position: number, load: number, sign: 1 | -1): void {
    this.members[0] += sign;
    this.sums[0] += sign * load;
    this.sums[1] += sign * load * load;
    this.sums[2] += sign * load * this.cores[position];
  }

  private reorder(position: number, before: number, load: number): void {
    const order = this.ranking;
    const from = this.rankOf(position, before);
    const to = this.rankOf(position, load) - (load > before ? 1 : 0);
    const step = to > from ? 1 : -1;
    if (to > from + NEAR) order.copyWithin(from, from + 1, to + 1);
    else if (to < from - NEAR) order.copyWithin(to + 1, to, from);
    else for (let rank = from; rank !== to; rank += step) order[rank] = order[rank + step];
    order[to] = position;
  }

  /** How many stand before a position with this load. */
  private rankOf(position: number, own: number): number {
    const { load } = this;
    const order = this.ranking;
    let low = 0;
    let high = order.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const other = order[middle];
      if (load[other] < own || (load[other] === own && other < position)) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
