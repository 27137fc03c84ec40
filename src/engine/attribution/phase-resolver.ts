/**
 * Determines the recovery phase of a service that is down: the step that it waits for, such as a boot or a
 * repair. If a k-of-n requirement needs d more components, its down components are sorted from nearest to
 * farthest from recovery, and the requirement takes the phase of the d-th one. A service with several unmet
 * requirements takes the phase that is farthest from recovery.
 */
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import { stopsPartitionedInstances } from "../../model/policies/recovery.ts";
import type { BlockerLists } from "./blockers.ts";
import type { DownMemberTracker } from "./members.ts";
import {
  BOOT_PHASE,
  DETECTION_PHASE,
  ELECTION_PHASE,
  MIGRATION_PHASE,
  NO_PHASE,
  OPERATOR_PHASE,
  REPAIR_PHASE,
  RESTART_PHASE,
  RESTORE_PHASE,
  type RecoveryPhase,
  STORAGE_PHASE,
} from "./phases.ts";
import type { DownReasonRecords } from "./reasons.ts";
import type { AttributionSources } from "./sole-causes.ts";
import type { ServiceRequirementCache } from "./terms.ts";

export class RecoveryPhaseResolver {
  private readonly model: Model;
  private readonly parts: ComponentNumbering;
  private readonly reasons: DownReasonRecords;
  private readonly terms: ServiceRequirementCache;
  private readonly blockers: BlockerLists;
  /**
   * The cluster for which `nearestHostPhase` last computed its result. That result is cached in `nearest` and
   * reused until the cluster or `moment` changes.
   */
  private cluster = NONE;
  private moment = NONE;
  private nearest = REPAIR_PHASE;
  /**
   * For each service, its phase, and the number of the outermost `phaseOf` that found it. Without them, a
   * shared dependency would be resolved once for every path to it.
   */
  private readonly phases: Uint8Array;
  private readonly resolvedIn: Float64Array;
  private query = 0;
  private depth = 0;

  constructor({ model, parts, reasons, terms, blockers }: AttributionSources) {
    this.model = model;
    this.parts = parts;
    this.reasons = reasons;
    this.terms = terms;
    this.blockers = blockers;
    this.phases = new Uint8Array(model.services.length);
    this.resolvedIn = new Float64Array(model.services.length);
  }

  /** Returns the recovery phase of a service that is down, which is the farthest of those of its blockers. */
  phaseOf(service: number): RecoveryPhase {
    if (this.depth === 0) this.query++;
    if (this.resolvedIn[service] !== this.query) {
      this.depth++;
      this.phases[service] = this.farthestPhaseOf(service);
      this.depth--;
      this.resolvedIn[service] = this.query;
    }
    return this.phases[service];
  }

  private farthestPhaseOf(service: number): RecoveryPhase {
    const { stack } = this.blockers;
    const part = this.parts.firstService + service;
    const list = this.blockers.list(part);
    let farthest = ELECTION_PHASE;
    for (let at = list + 1; at < stack.end[list]; at = stack.end[at])
      farthest = Math.max(farthest, this.phaseOfBlocker(at, part));
    return farthest;
  }

  /** Returns the recovery phase of a down component of any kind, which is that of its leading blocker. */
  phaseOfPart(part: number): RecoveryPhase {
    const { firstInstance, firstDomain, firstQuorum, firstService } = this.parts;
    if (part >= firstService) return this.phaseOf(part - firstService);
    if (part >= firstQuorum && this.reasons.awaitsResponder[part - firstQuorum] === 1) return OPERATOR_PHASE;
    const ofHosts =
      part >= firstInstance && part < firstDomain ? this.phaseWithoutHosts(part - firstInstance) : NO_PHASE;
    if (ofHosts !== NO_PHASE) return ofHosts;
    const list = this.blockers.list(part);
    return this.phaseOfBlocker(this.blockers.stack.detail[list], part);
  }

  private phaseOfBlocker(at: number, part: number): RecoveryPhase {
    const { phase, subject, detail } = this.blockers.stack;
    const rule = phase[at];
    if (typeof rule === "number") return rule;
    switch (rule) {
      case "inherited":
        return this.phaseOfPart(subject[at]);
      case "members":
        return this.phaseOfTerm(this.terms.members[subject[at]], detail[at]);
      case "standby":
        return this.phaseOfRole(part - this.parts.firstService);
      case "voters":
        return this.phaseOfMissingVoters(part - this.parts.firstQuorum);
      case "silent-member":
        return this.phaseOfPart(subject[at]) === MIGRATION_PHASE ? MIGRATION_PHASE : STORAGE_PHASE;
      case "unreachable":
        return this.phaseOfUnreachable(part - this.parts.firstInstance);
      case "undetected":
        return this.phaseOfUndetected(part - this.parts.firstInstance);
      case "own-host":
        return this.phaseOnOwnHost(part - this.parts.firstInstance);
    }
  }

  /**
   * Returns the recovery phase of a service that has no primary. This is normally the phase of its failover.
   * If no available member has the data, it is the phase of the down member that is nearest to recovery.
   */
  private phaseOfRole(service: number): RecoveryPhase {
    const { roles, up } = this.reasons;
    const down = roles.awaitsStandby(service)
      ? roles.awaitedBy(service).filter((part) => up[part] === 0)
      : [];
    return down.length === 0 ? roles.phase[service] : Math.min(...down.map((part) => this.phaseOfPart(part)));
  }

  private phaseOfTerm({ parts, inPhase, multiCause }: DownMemberTracker, lacking: number): RecoveryPhase {
    const counts = multiCause.length === 0 ? inPhase : inPhase.slice();
    for (const { position, count } of multiCause) counts[this.phaseOfPart(parts[position])] += count;
    let phase = ELECTION_PHASE;
    for (let back = counts[phase]; back < lacking && phase < REPAIR_PHASE; back += counts[phase]) phase++;
    return phase;
  }

  /**
   * Returns the recovery phase of a quorum group that has lost its majority. Members are assumed to return in
   * the order of `RECOVERY_PHASES`, and the result is the phase of the member that would complete the
   * majority. Members that lost their disks do not count, because they cannot be replaced without a majority.
   * If too few members have disks, the result is `RESTORE_PHASE`. However, if no member can vote at all, the
   * group first waits for a member with a disk to return, and takes that member's phase.
   */
  private phaseOfMissingVoters(quorum: number): RecoveryPhase {
    const { firstMember, memberPart, diskIncident, up } = this.reasons;
    const phases: RecoveryPhase[] = [];
    let lacksDisk = false;
    for (let member = firstMember[quorum]; member < firstMember[quorum + 1]; member++) {
      if (this.reasons.isInGroup[member] === 0 || this.reasons.canVote(member)) continue;
      if (diskIncident[member] !== NONE) lacksDisk = true;
      else phases.push(up[memberPart[member]] === 0 ? this.phaseOfPart(memberPart[member]) : REPAIR_PHASE);
    }
    const missing = this.reasons.missingVotes(quorum);
    // If the group has a majority, it is waiting for a cold start that needs all members. The group then
    // takes the phase of the member that is farthest from recovery.
    if (missing <= 0) return Math.max(lacksDisk ? RESTORE_PHASE : ELECTION_PHASE, ...phases);
    phases.sort((a, b) => a - b);
    if (missing <= phases.length) return phases[missing - 1];
    const hasSurvivor = missing < this.reasons.majorityOf(quorum);
    return hasSurvivor ? RESTORE_PHASE : (phases[0] ?? RESTORE_PHASE);
  }

  /** Returns the phase of a running instance whose host cannot be reached. */
  private phaseOfUnreachable(instance: number): RecoveryPhase {
    const { reasons } = this;
    const cluster = this.reasons.needs.cluster[instance];
    const host = reasons.instanceHost[instance];
    if (reasons.detectsGhosts[cluster] === 1)
      return stopsPartitionedInstances(this.model.clusters[cluster].recovery)
        ? DETECTION_PHASE
        : OPERATOR_PHASE;
    return reasons.isSuspected[host] === 1 && reasons.isAnyHostServing(cluster)
      ? DETECTION_PHASE
      : this.phaseOfPart(host);
  }

  /**
   * While no host of its cluster is in service, a lost instance must also wait for a host. Returns the phase
   * of the host that is expected back first, if that is farther from recovery than the instance's own.
   */
  private phaseWithoutHosts(instance: number): RecoveryPhase {
    const phase = this.reasons.instancePhase[instance];
    if (phase <= BOOT_PHASE || phase > DETECTION_PHASE) return NO_PHASE;
    const cluster = this.reasons.needs.cluster[instance];
    if (this.reasons.isAnyHostServing(cluster) || this.reasons.hasFault(instance)) return NO_PHASE;
    const nearest = this.nearestHostPhase(cluster);
    return nearest > phase ? nearest : NO_PHASE;
  }

  /** A host that boots before its loss is detected may restart the instance itself. */
  private phaseOfUndetected(instance: number): RecoveryPhase {
    if (!this.reasons.mayResume(instance)) return DETECTION_PHASE;
    return Math.min(DETECTION_PHASE, this.phaseOfPart(this.reasons.instanceHost[instance]));
  }

  private phaseOnOwnHost(instance: number): RecoveryPhase {
    const host = this.reasons.instanceHost[instance];
    const isCalled = this.reasons.instancePhase[instance] === OPERATOR_PHASE;
    if (host === NONE || this.reasons.up[host] === 1) return isCalled ? OPERATOR_PHASE : RESTART_PHASE;
    return isCalled ? Math.max(OPERATOR_PHASE, this.phaseOfPart(host)) : this.phaseOfPart(host);
  }

  /**
   * Returns the phase that is nearest to recovery among the hosts of `cluster`. For example, if one host is
   * booting and the others await repair, the result is `BOOT_PHASE`.
   */
  nearestHostPhase(cluster: number): RecoveryPhase {
    if (this.reasons.stalledIn[cluster] === this.model.clusters[cluster].hosts.length) return REPAIR_PHASE;
    if (cluster === this.cluster && this.moment === this.reasons.moment) return this.nearest;
    const { hosts } = this.model.clusters[cluster];
    this.nearest = REPAIR_PHASE;
    // Stop at the first host whose phase is `BOOT_PHASE` or nearer to recovery. Such a host cannot move an
    // instance's phase farther from recovery. Skip backed hosts, which may themselves wait for the instance.
    for (let i = 0; i < hosts.length && this.nearest > BOOT_PHASE; i++)
      if (!this.reasons.isStalled(hosts[i]) && this.model.hosts[hosts[i]].backedBy === undefined)
        this.nearest = Math.min(this.nearest, this.phaseOfPart(hosts[i]));
    this.cluster = cluster;
    this.moment = this.reasons.moment;
    return this.nearest;
  }
}
