/** What the hosts and instances of a cluster add up to, kept as they change, so that nobody has to look at all of them. */
import type { StateArrays } from "../../kernel/arrays.ts";
import { numbered } from "../../model/lists.ts";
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
  private readonly model: Model;
  /** By group: which claim it has; those of a cluster that reserve the same have one. */
  readonly claimOf: Int32Array;
  /** By claim or cluster, then phase: instances. */
  private readonly byClaim: Int32Array;
  private readonly byCluster: Int32Array;
  /** By cluster: cores and bytes of the hosts in service. */
  readonly cores: Float64Array;
  readonly memory: Float64Array;
  /** By host: which size it is of, within its cluster. By size: hosts in service. */
  readonly sizeOf: Int32Array;
  readonly ofSize: Int32Array;
  /** By cluster: hosts that are there; that are in touch; that are there but take nothing. */
  readonly joined: Int32Array;
  readonly inTouch: Int32Array;
  readonly closed: Int32Array;
  /** By cluster: how often the state of a host has changed. */
  readonly hostChanges: Int32Array;
  private readonly isInService: Uint8Array;
  private readonly isClosed: Uint8Array;
  private readonly isInTouch: Uint8Array;

  constructor(model: Model, arrays: StateArrays) {
    this.model = model;
    this.claimOf = numbered(
      model.groups.map(
        ({ cluster, reservedCpu, reservedMemory }) => `${cluster} ${reservedCpu} ${reservedMemory}`,
      ),
    );
    this.byClaim = arrays.int32(PHASES * new Set(this.claimOf).size);
    this.byCluster = arrays.int32(PHASES * model.clusters.length);
    this.cores = arrays.float64(model.clusters.length);
    this.memory = arrays.float64(model.clusters.length);
    this.sizeOf = numbered(model.hosts.map(({ cluster, cores, memory }) => `${cluster} ${cores} ${memory}`));
    this.ofSize = arrays.int32(new Set(this.sizeOf).size);
    this.joined = arrays.int32(model.clusters.length);
    this.inTouch = arrays.int32(model.clusters.length);
    this.closed = arrays.int32(model.clusters.length);
    this.hostChanges = arrays.int32(model.clusters.length);
    this.isInService = arrays.uint8(model.hosts.length);
    this.isClosed = arrays.uint8(model.hosts.length);
    this.isInTouch = arrays.uint8(model.hosts.length);
    for (const { group } of model.instances) this.count(group, 0, 1);
  }

  /** How many instances with a claim are in a phase. */
  ofClaim(claim: number, phase: number): number {
    return this.byClaim[PHASES * claim + phase];
  }

  /** How many instances of a cluster are in a phase. */
  ofCluster(cluster: number, phase: number): number {
    return this.byCluster[PHASES * cluster + phase];
  }

  phaseChanged(instance: number, from: number, to: number): void {
    const { group } = this.model.instances[instance];
    this.count(group, from, -1);
    this.count(group, to, 1);
  }

  private count(group: number, phase: number, change: 1 | -1): void {
    this.byClaim[PHASES * this.claimOf[group] + phase] += change;
    this.byCluster[PHASES * this.model.groups[group].cluster + phase] += change;
  }

  hostJoined(host: number): void {
    this.joined[this.model.hosts[host].cluster]++;
  }

  setInTouch(host: number, isInTouch: boolean): void {
    this.inTouch[this.model.hosts[host].cluster] += set(this.isInTouch, host, isInTouch);
  }

  hostChanged(host: number, { isInService, isClosed }: HostState): void {
    const { cluster, cores, memory } = this.model.hosts[host];
    this.hostChanges[cluster]++;
    const more = set(this.isInService, host, isInService);
    this.cores[cluster] += more * cores;
    this.memory[cluster] += more * memory;
    this.ofSize[this.sizeOf[host]] += more;
    this.closed[cluster] += set(this.isClosed, host, isClosed);
  }
}

/** Sets a flag, and says how many more are set now: 1, 0 or -1. */
function set(flags: Uint8Array, index: number, isSet: boolean): number {
  const before = flags[index];
  flags[index] = isSet ? 1 : 0;
  return flags[index] - before;
}
