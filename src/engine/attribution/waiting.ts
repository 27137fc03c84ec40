/**
 * What a service that is down waits for: a phase of PHASES. A term that lacks d parts waits for the d-th nearest of
 * those that are down; a service with several such terms, for the farthest of them.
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
  NOTHING,
  OPERATOR,
  type Phase,
  REPAIR,
  RESTART,
  RESTORE,
} from "./phases.ts";
import { BY_HOST, phaseOfUnavailability, type Reasons } from "./reasons.ts";
import type { Terms } from "./terms.ts";

export class Waiting {
  private readonly model: Model;
  private readonly parts: Parts;
  private readonly state: ClusterState;
  private readonly reasons: Reasons;
  private readonly terms: Terms;
  /** The cluster whose nearest host was asked for last, at which moment, and the answer. */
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

  /** Of a service that is down. */
  phaseOf(service: number): Phase {
    let farthest = this.reasons.phaseOfFaults(this.reasons.processesOfService, service, ELECTION);
    for (const { need, members } of this.terms.of(service)) {
      const lacking = members.lacking(need);
      if (lacking > 0) farthest = Math.max(farthest, this.phaseOfTerm(members, lacking));
    }
    return farthest;
  }

  private phaseOfTerm({ parts, inPhase, tangled }: Members, lacking: number): Phase {
    const counts = tangled.length === 0 ? inPhase : inPhase.slice();
    for (const { position, count } of tangled) counts[this.phaseOfPart(parts[position])] += count;
    let phase = ELECTION;
    for (let back = counts[phase]; back < lacking && phase < REPAIR; back += counts[phase]) phase++;
    return phase;
  }

  /** Of any part that is down. */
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
    let voters = 0;
    const phases: Phase[] = [];
    for (let member = first; member < end; member++) {
      if (this.reasons.canVote(member)) voters++;
      else if (this.reasons.isIn[member] === 0) continue;
      else if (diskIncident[member] !== NONE) phases.push(RESTORE);
      else phases.push(this.phaseOfPart(memberPart[member]));
    }
    if (voters >= majority) return ELECTION;
    return phases.sort((a, b) => a - b)[majority - voters - 1];
  }

  private phaseOfInstance(instance: number): Phase {
    const own = this.reasons.phaseOfFaults(this.reasons.processesOfInstance, instance, NOTHING);
    if (own !== NOTHING) return own;
    const { instancePhase, instanceHost } = this.reasons;
    const phase = instancePhase[instance];
    const host = instanceHost[instance];
    if (phase === NOTHING) {
      const by = this.reasons.unavailableBy(instance);
      return by === BY_HOST ? this.phaseOfHost(host) : phaseOfUnavailability(by);
    }
    // Nobody could start it now, whoever notices or is told.
    const cluster = this.state.clusterOf(instance);
    if (phase > BOOT && phase <= DETECTION && !this.reasons.isAnyHostServing(cluster)) {
      const nearest = this.nearestHost(cluster);
      if (nearest > phase) return nearest;
    }
    if (this.reasons.waitsForManagement(instance)) return MANAGEMENT;
    if (this.reasons.waitsForItsHost(instance)) {
      const isDown = host !== NONE && this.reasons.up[host] === 0;
      if (phase === OPERATOR) return isDown ? Math.max(phase, this.phaseOfHost(host)) : phase;
      return isDown ? this.phaseOfHost(host) : RESTART;
    }
    // Its host may be back, and start it, before its loss is noticed.
    if (phase === DETECTION && this.reasons.mayResume(instance)) {
      return Math.min(phase, this.phaseOfHost(host));
    }
    return phase;
  }

  /** Phase of the host of a cluster that is nearest to taking instances. */
  private nearestHost(cluster: number): Phase {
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
    if (phase !== NOTHING && phase !== REPAIR) return phase;
    return this.reasons.phaseOfFaults(this.reasons.unreachableBy, host, REPAIR);
  }
}
