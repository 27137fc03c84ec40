/**
 * Determines the recovery phase of a service that is down. A k-of-n term that lacks d components takes the
 * phase of the down component that is d-th nearest to recovery. A service with several failed terms takes the
 * farthest of their phases.
 */
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import type { Parts } from "../../model/parts.ts";
import type { ClusterState } from "../state/state.ts";
import type { Members } from "./members.ts";
import {
  BOOT,
  DETECTION,
  ELECTION,
  MANAGEMENT,
  NO_PHASE,
  OPERATOR,
  type Phase,
  REPAIR,
  RESTART,
  RESTORE,
} from "./phases.ts";
import { BY_HOST, phaseOfUnavailability, type Reasons } from "./reasons.ts";
import type { Terms } from "./terms.ts";

export class PhaseResolver {
  private readonly model: Model;
  private readonly parts: Parts;
  private readonly state: ClusterState;
  private readonly reasons: Reasons;
  private readonly terms: Terms;
  /**
   * The cluster of the latest `nearestHostPhase` call. With `moment` and `nearest`, it caches that call's
   * result.
   */
  private cluster = NONE;
  private moment = NONE;
  private nearest = REPAIR;

  constructor(model: Model, parts: Parts, state: ClusterState, reasons: Reasons, terms: Terms) {
    this.model = model;
    this.state = state;
    this.parts = parts;
    this.reasons = reasons;
    this.terms = terms;
  }

  /** Returns the recovery phase of a service that is down. */
  phaseOf(service: number): Phase {
    let farthest = this.reasons.phaseOfFaults(this.reasons.processesOfService, service, ELECTION);
    for (const { need, members } of this.terms.of(service)) {
      const lacking = members.lacking(need);
      if (lacking > 0) farthest = Math.max(farthest, this.phaseOfTerm(members, lacking));
    }
    return farthest;
  }

  private phaseOfTerm({ parts, inPhase, multiCause }: Members, lacking: number): Phase {
    const counts = multiCause.length === 0 ? inPhase : inPhase.slice();
    for (const { position, count } of multiCause) counts[this.phaseOfPart(parts[position])] += count;
    let phase = ELECTION;
    for (let back = counts[phase]; back < lacking && phase < REPAIR; back += counts[phase]) phase++;
    return phase;
  }

  /** Returns the recovery phase of any kind of component that is down. */
  phaseOfPart(part: number): Phase {
    const { firstInstance, firstDomain, firstQuorum, firstService } = this.parts;
    if (part < firstInstance) return this.phaseOfHost(part);
    if (part < firstDomain) return this.phaseOfInstance(part - firstInstance);
    if (part < firstQuorum) return this.phaseOfDomain(part - firstDomain);
    if (part < firstService) return this.phaseOfQuorum(part - firstQuorum);
    return this.phaseOf(part - firstService);
  }

  private phaseOfDomain(domain: number): Phase {
    const reasons = this.reasons;
    return reasons.isStarting(domain)
      ? BOOT
      : reasons.phaseOfFaults(reasons.processesOfDomain, domain, REPAIR);
  }

  private phaseOfQuorum(quorum: number): Phase {
    const { firstMember, memberPart, dataIncident, diskIncident } = this.reasons;
    if (dataIncident[quorum] !== NONE) return RESTORE;
    const first = firstMember[quorum];
    const end = firstMember[quorum + 1];
    const majority = this.reasons.majorityOf(quorum);
    let votes = 0;
    const phases: Phase[] = [];
    for (let member = first; member < end; member++) {
      if (this.reasons.canVote(member)) votes++;
      else if (this.reasons.isInGroup[member] === 0) continue;
      else if (diskIncident[member] !== NONE) phases.push(RESTORE);
      else phases.push(this.phaseOfPart(memberPart[member]));
    }
    if (votes >= majority) return ELECTION;
    return phases.sort((a, b) => a - b)[majority - votes - 1];
  }

  private phaseOfInstance(instance: number): Phase {
    const faultPhase = this.reasons.phaseOfFaults(this.reasons.processesOfInstance, instance, NO_PHASE);
    if (faultPhase !== NO_PHASE) return faultPhase;
    const { instancePhase, instanceHost } = this.reasons;
    const phase = instancePhase[instance];
    const host = instanceHost[instance];
    if (phase === NO_PHASE) {
      const by = this.reasons.unavailableBy(instance);
      return by === BY_HOST ? this.phaseOfHost(host) : phaseOfUnavailability(by);
    }
    // While no host of the cluster is serving, the instance cannot start even if its loss is detected.
    const cluster = this.state.clusterOf(instance);
    if (phase > BOOT && phase <= DETECTION && !this.reasons.isAnyHostServing(cluster)) {
      const nearest = this.nearestHostPhase(cluster);
      if (nearest > phase) return nearest;
    }
    if (this.reasons.waitsForManagement(instance)) return MANAGEMENT;
    if (this.reasons.waitsForItsHost(instance)) {
      const isDown = host !== NONE && this.reasons.up[host] === 0;
      if (phase === OPERATOR) return isDown ? Math.max(phase, this.phaseOfHost(host)) : phase;
      return isDown ? this.phaseOfHost(host) : RESTART;
    }
    // The instance's host may come back and restart it before the loss is detected.
    if (phase === DETECTION && this.reasons.mayResume(instance)) {
      return Math.min(phase, this.phaseOfHost(host));
    }
    return phase;
  }

  /** Returns the recovery phase of the cluster's host that is nearest to accepting instances again. */
  private nearestHostPhase(cluster: number): Phase {
    if (cluster === this.cluster && this.moment === this.reasons.moment) return this.nearest;
    this.nearest = this.model.clusters[cluster].hosts.reduce((nearest, host) => {
      const phase = this.reasons.isStalled(host) ? REPAIR : this.phaseOfHost(host);
      return Math.min(nearest, phase);
    }, REPAIR);
    this.cluster = cluster;
    this.moment = this.reasons.moment;
    return this.nearest;
  }

  private phaseOfHost(host: number): Phase {
    const outer = this.reasons.outerOf[host];
    if (outer !== NONE && this.reasons.up[outer] === 0) return this.phaseOfPart(outer);
    const phase = this.reasons.hostPhase[host];
    if (phase !== NO_PHASE && phase !== REPAIR) return phase;
    return this.reasons.phaseOfFaults(this.reasons.unreachableBy, host, REPAIR);
  }
}
