/**
 * Tracks which components are unavailable, since which incident, and what they are waiting for. Root causes,
 * causal chains and recovery phases are derived from these records. They change only in event handlers and do
 * not follow the mechanisms' live state, so the time up to a change can still be attributed to the state
 * before it.
 */

import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import type { Effect } from "../../model/effects.ts";
import type { FailureProcess } from "../../model/failures.ts";
import { flatten, type Lists } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";
import type { Parts } from "../../model/parts.ts";
import type { Context } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";
import { DirtyParts } from "../observers/dirty-parts.ts";
import { type ClusterState, LOST, OFF, RUNNING } from "../state/state.ts";
import {
  BOOT,
  CAPACITY,
  DETECTION,
  MAINTENANCE,
  MIGRATION,
  NO_PHASE,
  OPERATOR,
  type Phase,
  REPAIR,
  RESTART,
  STORAGE,
} from "./phases.ts";
import { type RequirementShortfall, ShortfallCache, STALLED, UNREACHABLE } from "./shortfalls.ts";

/** A running instance is unavailable because its host is down or unreachable. */
export const BY_HOST = 0;
/** A running instance is unavailable because its host has lost its storage. */
export const BY_STALL = 1;
/** A running instance is unavailable because its volume is down. */
export const BY_VOLUME = 2;
/** A running instance is unavailable because it is paused for a live migration. */
export const BY_PAUSE = 3;
/**
 * A running instance is unavailable because it has failed itself. This takes precedence over other reasons.
 */
export const BY_FAULT = 4;

/** Looks up which components store an instance's volume. */
export interface VolumeHolders {
  /**
   * Returns the number of the instance's data set. Instances with the same number have the same replica
   * holders.
   */
  dataSetOf(instance: number): number;
  /**
   * Calls `visit` for each component that holds a replica or witness of the instance's volume: a host, or a
   * domain that acts as a witness.
   */
  visitHolders(instance: number, visit: (part: number) => void): void;
}

export class Reasons extends Listener {
  /** Holds 1 for each component that is available. */
  readonly up: Uint8Array;
  /** The incident that was current when each component last became unavailable. */
  readonly downIncident: Int32Array;
  /** The incident in which each failure process failed, or -1 while the process is not failed. */
  readonly processIncident: Int32Array;
  /** The recovery phase of each failure process while it is failed. */
  private readonly processPhase: Uint8Array;
  /**
   * The recovery phase of each host that is out of service (`BOOT`, `MAINTENANCE` or `REPAIR`), otherwise
   * `NO_PHASE`.
   */
  readonly hostPhase: Uint8Array;
  /** The recovery phase of each instance that is not running, or `NO_PHASE` while it runs. */
  readonly instancePhase: Uint8Array;
  /** The incident in which each instance was last lost. */
  readonly instanceIncident: Int32Array;
  /** The host that each instance was on when it was lost or became unavailable. */
  readonly instanceHost: Int32Array;
  /** Holds 1 for each host that has lost its storage. */
  private readonly stalled: Uint8Array;
  /** Holds 1 for each instance whose guest was paused when it became unavailable. */
  private readonly isPaused: Uint8Array;
  /** The incident in which each quorum member lost its disk, or -1 while the member has its disk. */
  readonly diskIncident: Int32Array;
  /** Holds 1 for each quorum member that currently belongs to its quorum group. */
  readonly isInGroup: Uint8Array;
  readonly firstMember: Int32Array;
  readonly memberPart: Int32Array;
  /**
   * The incident in which each quorum group lost its data or began a rebuild, or -1 while the group is
   * intact.
   */
  readonly dataIncident: Int32Array;
  private readonly shortfalls: ShortfallCache;
  /** The component index of the VM that backs each nested host, or -1 for a physical host. */
  readonly outerOf: Int32Array;
  /** The failure processes of each host. */
  readonly processesOfHost: Lists;
  /** The failure processes of each host that make it unreachable. */
  readonly unreachableBy: Lists;
  /** The failure processes of each host that take its storage away. */
  readonly stalledBy: Lists;
  readonly processesOfDomain: Lists;
  readonly processesOfInstance: Lists;
  readonly processesOfService: Lists;
  /**
   * The components whose reasons for being down have changed. A change that affects a domain or a whole
   * cluster marks all components.
   */
  readonly changes: DirtyParts;
  /**
   * A cache generation, incremented each time downtime is attributed. Results cached under an older value are
   * stale.
   */
  moment = 0;
  /** The cached result of the latest `holdersDown` call. */
  private lastHolders = { set: NONE, moment: NONE, down: [] as readonly number[] };
  /** The component that each failure process belongs to. */
  private readonly ownerOf: Int32Array;
  /** Holds 1 for each service that is the management plane of a cluster. */
  private readonly isManagement: Uint8Array;
  /**
   * The recovery phase in which each failure process starts: `MAINTENANCE` if it models planned work,
   * otherwise `REPAIR`.
   */
  private readonly firstPhase: Uint8Array;
  /** The number of hosts in each cluster that are up and have their storage. */
  private readonly serving: Int32Array;
  /** The number of hosts in each cluster that have lost their storage. */
  private readonly stalledIn: Int32Array;

  private readonly holders: VolumeHolders;
  private readonly model: Model;
  private readonly engine: Engine;
  private readonly state: ClusterState;
  private readonly parts: Parts;

  constructor(context: Context, holders: VolumeHolders) {
    super();
    const { model, engine, state, parts } = context;
    this.holders = holders;
    this.model = model;
    this.engine = engine;
    this.state = state;
    this.parts = parts;
    const { arrays } = engine;
    const instances = model.instances.length;
    this.up = arrays.uint8(parts.count);
    this.downIncident = arrays.int32(parts.count).fill(NONE);
    this.processIncident = arrays.int32(model.processes.length).fill(NONE);
    this.processPhase = arrays.uint8(model.processes.length);
    this.hostPhase = arrays.uint8(model.hosts.length).fill(NO_PHASE);
    this.instancePhase = arrays.uint8(instances).fill(NO_PHASE);
    this.instanceIncident = arrays.int32(instances).fill(NONE);
    this.instanceHost = arrays.int32(instances).fill(NONE);
    this.stalled = arrays.uint8(model.hosts.length);
    this.isPaused = arrays.uint8(instances);
    this.memberPart = Int32Array.from(
      model.quorums.flatMap(({ members }) => members.map((member) => parts.of(member))),
    );
    this.firstMember = new Int32Array(model.quorums.length + 1);
    model.quorums.forEach(({ members }, quorum) => {
      this.firstMember[quorum + 1] = this.firstMember[quorum] + members.length;
    });
    this.diskIncident = arrays.int32(this.memberPart.length).fill(NONE);
    this.isInGroup = arrays.uint8(this.memberPart.length).fill(1);
    this.dataIncident = arrays.int32(model.quorums.length).fill(NONE);
    this.shortfalls = new ShortfallCache(context, this.up);
    this.outerOf = Int32Array.from(model.hosts, ({ nestedIn }) =>
      nestedIn === undefined ? NONE : parts.firstInstance + nestedIn,
    );
    this.processesOfHost = processesOf(model, "host", model.hosts.length);
    this.unreachableBy = processesOf(model, "host", model.hosts.length, UNREACHABLE);
    this.stalledBy = processesOf(model, "host", model.hosts.length, STALLED);
    this.processesOfDomain = processesOf(model, "domain", model.domains.length);
    this.processesOfInstance = processesOf(model, "instance", instances);
    this.processesOfService = processesOf(model, "service", model.services.length);
    const planned = new Set(model.changes.flatMap(({ stages }) => stages.flatMap(({ work = [] }) => work)));
    this.firstPhase = Uint8Array.from(model.processes, (_, process) =>
      planned.has(process) ? MAINTENANCE : REPAIR,
    );
    this.changes = new DirtyParts(parts.count);
    this.ownerOf = Int32Array.from(model.processes, (process) => parts.ownerOf(process));
    this.isManagement = new Uint8Array(model.services.length);
    for (const { management } of model.clusters) if (management >= 0) this.isManagement[management] = 1;
    this.serving = arrays.int32(model.clusters.length);
    this.stalledIn = arrays.int32(model.clusters.length);
  }

  override processFailed(process: number): void {
    this.processIncident[process] = this.engine.queue.incident;
    this.setProcessPhase(process, this.firstPhase[process]);
  }

  override faultHidden(process: number): void {
    this.setProcessPhase(process, DETECTION);
  }

  override faultNoticed(process: number): void {
    this.setProcessPhase(process, REPAIR);
  }

  override repairAwaited(process: number): void {
    this.setProcessPhase(process, OPERATOR);
  }

  override repairBegan(process: number): void {
    this.setProcessPhase(process, REPAIR);
  }

  private setProcessPhase(process: number, phase: Phase): void {
    this.processPhase[process] = phase;
    this.markChanged(this.ownerOf[process]);
  }

  /**
   * Returns the phase farthest from recovery among the failed processes of `owner`, or `otherwise` if none is
   * failed.
   */
  phaseOfFaults({ start, items }: Lists, owner: number, otherwise: Phase): Phase {
    let farthest = NONE;
    for (let i = start[owner]; i < start[owner + 1]; i++) {
      const process = items[i];
      if (this.processIncident[process] === NONE) continue;
      farthest = Math.max(farthest, this.processPhase[process]);
    }
    return farthest === NONE ? otherwise : farthest;
  }

  override processRepaired(process: number): void {
    this.processIncident[process] = NONE;
    const part = this.ownerOf[process];
    this.markChanged(part);
    // A failed instance may have been migrated since it became unavailable, so refresh its host.
    const instance = part - this.parts.firstInstance;
    if (instance >= 0 && part < this.parts.firstDomain && this.instancePhase[instance] === NO_PHASE)
      this.instanceHost[instance] = this.state.hostOf[instance];
  }

  override partChanged(part: number, up: boolean): void {
    const { firstInstance, firstService } = this.parts;
    if (part < firstInstance) this.setHost(part, up ? 1 : 0, this.stalled[part]);
    else if (part >= firstService && this.isManagement[part - firstService] === 1) this.changes.addAll();
    else this.markChanged(part);
    this.up[part] = up ? 1 : 0;
    if (up) return;
    this.downIncident[part] = this.engine.queue.incident;
    const instance = part - firstInstance;
    if (instance >= 0 && part < this.parts.firstDomain) this.captureInstanceState(instance);
  }

  override hostLost(host: number): void {
    this.hostPhase[host] = REPAIR;
    this.markHostChanged(host);
    this.downIncident[host] = this.engine.queue.incident;
  }

  override hostBooting(host: number): void {
    this.hostPhase[host] = BOOT;
    this.markHostChanged(host);
    this.downIncident[host] = this.engine.queue.incident;
  }

  override hostStaysDown(host: number): void {
    this.hostPhase[host] = REPAIR;
    this.markHostChanged(host);
  }

  override requirementEffectChanged(part: number, position: number, isFelt: boolean): void {
    this.shortfalls.setInEffect(part, position, isFelt);
    this.markChanged(part);
  }

  override hostTakenOut(host: number): void {
    this.hostPhase[host] = MAINTENANCE;
    this.markHostChanged(host);
    this.downIncident[host] = this.engine.queue.incident;
  }

  override hostReturned(host: number): void {
    this.hostPhase[host] = NO_PHASE;
    this.markHostChanged(host);
  }

  override effectBegan(host: number, effect: Effect): void {
    if (effect === "stall") this.setHost(host, this.up[host], 1);
  }

  override effectEnded(host: number, effect: Effect): void {
    if (effect === "stall") this.setHost(host, this.up[host], 0);
  }

  override instanceLost(instance: number): void {
    this.captureInstanceState(instance);
  }

  override instanceWaiting(instance: number): void {
    this.setInstancePhase(instance, RESTART);
  }

  override instanceStranded(instance: number): void {
    this.setInstancePhase(instance, CAPACITY);
  }

  override operatorCalled(instance: number): void {
    this.setInstancePhase(instance, OPERATOR);
  }

  override instanceStarting(instance: number): void {
    this.setInstancePhase(instance, BOOT);
  }

  private setInstancePhase(instance: number, phase: Phase): void {
    const isWithoutVolume = phase === CAPACITY && this.state.volumeDown[instance] === 1;
    const awaited = isWithoutVolume ? STORAGE : phase;
    if (this.instancePhase[instance] === awaited) return;
    this.instancePhase[instance] = awaited;
    this.changes.add(this.parts.firstInstance + instance);
  }

  override instanceRunning(instance: number): void {
    this.instancePhase[instance] = NO_PHASE;
    this.isPaused[instance] = 0;
    this.instanceHost[instance] = this.state.hostOf[instance];
    this.changes.add(this.parts.firstInstance + instance);
  }

  override memberDiskLost(quorum: number, member: number): void {
    this.diskIncident[this.memberOf(quorum, member)] = this.engine.queue.incident;
  }

  override memberReplaced(quorum: number, member: number): void {
    this.diskIncident[this.memberOf(quorum, member)] = NONE;
    this.isInGroup[this.memberOf(quorum, member)] = 1;
  }

  override memberRemoved(quorum: number, member: number): void {
    this.isInGroup[this.memberOf(quorum, member)] = 0;
  }

  override rebuildBegan(quorum: number): void {
    this.dataIncident[quorum] = this.engine.queue.incident;
  }

  override rebuildStopped(quorum: number): void {
    this.dataIncident[quorum] = NONE;
  }

  override dataLost(quorum: number): void {
    this.dataIncident[quorum] = this.engine.queue.incident;
  }

  override dataRestored(quorum: number): void {
    this.dataIncident[quorum] = NONE;
    this.diskIncident.fill(NONE, this.firstMember[quorum], this.firstMember[quorum + 1]);
    this.isInGroup.fill(1, this.firstMember[quorum], this.firstMember[quorum + 1]);
  }

  /** Returns the number of votes that a quorum group needs, given its current membership. */
  majorityOf(quorum: number): number {
    let members = 0;
    for (let member = this.firstMember[quorum]; member < this.firstMember[quorum + 1]; member++)
      members += this.isInGroup[member];
    return Math.floor(members / 2) + 1;
  }

  /** Returns whether a quorum member can vote: it belongs to its group, has its disk and is available. */
  canVote(member: number): boolean {
    const hasVote = this.isInGroup[member] === 1 && this.diskIncident[member] === NONE;
    return hasVote && this.up[this.memberPart[member]] === 1;
  }

  /** Returns the components that hold a replica or witness of the instance's volume and are down. */
  holdersDown(instance: number): readonly number[] {
    const set = this.holders.dataSetOf(instance);
    const last = this.lastHolders;
    if (last.set === set && last.moment === this.moment) return last.down;
    const down: number[] = [];
    this.holders.visitHolders(instance, (part) => {
      if (this.up[part] === 0) down.push(part);
    });
    this.lastHolders = { set, moment: this.moment, down };
    return down;
  }

  /**
   * Returns a number shared by all instances whose volumes go up and down together, or -1 if the instance's
   * disk is in no datastore.
   */
  volumeOf(instance: number): number {
    const set = this.holders.dataSetOf(instance);
    return set === NONE ? this.state.groupOf(instance).store : this.model.stores.length + set;
  }

  /**
   * Returns the component index of the external storage domain on which the instance's volume depends, or -1
   * if there is none.
   */
  backendOf(instance: number): number {
    const { store } = this.state.groupOf(instance);
    const datastore = store < 0 ? undefined : this.model.stores[store];
    return datastore?.kind === "external" ? this.parts.firstDomain + datastore.domain : NONE;
  }

  /** Returns whether a host is out of service because it is booting or in maintenance, rather than failed. */
  isBootingOrInMaintenance(host: number): boolean {
    return this.hostPhase[host] === BOOT || this.hostPhase[host] === MAINTENANCE;
  }

  /** Returns why a running instance is unavailable, as one of the `BY_*` constants. */
  unavailableBy(instance: number): number {
    if (this.hasFault(instance)) return BY_FAULT;
    const host = this.instanceHost[instance];
    if (host !== NONE && this.up[host] === 0) return BY_HOST;
    if (host !== NONE && this.stalled[host] === 1 && this.state.groupOf(instance).hangsWithHost)
      return BY_STALL;
    return this.isPaused[instance] === 1 ? BY_PAUSE : BY_VOLUME;
  }

  /** Returns whether one of the instance's own failure processes is failed, whatever else keeps it down. */
  hasFault(instance: number): boolean {
    return this.isAnyFailed(this.processesOfInstance, instance);
  }

  /** Returns the currently unmet requirements of the host or domain `part`. */
  shortfallOf(part: number): RequirementShortfall {
    return this.shortfalls.of(part, this.moment);
  }

  /**
   * Returns whether a domain that is down is starting up: none of its processes is failed and all its
   * requirements are met.
   */
  isStarting(domain: number): boolean {
    if (this.isAnyFailed(this.processesOfDomain, domain)) return false;
    return this.shortfallOf(this.parts.firstDomain + domain).domains.length === 0;
  }

  private isAnyFailed({ start, items }: Lists, owner: number): boolean {
    for (let i = start[owner]; i < start[owner + 1]; i++) {
      if (this.processIncident[items[i]] !== NONE) return true;
    }
    return false;
  }

  /** Returns whether a lost instance cannot recover until its cluster's management plane is back. */
  waitsForManagement(instance: number): boolean {
    const phase = this.instancePhase[instance];
    if (phase !== DETECTION && phase !== RESTART && phase !== CAPACITY) return false;
    const { management, recovery } = this.model.clusters[this.state.clusterOf(instance)];
    if (management < 0 || this.up[this.parts.firstService + management] === 1) return false;
    return recovery.needsManagement || recovery.detection === "management";
  }

  /**
   * Returns whether a lost instance must wait for its original host, because nothing restarts it elsewhere.
   */
  waitsForItsHost(instance: number): boolean {
    const phase = this.instancePhase[instance];
    if (phase !== DETECTION && phase !== OPERATOR) return false;
    return !this.state.groupOf(instance).restartsElsewhere || this.state.recoveryOf(instance).by === "nobody";
  }

  /** Returns whether a host has lost its storage. */
  isStalled(host: number): boolean {
    return this.stalled[host] === 1;
  }

  /**
   * Returns whether at least one host of the cluster is up and has its storage, so that instances could
   * start.
   */
  isAnyHostServing(cluster: number): boolean {
    return this.serving[cluster] > 0;
  }

  /** Returns whether any host of the cluster has lost its storage. */
  isAnyStalled(cluster: number): boolean {
    return this.stalledIn[cluster] > 0;
  }

  /** Returns whether a lost instance's host is down and would restart the instance on its return. */
  mayResume(instance: number): boolean {
    const host = this.instanceHost[instance];
    return this.state.recoveryOf(instance).restartOnReturn && host !== NONE && this.up[host] === 0;
  }

  private markChanged(part: number): void {
    if (part < this.parts.firstInstance) this.markHostChanged(part);
    else if (part >= this.parts.firstDomain && part < this.parts.firstQuorum) this.changes.addAll();
    else this.changes.add(part);
  }

  /**
   * Marks a host as changed. If no host of its cluster is serving, marks all components instead, because the
   * cluster's instances then all wait for whichever host recovers first.
   */
  private markHostChanged(host: number): void {
    const isLocal = this.state.isBare[host] === 1 || this.isAnyHostServing(this.model.hosts[host].cluster);
    if (isLocal) this.changes.add(host);
    else this.changes.addAll();
  }

  private setHost(host: number, up: number, isStalled: number): void {
    const change = (up & ~isStalled) - (this.up[host] & ~this.stalled[host]);
    if (isStalled !== this.stalled[host]) this.stalledIn[this.model.hosts[host].cluster] += 2 * isStalled - 1;
    this.stalled[host] = isStalled;
    this.markHostChanged(host);
    if (change === 0 || this.state.isBare[host] === 1) return;
    const { cluster } = this.model.hosts[host];
    this.serving[cluster] += change;
    if (this.serving[cluster] === 0) this.changes.addAll();
  }

  /** Captures the host, recovery phase and incident of an instance at the moment it becomes unavailable. */
  private captureInstanceState(instance: number): void {
    const state = this.state;
    const host = state.hostOf[instance];
    this.instanceHost[instance] = host;
    this.changes.add(this.parts.firstInstance + instance);
    const phase = state.phase[instance];
    if (phase === OFF || phase === LOST) {
      this.instancePhase[instance] = phase === OFF ? MAINTENANCE : DETECTION;
      this.instanceIncident[instance] = this.engine.queue.incident;
    } else if (phase === RUNNING) {
      this.instancePhase[instance] = NO_PHASE;
      this.isPaused[instance] = state.paused[instance];
    }
  }

  private memberOf(quorum: number, part: number): number {
    let member = this.firstMember[quorum];
    while (this.memberPart[member] !== part) member++;
    return member;
  }
}

/**
 * Returns the failure processes of each of the `count` components of kind `owner`. If `effects` is given,
 * only processes with one of those effects are included.
 */
function processesOf(
  model: Model,
  owner: FailureProcess["owner"],
  count: number,
  effects?: ReadonlySet<Effect>,
): Lists {
  const lists: number[][] = Array.from({ length: count }, () => []);
  model.processes.forEach((process, index) => {
    const isRelevant = effects === undefined || effects.has(process.effect ?? "down");
    if (process.owner === owner && isRelevant) lists[process.subject].push(index);
  });
  return flatten(lists);
}

/** Returns the recovery phase of a running instance that is unavailable for a reason other than `BY_HOST`. */
export function phaseOfUnavailability(unavailableBy: number): Phase {
  if (unavailableBy === BY_VOLUME) return STORAGE;
  return unavailableBy === BY_PAUSE ? MIGRATION : REPAIR;
}
