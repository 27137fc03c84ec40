/**
 * The mutable state of hosts and instances during one replication, in flat arrays: where everything is, what it is
 * doing, and what capacity is taken. Only the functions here change who is on which host, so that what a host has
 * committed always equals the sum of what is on it (see invariants.ts).
 */

import { Bits } from "../../kernel/bits.ts";
import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import { Piles } from "../../kernel/piles.ts";
import { ShortLists } from "../../kernel/short-lists.ts";
import type { Effect } from "../../model/effects.ts";
import type { GroupRecovery, InstanceGroup } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import { OUT } from "./capacity-index.ts";
import { NumaNodes, needsNuma } from "./numa.ts";
import { Room } from "./room.ts";
import { Rules } from "./rules.ts";
import { Totals } from "./totals.ts";

/** What a host is doing. */
export const HOST_UP = 0;
export const HOST_DOWN = 1;
export const HOST_BOOTING = 2;
export const HOST_IN_MAINTENANCE = 3;
/** Not yet part of its cluster. */
export const HOST_ABSENT = 4;

/** Restart priorities are 0 (highest) to 4. */
export const RESTART_PRIORITIES = 5;

/** What an instance is doing. */
/** Powered off on purpose (maintenance without migration), or never yet started. */
export const OFF = 0;
/** Lost with its host or killed; waits to be restarted. */
export const LOST = 1;
/** Being powered on at its host. */
export const STARTING = 2;
export const RUNNING = 3;

export class ClusterState {
  readonly model: Model;

  readonly hostPhase: Uint8Array;
  /** How many backups work; where the model describes none, one always does. */
  readonly backups: Int32Array;
  /** 1 for a host of a cluster without instances and maintenance: its failure has no further consequence (fixed). */
  readonly isBare: Uint8Array;
  /** How many want the host emptied, for maintenance or because of a warning: nothing new is placed there. */
  readonly draining: Uint8Array;
  /** Hosts that are avoided because of a warning: nothing new is placed there as long as there is anything else. */
  readonly quarantined: Bits;
  /** Failures of the host that are announced and have not struck yet. */
  readonly announced: Uint8Array;
  /** 1 when all networks of the host are gone. */
  readonly cutOff: Uint8Array;
  /** How many of its failed domains leave the host alone without management network. */
  readonly isolated: Uint8Array;
  /** 1 when the host is in a part of the network that is separated from the rest. */
  readonly partitioned: Uint8Array;
  /** 1 while the host has lost its shared storage. */
  readonly stalled: Uint8Array;

  /** 1 while the platform's agent on the host is dead. */
  readonly isAgentDead: Uint8Array;

  /** What is left of the network and the cores of a host that is slowed; 1: all. */
  readonly networkShare: Float64Array;
  readonly cpuShare: Float64Array;

  /** 1 when a host is up and can be reached. */
  readonly hostAvailable: Uint8Array;

  /** Reservations (cores, bytes) and configured sizes of the instances on a host, targets of migrations included. */
  readonly reservedCpu: Float64Array;
  readonly reservedMemory: Float64Array;
  readonly allocatedCpu: Float64Array;
  readonly allocatedMemory: Float64Array;
  /** What is claimed of the NUMA nodes; undefined when nodes do not matter to anything in the model. */
  readonly numa: NumaNodes | undefined;

  readonly phase: Uint8Array;
  /** Host an instance is on, or was lost with; -1 before it was ever placed, and while it waits for another host. */
  readonly hostOf: Int32Array;
  /** Host an instance is being migrated to, or -1. */
  readonly targetOf: Int32Array;
  /** 1 while the instance's volume cannot serve it: too few pieces reachable, or lost. */
  readonly volumeDown: Uint8Array;
  /** 1 while the disks of a running instance stand still; and when they are back, until its guest goes on. */
  readonly hangs: Uint8Array;
  readonly isResuming: Uint8Array;
  /** 1 while the guest is paused for so long that its clients notice. */
  readonly paused: Uint8Array;
  /** How many failure processes of the instance itself are failed: it does no work then, wherever it runs. */
  readonly faults: Int32Array;
  /** 1 when an instance is running, reachable, and has its storage. */
  readonly available: Uint8Array;

  /** Doubly linked list of the instances on each host (targets of migrations are not in it). */
  readonly firstOn: Int32Array;
  readonly nextOn: Int32Array;
  private readonly previousOn: Int32Array;
  /** By host: how many are in its list. */
  readonly countOn: Int32Array;
  /** By host: the instances that are being migrated to it, and how many are from it. */
  readonly arriving: ShortLists;
  readonly departing: Int32Array;
  /** By cluster: hosts whose state or instances have changed since the rebalancer took them off. */
  readonly changedHosts: Piles;
  /** To be told of each such change. */
  clusterChanged = (_cluster: number): void => {};
  /** And of each change of `draining`. */
  drainingChanged = (_host: number): void => {};

  /** By cluster: 1 while the service that manages it is down. */
  readonly unmanaged: Uint8Array;
  readonly room: Room;
  readonly totals: Totals;
  readonly rules: Rules;
  /** As the model has it, in fewer steps. */
  private readonly groups: readonly InstanceGroup[];
  private readonly positionOfHost: Int32Array;

  constructor(model: Model, engine: Engine) {
    this.model = model;
    const { arrays } = engine;
    const hosts = model.hosts.length;
    const instances = model.instances.length;
    this.hostPhase = arrays.uint8(hosts);
    const workedOn = new Set([
      ...model.script.flatMap(({ maintenance }) => maintenance),
      ...model.changes.flatMap(({ stages }) =>
        stages.flatMap(({ kind, subjects }) => (kind === "host" ? subjects : [])),
      ),
    ]);
    const isBare = model.clusters.map(
      ({ hosts: members, instances: own }) => own.length === 0 && !members.some((host) => workedOn.has(host)),
    );
    this.backups = arrays.int32(1).fill(model.domains.some(({ level }) => level === "backup") ? 0 : 1);
    this.isBare = Uint8Array.from(model.hosts, ({ cluster }) => (isBare[cluster] ? 1 : 0));
    this.draining = arrays.uint8(hosts);
    this.quarantined = new Bits(hosts, (length) => arrays.int32(length));
    this.announced = arrays.uint8(hosts);
    this.cutOff = arrays.uint8(hosts);
    this.isolated = arrays.uint8(hosts);
    this.partitioned = arrays.uint8(hosts);
    this.stalled = arrays.uint8(hosts);
    this.isAgentDead = arrays.uint8(hosts);
    this.networkShare = arrays.float64(hosts).fill(1);
    this.cpuShare = arrays.float64(hosts).fill(1);
    this.hostAvailable = arrays.uint8(hosts);
    this.reservedCpu = arrays.float64(hosts);
    this.reservedMemory = arrays.float64(hosts);
    this.allocatedCpu = arrays.float64(hosts);
    this.allocatedMemory = arrays.float64(hosts);
    this.numa = needsNuma(model) ? new NumaNodes(model, arrays, this.reservedMemory) : undefined;
    this.phase = arrays.uint8(instances);
    this.hostOf = arrays.int32(instances).fill(NONE);
    this.targetOf = arrays.int32(instances).fill(NONE);
    this.volumeDown = arrays.uint8(instances);
    this.hangs = arrays.uint8(instances);
    this.isResuming = arrays.uint8(instances);
    this.faults = arrays.int32(instances);
    this.paused = arrays.uint8(instances);
    this.available = arrays.uint8(instances);
    this.firstOn = arrays.int32(hosts).fill(NONE);
    this.nextOn = arrays.int32(instances).fill(NONE);
    this.previousOn = arrays.int32(instances).fill(NONE);
    this.countOn = arrays.int32(hosts);
    this.arriving = new ShortLists(arrays, hosts, instances);
    this.departing = arrays.int32(hosts);
    this.changedHosts = new Piles(arrays, model.clusters.length, hosts);
    this.rules = new Rules(model, arrays);
    this.groups = model.instances.map(({ group }) => model.groups[group]);
    this.unmanaged = arrays.uint8(model.clusters.length);
    this.room = new Room(model, arrays, this.rules);
    this.positionOfHost = new Int32Array(hosts);
    for (const cluster of model.clusters) {
      cluster.hosts.forEach((host, position) => {
        this.positionOfHost[host] = position;
      });
    }
    this.totals = new Totals(model, arrays);
    for (let host = 0; host < hosts; host++) {
      if (model.hosts[host].joins !== undefined) this.hostPhase[host] = HOST_ABSENT;
      else this.hostJoined(host);
      this.hostChanged(host);
    }
  }

  setPhase(instance: number, phase: number): void {
    this.totals.phaseChanged(instance, this.phase[instance], phase);
    this.phase[instance] = phase;
    this.instanceChanged(instance);
  }

  setHostPhase(host: number, phase: number): void {
    if (!this.hasJoined(host)) this.hostJoined(host);
    this.hostPhase[host] = phase;
    this.hostChanged(host);
  }

  /** A host is avoided from now on, or no more. */
  setQuarantined(host: number, isQuarantined: boolean): void {
    this.quarantined.set(host, isQuarantined);
    this.hostChanged(host);
  }

  /** Whether a host is part of its cluster, in whatever state. */
  hasJoined(host: number): boolean {
    return this.hostPhase[host] !== HOST_ABSENT;
  }

  clusterOf(instance: number): number {
    return this.groupOf(instance).cluster;
  }

  groupOf(instance: number): InstanceGroup {
    return this.groups[instance];
  }

  /** The instances on a host as they are now, for whoever changes them on the way. */
  instancesOn(host: number): number[] {
    const instances: number[] = [];
    for (let one = this.firstOn[host]; one !== NONE; one = this.nextOn[one]) instances.push(one);
    return instances;
  }

  /** Who starts an instance that was lost, and whether its host does so when it is back. */
  recoveryOf(instance: number): GroupRecovery {
    const { recovery, cluster } = this.groupOf(instance);
    return recovery ?? this.model.clusters[cluster].recovery;
  }

  /** Whether a cluster has the management it needs to notice, move or maintain anything. */
  isManaged(cluster: number): boolean {
    return this.unmanaged[cluster] === 0;
  }

  /** Whether a host is up and reaches the others: it takes part in its cluster. */
  isInTouch(host: number): boolean {
    return (
      this.hostPhase[host] === HOST_UP &&
      this.cutOff[host] === 0 &&
      this.isolated[host] === 0 &&
      this.partitioned[host] === 0
    );
  }

  /** Whether a host can run instances: up, in touch with management and storage. */
  isServing(host: number): boolean {
    return (
      this.hostPhase[host] === HOST_UP &&
      this.isolated[host] === 0 &&
      this.partitioned[host] === 0 &&
      this.stalled[host] === 0
    );
  }

  /** Whether a host can take instances: it can run them, is told to, and is neither being emptied nor avoided. */
  isOpen(host: number): boolean {
    return (
      this.draining[host] === 0 &&
      !this.quarantined.has(host) &&
      this.isAgentDead[host] === 0 &&
      this.isServing(host)
    );
  }

  /** Whether a host, up or not, is out of everybody's reach. */
  isCutOff(host: number): boolean {
    return this.cutOff[host] === 1 || this.partitioned[host] === 1;
  }

  /** Whether an effect takes a host out of touch with its cluster, which may know it by its agent alone. */
  isolates(host: number, effect: Effect): boolean {
    if (effect === "unmanage")
      return this.model.clusters[this.model.hosts[host].cluster].recovery.agentIsHeartbeat;
    return effect === "cut-off" || effect === "isolate";
  }

  /** A host begins to suffer from an effect on its networks or its storage, or does so no more. */
  beginEffect(host: number, effect: Effect): void {
    this.setEffect(host, effect, 1);
  }

  endEffect(host: number, effect: Effect): void {
    this.setEffect(host, effect, 0);
  }

  private setEffect(host: number, effect: Effect, value: 0 | 1): void {
    if (effect === "stall") this.stalled[host] = value;
    if (effect === "partition") this.partitioned[host] = value;
    if (effect === "cut-off") this.cutOff[host] = value;
    if (effect === "unmanage") this.isAgentDead[host] = value;
    if (this.isolates(host, effect)) this.isolated[host] += value === 1 ? 1 : -1;
    this.hostChanged(host);
  }

  /** One more wants the host emptied. */
  beginDraining(host: number): void {
    this.draining[host]++;
    this.drainingChanged(host);
    this.hostChanged(host);
  }

  /** One less wants the host emptied. */
  endDraining(host: number): void {
    this.draining[host]--;
    this.drainingChanged(host);
    this.hostChanged(host);
  }

  /** Puts an instance on a host (it must not be on one), taking its reservation there. */
  attach(instance: number, host: number): void {
    this.link(instance, host);
    this.commit(instance, host, 1);
    this.numa?.attached(instance, host);
    this.instanceChanged(instance);
  }

  /** Takes an instance off its host, if it is on one. */
  detach(instance: number): void {
    const host = this.hostOf[instance];
    if (host === NONE) return;
    this.leave(instance, host);
    this.instanceChanged(instance);
  }

  /** Reserves room at the host an instance is about to be migrated to. */
  reserveTarget(instance: number, host: number): void {
    this.targetOf[instance] = host;
    this.arriving.add(host, instance);
    this.departing[this.hostOf[instance]]++;
    this.commit(instance, host, 1);
    this.numa?.targetReserved(instance, host);
    this.instanceChanged(instance);
  }

  /** Gives the room at the target back. */
  releaseTarget(instance: number): void {
    const host = this.targetOf[instance];
    if (host === NONE) return;
    this.dropTarget(instance);
    this.commit(instance, host, -1);
    this.numa?.targetReleased(instance, host);
    this.instanceChanged(instance);
  }

  /** The instance moves to its target for good: what was reserved for it there is now its own. */
  switchToTarget(instance: number): void {
    const host = this.targetOf[instance];
    this.dropTarget(instance);
    this.leave(instance, this.hostOf[instance]);
    this.link(instance, host);
    this.numa?.switchedToTarget(instance);
    this.instanceChanged(instance);
  }

  /** Position of a host in its cluster; the inverse of `model.clusters[c].hosts`. */
  positionOf(host: number): number {
    return this.positionOfHost[host];
  }

  /** Free share of what is scarcer on a host, counted by configured sizes: 1 empty, 0 full, below 0 overcommitted. */
  freeShare(host: number): number {
    const { cores, memory } = this.model.hosts[host];
    return 1 - Math.max(this.allocatedCpu[host] / cores, this.allocatedMemory[host] / memory);
  }

  /** An instance is in another phase, on another host, or has another target. */
  private instanceChanged(instance: number): void {
    const host = this.hostOf[instance];
    if (host !== NONE) this.tell(this.clusterOf(instance), host);
    this.rules.instanceIsAt(instance, this.phase[instance] < STARTING ? NONE : host, this.targetOf[instance]);
  }

  private hostJoined(host: number): void {
    this.rules.hostJoined(host);
    this.totals.hostJoined(host);
  }

  /** A host is in another phase, under another effect, or wanted for something else. */
  private hostChanged(host: number): void {
    this.totals.setInTouch(host, this.isInTouch(host));
    if (this.isBare[host] === 1) return;
    this.totals.hostChanged(host, {
      isInService: this.hostPhase[host] === HOST_UP && this.draining[host] === 0,
      isClosed: this.hasJoined(host) && !this.isOpen(host),
    });
    this.updateCapacity(host);
  }

  private tell(cluster: number, host: number): void {
    this.changedHosts.put(cluster, host);
    this.clusterChanged(cluster);
  }

  /** Tells the capacity indexes what a host has free now. */
  private updateCapacity(host: number): void {
    const { cluster, cores, memory } = this.model.hosts[host];
    this.tell(cluster, host);
    if (!this.isOpen(host)) this.room.indexes.update(host, OUT, OUT, OUT);
    else
      this.room.indexes.update(
        host,
        cores - this.reservedCpu[host],
        memory - this.reservedMemory[host],
        this.freeShare(host),
      );
  }

  /** Puts an instance on the list of a host. */
  private link(instance: number, host: number): void {
    this.hostOf[instance] = host;
    const first = this.firstOn[host];
    this.nextOn[instance] = first;
    this.previousOn[instance] = NONE;
    if (first !== NONE) this.previousOn[first] = instance;
    this.firstOn[host] = instance;
    this.countOn[host]++;
  }

  /** Takes an instance off the list and the books of its host. */
  private leave(instance: number, host: number): void {
    const previous = this.previousOn[instance];
    const next = this.nextOn[instance];
    if (previous === NONE) this.firstOn[host] = next;
    else this.nextOn[previous] = next;
    if (next !== NONE) this.previousOn[next] = previous;
    this.countOn[host]--;
    this.hostOf[instance] = NONE;
    this.nextOn[instance] = NONE;
    this.previousOn[instance] = NONE;
    this.commit(instance, host, -1);
    this.numa?.detached(instance, host);
  }

  private dropTarget(instance: number): void {
    this.arriving.remove(this.targetOf[instance], instance);
    this.departing[this.hostOf[instance]]--;
    this.targetOf[instance] = NONE;
  }

  private commit(instance: number, host: number, sign: 1 | -1): void {
    const group = this.groupOf(instance);
    this.reservedCpu[host] += sign * group.reservedCpu;
    this.reservedMemory[host] += sign * group.reservedMemory;
    this.allocatedCpu[host] += sign * group.cpu;
    this.allocatedMemory[host] += sign * group.memory;
    this.updateCapacity(host);
  }
}
