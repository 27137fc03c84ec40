/**
 * The mutable state of hosts and instances during a replication, in flat arrays: their lifecycle phases,
 * their placement and the capacity in use. Only this module moves instances between hosts, so a host's
 * committed capacity always equals the sum over its instances, as invariants.ts checks.
 */

import { BitSet } from "../../kernel/bit-set.ts";
import type { Engine } from "../../kernel/engine.ts";
import type { Journal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";
import { ShortLists } from "../../kernel/short-lists.ts";
import { StackSet } from "../../kernel/stack-set.ts";
import type { Effect } from "../../model/effects.ts";
import type { GroupRecovery, InstanceGroup } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import { EXCLUDED } from "./capacity-index.ts";
import { FreeCapacity } from "./free-capacity.ts";
import { HostRanks, type RankDraw } from "./host-ranks.ts";
import { NumaNodes, needsNuma } from "./numa.ts";
import { Rules } from "./rules.ts";
import { Totals } from "./totals.ts";

/**
 * The lifecycle phase of a host that is running. The `HOST_*` constants are the values of
 * `ClusterState.hostPhase`.
 */
export const HOST_UP = 0;
export const HOST_DOWN = 1;
export const HOST_BOOTING = 2;
export const HOST_IN_MAINTENANCE = 3;
/** The lifecycle phase of a host that has not joined its cluster yet. */
export const HOST_ABSENT = 4;

/** The number of restart priorities, which range from 0 (highest) to 4. */
export const RESTART_PRIORITIES = 5;

/**
 * The lifecycle phase of an instance that was never started, or was powered off deliberately, as for
 * maintenance without migration.
 */
export const OFF = 0;
/**
 * The lifecycle phase of an instance that went down with its host or was killed, and is waiting to be
 * restarted.
 */
export const LOST = 1;
/** The lifecycle phase of an instance that is being powered on at its host. */
export const STARTING = 2;
export const RUNNING = 3;

export class ClusterState {
  readonly model: Model;

  readonly hostPhase: Uint8Array;
  /**
   * A one-element array with the number of backup systems (a kind of failure domain) that are working. The
   * value is always 1 if the model has none.
   */
  readonly backups: Int32Array;
  /**
   * 1 for each host whose cluster has no instances and no maintenance, so that most of the handling of the
   * host's failures can be skipped. These flags never change.
   */
  readonly isBare: Uint8Array;
  /**
   * For each host, the number of active drain requests, from maintenance or a failure warning. Nothing new is
   * placed on a draining host.
   */
  readonly draining: Uint8Array;
  /**
   * The hosts that are avoided because of a failure warning. They receive an instance only as a last resort.
   */
  readonly quarantined: BitSet;
  /** 1 for each host that the platform has disabled after a failure. It accepts no new instances. */
  readonly disabled: Uint8Array;
  /** For each host, the number of failures that a warning has announced but that have not occurred yet. */
  readonly announced: Uint8Array;
  /** 1 for each host that has lost all its networks. */
  readonly cutOff: Uint8Array;
  /** For each host, the number of ongoing faults that disconnect it from its cluster's management network. */
  readonly isolated: Uint8Array;
  /** 1 for each host that is in a network partition separated from the rest of its cluster. */
  readonly partitioned: Uint8Array;
  /** 1 for each host that has lost access to its shared storage. */
  readonly stalled: Uint8Array;

  /** 1 for each host whose platform agent (such as the kubelet) is dead. */
  readonly isAgentDead: Uint8Array;
  /** For each Kubernetes node, 1 while its pods are out of their Services because it is NotReady. */
  readonly isUnready: Uint8Array;

  /** The fraction of each host's network bandwidth that remains during a slowdown, normally 1. */
  readonly networkShare: Float64Array;
  /** The fraction of each host's cores that remains during a slowdown, normally 1. */
  readonly cpuShare: Float64Array;

  /** 1 for each host that is up and reachable. */
  readonly hostAvailable: Uint8Array;

  /**
   * The cores reserved on each host. Like the memory reservations (in bytes) and the `allocated` arrays, this
   * includes incoming migrations.
   */
  readonly reservedCpu: Float64Array;
  readonly reservedMemory: Float64Array;
  /** The configured vCPUs of all instances on each host. `allocatedMemory` holds their configured bytes. */
  readonly allocatedCpu: Float64Array;
  readonly allocatedMemory: Float64Array;
  /**
   * The reservations on each NUMA node, or undefined if the model has no NUMA-bound instances or huge pages.
   */
  readonly numa: NumaNodes | undefined;

  /** The phase of each instance: `OFF`, `LOST`, `STARTING` or `RUNNING`. */
  readonly phase: Uint8Array;
  /**
   * The host that each instance is on, or was on when that host failed. The entry is -1 before the first
   * placement and while the instance waits for a new host.
   */
  readonly hostOf: Int32Array;
  /** The host that each instance is migrating to, or -1. */
  readonly targetOf: Int32Array;
  /**
   * 1 for each instance whose volume cannot serve I/O, for example because too few replicas are reachable or
   * its data is lost.
   */
  readonly volumeDown: Uint8Array;
  /** 1 for each running instance whose disk I/O is stalled. */
  readonly hangs: Uint8Array;
  /** 1 for each instance whose storage has returned after a stall but whose guest has not resumed yet. */
  readonly isResuming: Uint8Array;
  /** 1 for each instance that a migration has paused for long enough that clients notice. */
  readonly paused: Uint8Array;
  /**
   * For each instance, the number of its failure processes (failure modes) that are currently failed. While
   * this is positive, the instance does no work on any host.
   */
  readonly faults: Int32Array;
  /** Nonzero for each running instance that gets too little CPU or memory to work. */
  readonly starved: Uint8Array;
  /** 1 for each instance that is running, is reachable, has its storage and is not starved. */
  readonly available: Uint8Array;

  /**
   * For each host, the head of a doubly linked list of its instances, which continues in `nextOn` and ends
   * with -1. Incoming migrations are not in the list.
   */
  readonly firstOn: Int32Array;
  readonly nextOn: Int32Array;
  private readonly previousOn: Int32Array;
  /** The number of instances on each host, excluding incoming migrations. */
  readonly countOn: Int32Array;
  /** For each host, the instances that are migrating to it. */
  readonly arriving: ShortLists;
  /** For each host, the number of instances that are migrating away from it. */
  readonly departing: Int32Array;
  /**
   * For each cluster, the hosts whose state or instances have changed since the rebalancer last measured
   * their load.
   */
  readonly changedHosts: StackSet;
  /** A callback that runs whenever the state or the instances of a host in the given cluster change. */
  clusterChanged = (_cluster: number): void => {};
  /** A callback that runs whenever the `draining` count of the given host changes. */
  drainingChanged = (_host: number): void => {};

  /** 1 for each cluster whose management service is down. */
  readonly unmanaged: Uint8Array;
  /** For each cluster, 1 while its management plane is up, or is down only because of a software fault. */
  readonly quorate: Uint8Array;
  readonly freeCapacity: FreeCapacity;
  /** The order in which hosts win ties in this replication. */
  readonly ranks: HostRanks;
  readonly totals: Totals;
  readonly rules: Rules;
  /** The group of each instance, cached from the model to save a lookup. */
  private readonly groups: readonly InstanceGroup[];
  private readonly positionOfHost: Int32Array;
  /** The undo log of the phase and the placement of each instance. */
  private readonly instanceJournal: Journal;
  /** The undo log of the instances and the committed capacity on each host. */
  private readonly hostJournal: Journal;
  /** The undo log of the arrays from `volumeDown` to `available`, which mechanisms write directly. */
  readonly conditionJournal: Journal;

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
      ({ hosts: members, instances: guests }) =>
        guests.length === 0 && !members.some((host) => workedOn.has(host)),
    );
    this.backups = arrays.int32(1).fill(model.domains.some(({ level }) => level === "backup") ? 0 : 1);
    this.isBare = Uint8Array.from(model.hosts, ({ cluster }) => (isBare[cluster] ? 1 : 0));
    this.draining = arrays.uint8(hosts);
    this.quarantined = new BitSet(hosts, (length) => arrays.int32(length));
    this.disabled = arrays.uint8(hosts);
    this.announced = arrays.uint8(hosts);
    this.cutOff = arrays.uint8(hosts);
    this.isolated = arrays.uint8(hosts);
    this.partitioned = arrays.uint8(hosts);
    this.stalled = arrays.uint8(hosts);
    this.isUnready = arrays.uint8(hosts);
    this.isAgentDead = arrays.uint8(hosts);
    this.networkShare = arrays.float64(hosts).fill(1);
    this.cpuShare = arrays.float64(hosts).fill(1);
    this.hostAvailable = arrays.uint8(hosts);
    this.hostJournal = arrays.journal(hosts);
    this.reservedCpu = this.hostJournal.float64();
    this.reservedMemory = this.hostJournal.float64();
    this.allocatedCpu = this.hostJournal.float64();
    this.allocatedMemory = this.hostJournal.float64();
    this.numa = needsNuma(model) ? new NumaNodes(model, arrays, this.reservedMemory) : undefined;
    this.instanceJournal = arrays.journal(instances);
    this.phase = this.instanceJournal.uint8();
    this.hostOf = this.instanceJournal.int32().fill(NONE);
    this.targetOf = this.instanceJournal.int32().fill(NONE);
    this.conditionJournal = arrays.journal(instances);
    this.volumeDown = this.conditionJournal.uint8();
    this.hangs = this.conditionJournal.uint8();
    this.isResuming = this.conditionJournal.uint8();
    this.faults = this.conditionJournal.int32();
    this.paused = this.conditionJournal.uint8();
    this.starved = this.conditionJournal.uint8();
    this.available = this.conditionJournal.uint8();
    this.firstOn = this.hostJournal.int32().fill(NONE);
    this.nextOn = this.instanceJournal.int32().fill(NONE);
    this.previousOn = this.instanceJournal.int32().fill(NONE);
    this.countOn = this.hostJournal.int32();
    this.arriving = new ShortLists(arrays, hosts, instances);
    this.departing = this.hostJournal.int32();
    this.changedHosts = new StackSet(arrays, model.clusters.length, hosts);
    this.rules = new Rules(model, arrays);
    this.groups = model.instances.map(({ group }) => model.groups[group]);
    this.unmanaged = arrays.uint8(model.clusters.length);
    this.quorate = arrays.uint8(model.clusters.length);
    this.freeCapacity = new FreeCapacity(model, arrays, this.rules);
    this.ranks = new HostRanks(model, arrays);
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
    this.instanceJournal.changing(instance);
    this.phase[instance] = phase;
    this.instanceChanged(instance);
  }

  setHostPhase(host: number, phase: number): void {
    if (!this.hasJoined(host)) this.hostJoined(host);
    this.hostPhase[host] = phase;
    this.hostChanged(host);
  }

  /** Starts or ends the quarantine of `host`, during which placement avoids it. */
  setQuarantined(host: number, isQuarantined: boolean): void {
    this.quarantined.set(host, isQuarantined);
    this.hostChanged(host);
  }

  setDisabled(host: number, isDisabled: boolean): void {
    this.disabled[host] = isDisabled ? 1 : 0;
    this.hostChanged(host);
  }

  /** Returns whether `host` holds as many instances as its platform allows, counting incoming migrations. */
  isFull(host: number): boolean {
    const { maxPerHost } = this.model.clusters[this.model.hosts[host].cluster].placement;
    return this.countOn[host] + this.arriving.count(host) >= maxPerHost;
  }

  /** Returns whether `host` has joined its cluster, whether or not it is up. */
  hasJoined(host: number): boolean {
    return this.hostPhase[host] !== HOST_ABSENT;
  }

  clusterOf(instance: number): number {
    return this.groupOf(instance).cluster;
  }

  groupOf(instance: number): InstanceGroup {
    return this.groups[instance];
  }

  /** Returns a copy of the list of instances on `host`, which is safe to iterate over while they move. */
  instancesOn(host: number): number[] {
    const instances: number[] = [];
    for (let instance = this.firstOn[host]; instance !== NONE; instance = this.nextOn[instance])
      instances.push(instance);
    return instances;
  }

  /**
   * Returns the restart policy of `instance`: that of its group if set, and otherwise that of its cluster.
   */
  recoveryOf(instance: number): GroupRecovery {
    const { recovery, cluster } = this.groupOf(instance);
    return recovery ?? this.model.clusters[cluster].recovery;
  }

  /**
   * Returns whether the management plane of `cluster` is up, as migration, rebalancing and maintenance
   * require.
   */
  isManaged(cluster: number): boolean {
    return this.unmanaged[cluster] === 0;
  }

  /** Returns whether the management plane of `cluster` has its quorum, even if its software has failed. */
  isQuorate(cluster: number): boolean {
    return this.quorate[cluster] === 1;
  }

  /** Returns whether `host` is up and connected to the rest of its cluster. */
  isConnected(host: number): boolean {
    return (
      this.hostPhase[host] === HOST_UP &&
      this.cutOff[host] === 0 &&
      this.isolated[host] === 0 &&
      this.partitioned[host] === 0
    );
  }

  /**
   * Returns whether `host` can run instances: it is up, and connected to its management network and storage.
   */
  isServing(host: number): boolean {
    return (
      this.hostPhase[host] === HOST_UP &&
      this.isolated[host] === 0 &&
      this.partitioned[host] === 0 &&
      this.stalled[host] === 0
    );
  }

  /**
   * Returns whether `host` accepts new instances: it can run them, its agent is alive, and it is not
   * draining, disabled or quarantined.
   */
  isOpen(host: number): boolean {
    return (
      this.draining[host] === 0 &&
      this.disabled[host] === 0 &&
      !this.quarantined.has(host) &&
      this.isAgentDead[host] === 0 &&
      this.isServing(host)
    );
  }

  /** Returns whether a network failure or partition makes `host` unreachable, whether or not it is up. */
  isCutOff(host: number): boolean {
    return this.cutOff[host] === 1 || this.partitioned[host] === 1;
  }

  /**
   * Returns whether the failure effect `effect` disconnects `host` from its cluster. A dead host agent does
   * so only on platforms where the agent sends the heartbeats.
   */
  isolates(host: number, effect: Effect): boolean {
    if (effect === "unmanage")
      return this.model.clusters[this.model.hosts[host].cluster].recovery.agentIsHeartbeat;
    return effect === "cut-off" || effect === "isolate";
  }

  /** Applies a failure `effect` to the network, storage or agent of `host` until `endEffect` is called. */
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

  /**
   * Adds a request to drain `host`. Requests are counted, because a host can be drained for maintenance and
   * for a predicted failure at the same time.
   */
  beginDraining(host: number): void {
    this.draining[host]++;
    this.drainingChanged(host);
    this.hostChanged(host);
  }

  /** Withdraws one request to drain `host`. */
  endDraining(host: number): void {
    this.draining[host]--;
    this.drainingChanged(host);
    this.hostChanged(host);
  }

  /** Places `instance`, which must not be on a host, on `host` and reserves its capacity there. */
  attach(instance: number, host: number): void {
    this.link(instance, host);
    this.commit(instance, host, 1);
    this.numa?.attached(instance, host);
    this.instanceChanged(instance);
  }

  /** Removes `instance` from its host, if it has one, and releases its capacity. */
  detach(instance: number): void {
    const host = this.hostOf[instance];
    if (host === NONE) return;
    this.leave(instance, host);
    this.instanceChanged(instance);
  }

  /** Reserves capacity for `instance` on `host`, the target of its upcoming migration. */
  reserveTarget(instance: number, host: number): void {
    this.instanceJournal.changing(instance);
    this.targetOf[instance] = host;
    this.arriving.add(host, instance);
    this.hostJournal.changing(this.hostOf[instance]);
    this.departing[this.hostOf[instance]]++;
    this.commit(instance, host, 1);
    this.numa?.targetReserved(instance, host);
    this.instanceChanged(instance);
  }

  /** Releases the capacity that `instance` has reserved on its migration target, if it has one. */
  releaseTarget(instance: number): void {
    const host = this.targetOf[instance];
    if (host === NONE) return;
    this.dropTarget(instance);
    this.commit(instance, host, -1);
    this.numa?.targetReleased(instance, host);
    this.instanceChanged(instance);
  }

  /**
   * Moves `instance` to its migration target, keeping the reservation there and releasing that on the source.
   */
  switchToTarget(instance: number): void {
    const host = this.targetOf[instance];
    this.dropTarget(instance);
    this.leave(instance, this.hostOf[instance]);
    this.link(instance, host);
    this.index(host);
    this.numa?.switchedToTarget(instance);
    this.instanceChanged(instance);
  }

  /** Returns the index of `host` in the `hosts` list of its cluster. */
  positionOf(host: number): number {
    return this.positionOfHost[host];
  }

  /**
   * Returns the unallocated fraction of the scarcer of a host's CPU and memory, by configured instance sizes.
   * It is 1 for an empty host, 0 for a full one, and negative under overcommitment.
   */
  freeShare(host: number): number {
    const { cores, memory } = this.model.hosts[host];
    return 1 - Math.max(this.allocatedCpu[host] / cores, this.allocatedMemory[host] / memory);
  }

  /** Returns the `freeShare` of `host` plus a tiny random amount that breaks ties between hosts. */
  placementScore(host: number): number {
    return this.freeShare(host) + this.ranks.tieBreak(host, this.countOn[host]);
  }

  /** Sets the order in which hosts win ties. */
  rankHosts(draw: RankDraw): void {
    this.ranks.use(draw);
    if (this.hostOf.length === 0) return;
    for (let host = 0; host < this.isBare.length; host++) if (this.isBare[host] === 0) this.index(host);
  }

  /**
   * Notifies the rebalancer and updates the placement rules' counts after the lifecycle phase, host or
   * migration target of `instance` has changed.
   */
  private instanceChanged(instance: number): void {
    const host = this.hostOf[instance];
    if (host !== NONE) this.notifyChange(this.clusterOf(instance), host);
    this.rules.instanceIsAt(instance, this.phase[instance] < STARTING ? NONE : host, this.targetOf[instance]);
  }

  private hostJoined(host: number): void {
    this.rules.hostJoined(host);
    this.totals.hostJoined(host);
  }

  /**
   * Updates the cluster's totals and the search trees of free capacity after the state of `host` has changed,
   * for example because it failed, booted, began draining or was quarantined.
   */
  private hostChanged(host: number): void {
    this.totals.setConnected(host, this.isConnected(host));
    if (this.isBare[host] === 1) return;
    this.totals.hostChanged(host, {
      isInService: this.hostPhase[host] === HOST_UP && this.draining[host] === 0,
      isClosed: this.hasJoined(host) && !this.isOpen(host),
    });
    this.updateCapacity(host);
  }

  private notifyChange(cluster: number, host: number): void {
    this.changedHosts.push(cluster, host);
    this.clusterChanged(cluster);
  }

  private updateCapacity(host: number): void {
    this.notifyChange(this.model.hosts[host].cluster, host);
    this.index(host);
  }

  /**
   * Writes the current free capacity of `host` to the capacity indexes, or excludes the host from searches if
   * it accepts no new instances.
   */
  private index(host: number): void {
    const { cores, memory } = this.model.hosts[host];
    if (!this.isOpen(host)) this.freeCapacity.indexes.update(host, EXCLUDED, EXCLUDED, EXCLUDED);
    else
      this.freeCapacity.indexes.update(
        host,
        cores - this.reservedCpu[host],
        memory - this.reservedMemory[host],
        this.placementScore(host),
      );
  }

  /** Adds `instance` to the linked list of `host`, without reserving capacity. */
  private link(instance: number, host: number): void {
    this.instanceJournal.changing(instance);
    this.hostOf[instance] = host;
    const first = this.firstOn[host];
    this.nextOn[instance] = first;
    this.previousOn[instance] = NONE;
    if (first !== NONE) {
      this.instanceJournal.changing(first);
      this.previousOn[first] = instance;
    }
    this.hostJournal.changing(host);
    this.firstOn[host] = instance;
    this.countOn[host]++;
  }

  /** Removes `instance` from the linked list of `host`, and releases its capacity there. */
  private leave(instance: number, host: number): void {
    const previous = this.previousOn[instance];
    const next = this.nextOn[instance];
    if (previous === NONE) {
      this.hostJournal.changing(host);
      this.firstOn[host] = next;
    } else {
      this.instanceJournal.changing(previous);
      this.nextOn[previous] = next;
    }
    if (next !== NONE) {
      this.instanceJournal.changing(next);
      this.previousOn[next] = previous;
    }
    this.hostJournal.changing(host);
    this.countOn[host]--;
    this.instanceJournal.changing(instance);
    this.hostOf[instance] = NONE;
    this.nextOn[instance] = NONE;
    this.previousOn[instance] = NONE;
    this.commit(instance, host, -1);
    this.numa?.detached(instance, host);
  }

  private dropTarget(instance: number): void {
    this.arriving.remove(this.targetOf[instance], instance);
    this.hostJournal.changing(this.hostOf[instance]);
    this.departing[this.hostOf[instance]]--;
    this.instanceJournal.changing(instance);
    this.targetOf[instance] = NONE;
  }

  private commit(instance: number, host: number, sign: 1 | -1): void {
    const group = this.groupOf(instance);
    this.hostJournal.changing(host);
    this.reservedCpu[host] += sign * group.reservedCpu;
    this.reservedMemory[host] += sign * group.reservedMemory;
    this.allocatedCpu[host] += sign * group.cpu;
    this.allocatedMemory[host] += sign * group.memory;
    this.updateCapacity(host);
  }
}
