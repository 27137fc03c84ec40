/** What the hosts and instances of a cluster add up to, kept as they change, so that nobody has to look at all of them. */
import type { StateArrays } from "../../kernel/arrays.ts";
import type { Model } from "../../model/model.ts";

/** Phases of an instance: see state.ts. */
const PHASES = 4;

/** Of a host, what counts here. */
interface HostState {
  /** Up, and not being emptied. */
  readonly isInService: boolean;
  /** There, but it takes nothing. */
  readonly isClosed: boolean;
}

export class Totals {
  readonly #model: Model;
  /** By group or cluster, then phase: instances. */
  readonly #ofGroup: Int32Array;
  readonly #ofCluster: Int32Array;
  /** By cluster: cores and bytes of the hosts in service. */
  readonly cores: Float64Array;
  readonly memory: Float64Array;
  /** By cluster: hosts that are there but take nothing. */
  readonly closed: Int32Array;
  /** By cluster: how often the state of a host has changed. */
  readonly hostChanges: Int32Array;
  readonly #isInService: Uint8Array;
  readonly #isClosed: Uint8Array;

  constructor(model: Model, arrays: StateArrays) {
    this.#model = model;
    this.#ofGroup = arrays.int32(PHASES * model.groups.length);
    this.#ofCluster = arrays.int32(PHASES * model.clusters.length);
    this.cores = arrays.float64(model.clusters.length);
    this.memory = arrays.float64(model.clusters.length);
    this.closed = arrays.int32(model.clusters.length);
    this.hostChanges = arrays.int32(model.clusters.length);
    this.#isInService = arrays.uint8(model.hosts.length);
    this.#isClosed = arrays.uint8(model.hosts.length);
    for (const { group } of model.instances) this.#count(group, 0, 1);
  }

  /** How many instances of a group are in a phase. */
  ofGroup(group: number, phase: number): number {
    return this.#ofGroup[PHASES * group + phase];
  }

  /** How many instances of a cluster are in a phase. */
  ofCluster(cluster: number, phase: number): number {
    return this.#ofCluster[PHASES * cluster + phase];
  }

  phaseChanged(instance: number, from: number, to: number): void {
    const { group } = this.#model.instances[instance];
    this.#count(group, from, -1);
    this.#count(group, to, 1);
  }

  #count(group: number, phase: number, change: 1 | -1): void {
    this.#ofGroup[PHASES * group + phase] += change;
    this.#ofCluster[PHASES * this.#model.groups[group].cluster + phase] += change;
  }

  hostChanged(host: number, { isInService, isClosed }: HostState): void {
    const { cluster, cores, memory } = this.#model.hosts[host];
    this.hostChanges[cluster]++;
    if (isInService !== (this.#isInService[host] === 1)) {
      const sign = isInService ? 1 : -1;
      this.#isInService[host] = isInService ? 1 : 0;
      this.cores[cluster] += sign * cores;
      this.memory[cluster] += sign * memory;
    }
    if (isClosed !== (this.#isClosed[host] === 1)) {
      this.#isClosed[host] = isClosed ? 1 : 0;
      this.closed[cluster] += isClosed ? 1 : -1;
    }
  }
}
