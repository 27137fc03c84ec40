/**
 * The mutable state of hosts and instances during a replication, in flat arrays: their lifecycle phases
 * and their placement. Only this module moves instances between hosts, so a host's committed capacity
 * always equals the sum over its instances and stopped VMs, as invariants.ts checks.
 */

import type { Engine } from "../../kernel/engine.ts";
import type { UndoJournal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";
import { SortedListSet } from "../../kernel/short-lists.ts";
import { StackSet } from "../../kernel/stack-set.ts";
import {
  type GroupRecoverySettings,
  groupSettingsForReplica,
  type InstanceGroup,
  restarterAfterHostFailure,
} from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import { datastoreUnder, hostWithArrayUnder, usesNearestArray } from "../../model/structure/disk-arrays.ts";
import { AffinityGroupTracker } from "./affinity.ts";
import { HostCapacity } from "./host-capacity.ts";
import { NumaNodes, needsNuma } from "./numa.ts";
import { HOST_ABSENT, HOST_UP, INSTANCE_STARTING } from "./phases.ts";
import { ClusterTotals } from "./totals.ts";

export class ClusterState extends HostCapacity {
  /**
   * A one-element array with the number of working backup systems, which are modeled as failure domains. The
   * value is always 1 if the model has no backup system.
   */
  readonly backups: Int32Array;

  /**
   * The reservations on each NUMA node, or undefined if the model has no NUMA-bound instances or huge pages.
   */
  readonly numa: NumaNodes | undefined;

  /**
   * The phase of each instance: `INSTANCE_OFF`, `INSTANCE_LOST`, `INSTANCE_STARTING` or `INSTANCE_RUNNING`.
   */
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
  /** The datastore of each instance. It is empty unless the initial placement decides any. */
  private readonly stores: Int32Array;
  /** Holds 1 once `stores` describes the initial placement. */
  readonly areDisksPlaced: Uint8Array;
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
  /**
   * For each instance, how many of its `faults` are stuns: pauses, such as for a snapshot, after which the
   * guest continues without a restart.
   */
  readonly stuns: Uint8Array;
  /**
   * 1 for each VM whose nested host has stopped for a reason of its own, such as maintenance. The two are one
   * machine, so this counts as one of the VM's `faults`.
   */
  readonly isGuestStopped: Uint8Array;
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
  /** For each host, the instances that are migrating to it. */
  readonly arriving: SortedListSet;
  /** For each host, the number of instances that are migrating away from it. */
  readonly departing: Int32Array;
  /**
   * For each cluster, the hosts whose state or instances have changed since the rebalancer last measured
   * their load.
   */
  readonly changedHosts: StackSet;
  /**
   * For each cluster, a number that identifies the state of its hosts and the phases and placement of its
   * instances. A rollback restores it with that state, and no other state ever gets the same number.
   */
  readonly version: Float64Array;
  private lastVersion = 0;
  /** A callback that runs whenever the state or the instances of a host in the given cluster change. */
  clusterChanged = (_cluster: number): void => {};

  readonly totals: ClusterTotals;
  /** Tracks the affinity group of each instance. It is undefined if the model has no affinity groups. */
  readonly affinity: AffinityGroupTracker | undefined;
  /** A callback that runs whenever an instance gets a host. */
  instanceLinked = (_instance: number): void => {};
  /** The settings of each instance: those of its group, with any overrides for that replica applied. */
  private readonly groups: readonly InstanceGroup[];
  private readonly clusters: Int32Array;
  private readonly positionOfHost: Int32Array;
  /** The undo log of the phase and the placement of each instance. */
  private readonly instanceJournal: UndoJournal;
  /** The undo log of the arrays from `volumeDown` to `available`, which mechanisms write directly. */
  readonly conditionJournal: UndoJournal;

  constructor(model: Model, engine: Engine) {
    super(model, engine);
    const { arrays } = engine;
    const hosts = model.hosts.length;
    const instances = model.instances.length;
    this.backups = arrays.int32(1).fill(model.domains.some(({ level }) => level === "backup") ? 0 : 1);
    this.numa = needsNuma(model) ? new NumaNodes(model, arrays, this.reservedMemory) : undefined;
    this.instanceJournal = arrays.journal(instances);
    this.phase = this.instanceJournal.uint8();
    this.hostOf = this.instanceJournal.int32().fill(NONE);
    this.targetOf = this.instanceJournal.int32().fill(NONE);
    this.stores = arrays.int32(model.groups.some(usesNearestArray) ? instances : 0);
    this.areDisksPlaced = arrays.uint8(1);
    this.conditionJournal = arrays.journal(instances);
    this.volumeDown = this.conditionJournal.uint8();
    this.hangs = this.conditionJournal.uint8();
    this.isResuming = this.conditionJournal.uint8();
    this.faults = this.conditionJournal.int32();
    this.stuns = this.conditionJournal.uint8();
    this.isGuestStopped = this.conditionJournal.uint8();
    this.paused = this.conditionJournal.uint8();
    this.starved = this.conditionJournal.uint8();
    this.available = this.conditionJournal.uint8();
    this.firstOn = this.hostJournal.int32().fill(NONE);
    this.nextOn = this.instanceJournal.int32().fill(NONE);
    this.previousOn = this.instanceJournal.int32().fill(NONE);
    this.arriving = new SortedListSet(arrays, hosts, instances);
    this.departing = this.hostJournal.int32();
    this.version = arrays.float64(model.clusters.length);
    this.changedHosts = new StackSet(arrays, model.clusters.length, hosts);
    this.affinity = model.affinityGroups?.length
      ? new AffinityGroupTracker(model.affinityGroups, instances, arrays)
      : undefined;
    this.groups = model.instances.map(({ group, variant }) =>
      groupSettingsForReplica(model.groups[group], variant),
    );
    this.clusters = Int32Array.from(this.groups, ({ cluster }) => cluster);
    this.positionOfHost = new Int32Array(hosts);
    for (const cluster of model.clusters) {
      cluster.hosts.forEach((host, position) => {
        this.positionOfHost[host] = position;
      });
    }
    this.totals = new ClusterTotals(model, arrays);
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

  /**
   * Returns whether adding `more` instances to `host` would exceed its cluster's `maxPerHost` limit. Incoming
   * migrations count toward the limit.
   */
  isFull(host: number, more = 1): boolean {
    const { maxPerHost } = this.model.clusters[this.model.hosts[host].cluster].placement;
    return this.countOn[host] + this.arriving.count(host) + more > maxPerHost;
  }

  clusterOf(instance: number): number {
    return this.clusters[instance];
  }

  /** Returns the datastore that holds the disk of `instance`, or -1 if there is none. */
  storeOf(instance: number): number {
    return this.stores.length === 0 ? this.groups[instance].store : this.stores[instance];
  }

  /** Returns whether the disk of `instance` is down, or out of the reach of `host`. */
  lacksDiskOn(instance: number, host: number): boolean {
    return (
      this.volumeDown[instance] === 1 || (this.stalled[host] === 1 && this.groups[instance].hangsWithHost)
    );
  }

  /**
   * Returns whether `host` mounts the array on which the initial placement has put the disk of `instance`.
   */
  mountsDisk(instance: number, host: number): boolean {
    const { model } = this;
    const group = this.groups[instance];
    const { storeOfHost, reachesOnlyNearest } = model.clusters[group.cluster];
    if (!reachesOnlyNearest || !storeOfHost || this.areDisksPlaced[0] === 0 || !usesNearestArray(group))
      return true;
    const under = hostWithArrayUnder(model, storeOfHost, this.hostOf, host);
    return under === NONE || reachesOnlyNearest[under] === 0 || storeOfHost[under] === this.stores[instance];
  }

  /** Puts each disk on the array that is nearest to its instance. Call this after the initial placement. */
  placeDisks(): void {
    this.areDisksPlaced[0] = 1;
    for (let instance = 0; instance < this.stores.length; instance++)
      this.stores[instance] = datastoreUnder(this.model, this.hostOf, instance);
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

  /** Returns the restart policy of `instance`. The group's policy, if set, overrides the cluster's. */
  recoveryOf(instance: number): GroupRecoverySettings {
    const { recovery, cluster } = this.groupOf(instance);
    return recovery ?? this.model.clusters[cluster].recovery;
  }

  isInAffinityGroup(instance: number): boolean {
    return this.affinity?.membersOf(instance) !== undefined;
  }

  /** Returns whether the platform automatically restarts `instance` on another host when its host fails. */
  failsOver(instance: number): boolean {
    const group = this.groupOf(instance);
    return restarterAfterHostFailure(group, this.model.clusters[group.cluster].recovery) === "automatic";
  }

  /** Places `instance`, which must not be on a host, on `host` and reserves its capacity there. */
  attach(instance: number, host: number): void {
    this.link(instance, host);
    this.commit(instance, host, 1);
    this.numa?.attached(instance, host);
    this.affinity?.attached(instance, host);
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
   * Moves `instance` to its migration target. It keeps the capacity reserved on the target, and releases the
   * capacity on the source host.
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

  /** Makes `instance` the first in the list of its host, so that it is the first to migrate or restart. */
  moveToFront(instance: number): void {
    const host = this.hostOf[instance];
    this.unlink(instance, host);
    this.link(instance, host);
  }

  /** Returns the index of `host` in the `hosts` list of its cluster. */
  positionOf(host: number): number {
    return this.positionOfHost[host];
  }

  /**
   * Notifies the rebalancer and updates the placement rules' counts after the lifecycle phase, host or
   * migration target of `instance` has changed.
   */
  private instanceChanged(instance: number): void {
    const host = this.hostOf[instance];
    if (host !== NONE) this.notifyChange(this.clusterOf(instance), host);
    else this.renewVersion(this.clusterOf(instance));
    this.rules.instanceIsAt(
      instance,
      this.phase[instance] < INSTANCE_STARTING ? NONE : host,
      this.targetOf[instance],
    );
  }

  private hostJoined(host: number): void {
    this.rules.hostJoined(host);
    this.totals.hostJoined(host);
  }

  /**
   * Updates the cluster's totals and the search trees of free capacity after the state of `host` has changed,
   * for example because it failed, booted, began draining or was quarantined.
   */
  protected override hostChanged(host: number): void {
    this.totals.setConnected(host, this.isConnected(host));
    if (this.isBare[host] === 1) return;
    const isUp = this.hostPhase[host] === HOST_UP;
    this.totals.hostChanged(host, {
      isUp,
      hasStorage: isUp && this.stalled[host] === 0,
      isInService: isUp && this.draining[host] === 0,
      isClosed: this.hasJoined(host) && !this.isOpen(host),
    });
    this.updateCapacity(host);
  }

  /** Gives `cluster` a new `version`. Call this after any change that a search for a host can depend on. */
  renewVersion(cluster: number): void {
    this.version[cluster] = ++this.lastVersion;
  }

  protected override notifyChange(cluster: number, host: number): void {
    this.renewVersion(cluster);
    this.changedHosts.push(cluster, host);
    this.clusterChanged(cluster);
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
    // The newest instance goes to the head of the list, so among equally good moves, DRS picks the instance
    // that arrived last.
    this.firstOn[host] = instance;
    this.countOn[host]++;
    this.instanceLinked(instance);
  }

  /** Removes `instance` from the linked list of `host`, and releases its capacity there. */
  private leave(instance: number, host: number): void {
    this.unlink(instance, host);
    this.commit(instance, host, -1);
    this.numa?.detached(instance, host);
  }

  private unlink(instance: number, host: number): void {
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
  }

  private dropTarget(instance: number): void {
    this.arriving.remove(this.targetOf[instance], instance);
    this.hostJournal.changing(this.hostOf[instance]);
    this.departing[this.hostOf[instance]]--;
    this.instanceJournal.changing(instance);
    this.targetOf[instance] = NONE;
  }
}
