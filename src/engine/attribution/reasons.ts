/**
 * What is unavailable at this moment, since which incident, and what it waits for: the records that root causes, chains
 * and phases of an outage are read from. Everything here changes only when observers are told, never by looking at the
 * state of the mechanisms, so that the time up to a change can still be booked to what held before it.
 */

import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import type { Effect } from "../../model/effects.ts";
import type { FailureProcess } from "../../model/failures.ts";
import { flatten, type Lists } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";
import type { Parts } from "../../model/parts.ts";
import type { Context } from "../mechanisms/context.ts";
import type { Events } from "../mechanisms/events.ts";
import { Changes } from "../observers/changes.ts";
import { type ClusterState, LOST, OFF, RUNNING } from "../state/state.ts";
import { type Lack, Lacks, STALLED, UNREACHABLE } from "./lacks.ts";
import {
  BOOT,
  CAPACITY,
  DETECTION,
  MAINTENANCE,
  MIGRATION,
  NOTHING,
  OPERATOR,
  type Phase,
  REPAIR,
  RESTART,
  STORAGE,
} from "./phases.ts";

/** Why a running instance is unavailable. */
export const BY_HOST = 0;
export const BY_STALL = 1;
export const BY_VOLUME = 2;
export const BY_PAUSE = 3;
/** By a failure of its own, whatever else holds. */
export const BY_FAULT = 4;

/** Knows where volumes are kept. */
export interface Holders {
  /** Instances with the same number have the same holders. */
  dataSetOf(instance: number): number;
  /** Shows `visit` each part that holds a piece of an instance's volume: hosts, or a domain that votes. */
  visitHolders(instance: number, visit: (part: number) => void): void;
}

export class Reasons implements Partial<Events> {
  /** By part: 1 while it is available; and the incident that was current when it became unavailable. */
  readonly up: Uint8Array;
  readonly downIncident: Int32Array;
  /** By failure process: the incident it failed in, -1 while it works. */
  readonly processIncident: Int32Array;
  /** And what it waits for meanwhile. */
  private readonly processPhase: Uint8Array;
  /** By host: what it does when it is not in service: boots, is in maintenance, or is down. */
  readonly hostPhase: Uint8Array;
  /** By instance: what it waits for while it does not run; NOTHING when it runs. */
  readonly instancePhase: Uint8Array;
  /** By instance: the incident it was lost in, and the host it was lost or is unavailable with. */
  readonly instanceIncident: Int32Array;
  readonly instanceHost: Int32Array;
  /** By host: 1 while it has lost its storage. By instance: 1 when its guest was paused as it became unavailable. */
  private readonly stalled: Uint8Array;
  private readonly isPaused: Uint8Array;
  /** By member of a quorum group: the incident its disk was lost in, -1 while it has one. */
  readonly diskIncident: Int32Array;
  /** By member: 1 while it belongs to its group. */
  readonly isIn: Uint8Array;
  readonly firstMember: Int32Array;
  readonly memberPart: Int32Array;
  /** By quorum group: the incident in which most of its disks were lost, -1 while it has its data. */
  readonly dataIncident: Int32Array;
  private readonly lacks: Lacks;
  /** By host: the instance (a part) that it is, or -1. */
  readonly outerOf: Int32Array;
  /** Failure processes of each host, domain, instance and service; and those of each host that make it unreachable, or take its storage. */
  readonly processesOfHost: Lists;
  readonly unreachableBy: Lists;
  readonly stalledBy: Lists;
  readonly processesOfDomain: Lists;
  readonly processesOfInstance: Lists;
  readonly processesOfService: Lists;
  /** Parts whose own reasons have changed; all, where that concerns a domain or a whole cluster. */
  readonly changes: Changes;
  /** Number of the moment that is being explained: what was worked out in another is not to be trusted. */
  moment = 0;
  /** What `holdersDown` said last. */
  private lastHolders = { set: NONE, moment: NONE, down: [] as readonly number[] };
  /** By process: its part. By service: 1 if it manages a cluster. */
  private readonly ownerOf: Int32Array;
  private readonly isManagement: Uint8Array;
  /** By process: what it waits for when it fails; some stand for planned work. */
  private readonly firstPhase: Uint8Array;
  /** By cluster: hosts that are up and have their storage; and that have lost it. */
  private readonly serving: Int32Array;
  private readonly stalledIn: Int32Array;

  private readonly holders: Holders;
  private readonly model: Model;
  private readonly engine: Engine;
  private readonly state: ClusterState;
  private readonly parts: Parts;

  constructor(context: Context, holders: Holders) {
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
    this.hostPhase = arrays.uint8(model.hosts.length).fill(NOTHING);
    this.instancePhase = arrays.uint8(instances).fill(NOTHING);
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
    this.isIn = arrays.uint8(this.memberPart.length).fill(1);
    this.dataIncident = arrays.int32(model.quorums.length).fill(NONE);
    this.lacks = new Lacks(context, this.up);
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
    this.changes = new Changes(parts.count);
    this.ownerOf = Int32Array.from(model.processes, (process) => parts.ownerOf(process));
    this.isManagement = new Uint8Array(model.services.length);
    for (const { management } of model.clusters) if (management >= 0) this.isManagement[management] = 1;
    this.serving = arrays.int32(model.clusters.length);
    this.stalledIn = arrays.int32(model.clusters.length);
  }

  processFailed(process: number): void {
    this.processIncident[process] = this.engine.queue.incident;
    this.processWaits(process, this.firstPhase[process]);
  }

  faultHidden(process: number): void {
    this.processWaits(process, DETECTION);
  }

  faultNoticed(process: number): void {
    this.processWaits(process, REPAIR);
  }

  repairAwaited(process: number): void {
    this.processWaits(process, OPERATOR);
  }

  repairBegan(process: number): void {
    this.processWaits(process, REPAIR);
  }

  private processWaits(process: number, phase: Phase): void {
    this.processPhase[process] = phase;
    this.changed(this.ownerOf[process]);
  }

  /** The farthest of what the failed processes of an owner wait for; `otherwise` if there is none. */
  phaseOfFaults({ start, items }: Lists, owner: number, otherwise: Phase): Phase {
    let farthest = NONE;
    for (let i = start[owner]; i < start[owner + 1]; i++) {
      const process = items[i];
      if (this.processIncident[process] === NONE) continue;
      farthest = Math.max(farthest, this.processPhase[process]);
    }
    return farthest === NONE ? otherwise : farthest;
  }

  processRepaired(process: number): void {
    this.processIncident[process] = NONE;
    const part = this.ownerOf[process];
    this.changed(part);
    // A broken instance may have been moved since it became unavailable.
    const instance = part - this.parts.firstInstance;
    if (instance >= 0 && part < this.parts.firstDomain && this.instancePhase[instance] === NOTHING)
      this.instanceHost[instance] = this.state.hostOf[instance];
  }

  partChanged(part: number, up: boolean): void {
    const { firstInstance, firstService } = this.parts;
    if (part < firstInstance) this.setHost(part, up ? 1 : 0, this.stalled[part]);
    else if (part >= firstService && this.isManagement[part - firstService] === 1) this.changes.addAll();
    else this.changed(part);
    this.up[part] = up ? 1 : 0;
    if (up) return;
    this.downIncident[part] = this.engine.queue.incident;
    const instance = part - firstInstance;
    if (instance >= 0 && part < this.parts.firstDomain) this.instanceUnavailable(instance);
  }

  hostLost(host: number): void {
    this.hostPhase[host] = REPAIR;
    this.hostChanged(host);
    this.downIncident[host] = this.engine.queue.incident;
  }

  hostBooting(host: number): void {
    this.hostPhase[host] = BOOT;
    this.hostChanged(host);
    this.downIncident[host] = this.engine.queue.incident;
  }

  hostStaysDown(host: number): void {
    this.hostPhase[host] = REPAIR;
    this.hostChanged(host);
  }

  requirementFelt(part: number, position: number, isFelt: boolean): void {
    this.lacks.setFelt(part, position, isFelt);
    this.changed(part);
  }

  hostTakenOut(host: number): void {
    this.hostPhase[host] = MAINTENANCE;
    this.hostChanged(host);
    this.downIncident[host] = this.engine.queue.incident;
  }

  hostReturned(host: number): void {
    this.hostPhase[host] = NOTHING;
    this.hostChanged(host);
  }

  effectBegan(host: number, effect: Effect): void {
    if (effect === "stall") this.setHost(host, this.up[host], 1);
  }

  effectEnded(host: number, effect: Effect): void {
    if (effect === "stall") this.setHost(host, this.up[host], 0);
  }

  instanceLost(instance: number): void {
    this.instanceUnavailable(instance);
  }

  instanceWaiting(instance: number): void {
    this.waits(instance, RESTART);
  }

  instanceStranded(instance: number): void {
    this.waits(instance, CAPACITY);
  }

  operatorCalled(instance: number): void {
    this.waits(instance, OPERATOR);
  }

  instanceStarting(instance: number): void {
    this.waits(instance, BOOT);
  }

  private waits(instance: number, phase: Phase): void {
    const isWithoutVolume = phase === CAPACITY && this.state.volumeDown[instance] === 1;
    const awaited = isWithoutVolume ? STORAGE : phase;
    if (this.instancePhase[instance] === awaited) return;
    this.instancePhase[instance] = awaited;
    this.changes.add(this.parts.firstInstance + instance);
  }

  instanceRunning(instance: number): void {
    this.instancePhase[instance] = NOTHING;
    this.isPaused[instance] = 0;
    this.instanceHost[instance] = this.state.hostOf[instance];
    this.changes.add(this.parts.firstInstance + instance);
  }

  voterDiskLost(quorum: number, member: number): void {
    this.diskIncident[this.memberOf(quorum, member)] = this.engine.queue.incident;
  }

  voterReplaced(quorum: number, member: number): void {
    this.diskIncident[this.memberOf(quorum, member)] = NONE;
    this.isIn[this.memberOf(quorum, member)] = 1;
  }

  voterLeft(quorum: number, member: number): void {
    this.isIn[this.memberOf(quorum, member)] = 0;
  }

  rebuildBegan(quorum: number): void {
    this.dataIncident[quorum] = this.engine.queue.incident;
  }

  rebuildStopped(quorum: number): void {
    this.dataIncident[quorum] = NONE;
  }

  dataLost(quorum: number): void {
    this.dataIncident[quorum] = this.engine.queue.incident;
  }

  dataRestored(quorum: number): void {
    this.dataIncident[quorum] = NONE;
    this.diskIncident.fill(NONE, this.firstMember[quorum], this.firstMember[quorum + 1]);
    this.isIn.fill(1, this.firstMember[quorum], this.firstMember[quorum + 1]);
  }

  /** How many votes a quorum group needs. */
  majorityOf(quorum: number): number {
    let members = 0;
    for (let member = this.firstMember[quorum]; member < this.firstMember[quorum + 1]; member++)
      members += this.isIn[member];
    return Math.floor(members / 2) + 1;
  }

  /** Whether a member can vote: it is available and has its disk. */
  canVote(member: number): boolean {
    const hasVote = this.isIn[member] === 1 && this.diskIncident[member] === NONE;
    return hasVote && this.up[this.memberPart[member]] === 1;
  }

  /** Parts that hold a piece of an instance's volume and are down. */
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

  /** The same number for volumes that are there, or not, together; -1 for a disk in no store. */
  volumeOf(instance: number): number {
    const set = this.holders.dataSetOf(instance);
    return set === NONE ? this.state.groupOf(instance).store : this.model.stores.length + set;
  }

  /** The domain an instance's volume hangs on, as a part; -1 where there is none. */
  backendOf(instance: number): number {
    const { store } = this.state.groupOf(instance);
    const own = store < 0 ? undefined : this.model.stores[store];
    return own?.kind === "external" ? this.parts.firstDomain + own.domain : NONE;
  }

  /** Whether a host is out of service though nothing of it is failed: it boots, or is in maintenance. */
  isOnItsWayBack(host: number): boolean {
    return this.hostPhase[host] === BOOT || this.hostPhase[host] === MAINTENANCE;
  }

  /** Why an instance that runs is unavailable: BY_HOST and so on. */
  unavailableBy(instance: number): number {
    if (this.isBroken(instance)) return BY_FAULT;
    const host = this.instanceHost[instance];
    if (host !== NONE && this.up[host] === 0) return BY_HOST;
    if (host !== NONE && this.stalled[host] === 1 && this.state.groupOf(instance).hangsWithHost)
      return BY_STALL;
    return this.isPaused[instance] === 1 ? BY_PAUSE : BY_VOLUME;
  }

  /** Whether a failure process of an instance itself is failed, whatever else keeps it down. */
  isBroken(instance: number): boolean {
    return this.isAnyFailed(this.processesOfInstance, instance);
  }

  /** What a host or domain (a part) suffers from in the moment that is being explained. */
  lackOf(part: number): Lack {
    return this.lacks.of(part, this.moment);
  }

  /** Whether a domain that is down has all it needs, and starts. */
  isStarting(domain: number): boolean {
    if (this.isAnyFailed(this.processesOfDomain, domain)) return false;
    return this.lackOf(this.parts.firstDomain + domain).domains.length === 0;
  }

  private isAnyFailed({ start, items }: Lists, owner: number): boolean {
    for (let i = start[owner]; i < start[owner + 1]; i++) {
      if (this.processIncident[items[i]] !== NONE) return true;
    }
    return false;
  }

  /** Whether an instance that waits is waiting for its cluster's management to come back. */
  waitsForManagement(instance: number): boolean {
    const phase = this.instancePhase[instance];
    if (phase !== DETECTION && phase !== RESTART && phase !== CAPACITY) return false;
    const { management, recovery } = this.model.clusters[this.state.clusterOf(instance)];
    if (management < 0 || this.up[this.parts.firstService + management] === 1) return false;
    return recovery.needsManagement || recovery.detection === "management";
  }

  /** Whether an instance that is lost stays so until its own host is back: nobody starts it elsewhere. */
  waitsForItsHost(instance: number): boolean {
    const phase = this.instancePhase[instance];
    if (phase !== DETECTION && phase !== OPERATOR) return false;
    return !this.state.groupOf(instance).restartsElsewhere || this.state.recoveryOf(instance).by === "nobody";
  }

  /** Whether a host has lost its storage. */
  isStalled(host: number): boolean {
    return this.stalled[host] === 1;
  }

  /** Whether instances of a cluster can start anywhere: a host is up and has its storage. */
  isAnyHostServing(cluster: number): boolean {
    return this.serving[cluster] > 0;
  }

  /** Whether any host of a cluster has lost its storage. */
  isAnyStalled(cluster: number): boolean {
    return this.stalledIn[cluster] > 0;
  }

  /** Whether the host of a lost instance is on its way back, and would start it then. */
  mayResume(instance: number): boolean {
    const host = this.instanceHost[instance];
    return this.state.recoveryOf(instance).restartOnReturn && host !== NONE && this.up[host] === 0;
  }

  private changed(part: number): void {
    if (part < this.parts.firstInstance) this.hostChanged(part);
    else if (part >= this.parts.firstDomain && part < this.parts.firstQuorum) this.changes.addAll();
    else this.changes.add(part);
  }

  /** While no host of a cluster serves, all its instances wait for the nearest. */
  private hostChanged(host: number): void {
    const isOwn = this.state.isBare[host] === 1 || this.isAnyHostServing(this.model.hosts[host].cluster);
    if (isOwn) this.changes.add(host);
    else this.changes.addAll();
  }

  private setHost(host: number, up: number, isStalled: number): void {
    const change = (up & ~isStalled) - (this.up[host] & ~this.stalled[host]);
    if (isStalled !== this.stalled[host]) this.stalledIn[this.model.hosts[host].cluster] += 2 * isStalled - 1;
    this.stalled[host] = isStalled;
    this.hostChanged(host);
    if (change === 0 || this.state.isBare[host] === 1) return;
    const { cluster } = this.model.hosts[host];
    this.serving[cluster] += change;
    if (this.serving[cluster] === 0) this.changes.addAll();
  }

  /** Reads, at the moment of the change, what became of an instance that is not available any more. */
  private instanceUnavailable(instance: number): void {
    const state = this.state;
    const host = state.hostOf[instance];
    this.instanceHost[instance] = host;
    this.changes.add(this.parts.firstInstance + instance);
    const phase = state.phase[instance];
    if (phase === OFF || phase === LOST) {
      this.instancePhase[instance] = phase === OFF ? MAINTENANCE : DETECTION;
      this.instanceIncident[instance] = this.engine.queue.incident;
    } else if (phase === RUNNING) {
      this.instancePhase[instance] = NOTHING;
      this.isPaused[instance] = state.paused[instance];
    }
  }

  private memberOf(quorum: number, part: number): number {
    let member = this.firstMember[quorum];
    while (this.memberPart[member] !== part) member++;
    return member;
  }
}

/** `effects`: only those with one of these. */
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

/** What a running instance waits for when not its host is the reason. */
export function phaseOfUnavailability(unavailableBy: number): Phase {
  if (unavailableBy === BY_VOLUME) return STORAGE;
  return unavailableBy === BY_PAUSE ? MIGRATION : REPAIR;
}
