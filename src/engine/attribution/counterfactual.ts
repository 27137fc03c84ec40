/**
 * Whether a service that is down would be up at this moment if some parts had never failed: what only these parts' incidents
 * keep down is taken as up, all else as it is. Importance measures and minimal cut sets rest on it.
 */
import { NONE } from "../../kernel/none.ts";
import type { Requirement } from "../../model/domains.ts";
import type { Effect } from "../../model/effects.ts";
import type { Lists } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";
import { type Parts, partNames } from "../../model/parts.ts";
import type { ClusterState } from "../state/state.ts";
import { STALLED, UNREACHABLE } from "./lacks.ts";
import type { Members } from "./members.ts";
import { CAPACITY, MAINTENANCE, STORAGE } from "./phases.ts";
import { BY_FAULT, BY_HOST, BY_STALL, BY_VOLUME, type Reasons } from "./reasons.ts";
import type { Terms } from "./terms.ts";

export class Counterfactual {
  private readonly model: Model;
  private readonly parts: Parts;
  private readonly state: ClusterState;
  private readonly reasons: Reasons;
  private readonly terms: Terms;
  private readonly partOf: (incident: number) => number;
  /** By part: the last question in which it was found up, and the last pass that asked for it. Until answered it counts as down. */
  private readonly upIn: Float64Array;
  private readonly asked: Float64Array;
  private question = 0;
  private stamp = 0;
  /** By part: the last pass that relied on its being down. Whether one of these has turned out to be up. */
  private readonly takenAsDown: Float64Array;
  private wasWrong = false;
  /** By part: 1 for those taken as if they had never failed. */
  private readonly excused: Uint8Array;
  private readonly excusedParts: number[] = [];
  /** By cluster: whether there would be more room, in the pass with this stamp. */
  private readonly roomAsked: Float64Array;
  private readonly roomAnswer: Uint8Array;

  /** `partOf` is the part whose failure began an incident. */
  constructor(
    model: Model,
    parts: Parts,
    state: ClusterState,
    reasons: Reasons,
    terms: Terms,
    partOf: (incident: number) => number,
  ) {
    this.model = model;
    this.parts = parts;
    this.state = state;
    this.reasons = reasons;
    this.terms = terms;
    this.partOf = partOf;
    this.asked = new Float64Array(parts.count);
    this.upIn = new Float64Array(parts.count);
    this.takenAsDown = new Float64Array(parts.count);
    this.excused = new Uint8Array(partNames(model).length);
    this.roomAsked = new Float64Array(model.clusters.length);
    this.roomAnswer = new Uint8Array(model.clusters.length);
  }

  /** Whether a service would be up without the failures of one part. */
  isUpWithout(part: number, service: number): boolean {
    this.excuse(part);
    const isUp = this.ask(service);
    this.accuseLast();
    return isUp;
  }

  /**
   * Leaves out, from the first on, those of `count` parts without whose failures the service would still be down. Returns how
   * many are left; they are moved to the front in their order. `last` stays in any case.
   */
  keepNeeded(parts: Int32Array, count: number, last: number, service: number): number {
    let kept = 0;
    for (let i = 0; i < count; i++) {
      const part = parts[i];
      this.excuse(part);
      if (part !== last && !this.ask(service)) continue;
      this.accuseLast();
      parts[kept++] = part;
    }
    while (this.excusedParts.length > 0) this.accuseLast();
    return kept;
  }

  private excuse(part: number): void {
    this.excused[part] = 1;
    this.excusedParts.push(part);
  }

  private accuseLast(): void {
    this.excused[this.excusedParts.pop() as number] = 0;
  }

  /** Management may rest on instances that wait for management: a pass that was wrong about a part in such a circle is made again. */
  private ask(service: number): boolean {
    this.question++;
    do {
      this.stamp++;
      this.wasWrong = false;
      this.asked[this.parts.firstService + service] = this.stamp;
      if (this.isServiceUp(service)) return true;
    } while (this.wasWrong);
    return false;
  }

  private isUp(part: number): boolean {
    if (this.reasons.up[part] === 1 || this.upIn[part] === this.question) return true;
    if (this.asked[part] === this.stamp) {
      this.takenAsDown[part] = this.stamp;
      return false;
    }
    this.asked[part] = this.stamp;
    if (!this.wouldBeUp(part)) return false;
    this.upIn[part] = this.question;
    this.wasWrong ||= this.takenAsDown[part] === this.stamp;
    return true;
  }

  private wouldBeUp(part: number): boolean {
    const { firstInstance, firstDomain, firstQuorum, firstService } = this.parts;
    if (part < firstInstance) return this.isHostUp(part);
    if (part < firstDomain) return this.isInstanceUp(part - firstInstance);
    if (part < firstQuorum) return this.isDomainUp(part - firstDomain);
    if (part < firstService) return this.isQuorumUp(part - firstQuorum);
    return this.isServiceUp(part - firstService);
  }

  private isServiceUp(service: number): boolean {
    if (!this.areProcessesBlamed(this.reasons.processesOfService, service)) return false;
    const terms = this.terms.of(service);
    for (let i = 0; i < terms.length; i++) {
      const { need, members } = terms[i];
      if (!this.areBack(members, members.lacking(need))) return false;
    }
    return true;
  }

  /** Whether so many of the members that are down would be up. */
  private areBack(members: Members, count: number): boolean {
    if (count <= 0) return true;
    let lacking = count;
    const { excusedParts } = this;
    for (let i = 0; i < excusedParts.length; i++) lacking -= members.keptBy.get(excusedParts[i])?.count ?? 0;
    const { tangled } = members;
    for (let i = 0; i < tangled.length && lacking > 0; i++) {
      if (this.isUp(members.parts[tangled[i].position])) lacking -= tangled[i].count;
    }
    return lacking <= 0;
  }

  private isQuorumUp(quorum: number): boolean {
    const { firstMember, memberPart, diskIncident, dataIncident, downIncident } = this.reasons;
    if (dataIncident[quorum] !== NONE && !this.isBlamed(dataIncident[quorum])) return false;
    const first = firstMember[quorum];
    const end = firstMember[quorum + 1];
    let now = 0;
    let without = 0;
    for (let member = first; member < end; member++) {
      if (this.reasons.canVote(member)) now++;
      if (this.reasons.isIn[member] === 0) continue;
      const hasDisk = diskIncident[member] === NONE || this.isBlamed(diskIncident[member]);
      if (hasDisk && this.isUp(memberPart[member])) without++;
    }
    const majority = this.reasons.majorityOf(quorum);
    if (now < majority) return without >= majority;
    return this.isBlamed(downIncident[this.parts.firstQuorum + quorum]);
  }

  private isInstanceUp(instance: number): boolean {
    const { instancePhase, instanceIncident, instanceHost, downIncident } = this.reasons;
    const host = instanceHost[instance];
    if (!this.areProcessesBlamed(this.reasons.processesOfInstance, instance)) return false;
    if (instancePhase[instance] <= MAINTENANCE && instanceIncident[instance] !== NONE) {
      const isItsHostBack = host === NONE || this.isUp(host);
      if (this.isBlamed(instanceIncident[instance]))
        return isItsHostBack || !this.reasons.waitsForItsHost(instance);
      if (this.reasons.waitsForItsHost(instance))
        return host !== NONE && this.reasons.up[host] === 0 && isItsHostBack;
      if (this.reasons.waitsForManagement(instance)) return this.isManagementUp(instance);
      if (instancePhase[instance] === STORAGE) return this.isVolumeNearer(instance);
      return instancePhase[instance] === CAPACITY && this.isThereMoreRoom(instance);
    }
    const by = this.reasons.unavailableBy(instance);
    if (by === BY_FAULT) return true;
    if (by === BY_HOST) return host !== NONE && this.isUp(host);
    if (by === BY_STALL) return host !== NONE && this.areReasonsGone(host, this.reasons.stalledBy, STALLED);
    if (by === BY_VOLUME && this.isVolumeNearer(instance)) return true;
    return this.isBlamed(downIncident[this.parts.firstInstance + instance]);
  }

  /** One more of what its volume lacks would be there: taken as enough, as a volume goes with the last that it can spare. */
  private isVolumeNearer(instance: number): boolean {
    const backend = this.reasons.backendOf(instance);
    if (backend !== NONE && this.reasons.up[backend] === 0) return this.isUp(backend);
    return this.reasons.holdersDown(instance).some((part) => this.isUp(part));
  }

  private isManagementUp(instance: number): boolean {
    const { management } = this.model.clusters[this.state.clusterOf(instance)];
    return this.isUp(this.parts.firstService + management);
  }

  /** One more host of the cluster would be up, with its storage: taken as enough for one instance. */
  private isThereMoreRoom(instance: number): boolean {
    const cluster = this.state.clusterOf(instance);
    if (this.roomAsked[cluster] === this.stamp) return this.roomAnswer[cluster] === 1;
    const isMore = this.reasons.isAnyStalled(cluster)
      ? this.model.clusters[cluster].hosts.some((host) => this.wouldServeAgain(host))
      : this.areBack(this.terms.hostsOf(cluster), 1);
    this.roomAsked[cluster] = this.stamp;
    this.roomAnswer[cluster] = isMore ? 1 : 0;
    return isMore;
  }

  private wouldServeAgain(host: number): boolean {
    const isStalled = this.reasons.isStalled(host);
    if (!isStalled && this.reasons.up[host] === 1) return false;
    return this.isUp(host) && (!isStalled || this.areReasonsGone(host, this.reasons.stalledBy, STALLED));
  }

  private isHostUp(host: number): boolean {
    if (!this.areReasonsGone(host, this.reasons.unreachableBy, UNREACHABLE)) return false;
    const outer = this.reasons.outerOf[host];
    if (outer !== NONE && !this.isUp(outer)) return false;
    if (!this.reasons.isOnItsWayBack(host) && this.hasReason(host, outer)) return true;
    return this.isBlamed(this.reasons.downIncident[host]);
  }

  /** Whether anything that is failed now keeps the host from being available. */
  private hasReason(host: number, outer: number): boolean {
    if (outer !== NONE && this.reasons.up[outer] === 0) return true;
    if (this.reasons.lackOf(host).unreachable.length > 0) return true;
    const { start, items } = this.reasons.processesOfHost;
    for (let i = start[host]; i < start[host + 1]; i++) {
      if (this.reasons.processIncident[items[i]] !== NONE) return true;
    }
    return false;
  }

  /** Nothing with one of these effects would keep the host from serving; `processes` are its own that have one. */
  private areReasonsGone(host: number, processes: Lists, effects: ReadonlySet<Effect>): boolean {
    if (!this.areProcessesBlamed(processes, host)) return false;
    return this.reasons
      .lackOf(host)
      .requirements.every((requirement) => !effects.has(requirement.effect) || this.isMet(requirement));
  }

  private isDomainUp(domain: number): boolean {
    if (this.reasons.isStarting(domain))
      return this.isBlamed(this.reasons.downIncident[this.parts.firstDomain + domain]);
    return (
      this.areProcessesBlamed(this.reasons.processesOfDomain, domain) &&
      this.reasons
        .lackOf(this.parts.firstDomain + domain)
        .requirements.every((requirement) => this.isMet(requirement))
    );
  }

  private areProcessesBlamed({ start, items }: Lists, owner: number): boolean {
    const { processIncident } = this.reasons;
    for (let i = start[owner]; i < start[owner + 1]; i++) {
      const incident = processIncident[items[i]];
      if (incident !== NONE && !this.isBlamed(incident)) return false;
    }
    return true;
  }

  private isMet({ need, domains }: Requirement): boolean {
    let up = 0;
    for (const domain of domains) if (this.isUp(this.parts.firstDomain + domain)) up++;
    return up >= need;
  }

  private isBlamed(incident: number): boolean {
    return incident !== NONE && this.excused[this.partOf(incident)] === 1;
  }
}
