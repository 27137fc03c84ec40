/**
 * Per-cluster totals of hosts and instances, updated incrementally so that queries do not have to scan them.
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import { denseIds } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";

/** The number of instance phases: off, lost, starting and running. */
const PHASES = 4;

/** The properties of a host that affect the totals of its cluster. */
interface HostState {
  readonly isUp: boolean;
  /** Whether the host is up and has not lost its storage. */
  readonly hasStorage: boolean;
  /** Whether the host is up and not being drained. */
  readonly isInService: boolean;
  /** Whether the host has joined its cluster but currently accepts no new instances. */
  readonly isClosed: boolean;
}

export class ClusterTotals {
  private readonly model: Model;
  /**
   * For each instance group, the ID of its reservation size. Groups in the same cluster have the same ID if
   * their instances reserve equal CPU and memory.
   */
  readonly claimOf: Int32Array;
  /**
   * The number of instances in each lifecycle phase, by reservation size. Instances in one cluster that
   * reserve the same CPU and memory share an ID, given by `claimOf`. The index is PHASES * ID + phase.
   */
  private readonly byClaim: Int32Array;
  /** The number of instances in each lifecycle phase, by cluster. The index is PHASES * cluster + phase. */
  private readonly byCluster: Int32Array;
  /**
   * For each cluster, the total cores of the hosts that are up and not draining. `memory` holds the total
   * memory of those hosts, in bytes.
   */
  readonly cores: Float64Array;
  readonly memory: Float64Array;
  /** The size class of each host. Hosts in one cluster with equal cores and memory share a class. */
  readonly sizeOf: Int32Array;
  /** For each host size class (see `sizeOf`), the number of hosts that are up and not draining. */
  readonly ofSize: Int32Array;
  /**
   * For each cluster, the number of hosts that have been added to it so far. A host can join partway through
   * the simulation.
   */
  readonly joined: Int32Array;
  /** For each cluster that has instances, the number of hosts that are up. */
  readonly up: Int32Array;
  /** The number of those hosts that have not lost their storage. */
  readonly withStorage: Int32Array;
  /** For each cluster, the number of hosts that are up and connected to the others. */
  readonly connected: Int32Array;
  /** For each cluster, the number of hosts that have joined it but accept no new instances. */
  readonly closed: Int32Array;
  /** For each cluster, a counter that increases whenever the state of one of its hosts changes. */
  readonly hostChanges: Int32Array;
  private readonly isUp: Uint8Array;
  private readonly hasStorage: Uint8Array;
  private readonly isInService: Uint8Array;
  private readonly isClosed: Uint8Array;
  private readonly isConnected: Uint8Array;

  constructor(model: Model, arrays: StateArrays) {
    this.model = model;
    this.claimOf = denseIds(
      model.groups.map(
        ({ cluster, reservedCpu, reservedMemory }) => `${cluster} ${reservedCpu} ${reservedMemory}`,
      ),
    );
    this.byClaim = arrays.int32(PHASES * new Set(this.claimOf).size);
    this.byCluster = arrays.int32(PHASES * model.clusters.length);
    this.cores = arrays.float64(model.clusters.length);
    this.memory = arrays.float64(model.clusters.length);
    this.sizeOf = denseIds(model.hosts.map(({ cluster, cores, memory }) => `${cluster} ${cores} ${memory}`));
    this.ofSize = arrays.int32(new Set(this.sizeOf).size);
    this.joined = arrays.int32(model.clusters.length);
    this.up = arrays.int32(model.clusters.length);
    this.withStorage = arrays.int32(model.clusters.length);
    this.connected = arrays.int32(model.clusters.length);
    this.closed = arrays.int32(model.clusters.length);
    this.hostChanges = arrays.int32(model.clusters.length);
    this.isUp = arrays.uint8(model.hosts.length);
    this.hasStorage = arrays.uint8(model.hosts.length);
    this.isInService = arrays.uint8(model.hosts.length);
    this.isClosed = arrays.uint8(model.hosts.length);
    this.isConnected = arrays.uint8(model.hosts.length);
    for (const { group } of model.instances) this.count(group, 0, 1);
  }

  /**
   * Returns how many instances are in the lifecycle phase `phase`, such as `INSTANCE_RUNNING`, among the
   * instances of one cluster that reserve the same CPU and memory. `claim` is the index of that set of
   * instances (see `claimOf`).
   */
  ofClaim(claim: number, phase: number): number {
    return this.byClaim[PHASES * claim + phase];
  }

  /**
   * Returns the number of instances of `cluster` that are in the lifecycle phase `phase`, such as
   * `INSTANCE_RUNNING`.
   */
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

  setConnected(host: number, isConnected: boolean): void {
    this.connected[this.model.hosts[host].cluster] += setFlag(this.isConnected, host, isConnected);
  }

  hostChanged(host: number, { isUp, hasStorage, isInService, isClosed }: HostState): void {
    const { cluster, cores, memory } = this.model.hosts[host];
    this.hostChanges[cluster]++;
    this.up[cluster] += setFlag(this.isUp, host, isUp);
    this.withStorage[cluster] += setFlag(this.hasStorage, host, hasStorage);
    const delta = setFlag(this.isInService, host, isInService);
    this.cores[cluster] += delta * cores;
    this.memory[cluster] += delta * memory;
    this.ofSize[this.sizeOf[host]] += delta;
    this.closed[cluster] += setFlag(this.isClosed, host, isClosed);
  }
}

/** Sets or clears `flags[index]`, and returns the change in the number of set flags: 1, 0 or -1. */
function setFlag(flags: Uint8Array, index: number, isSet: boolean): number {
  const before = flags[index];
  flags[index] = isSet ? 1 : 0;
  return flags[index] - before;
}
