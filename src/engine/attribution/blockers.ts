/**
 * Lists all that keeps a component down. The fault tree, the counterfactual, the sole cause and the recovery
 * phase are derived from these lists, so a new reason for being down is added only here.
 */

import { NONE } from "../../kernel/none.ts";
import type { FailureEffect } from "../../model/effects.ts";
import type { PackedLists } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import type { ComponentRef } from "../../model/services.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { type BlockerPhase, BlockerStack, INCIDENT, INCIDENT_AT, MEMBERS, NODE } from "./blocker-stack.ts";
import {
  BOOT_PHASE,
  CAPACITY_PHASE,
  DETECTION_PHASE,
  ELECTION_PHASE,
  MAINTENANCE_PHASE,
  MANAGEMENT_PHASE,
  MIGRATION_PHASE,
  NO_PHASE,
  OPERATOR_PHASE,
  REPAIR_PHASE,
  RESTART_PHASE,
  RESTORE_PHASE,
  type RecoveryPhase,
  STORAGE_PHASE,
} from "./phases.ts";
import { type DownReasonRecords, NOT_BLOCKED } from "./reasons.ts";
import { type RequirementShortfall, STORAGE_STALL_EFFECTS, UNREACHABLE_EFFECTS } from "./shortfalls.ts";
import type { ServiceRequirementCache } from "./terms.ts";
import { VolumeBlockers } from "./volume-blockers.ts";
import { VoteBlockers } from "./vote-blockers.ts";

/** The size of the stack above which no list is kept, so that outdated ones do not pile up. */
const KEPT_BLOCKERS_MAX = 20_000;

/**
 * A node is a component, or a condition that many instances can share: the storage of a host, the spare
 * capacity of a cluster, or a volume. Their numbers follow those of the components, in that order. A volume
 * has two nodes, of which the second is for its clients on the losing side of a partition.
 */
export class BlockerLists {
  readonly stack = new BlockerStack();
  readonly firstStall: number;
  readonly firstCapacity: number;
  readonly nodeCount: number;
  private leading = 0;
  private readonly hasOnlyPlainVolumes: boolean;
  /** For each node, the position of its list, and the `generation` in which it was made. */
  private readonly listOf: Int32Array;
  private readonly listedIn: Float64Array;
  private generation = 1;
  /** The generation and the `DownReasonRecords.moment` in which the stack was last emptied. */
  private clearedIn = 1;
  private moment = NONE;
  private readonly firstVolume: number;
  private readonly model: Model;
  private readonly parts: ComponentNumbering;
  private readonly reasons: DownReasonRecords;
  private readonly terms: ServiceRequirementCache;
  private readonly votes: VoteBlockers;
  private readonly volumes: VolumeBlockers;
  /** For each volume node, the instance that last named it. */
  private readonly clientOf: Int32Array;

  constructor(context: MechanismContext, reasons: DownReasonRecords, terms: ServiceRequirementCache) {
    const { model, parts } = context;
    this.model = model;
    this.parts = parts;
    this.reasons = reasons;
    this.terms = terms;
    this.votes = new VoteBlockers(context, reasons, this.stack);
    this.volumes = new VolumeBlockers(context, reasons, this.stack, this.votes);
    this.clientOf = new Int32Array(2 * (model.stores.length + model.instances.length));
    this.firstStall = parts.count;
    this.firstCapacity = this.firstStall + model.hosts.length;
    this.firstVolume = this.firstCapacity + model.clusters.length;
    this.nodeCount = this.firstVolume + this.clientOf.length;
    this.hasOnlyPlainVolumes = hasOnlyPlainVolumes(model);
    this.listOf = new Int32Array(this.nodeCount);
    this.listedIn = new Float64Array(this.nodeCount);
  }

  /** Discards the lists that may be outdated. Call this whenever the records may have changed. */
  clear(): void {
    this.generation++;
    if (this.keepsVolumes()) return;
    this.stack.top = 0;
    this.clearedIn = this.generation;
    this.moment = this.reasons.moment;
  }

  /** While only instances change, as their disks time out one by one, a volume keeps its blockers. */
  private keepsVolumes(): boolean {
    return (
      this.moment === this.reasons.moment && this.stack.top < KEPT_BLOCKERS_MAX && this.hasOnlyPlainVolumes
    );
  }

  /**
   * Returns the position of a group with the blockers of `node`, which must be down. The group's `detail` is
   * the position of the blocker whose phase is that of the node.
   */
  list(node: number): number {
    const validSince = node < this.firstVolume ? this.generation : this.clearedIn;
    if (this.listedIn[node] >= validSince) return this.listOf[node];
    const { stack } = this;
    const { firstService } = this.parts;
    // These calls may list other nodes, which must not end up inside this list.
    if (node >= firstService && node < this.firstStall) this.terms.of(node - firstService);
    else if (node >= this.firstCapacity && node < this.firstVolume)
      this.terms.hostsOf(node - this.firstCapacity);
    const list = stack.open();
    this.leading = stack.top;
    this.addBlockersOf(node);
    stack.detail[list] = this.leading;
    stack.end[list] = stack.top;
    this.listedIn[node] = this.generation;
    this.listOf[node] = list;
    return list;
  }

  private addBlockersOf(node: number): void {
    const { firstInstance, firstDomain, firstQuorum, firstService } = this.parts;
    if (node < firstInstance) this.listHost(node);
    else if (node < firstDomain) this.listInstance(node - firstInstance);
    else if (node < firstQuorum) this.listDomain(node);
    else if (node < firstService) this.listQuorum(node - firstQuorum);
    else if (node < this.firstStall) this.listService(node - firstService);
    else if (node < this.firstCapacity) this.listStall(node - this.firstStall);
    else if (node < this.firstVolume) this.listCapacity(node - this.firstCapacity);
    else this.listVolume(node - this.firstVolume);
  }

  private listVolume(volume: number): void {
    const client = this.clientOf[volume];
    this.volumes.list(client, volume % 2 === 1 ? this.reasons.instanceHost[client] : NONE);
  }

  private listService(service: number): void {
    const { stack, reasons } = this;
    const { roles } = reasons;
    if (roles.isWaiting(service)) {
      const primary = roles.primary[service];
      const either = stack.open("standby");
      stack.add(INCIDENT, roles.incident[service], primary < this.parts.firstDomain ? primary : NONE);
      for (const part of roles.awaitedBy(service)) this.addIfDown(part);
      stack.close(either, 1);
    }
    this.addFailures(reasons.processesOfService, service);
    for (const { need, members, index } of this.terms.of(service))
      if (members.lacking(need) > 0) stack.add(MEMBERS, index, members.lacking(need), "members");
  }

  private listQuorum(quorum: number): void {
    const { stack, reasons } = this;
    const part = this.parts.firstQuorum + quorum;
    const silent = reasons.silentMember[quorum];
    if (silent !== NONE) {
      if (reasons.up[silent] === 0) stack.add(NODE, silent, NONE, "silent-member");
      else stack.add(INCIDENT_AT, reasons.silencedBy[quorum], silent, STORAGE_PHASE);
      return;
    }
    if (reasons.dataIncident[quorum] !== NONE)
      stack.add(INCIDENT, reasons.dataIncident[quorum], NONE, RESTORE_PHASE);
    if (reasons.missingVotes(quorum) > 0) this.addMissingVoters(quorum);
    else stack.add(INCIDENT, reasons.downIncident[part], part, this.phaseOfElection(quorum));
  }

  private phaseOfElection(quorum: number): BlockerPhase {
    if (this.reasons.waitsForDisk[quorum] === 1) return STORAGE_PHASE;
    return this.reasons.awaitsAllMembers[quorum] === 1 ? "voters" : ELECTION_PHASE;
  }

  private addMissingVoters(quorum: number): void {
    const { stack, reasons } = this;
    const { firstMember, memberPart, diskIncident, severedBy } = reasons;
    const voters = stack.open("voters");
    for (let member = firstMember[quorum]; member < firstMember[quorum + 1]; member++) {
      if (reasons.isInGroup[member] === 0) continue;
      const all = stack.open();
      if (diskIncident[member] !== NONE) stack.add(INCIDENT_AT, diskIncident[member], memberPart[member]);
      if (severedBy[member] !== NONE) stack.add(INCIDENT_AT, severedBy[member], memberPart[member]);
      this.addIfDown(memberPart[member]);
      stack.close(all);
    }
    stack.close(voters, reasons.missingVotes(quorum));
  }

  private listInstance(instance: number): void {
    const start = this.stack.top;
    const isRunning = this.reasons.instancePhase[instance] === NO_PHASE;
    this.addFailures(this.reasons.processesOfInstance, instance);
    if (!isRunning) this.listLostInstance(instance);
    else if (this.reasons.awaitsEviction(instance)) this.listUnevictedPod(instance);
    else this.listRunningInstance(instance, start);
  }

  /** A pod on a failed node would be up if it could run there, or if the Kubernetes API could replace it. */
  private listUnevictedPod(pod: number): void {
    const { stack } = this;
    const cluster = this.reasons.needs.cluster[pod];
    const either = stack.open();
    const unharmed = stack.open();
    this.listRunningInstance(pod, stack.top);
    stack.close(unharmed);
    if (this.leading === either) this.leading = unharmed + 1;
    const replaced = stack.open();
    stack.add(NODE, this.reasons.needs.evictor[pod]);
    if (!this.reasons.isAnyHostServing(cluster)) stack.add(NODE, this.firstCapacity + cluster);
    this.addVolumeOf(pod, false);
    stack.close(replaced);
    stack.close(either, 1);
  }

  private listRunningInstance(instance: number, start: number): void {
    const { stack, reasons } = this;
    const host = reasons.instanceHost[instance];
    const incident = reasons.downIncident[this.parts.firstInstance + instance];
    // The guest of a nested host that has stopped has no other blocker.
    if (reasons.stoppedGuest[instance] !== NONE) {
      this.leading = stack.add(NODE, reasons.stoppedGuest[instance]);
      return;
    }
    if (host !== NONE) this.addIfDown(host, "unreachable");
    this.addStallOf(instance);
    if (reasons.starvedBy[instance] !== NONE) {
      const either = stack.open(CAPACITY_PHASE);
      stack.add(NODE, this.firstCapacity + reasons.needs.cluster[instance]);
      stack.add(INCIDENT, reasons.starvedBy[instance]);
      stack.close(either, 1);
    }
    // A node stays NotReady for a while after the fault that caused it, and is no blocker before.
    if (stack.top === start && reasons.isUnready[host] === 1)
      stack.add(INCIDENT, incident, NONE, DETECTION_PHASE);
    if (reasons.pausedBy[instance] !== NOT_BLOCKED)
      stack.add(INCIDENT, reasons.pausedBy[instance], NONE, MIGRATION_PHASE);
    this.addVolumeOf(instance, true);
    // The guest waits to be resumed after its disk has returned.
    if (stack.top === start) stack.add(INCIDENT, incident, NONE, STORAGE_PHASE);
  }

  /** A lost instance would be up if it had not been lost and could run, or if its restart need not wait. */
  private listLostInstance(instance: number): void {
    const { stack, reasons } = this;
    const phase = reasons.instancePhase[instance];
    const host = reasons.instanceHost[instance];
    const dependency = phase === RESTART_PHASE ? reasons.startBlocker[instance] : NONE;
    const needsDependency = dependency !== NONE && reasons.up[dependency] === 0;
    const needsManagement = !needsDependency && reasons.waitsForManagement(instance);
    const isQueued = phase > BOOT_PHASE && phase <= DETECTION_PHASE;
    const needsHost = isQueued && reasons.needs.isBoundToHost[instance] === 1;
    const either = stack.open(
      needsManagement ? MANAGEMENT_PHASE : phaseOfLoss(phase, needsHost),
      reasons.lossOf(instance),
    );

    const unharmed = stack.open();
    if (needsHost && host !== NONE) this.addIfDown(host);
    stack.add(INCIDENT, reasons.lossOf(instance), host);
    // An instance that can move would have left its host before maintenance.
    if (!needsHost && host !== NONE && reasons.hostPhase[host] !== MAINTENANCE_PHASE) this.addIfDown(host);
    this.addStallOf(instance);
    this.addVolumeOf(instance, true);
    stack.close(unharmed);

    const restarted = stack.open();
    const cluster = reasons.needs.cluster[instance];
    if (needsHost && host !== NONE) this.addIfDown(host);
    if (needsDependency) stack.add(NODE, dependency);
    if (phase === CAPACITY_PHASE || (isQueued && !needsHost && !reasons.isAnyHostServing(cluster)))
      stack.add(NODE, this.firstCapacity + cluster);
    if (needsManagement) stack.add(NODE, reasons.needs.management[instance]);
    if (needsHost) this.addStallOf(instance);
    if (needsHost || phase === STORAGE_PHASE || stack.top > restarted + 1)
      this.addVolumeOf(instance, needsHost);
    stack.close(restarted);
    stack.close(either, 1);
  }

  private addStallOf(instance: number): void {
    const host = this.reasons.instanceHost[instance];
    if (host !== NONE && this.reasons.isStalled(host) && this.reasons.needs.hangsWithHost[instance] === 1)
      this.stack.add(NODE, this.firstStall + host, NONE, REPAIR_PHASE);
  }

  private addVolumeOf(instance: number, staysOnHost: boolean): void {
    const { volumeStoppedBy, instanceHost, partitionedBy } = this.reasons;
    if (volumeStoppedBy[instance] === NOT_BLOCKED) return;
    const host = instanceHost[instance];
    const isCutOff = staysOnHost && host !== NONE && partitionedBy[host] !== NOT_BLOCKED;
    const volume = 2 * this.reasons.volumeOf(instance) + (isCutOff ? 1 : 0);
    this.clientOf[volume] = instance;
    this.stack.add(NODE, this.firstVolume + volume, NONE, STORAGE_PHASE);
  }

  /** One more host that is up and has its storage is assumed to have room. */
  private listCapacity(cluster: number): void {
    const { stack, reasons } = this;
    if (!reasons.isAnyStalled(cluster)) {
      stack.add(MEMBERS, this.terms.hostsOf(cluster).index, 1);
      return;
    }
    const any = stack.open();
    const listed = new Set<RequirementShortfall>();
    for (const host of this.model.clusters[cluster].hosts) {
      if (reasons.up[host] === 1 && !reasons.isAnyFailed(reasons.stalledBy, host)) {
        if (!reasons.isStalled(host)) continue;
        // Hosts that only lack the same domains would all come back together, so one stands for the others.
        const shortfall = reasons.shortfallOf(host);
        if (listed.has(shortfall)) continue;
        listed.add(shortfall);
      }
      const all = stack.open();
      this.addIfDown(host);
      if (reasons.isStalled(host)) stack.add(NODE, this.firstStall + host);
      stack.close(all);
    }
    stack.close(any, 1);
  }

  private listHost(host: number): void {
    const { stack, reasons } = this;
    const start = stack.top;
    const incident = reasons.downIncident[host];
    this.addFailures(reasons.unreachableBy, host);
    this.addRequirements(host, UNREACHABLE_EFFECTS);
    if (reasons.partitionedBy[host] !== NOT_BLOCKED) this.votes.addPartition(host);
    const outer = reasons.needsOuterVm(host) ? stack.add(NODE, reasons.outerOf[host]) : NONE;
    if (reasons.isBootingOrInMaintenance(host))
      this.leading = stack.add(INCIDENT, incident, NONE, reasons.hostPhase[host]);
    if (outer !== NONE) this.leading = outer;
    // The host was fenced, or waits to be switched on.
    if (stack.top === start) stack.add(INCIDENT, incident, NONE, REPAIR_PHASE);
  }

  private listStall(host: number): void {
    this.addRequirements(host, STORAGE_STALL_EFFECTS);
    this.addFailures(this.reasons.stalledBy, host);
  }

  private listDomain(part: number): void {
    const { stack, reasons } = this;
    const start = stack.top;
    this.addFailures(reasons.processesOfDomain, part - this.parts.firstDomain);
    this.addRequirements(part, undefined);
    for (const { need, parts } of this.model.domains[part - this.parts.firstDomain].backedBy ?? []) {
      const servers = stack.open(STORAGE_PHASE);
      for (const server of parts) this.addIfDown(this.parts.of(server));
      stack.closeBeyond(servers, parts.length - need);
    }
    if (stack.top === start) stack.add(INCIDENT, reasons.downIncident[part], NONE, BOOT_PHASE);
  }

  /** Adds the unmet requirements of a host or domain that have one of `effects`, or else all. */
  private addRequirements(part: number, effects: ReadonlySet<FailureEffect> | undefined): void {
    const { stack } = this;
    for (const { need, domains, effect } of this.reasons.shortfallOf(part).requirements) {
      if (effects?.has(effect) === false) continue;
      const some = stack.open(REPAIR_PHASE);
      for (const domain of domains) this.addIfDown(this.parts.firstDomain + domain);
      stack.close(some, need - domains.length + stack.sizeOf(some));
    }
  }

  /** Adds the ongoing failures of `owner`. They all take the phase that is farthest from recovery. */
  private addFailures(processes: PackedLists, owner: number): void {
    const { start, items } = processes;
    const { reasons } = this;
    for (let i = start[owner]; i < start[owner + 1]; i++) {
      const incident = reasons.processIncident[items[i]];
      if (incident !== NONE)
        this.stack.add(INCIDENT, incident, NONE, reasons.phaseOfFaults(processes, owner));
    }
  }

  private addIfDown(part: number, phase?: BlockerPhase): void {
    if (this.reasons.up[part] === 0) this.stack.add(NODE, part, NONE, phase);
  }
}

function phaseOfLoss(phase: RecoveryPhase, needsHost: boolean): BlockerPhase {
  if (needsHost && (phase === DETECTION_PHASE || phase === OPERATOR_PHASE)) return "own-host";
  return phase === DETECTION_PHASE ? "undetected" : phase;
}

/** Returns whether no site link, no tie between sides and no VM can decide about a volume. */
function hasOnlyPlainVolumes({ domains, stores, hosts }: Model): boolean {
  const isPhysicalHost = ({ kind, index }: ComponentRef): boolean =>
    kind === "host" && hosts[index].nestedIn === undefined;
  return (
    domains.every(({ between, backedBy }) => between === undefined && backedBy === undefined) &&
    stores.every((store) => {
      const votes = store.kind === "external" ? undefined : store.arbitration;
      return votes === undefined || (votes.sides.length === 0 && votes.monitors.every(isPhysicalHost));
    })
  );
}
