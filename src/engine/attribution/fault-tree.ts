/**
 * The fault tree as it stands: from a service that is down through the terms that fail it, quorums, instances, hosts and
 * domains, down to the incidents whose effects are still there. Branches that fail nothing are not entered, so what is
 * found took part in taking the service down, or keeps it down.
 */
import { NONE } from "../../kernel/none.ts";
import type { Lists } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";
import type { Parts } from "../../model/parts.ts";
import type { ClusterState } from "../state/state.ts";
import type { Members } from "./members.ts";
import { CAPACITY, MAINTENANCE, STORAGE } from "./phases.ts";
import { BY_FAULT, BY_HOST, BY_STALL, BY_VOLUME, type Reasons } from "./reasons.ts";
import type { Terms } from "./terms.ts";

/** Parts in the chain from a service to a root cause; four more for each level of nesting. */
export const DEPTH_MAX = 32;

/** Told of each incident found, with the chain of parts that leads to it, the service first. An incident may come twice. */
export type Finder = (incident: number, chain: Int32Array, depth: number) => void;

export class FaultTree {
  private readonly model: Model;
  private readonly parts: Parts;
  private readonly state: ClusterState;
  private readonly reasons: Reasons;
  private readonly terms: Terms;
  private readonly chain = new Int32Array(DEPTH_MAX);
  /** Each part is entered once in a visit; `stamp` is that of the visit. */
  private readonly entered: Float64Array;
  private readonly stallEntered: Float64Array;
  private readonly clusterEntered: Float64Array;
  private stamp = 0;
  private find: Finder = () => {};
  private blame: ((culprit: number) => void) | undefined;

  constructor(model: Model, parts: Parts, state: ClusterState, reasons: Reasons, terms: Terms) {
    this.model = model;
    this.parts = parts;
    this.state = state;
    this.reasons = reasons;
    this.terms = terms;
    this.entered = new Float64Array(parts.count);
    this.stallEntered = new Float64Array(model.hosts.length);
    this.clusterEntered = new Float64Array(model.clusters.length);
  }

  /** Tells `find` of all incidents that keep a service down; with `blame`, tells that instead of the culprits which terms know, and chains are cut short. */
  visit(service: number, find: Finder, blame?: (culprit: number) => void): void {
    this.stamp++;
    this.find = find;
    this.blame = blame;
    this.enter(this.parts.firstService + service, 0);
  }

  private enter(part: number, depth: number): void {
    if (this.entered[part] === this.stamp || depth === DEPTH_MAX) return;
    this.entered[part] = this.stamp;
    this.chain[depth] = part;
    const { firstInstance, firstDomain, firstQuorum, firstService } = this.parts;
    if (part < firstInstance) this.enterHost(part, depth + 1);
    else if (part < firstDomain) this.enterInstance(part - firstInstance, depth + 1);
    else if (part < firstQuorum) this.enterDomain(part - firstDomain, depth + 1);
    else if (part < firstService) this.enterQuorum(part - firstQuorum, depth + 1);
    else this.enterService(part - firstService, depth + 1);
  }

  private enterService(service: number, depth: number): void {
    this.findFailed(this.reasons.processesOfService, service, depth);
    for (const { need, members } of this.terms.of(service)) {
      if (members.lacking(need) > 0) this.enterMembers(members, depth);
    }
  }

  /** Those that are down. */
  private enterMembers(members: Members, depth: number): void {
    const blame = this.blame;
    if (blame === undefined) this.enterAll(members.telling, depth);
    else {
      for (const culprit of members.keptBy.keys()) blame(culprit);
      for (const { position } of members.tangled) this.enter(members.parts[position], depth);
    }
  }

  private enterIfDown(part: number, depth: number): void {
    if (this.reasons.up[part] === 0) this.enter(part, depth);
  }

  private enterQuorum(quorum: number, depth: number): void {
    const { firstMember, memberPart, diskIncident, dataIncident, downIncident } = this.reasons;
    if (dataIncident[quorum] !== NONE) this.found(dataIncident[quorum], depth);
    const first = firstMember[quorum];
    const end = firstMember[quorum + 1];
    let voters = 0;
    for (let member = first; member < end; member++) if (this.reasons.canVote(member)) voters++;
    if (voters >= this.reasons.majorityOf(quorum)) {
      this.findAmongMembers(first, end, downIncident[this.parts.firstQuorum + quorum], depth);
      return;
    }
    for (let member = first; member < end; member++) {
      if (this.reasons.isIn[member] === 0) continue;
      if (diskIncident[member] !== NONE) this.foundAt(memberPart[member], diskIncident[member], depth);
      this.enterIfDown(memberPart[member], depth);
    }
  }

  /** The group only lacks a leader: the chain leads through the member that left, if it is still away. */
  private findAmongMembers(first: number, end: number, incident: number, depth: number): void {
    const { memberPart } = this.reasons;
    for (let member = first; member < end; member++) {
      if (this.seek(memberPart[member], incident, depth)) return;
    }
    this.found(incident, depth);
  }

  private enterInstance(instance: number, depth: number): void {
    const { instancePhase, instanceIncident, instanceHost, downIncident } = this.reasons;
    const part = this.parts.firstInstance + instance;
    const host = instanceHost[instance];
    this.findFailed(this.reasons.processesOfInstance, instance, depth);
    if (instanceIncident[instance] !== NONE && this.isLost(instance)) {
      if (this.reasons.waitsForItsHost(instance) && host !== NONE) this.enterIfDown(host, depth);
      this.findThrough(host, instanceIncident[instance], depth);
      if (instancePhase[instance] === CAPACITY) this.enterHostsThatLack(instance, depth);
      if (instancePhase[instance] === STORAGE) this.enterVolume(instance, depth);
      if (this.reasons.waitsForManagement(instance)) this.enterManagement(instance, depth);
      return;
    }
    const by = this.reasons.unavailableBy(instance);
    if (by === BY_FAULT) return;
    if (by !== BY_HOST && by !== BY_STALL) {
      if (by === BY_VOLUME) this.enterVolume(instance, depth);
      this.found(downIncident[part], depth);
    } else if (host !== NONE && by === BY_HOST) this.enterIfDown(host, depth);
    else if (host !== NONE) this.enterStalledHost(host, depth);
  }

  /** It does not run: what took it down is `instanceIncident`. */
  private isLost(instance: number): boolean {
    return this.reasons.instancePhase[instance] <= MAINTENANCE;
  }

  /** There would be room if the hosts of the cluster that are down, or without storage, were not. */
  private enterHostsThatLack(instance: number, depth: number): void {
    const cluster = this.state.clusterOf(instance);
    if (this.clusterEntered[cluster] === this.stamp) return;
    this.clusterEntered[cluster] = this.stamp;
    if (!this.reasons.isAnyStalled(cluster)) {
      this.enterMembers(this.terms.hostsOf(cluster), depth);
      return;
    }
    for (const host of this.model.clusters[cluster].hosts) {
      this.enterIfDown(host, depth);
      if (this.reasons.isStalled(host)) this.enterStalledHost(host, depth);
    }
  }

  /** Whatever of the instance's volume is away. */
  private enterVolume(instance: number, depth: number): void {
    const backend = this.reasons.backendOf(instance);
    if (backend !== NONE) this.enterIfDown(backend, depth);
    this.enterAll(this.reasons.holdersDown(instance), depth);
  }

  private enterManagement(instance: number, depth: number): void {
    const { management } = this.model.clusters[this.state.clusterOf(instance)];
    this.enter(this.parts.firstService + management, depth);
  }

  private enterHost(host: number, depth: number): void {
    const { unreachableBy, processIncident, downIncident } = this.reasons;
    const { unreachable } = this.reasons.lackOf(host);
    let isExplained = unreachable.length > 0;
    const { start, items } = unreachableBy;
    for (let i = start[host]; i < start[host + 1]; i++) {
      const incident = processIncident[items[i]];
      if (incident === NONE) continue;
      isExplained = true;
      this.found(incident, depth);
    }
    this.enterAll(unreachable, depth);
    const outer = this.reasons.outerOf[host];
    if (outer !== NONE && this.reasons.up[outer] === 0) {
      isExplained = true;
      this.enter(outer, depth);
    }
    if (!isExplained || this.reasons.isOnItsWayBack(host)) this.found(downIncident[host], depth);
  }

  /** A host that is up but has lost its storage. */
  private enterStalledHost(host: number, depth: number): void {
    if (this.stallEntered[host] === this.stamp || depth === DEPTH_MAX) return;
    this.stallEntered[host] = this.stamp;
    this.chain[depth] = host;
    this.enterAll(this.reasons.lackOf(host).stalled, depth + 1);
    this.findFailed(this.reasons.stalledBy, host, depth + 1);
  }

  /** The incidents in which the failed processes of an owner failed. */
  private findFailed({ start, items }: Lists, owner: number, depth: number): void {
    for (let i = start[owner]; i < start[owner + 1]; i++)
      this.found(this.reasons.processIncident[items[i]], depth);
  }

  private enterAll(parts: readonly number[], depth: number): void {
    for (let i = 0; i < parts.length; i++)
      if (this.entered[parts[i]] !== this.stamp) this.enter(parts[i], depth);
  }

  private enterDomain(domain: number, depth: number): void {
    this.findFailed(this.reasons.processesOfDomain, domain, depth);
    this.enterAll(this.reasons.lackOf(this.parts.firstDomain + domain).domains, depth);
    if (this.reasons.isStarting(domain))
      this.found(this.reasons.downIncident[this.parts.firstDomain + domain], depth);
  }

  /** The incident an instance was lost in; the chain goes through its host while that is down because of it. */
  private findThrough(host: number, incident: number, depth: number): void {
    const isForChains = this.blame === undefined && host !== NONE;
    if (!isForChains || !this.seek(host, incident, depth)) this.found(incident, depth);
  }

  /** Looks for an incident at and behind a part that is down; true when it was found, and told. */
  private seek(part: number, incident: number, depth: number): boolean {
    if (this.reasons.up[part] === 1 || depth === DEPTH_MAX) return false;
    this.chain[depth] = part;
    const { firstInstance, firstDomain } = this.parts;
    if (part < firstInstance) return this.seekAtHost(part, incident, depth + 1);
    if (part >= firstDomain) return this.seekAtDomain(part - firstDomain, incident, depth + 1);
    const instance = part - firstInstance;
    if (this.reasons.instanceIncident[instance] !== incident) return false;
    this.findThrough(this.reasons.instanceHost[instance], incident, depth + 1);
    return true;
  }

  private seekAtHost(host: number, incident: number, depth: number): boolean {
    const outer = this.reasons.outerOf[host];
    if (outer !== NONE && this.seek(outer, incident, depth)) return true;
    if (this.seekBehind(host, incident, depth)) return true;
    const isHere =
      this.reasons.downIncident[host] === incident ||
      hasFailedIn(this.reasons.processesOfHost, host, this.reasons.processIncident, incident);
    if (isHere) this.found(incident, depth);
    return isHere;
  }

  private seekAtDomain(domain: number, incident: number, depth: number): boolean {
    if (this.seekBehind(this.parts.firstDomain + domain, incident, depth)) return true;
    const isHere = hasFailedIn(
      this.reasons.processesOfDomain,
      domain,
      this.reasons.processIncident,
      incident,
    );
    if (isHere) this.found(incident, depth);
    return isHere;
  }

  /** Looks behind the requirements that a host or domain (a part) suffers from. */
  private seekBehind(part: number, incident: number, depth: number): boolean {
    return this.reasons.lackOf(part).domains.some((domain) => this.seek(domain, incident, depth));
  }

  private found(incident: number, depth: number): void {
    if (incident !== NONE) this.find(incident, this.chain, depth);
  }

  /** Found at a part that is not entered itself. */
  private foundAt(part: number, incident: number, depth: number): void {
    if (depth === DEPTH_MAX) return;
    this.chain[depth] = part;
    this.found(incident, depth + 1);
  }
}

function hasFailedIn(processesOf: Lists, owner: number, incidents: Int32Array, incident: number): boolean {
  for (let i = processesOf.start[owner]; i < processesOf.start[owner + 1]; i++) {
    if (incidents[processesOf.items[i]] === incident) return true;
  }
  return false;
}
