/**
 * On each simulation event, updates the records in `DownReasonRecords` of why components are down. The
 * records change only here and do not follow the simulation's live state, so the downtime up to an event can
 * still be attributed to the state before that event.
 */

import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import { dependentHostsByDomain } from "../../model/dependent-hosts.ts";
import type { FailureEffect } from "../../model/effects.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import type { UnresponsiveMemberRole } from "../../model/quorums.ts";
import type { PrimaryWaitReason } from "../../model/service-data.ts";
import { linkAndVoterDomains } from "../../model/sites.ts";
import { nestedHostByInstance } from "../../model/structure/nesting.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";
import { INSTANCE_LOST, INSTANCE_OFF, INSTANCE_RUNNING, INSTANCE_STARTING } from "../state/phases.ts";
import type { ClusterState } from "../state/state.ts";
import {
  BOOT_PHASE,
  CAPACITY_PHASE,
  DETECTION_PHASE,
  MAINTENANCE_PHASE,
  NO_PHASE,
  OPERATOR_PHASE,
  REPAIR_PHASE,
  RESTART_PHASE,
  type RecoveryPhase,
  STORAGE_PHASE,
} from "./phases.ts";
import { type DownReasonRecords, NOT_BLOCKED } from "./reasons.ts";

export class DownReasonRecorder extends Listener {
  private readonly reasons: DownReasonRecords;
  private readonly model: Model;
  private readonly engine: Engine;
  private readonly state: ClusterState;
  private readonly parts: ComponentNumbering;
  /**
   * For each failure mode in `model.processes`, such as one host's crashes, the index of the component that
   * fails.
   */
  private readonly ownerOf: Int32Array;
  /**
   * For each service, the clusters whose instances may be unable to start without that service, because it is
   * the cluster's management plane or a pod's startup dependency.
   */
  private readonly gatedClusters: readonly Set<number>[];
  /** For each domain, the hosts that depend on it directly or indirectly. */
  private readonly hostsBehind: readonly (readonly number[])[];
  /**
   * For each failure process (one failure mode of one component), the recovery phase that is recorded at the
   * moment of failure: `MAINTENANCE_PHASE` for planned work, otherwise `REPAIR_PHASE`.
   */
  private readonly firstPhase: Uint8Array;
  /**
   * Maps the component index of a node agent to its cluster. Only agents without which pods cannot start are
   * included.
   */
  private readonly clusterOfAgent = new Map<number, number>();
  private readonly nestedHostOf: Int32Array;
  private readonly linksAndVoters: ReadonlySet<number>;

  constructor({ model, engine, state, parts }: MechanismContext, reasons: DownReasonRecords) {
    super();
    this.reasons = reasons;
    this.model = model;
    this.engine = engine;
    this.state = state;
    this.parts = parts;
    const planned = new Set(model.changes.flatMap(({ stages }) => stages.flatMap(({ work = [] }) => work)));
    this.firstPhase = Uint8Array.from(model.processes, (_, process) =>
      planned.has(process) ? MAINTENANCE_PHASE : REPAIR_PHASE,
    );
    this.ownerOf = Int32Array.from(model.processes, (process) => parts.ownerOf(process));
    this.nestedHostOf = nestedHostByInstance(model);
    this.linksAndVoters = new Set(linkAndVoterDomains(model));
    this.hostsBehind = dependentHostsByDomain(model);
    this.gatedClusters = model.services.map(() => new Set());
    for (const [cluster, { management }] of model.clusters.entries())
      this.gatedClusters[management]?.add(cluster);
    for (const { cluster, workload } of model.groups)
      for (const { kind, index } of workload?.startNeeds ?? [])
        if (kind === "service") this.gatedClusters[index].add(cluster);
        else if (kind === "instance") this.clusterOfAgent.set(parts.firstInstance + index, cluster);
  }

  override processFailed(process: number): void {
    this.reasons.processIncident[process] = this.engine.queue.incident;
    this.setProcessPhase(process, this.firstPhase[process]);
  }

  override faultHidden(process: number): void {
    this.setProcessPhase(process, DETECTION_PHASE);
  }

  override faultNoticed(process: number): void {
    this.setProcessPhase(process, REPAIR_PHASE);
  }

  override repairAwaited(process: number): void {
    this.setProcessPhase(process, OPERATOR_PHASE);
  }

  override repairBegan(process: number): void {
    this.setProcessPhase(process, REPAIR_PHASE);
  }

  private setProcessPhase(process: number, phase: RecoveryPhase): void {
    this.reasons.processPhase[process] = phase;
    this.markChanged(this.ownerOf[process]);
  }

  override processRepaired(process: number): void {
    this.reasons.processIncident[process] = NONE;
    const part = this.ownerOf[process];
    this.markChanged(part);
    // A failed instance may have been migrated while it was down, so record the host that it is on now.
    const instance = part - this.parts.firstInstance;
    if (instance >= 0 && part < this.parts.firstDomain && this.reasons.instancePhase[instance] === NO_PHASE) {
      this.reasons.instanceJournal.changing(instance);
      this.reasons.instanceHost[instance] = this.state.hostOf[instance];
    }
  }

  override partChanged(part: number, up: boolean): void {
    const { firstInstance, firstService } = this.parts;
    if (part < firstInstance) this.setHost(part, up ? 1 : 0, this.reasons.stalled[part]);
    else this.markChanged(part);
    if (part >= firstService)
      for (const cluster of this.gatedClusters[part - firstService])
        this.reasons.invalidateInstances(cluster);
    else if (this.clusterOfAgent.size > 0 && this.clusterOfAgent.has(part))
      this.reasons.invalidateInstances(this.clusterOfAgent.get(part) as number);
    this.reasons.partJournal.changing(part);
    this.reasons.up[part] = up ? 1 : 0;
    if (up && part >= this.parts.firstQuorum && part < firstService)
      this.reasons.waitsForDisk[part - this.parts.firstQuorum] = 0;
    if (up) return;
    this.reasons.downIncident[part] = this.engine.queue.incident;
    const instance = part - firstInstance;
    if (instance >= 0 && part < this.parts.firstDomain) this.captureInstanceState(instance);
  }

  override hostLost(host: number): void {
    this.reasons.hostPhase[host] = REPAIR_PHASE;
    this.reasons.changes.add(host);
    this.reasons.partJournal.changing(host);
    this.reasons.downIncident[host] = this.engine.queue.incident;
  }

  override hostBooting(host: number): void {
    this.reasons.hostPhase[host] = BOOT_PHASE;
    this.reasons.changes.add(host);
    this.reasons.partJournal.changing(host);
    this.reasons.downIncident[host] = this.engine.queue.incident;
  }

  override hostStaysDown(host: number): void {
    this.reasons.hostPhase[host] = REPAIR_PHASE;
    this.reasons.changes.add(host);
  }

  override requirementEffectChanged(part: number, position: number, isInEffect: boolean): void {
    this.reasons.shortfalls.setInEffect(part, position, isInEffect);
    this.markChanged(part);
  }

  override hostTakenOut(host: number): void {
    this.reasons.hostPhase[host] = MAINTENANCE_PHASE;
    this.reasons.changes.add(host);
    this.reasons.partJournal.changing(host);
    this.reasons.downIncident[host] = this.engine.queue.incident;
  }

  override hostReturned(host: number): void {
    this.reasons.hostPhase[host] = NO_PHASE;
    this.reasons.changes.add(host);
  }

  override effectBegan(host: number, effect: FailureEffect): void {
    if (effect === "stall") this.setHost(host, this.reasons.up[host], 1);
  }

  override effectEnded(host: number, effect: FailureEffect): void {
    if (effect === "stall") this.setHost(host, this.reasons.up[host], 0);
  }

  override hostSevered(host: number, isSevered: boolean, hasChangedSides: boolean): void {
    if (isSevered) this.recordEarlierFailures(host);
    else this.reasons.tieLostIn[this.model.hosts[host].cluster] = NONE;
    this.reasons.isOusted[host] = isSevered && hasChangedSides ? 1 : 0;
    this.reasons.partitionedBy[host] = isSevered ? this.engine.queue.incident : NOT_BLOCKED;
    this.reasons.changes.add(host);
  }

  private recordEarlierFailures(host: number): void {
    const { up, downIncident, downBeforePartition, tieLostIn } = this.reasons;
    const { cluster } = this.model.hosts[host];
    downBeforePartition[host] = up[host] === 1 ? NONE : downIncident[host];
    if (up[host] === 0) tieLostIn[cluster] = downIncident[host];
    for (const domain of this.linksAndVoters) {
      const part = this.parts.firstDomain + domain;
      const isEarlier = up[part] === 0 && downIncident[part] !== this.engine.queue.incident;
      if (isEarlier && tieLostIn[cluster] === NONE) tieLostIn[cluster] = downIncident[part];
    }
  }

  override dataOwnerChanged(store: number, side: number): void {
    this.reasons.dataOwner[store] = side;
    this.reasons.ownerIncident[store] = this.engine.queue.incident;
    this.reasons.changes.addAll();
  }

  override sideChosen(cluster: number): void {
    const { partitionedBy, changes } = this.reasons;
    for (const host of this.state.model.clusters[cluster].hosts)
      if (partitionedBy[host] !== NOT_BLOCKED) changes.add(host);
  }

  override volumeChanged(instance: number): void {
    this.setBlocked(this.reasons.volumeStoppedBy, instance, this.state.volumeDown[instance]);
  }

  override instancePaused(instance: number): void {
    this.setBlocked(this.reasons.pausedBy, instance, this.state.paused[instance]);
  }

  private setBlocked(blockedBy: Int32Array, instance: number, isBlocked: number): void {
    this.reasons.instanceJournal.changing(instance);
    blockedBy[instance] = isBlocked === 1 ? this.engine.queue.incident : NOT_BLOCKED;
    this.reasons.changes.add(this.parts.firstInstance + instance);
  }

  override instanceStarved(instance: number): void {
    this.reasons.instanceJournal.changing(instance);
    this.reasons.starvedBy[instance] = this.engine.queue.incident;
    this.reasons.changes.add(this.parts.firstInstance + instance);
  }

  override starvationEnded(instance: number): void {
    this.reasons.instanceJournal.changing(instance);
    this.reasons.starvedBy[instance] = NONE;
    this.reasons.changes.add(this.parts.firstInstance + instance);
  }

  override stoppedGuestChanged(instance: number, isOnlyReason: boolean): void {
    const { stoppedGuest, changes } = this.reasons;
    const host = this.nestedHostOf[instance];
    if (isOnlyReason === (stoppedGuest[instance] !== NONE)) return;
    this.reasons.instanceJournal.changing(instance);
    stoppedGuest[instance] = isOnlyReason ? host : NONE;
    changes.add(host);
    this.captureInstanceState(instance);
    if (isOnlyReason || this.state.available[instance] === 1) return;
    const part = this.parts.firstInstance + instance;
    this.reasons.partJournal.changing(part);
    this.reasons.downIncident[part] = this.engine.queue.incident;
  }

  override instanceLost(instance: number): void {
    this.reasons.instanceJournal.changing(instance);
    this.reasons.starvedBy[instance] = NONE;
    this.captureInstanceState(instance);
  }

  override instanceWaiting(instance: number): void {
    this.setInstancePhase(instance, RESTART_PHASE);
  }

  override instanceStranded(instance: number): void {
    this.setInstancePhase(instance, CAPACITY_PHASE);
  }

  override operatorCalled(instance: number): void {
    this.setInstancePhase(instance, OPERATOR_PHASE);
  }

  override operatorAwaited(instance: number): void {
    this.setInstancePhase(instance, OPERATOR_PHASE);
  }

  override instanceStarting(instance: number): void {
    this.setInstancePhase(instance, BOOT_PHASE);
  }

  override terminationAwaited(replica: number): void {
    if (this.reasons.instancePhase[replica] !== NO_PHASE) this.setInstancePhase(replica, DETECTION_PHASE);
  }

  override predecessorAwaited(replica: number): void {
    if (this.reasons.instancePhase[replica] !== NO_PHASE) this.setInstancePhase(replica, RESTART_PHASE);
  }

  override dependencyAwaited(replica: number, part: number): void {
    this.setInstancePhase(replica, RESTART_PHASE);
    this.reasons.instanceJournal.changing(replica);
    this.reasons.startBlocker[replica] = part;
    this.reasons.changes.add(this.parts.firstInstance + replica);
  }

  override detachAwaited(replica: number): void {
    this.setInstancePhase(replica, STORAGE_PHASE);
  }

  override podReplaced(replica: number): void {
    this.instanceRunning(replica);
  }

  private setInstancePhase(instance: number, phase: RecoveryPhase): void {
    const isWithoutVolume = phase === CAPACITY_PHASE && this.state.volumeDown[instance] === 1;
    const awaited = isWithoutVolume ? STORAGE_PHASE : phase;
    if (this.reasons.instancePhase[instance] === awaited) return;
    this.reasons.instanceJournal.changing(instance);
    this.reasons.instancePhase[instance] = awaited;
    this.reasons.changes.add(this.parts.firstInstance + instance);
  }

  override instanceRunning(instance: number): void {
    this.reasons.instanceJournal.changing(instance);
    this.reasons.instancePhase[instance] = NO_PHASE;
    this.reasons.startBlocker[instance] = NONE;
    this.reasons.instanceHost[instance] = this.state.hostOf[instance];
    this.reasons.changes.add(this.parts.firstInstance + instance);
  }

  /** A start that waits for its disk is down for the same reasons as a running instance. */
  override disksHang(instance: number, hang: boolean): void {
    if (hang && this.state.phase[instance] === INSTANCE_STARTING) this.instanceRunning(instance);
  }

  override instanceMoved(instance: number): void {
    // If the instance is still unavailable after the move, record its new host. Its downtime must not be
    // attributed to the source host, which may now enter maintenance.
    if (this.state.paused[instance] === 1 || this.state.starved[instance] !== 0)
      this.captureInstanceState(instance);
  }

  override quorumStalled(quorum: number, wait: UnresponsiveMemberRole): void {
    this.reasons.waitsForDisk[quorum] = wait === "follower" ? 1 : 0;
  }

  override clientsBlocked(quorum: number, member: number, incident: number): void {
    this.reasons.silentMember[quorum] = member;
    this.reasons.silencedBy[quorum] = incident;
  }

  override clientsReleased(quorum: number): void {
    this.reasons.silentMember[quorum] = NONE;
  }

  override memberDiskLost(quorum: number, member: number): void {
    this.reasons.diskIncident[this.memberOf(quorum, member)] = this.engine.queue.incident;
  }

  override memberReplaced(quorum: number, member: number): void {
    this.reasons.diskIncident[this.memberOf(quorum, member)] = NONE;
    this.reasons.isInGroup[this.memberOf(quorum, member)] = 1;
  }

  override memberRemoved(quorum: number, member: number): void {
    this.reasons.isInGroup[this.memberOf(quorum, member)] = 0;
  }

  override quorumWaits(quorum: number, forResponder: boolean, forAllMembers: boolean): void {
    this.reasons.awaitsResponder[quorum] = forResponder ? 1 : 0;
    this.reasons.awaitsAllMembers[quorum] = forAllMembers ? 1 : 0;
    this.markChanged(this.parts.firstQuorum + quorum);
  }

  override rebuildBegan(quorum: number): void {
    this.reasons.dataIncident[quorum] = this.engine.queue.incident;
  }

  override rebuildStopped(quorum: number): void {
    this.reasons.dataIncident[quorum] = NONE;
  }

  override dataLost(quorum: number): void {
    this.reasons.dataIncident[quorum] = this.engine.queue.incident;
  }

  override dataRestored(quorum: number): void {
    this.reasons.dataIncident[quorum] = NONE;
    this.reasons.diskIncident.fill(
      NONE,
      this.reasons.firstMember[quorum],
      this.reasons.firstMember[quorum + 1],
    );
    this.reasons.isInGroup.fill(1, this.reasons.firstMember[quorum], this.reasons.firstMember[quorum + 1]);
  }

  override memberSevered(quorum: number, member: number, isSevered: boolean): void {
    this.reasons.severedBy[this.memberOf(quorum, member)] = isSevered ? this.engine.queue.incident : NONE;
  }

  override nodeNotReady(node: number): void {
    this.setUnready(node, 1);
  }

  override nodeReady(node: number): void {
    this.setUnready(node, 0);
  }

  private setUnready(node: number, isUnready: 0 | 1): void {
    const { clusters, hosts } = this.state.model;
    if (clusters[hosts[node].cluster].kubernetes === undefined) return;
    this.reasons.isUnready[node] = isUnready;
    for (const pod of this.state.instancesOn(node)) this.reasons.changes.add(this.parts.firstInstance + pod);
  }

  override heartbeatsAwaited(host: number, isAwaited: boolean): void {
    if (isAwaited === (this.reasons.isSuspected[host] === 1)) return;
    this.reasons.isSuspected[host] = isAwaited ? 1 : 0;
    this.reasons.changes.add(host);
  }

  override ghostsSuspected(cluster: number, isSuspected: boolean): void {
    this.reasons.detectsGhosts[cluster] = isSuspected ? 1 : 0;
    this.reasons.changes.addAll();
  }

  override roleWaiting(service: number, wait: PrimaryWaitReason, primary: number): void {
    this.reasons.roles.waiting(service, wait, primary, this.engine.queue.incident);
  }

  override roleHeld(service: number): void {
    this.reasons.roles.held(service);
  }

  private markChanged(part: number): void {
    this.reasons.changes.add(part);
    if (part >= this.parts.firstDomain && part < this.parts.firstQuorum)
      this.markDomainChanged(part - this.parts.firstDomain);
    const { firstService } = this.parts;
    const lead = part < firstService ? undefined : this.model.services[part - firstService]?.cycleLead;
    if (lead !== undefined) this.reasons.changes.add(firstService + lead);
  }

  /**
   * Marks the hosts that depend on `domain` as changed. If more than half of all hosts depend on it, or it
   * may decide a partition, marks every component instead.
   */
  private markDomainChanged(domain: number): void {
    const { changes } = this.reasons;
    const hosts = this.hostsBehind[domain];
    if (2 * hosts.length > this.model.hosts.length || this.linksAndVoters.has(domain)) changes.addAll();
    else for (const host of hosts) changes.add(host);
  }

  private setHost(host: number, up: number, isStalled: number): void {
    const change = (up & ~isStalled) - (this.reasons.up[host] & ~this.reasons.stalled[host]);
    if (isStalled !== this.reasons.stalled[host])
      this.reasons.stalledIn[this.model.hosts[host].cluster] += 2 * isStalled - 1;
    this.reasons.stalled[host] = isStalled;
    this.reasons.changes.add(host);
    if (change === 0 || this.state.isBare[host] === 1) return;
    const { cluster } = this.model.hosts[host];
    this.reasons.serving[cluster] += change;
  }

  /** Captures the host, recovery phase and incident of an instance at the moment it becomes unavailable. */
  private captureInstanceState(instance: number): void {
    const state = this.state;
    const host = state.hostOf[instance];
    this.reasons.instanceJournal.changing(instance);
    this.reasons.instanceHost[instance] = host;
    this.reasons.changes.add(this.parts.firstInstance + instance);
    const phase = state.phase[instance];
    if (phase === INSTANCE_OFF || phase === INSTANCE_LOST) {
      this.reasons.instancePhase[instance] = phase === INSTANCE_OFF ? MAINTENANCE_PHASE : DETECTION_PHASE;
      this.reasons.instanceIncident[instance] = this.engine.queue.incident;
    } else if (phase === INSTANCE_RUNNING) this.reasons.instancePhase[instance] = NO_PHASE;
  }

  private memberOf(quorum: number, part: number): number {
    let member = this.reasons.firstMember[quorum];
    while (this.reasons.memberPart[member] !== part) member++;
    return member;
  }
}
