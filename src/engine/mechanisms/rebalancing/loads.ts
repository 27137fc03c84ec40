/**
 * Tracks the loads of a cluster's hosts, with their mean and population standard deviation. Hosts are indexed
 * by their position in the cluster.
 *
 * The hosts are sorted by load when `order` is first called, and the result is kept between rebalancing runs.
 * Changing one load only moves that host, using binary search. Changing all loads discards the order until it
 * is requested again.
 */
import type { StateArrays } from "../../../kernel/arrays.ts";
import { argsortInto, sortRange } from "../../../kernel/sort-positions.ts";

/** The sentinel load of a host that does not take part in rebalancing. */
export const EXCLUDED_HOST_LOAD = Infinity;

/**
 * The tolerance within which loads, or sums of their squares, count as equal, so that ties go to the first
 * candidate regardless of rounding errors.
 */
export const LOAD_TOLERANCE = 1e-12;

/** Up to this many array entries, shifting them with a loop is faster than calling `copyWithin`. */
const LOOP_SHIFT_MAX = 48;

export class HostLoads {
  readonly cores: Float64Array;
  readonly fewestCores: number;
  readonly mostCores: number;
  readonly load: Float64Array;
  /**
   * For each host, the factor that converts CPU demand in cores to the host's load. It is 0 for a host that
   * does not take part in rebalancing.
   */
  readonly perCore: Float64Array;
  /** The number of hosts that take part in rebalancing, in a one-element array. */
  private readonly members: Int32Array;
  /**
   * Three sums over the hosts that take part in rebalancing: of load, of load squared, and of load times the
   * host's number of cores.
   */
  private readonly sums: Float64Array;
  private readonly ranking: Int32Array;
  private readonly isSorted: Uint8Array;
  private readonly scratch: Int32Array;
  /** Orders two hosts of equal load, given their positions. */
  readonly compareTied: (a: number, b: number) => number;

  /**
   * Creates a tracker of host CPU loads. `cores` holds each host's number of cores. Initially no host takes
   * part in rebalancing.
   */
  constructor(arrays: StateArrays, cores: readonly number[], compareTied = (a: number, b: number) => a - b) {
    this.compareTied = compareTied;
    this.cores = Float64Array.from(cores);
    this.fewestCores = cores.reduce((a, b) => Math.min(a, b), Infinity);
    this.mostCores = cores.reduce((a, b) => Math.max(a, b), 0);
    this.load = arrays.float64(cores.length).fill(EXCLUDED_HOST_LOAD);
    this.perCore = arrays.float64(cores.length);
    this.members = arrays.int32(1);
    this.sums = arrays.float64(3);
    this.ranking = arrays.int32(cores.length);
    this.isSorted = arrays.uint8(1);
    this.scratch = new Int32Array(cores.length + 2);
  }

  /** The number of hosts that take part in rebalancing. */
  get count(): number {
    return this.members[0];
  }

  get mean(): number {
    return this.sums[0] / this.count;
  }

  /** The mean CPU demand (load times cores) of the participating hosts, in cores. */
  get meanDemand(): number {
    return this.sums[2] / this.count;
  }

  get standardDeviation(): number {
    const variance = this.sums[1] / this.count - this.mean * this.mean;
    return variance > LOAD_TOLERANCE ? Math.sqrt(variance) : 0;
  }

  /** Returns whether the load of any participating host exceeds `limit`. */
  isAnyAbove(limit: number): boolean {
    const { load } = this;
    if (this.isSorted[0] === 1) return this.count > 0 && load[this.ranking[this.count - 1]] > limit;
    for (let position = 0; position < load.length; position++) {
      if (load[position] > limit && load[position] !== EXCLUDED_HOST_LOAD) return true;
    }
    return false;
  }

  /**
   * Returns the hosts, as indexes within the cluster, in ascending order of load and then by `compareTied`.
   * The first `this.count` entries are the hosts that take part in rebalancing.
   */
  order(): Int32Array {
    if (this.isSorted[0] === 0) this.sort();
    return this.ranking;
  }

  /** Returns the end of `order`, from the first host whose load is at least `least`. */
  orderFrom(least: number): Int32Array {
    const order = this.order();
    let [low, high] = [0, order.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.load[order[middle]] < least) low = middle + 1;
      else high = middle;
    }
    return low === 0 ? order : order.subarray(low);
  }

  /**
   * Writes the participating hosts whose load exceeds `limit` to `positions`, sorted as in `order`, and
   * returns their number. This is much faster than `order` if they are few.
   */
  sortAbove(limit: number, positions: Int32Array): number {
    const { load } = this;
    let count = 0;
    for (let position = 0; position < load.length; position++)
      if (load[position] > limit && load[position] !== EXCLUDED_HOST_LOAD) positions[count++] = position;
    if (count > 1) sortRange(positions, 0, count, (a, b) => load[a] - load[b] || this.compareTied(a, b));
    return count;
  }

  private sort(): void {
    const { ranking, load } = this;
    argsortInto(ranking, load, this.scratch);
    for (let first = 0, end = 1; end <= ranking.length; end++) {
      if (end < ranking.length && load[ranking[end]] === load[ranking[first]]) continue;
      if (end - first > 1) sortRange(ranking, first, end, this.compareTied);
      first = end;
    }
    this.isSorted[0] = 1;
  }

  /**
   * Recomputes the load of every host that takes part in rebalancing. `hosts` maps each position in the
   * cluster to a host index, and `demandOn` holds each host's CPU demand in cores. `added` holds a further
   * load for each position, if the strategy counts more than CPU.
   */
  setAll(hosts: Int32Array, demandOn: Float64Array, added?: Float64Array): void {
    const { load, cores } = this;
    let sum = 0;
    let squares = 0;
    let demand = 0;
    for (let position = 0; position < load.length; position++) {
      if (load[position] === Infinity) continue;
      const hostDemand = demandOn[hosts[position]];
      const hostLoad = hostDemand / cores[position] + (added === undefined ? 0 : added[position]);
      load[position] = hostLoad;
      sum += hostLoad;
      squares += hostLoad * hostLoad;
      demand += hostDemand;
    }
    this.sums[0] = sum;
    this.sums[1] = squares;
    this.sums[2] = demand;
    this.isSorted[0] = 0;
  }

  set(position: number, load: number): void {
    const before = this.load[position];
    if (load === before) return;
    if (before !== EXCLUDED_HOST_LOAD) this.add(position, before, -1);
    if (load !== EXCLUDED_HOST_LOAD) this.add(position, load, 1);
    if (this.isSorted[0] === 1) this.reorder(position, before, load);
    this.load[position] = load;
    this.perCore[position] = load === EXCLUDED_HOST_LOAD ? 0 : 1 / this.cores[position];
  }

  /**
   * Returns how the sum of squared deviations of the host loads (host count * variance) would change if
   * `demand` cores moved between two hosts. `from` and `to` are the hosts' positions in the cluster.
   */
  changeOfSpread(from: number, to: number, demand: number): number {
    return this.changeBy(from, to, demand / this.cores[from], demand / this.cores[to]);
  }

  /**
   * Returns a lower bound on `changeOfSpread` for migrating an instance that uses `demand` cores away from
   * host `from`. The bound covers host `to` and every more loaded host as the target, so a search can rule
   * them all out at once. `from` and `to` are positions in the cluster's host list.
   */
  leastChangeOfSpread(from: number, to: number, demand: number): number {
    if (this.fewestCores === this.mostCores) return this.changeOfSpread(from, to, demand);
    const down = demand / this.cores[from];
    const vertex = ((this.mean - this.load[to]) * this.count - down) / (this.count - 1);
    const up = Math.min(Math.max(vertex, demand / this.mostCores), demand / this.fewestCores);
    return this.changeBy(from, to, down, up);
  }

  /**
   * Returns the standard deviation of the loads divided by their mean, if the load of the host at position
   * `from` fell by `down` and the load at `to` rose by `up`.
   */
  relativeDeviationAfter(from: number, to: number, down: number, up: number): number {
    const { count, mean } = this;
    const variance = (this.sums[1] + this.changeBy(from, to, down, up)) / count - mean * mean;
    return variance > LOAD_TOLERANCE ? Math.sqrt(variance) / (mean + (up - down) / count) : 0;
  }

  /**
   * Returns the change in the loads' sum of squared deviations if the load of the host at position `from`
   * falls by `down` and the load at `to` rises by `up`. The formula's last term corrects for the shift of the
   * mean.
   */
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
    if (to > from + LOOP_SHIFT_MAX) order.copyWithin(from, from + 1, to + 1);
    else if (to < from - LOOP_SHIFT_MAX) order.copyWithin(to + 1, to, from);
    else for (let rank = from; rank !== to; rank += step) order[rank] = order[rank + step];
    order[to] = position;
  }

  /** Returns how many hosts would sort before the host at `position` if its load were `value`. */
  private rankOf(position: number, value: number): number {
    const { load } = this;
    const order = this.ranking;
    let low = 0;
    let high = order.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const other = order[middle];
      if (load[other] < value || (load[other] === value && this.compareTied(other, position) < 0))
        low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
