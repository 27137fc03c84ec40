/**
 * Walks the current fault tree of a service that is down, from its unmet k-of-n requirements through quorums,
 * instances, hosts and domains to the responsible incidents. Only failed subtrees are entered, so every
 * incident found helped to take the service down or still keeps it down.
 */
import { NONE } from "../../kernel/none.ts";
import type { PackedLists } from "../../model/lists.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import { INCIDENT, INCIDENT_AT, MEMBERS, NODE } from "./blocker-stack.ts";
import type { BlockerLists } from "./blockers.ts";
import { type DownMemberTracker, MULTI_CAUSE } from "./members.ts";
import type { DownReasonRecords } from "./reasons.ts";
import type { AttributionSources, SoleCauseFinder } from "./sole-causes.ts";
import type { ServiceRequirementCache } from "./terms.ts";

/**
 * The maximum number of components in a causal chain from a service to a root cause. Each level of nested
 * clusters lengthens a chain by four.
 */
export const CAUSAL_CHAIN_LENGTH_MAX = 32;

/**
 * A callback for each incident (a failure and its consequences) found while tracing why a service is down.
 * The first `depth` entries of `chain` are the components on the path from the service to that failure. The
 * same incident may be reported more than once.
 */
export type IncidentVisitor = (incident: number, chain: Int32Array, depth: number) => void;

/** Walks the dependencies of a service that is down, and reports the incidents that keep it down. */
export class FaultTreeWalker {
  private readonly parts: ComponentNumbering;
  private readonly reasons: DownReasonRecords;
  private readonly terms: ServiceRequirementCache;
  private readonly blockers: BlockerLists;
  private readonly soleCauses: SoleCauseFinder;
  private readonly chain = new Int32Array(CAUSAL_CHAIN_LENGTH_MAX);
  /**
   * For each node, the sequence number (`stamp`) of the last fault tree walk that entered it, so that a
   * walk enters each node only once.
   */
  private readonly entered: Float64Array;
  private stamp = 0;
  private onIncident: IncidentVisitor = () => {};
  private onSoleCause: ((origin: number) => void) | undefined;
  private isDone: (() => boolean) | undefined;

  constructor({ parts, reasons, terms, blockers, soleCauses }: AttributionSources) {
    this.parts = parts;
    this.reasons = reasons;
    this.terms = terms;
    this.blockers = blockers;
    this.soleCauses = soleCauses;
    this.entered = new Float64Array(blockers.nodeCount);
  }

  /**
   * Walks the dependencies of `service` and calls `onIncident` for every incident that keeps the service
   * down. Passing `onSoleCause` makes the walk faster, but leaves the dependency paths incomplete: the walk
   * stops at any component already known to have a single cause. For example, at an instance that is down
   * only because its host failed, it calls `onSoleCause` with that host.
   */
  visit(service: number, onIncident: IncidentVisitor, onSoleCause?: (origin: number) => void): void {
    this.walk(service, onIncident, onSoleCause, undefined);
  }

  /**
   * Walks the dependencies like `visit`, but also enters the members that have the same causes as an earlier
   * one. The walk may stop once `isDone` returns true.
   */
  visitUntil(service: number, onIncident: IncidentVisitor, isDone: () => boolean): void {
    this.walk(service, onIncident, undefined, isDone);
  }

  private walk(
    service: number,
    onIncident: IncidentVisitor,
    onSoleCause: ((origin: number) => void) | undefined,
    isDone: (() => boolean) | undefined,
  ): void {
    this.stamp++;
    this.onIncident = onIncident;
    this.onSoleCause = onSoleCause;
    this.isDone = isDone;
    this.enter(this.parts.firstService + service, 0);
  }

  private enter(node: number, depth: number): void {
    if (this.entered[node] === this.stamp || depth === CAUSAL_CHAIN_LENGTH_MAX) return;
    this.entered[node] = this.stamp;
    const { blockers } = this;
    const { stack, firstStall, firstCapacity } = blockers;
    const isShortcut = this.onSoleCause !== undefined && node < this.parts.firstInstance;
    const cause = isShortcut ? this.soleCauses.of(node) : MULTI_CAUSE;
    if (cause !== MULTI_CAUSE) {
      this.report(cause, depth);
      return;
    }
    // A chain shows the storage of a host as that host, and leaves out capacity and volumes.
    if (node < firstCapacity) this.chain[depth] = node < firstStall ? node : node - firstStall;
    const below = node < firstCapacity ? depth + 1 : depth;
    const list = blockers.list(node);
    for (let at = list + 1; at < stack.end[list]; at++) this.enterBlocker(at, below);
  }

  /** A group needs no handling, because its blockers follow it. */
  private enterBlocker(at: number, depth: number): void {
    const { stack } = this.blockers;
    const kind = stack.kind[at];
    const subject = stack.subject[at];
    if (kind === NODE) this.enter(subject, depth);
    else if (kind === MEMBERS) this.enterMembers(this.terms.members[subject], depth);
    else if (kind === INCIDENT) this.reportThrough(stack.detail[at], subject, depth);
    else if (kind === INCIDENT_AT) this.reportAt(stack.detail[at], subject, depth);
  }

  /** Walks the fault tree of each down component among the `members` of a k-of-n requirement. */
  private enterMembers(members: DownMemberTracker, depth: number): void {
    const onSoleCause = this.onSoleCause;
    if (onSoleCause === undefined) {
      const skipsGroups = this.isDone === undefined;
      for (
        let at = members.nextRepresentative(NONE, skipsGroups);
        at !== NONE;
        at = members.nextRepresentative(at, skipsGroups)
      ) {
        this.enter(members.parts[at], depth);
        if (this.isDone?.()) return;
      }
    } else {
      for (const origin of members.bySoleCause.keys()) onSoleCause(origin);
      for (const { position } of members.multiCause) this.enter(members.parts[position], depth);
    }
  }

  /**
   * Passes `incident` to the `onIncident` callback. If that incident still keeps `part` down, or a member of
   * it if it is a quorum, the reported causal chain includes that component.
   */
  private reportThrough(part: number, incident: number, depth: number): void {
    if (this.onSoleCause === undefined && part !== NONE) {
      const { firstMember, memberPart } = this.reasons;
      const quorum = part - this.parts.firstQuorum;
      if (quorum >= 0) {
        for (let member = firstMember[quorum]; member < firstMember[quorum + 1]; member++)
          if (this.seek(memberPart[member], incident, depth)) return;
      } else if (this.seek(part, incident, depth)) return;
    }
    this.report(incident, depth);
  }

  /**
   * Searches the down component `part` and then its dependencies for a component that `incident` took down.
   * If one is found, reports the incident with the causal chain to that component, and returns true.
   */
  private seek(part: number, incident: number, depth: number): boolean {
    if (this.reasons.up[part] === 1 || depth === CAUSAL_CHAIN_LENGTH_MAX) return false;
    this.chain[depth] = part;
    const { firstInstance, firstDomain } = this.parts;
    if (part < firstInstance) return this.seekAtHost(part, incident, depth + 1);
    if (part >= firstDomain) return this.seekAtDomain(part - firstDomain, incident, depth + 1);
    const instance = part - firstInstance;
    if (this.reasons.instanceIncident[instance] !== incident) return false;
    this.reportThrough(this.reasons.instanceHost[instance], incident, depth + 1);
    return true;
  }

  private seekAtHost(host: number, incident: number, depth: number): boolean {
    const outer = this.reasons.outerOf[host];
    if (outer !== NONE && this.seek(outer, incident, depth)) return true;
    if (this.seekBehind(host, incident, depth)) return true;
    const isHere =
      this.reasons.downIncident[host] === incident ||
      hasFailedIn(this.reasons.processesOfHost, host, this.reasons.processIncident, incident);
    if (isHere) this.report(incident, depth);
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
    if (isHere) this.report(incident, depth);
    return isHere;
  }

  /**
   * Returns whether `incident` is a reason why the host or failure domain `part` lacks a dependency, such as
   * power. If so, it also reports the incident with its causal chain. The search follows only required
   * domains that are down.
   */
  private seekBehind(part: number, incident: number, depth: number): boolean {
    return this.reasons.shortfallOf(part).domains.some((domain) => this.seek(domain, incident, depth));
  }

  private report(incident: number, depth: number): void {
    if (incident !== NONE) this.onIncident(incident, this.chain, depth);
  }

  /**
   * Reports `incident` as a cause of the outage, with a causal chain that ends at the component `part`. The
   * dependencies of `part` are not searched.
   */
  private reportAt(part: number, incident: number, depth: number): void {
    if (depth === CAUSAL_CHAIN_LENGTH_MAX) return;
    this.chain[depth] = part;
    this.report(incident, depth + 1);
  }
}

function hasFailedIn(
  processesOf: PackedLists,
  owner: number,
  incidents: Int32Array,
  incident: number,
): boolean {
  for (let i = processesOf.start[owner]; i < processesOf.start[owner + 1]; i++) {
    if (incidents[processesOf.items[i]] === incident) return true;
  }
  return false;
}
