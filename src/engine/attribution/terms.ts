/**
 * Caches the current state of each service's k-of-n requirements ("terms"). A requirement can cover thousands
 * of components, so outage causes are recomputed lazily, and only for components that have changed. The cache
 * is not part of the simulation state, so a rollback invalidates the entries of the components whose state it
 * restores.
 */

import { NONE } from "../../kernel/none.ts";
import { backingVmOf } from "../../model/hosts.ts";
import { type PackedLists, packLists } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import { DownMemberTracker, MULTI_CAUSE, NO_INCIDENT_WHILE_UP } from "./members.ts";
import { NO_PHASE, type RecoveryPhase } from "./phases.ts";
import type { DownReasonRecords } from "./reasons.ts";

/** A k-of-n requirement of a service, which is met while at least `need` of its components are up. */
export interface ServiceRequirementState {
  readonly need: number;
  readonly members: DownMemberTracker;
  /**
   * The index of this requirement's `members` tracker in the array `ServiceRequirementCache.members`.
   * Requirements over the same components share one tracker.
   */
  readonly index: number;
}

/** Callbacks that explain why a component is down. */
export interface DownReasonCallbacks {
  /**
   * Returns the incident that keeps the component `part` down, or `MULTI_CAUSE` if no single incident is
   * responsible.
   */
  soleCauseOf(part: number): number;
  /**
   * Returns a grouping key for a down component that has no single known cause. Components with equal keys
   * are down for the same reasons, so only one of them needs to be analyzed. Different keys do not imply
   * different reasons.
   */
  equivalenceKeyOf(part: number): number;
  /** Returns the component whose failure initiated `incident`. */
  originOf(incident: number): number;
  /** Receives each changed component other than a host. */
  partChanged(part: number): void;
  phaseOf(part: number): RecoveryPhase;
  /**
   * Returns the recovery phase of whichever host in `cluster` is nearest to recovery, or `NO_PHASE` if any
   * host is in service. While no host is in service, all instances of the cluster must wait for a host to
   * return.
   */
  clusterPhaseOf(cluster: number): RecoveryPhase;
}

export class ServiceRequirementCache {
  private readonly parts: ComponentNumbering;
  private readonly reasons: DownReasonRecords;
  private readonly explainer: DownReasonCallbacks;
  private readonly ofService: readonly (readonly ServiceRequirementState[])[];
  private readonly ofCluster: readonly ServiceRequirementState[];
  readonly members: DownMemberTracker[] = [];
  /**
   * For each tracker in `members`, 1 if the tracker is updated on every change, or 0 if it is stale and will
   * be rebuilt on its next use. A tracker records which components of one set are down, such as a service's
   * replicas or a cluster's hosts.
   */
  private readonly isCurrent: Uint8Array;
  /**
   * For each component, where it appears in the services' k-of-n requirements. Each entry is a pair: the
   * index of a set of required components, and the component's position in that set.
   */
  private readonly occurrences: PackedLists;
  /**
   * For each host, the component indices of the down instances whose cached reason for being down must be
   * recomputed when that host changes.
   */
  private readonly dependents: number[][];
  /**
   * For each instance, by component index, the host under which the instance was last listed in `dependents`.
   * The value is -1 if the instance was never listed or that host's list has been cleared. This prevents
   * duplicate entries in a list.
   */
  private readonly listedAt: Int32Array;
  /**
   * For each host, the index of its cluster. It is -1 if the cluster has nested hosts or no instances,
   * because no recovery phases are cached for the instances of such a cluster.
   */
  private readonly clusterOf: Int32Array;
  private readonly cachedClusters: readonly number[];
  /**
   * For each cluster, the value of `clusterPhaseOf` from which the cached phases of its instances were
   * computed.
   */
  private readonly clusterPhases: Uint8Array;

  constructor(
    model: Model,
    parts: ComponentNumbering,
    reasons: DownReasonRecords,
    explainer: DownReasonCallbacks,
  ) {
    this.parts = parts;
    this.reasons = reasons;
    this.explainer = explainer;
    const occurrences = Array.from({ length: parts.count }, (): number[] => []);
    const indices = new Map<string, number>();
    const termOf = (need: number, memberParts: Int32Array): ServiceRequirementState => {
      const key = memberParts.join();
      const index = indices.get(key) ?? this.members.length;
      if (index === this.members.length) {
        indices.set(key, index);
        this.members.push(new DownMemberTracker(memberParts));
        for (const [position, part] of memberParts.entries()) occurrences[part].push(index, position);
      }
      return { need, members: this.members[index], index };
    };
    this.ofService = model.services.map(({ terms }) =>
      terms.map((term) =>
        termOf(
          term.need,
          Int32Array.from(term.parts, (part) => parts.of(part)),
        ),
      ),
    );
    this.ofCluster = model.clusters.map(({ hosts }) => termOf(hosts.length, Int32Array.from(hosts)));
    this.occurrences = packLists(occurrences);
    this.isCurrent = new Uint8Array(this.members.length);
    const isNested = model.clusters.map(({ hosts }) =>
      hosts.some((host) => backingVmOf(model.hosts[host]) !== undefined),
    );
    this.clusterOf = Int32Array.from(model.hosts, ({ cluster }) =>
      isNested[cluster] || model.clusters[cluster].instances.length === 0 ? NONE : cluster,
    );
    this.cachedClusters = [...new Set(this.clusterOf)].filter((cluster) => cluster !== NONE);
    this.clusterPhases = new Uint8Array(model.clusters.length);
    this.dependents = model.hosts.map(() => []);
    this.listedAt = new Int32Array(parts.count).fill(NONE);
  }

  /** Updates the cached outage causes of the components that have changed since the previous call. */
  update(): void {
    const { changes } = this.reasons;
    if (changes.takeAll()) this.invalidateAll();
    for (let part = changes.take(); part !== NONE; part = changes.take()) {
      if (part < this.parts.firstInstance) this.invalidateDependents(part);
      else this.explainer.partChanged(part);
      const { start, items } = this.occurrences;
      for (let i = start[part]; i < start[part + 1]; i += 2) {
        if (this.isCurrent[items[i]] === 1) this.explain(this.members[items[i]], items[i + 1]);
      }
    }
    // The dependents of the changed hosts may have been too many to list.
    if (changes.takeAll()) this.invalidateAll();
  }

  private invalidateAll(): void {
    this.reasons.invalidateSite();
    this.isCurrent.fill(0);
    for (const cluster of this.cachedClusters)
      this.clusterPhases[cluster] = this.explainer.clusterPhaseOf(cluster);
  }

  /** Returns the state of a service's k-of-n requirements as of the latest `update`. */
  of(service: number): readonly ServiceRequirementState[] {
    const terms = this.ofService[service];
    for (let i = 0; i < terms.length; i++)
      if (this.isCurrent[terms[i].index] === 0) this.explainAll(terms[i].index);
    return terms;
  }

  /**
   * Returns the cached record of which hosts of `cluster` are down and why, as of the latest call to
   * `update`.
   */
  hostsOf(cluster: number): ServiceRequirementState {
    const hosts = this.ofCluster[cluster];
    if (this.isCurrent[hosts.index] === 0) this.explainAll(hosts.index);
    return hosts;
  }

  private explainAll(index: number): void {
    const members = this.members[index];
    this.isCurrent[index] = 1;
    for (let position = 0; position < members.parts.length; position++) this.explain(members, position);
  }

  private explain(members: DownMemberTracker, position: number): void {
    const part = members.parts[position];
    const cause = this.reasons.up[part] === 1 ? NO_INCIDENT_WHILE_UP : this.explainer.soleCauseOf(part);
    if (cause !== NO_INCIDENT_WHILE_UP && part >= this.parts.firstInstance && part < this.parts.firstDomain)
      this.addHostDependency(part);
    if (cause === NO_INCIDENT_WHILE_UP) members.set(position, NO_INCIDENT_WHILE_UP, NONE, NO_PHASE);
    else if (cause === MULTI_CAUSE) members.setMultiCause(position, this.explainer.equivalenceKeyOf(part));
    else members.set(position, cause, this.explainer.originOf(cause), this.explainer.phaseOf(part));
  }

  private addHostDependency(part: number): void {
    const host = this.reasons.instanceHost[part - this.parts.firstInstance];
    if (host === NONE || this.listedAt[part] === host) return;
    this.listedAt[part] = host;
    this.dependents[host].push(part);
  }

  private invalidateDependents(host: number): void {
    const cluster = this.clusterOf[host];
    if (cluster !== NONE && this.clusterPhases[cluster] !== this.explainer.clusterPhaseOf(cluster)) {
      this.clusterPhases[cluster] = this.explainer.clusterPhaseOf(cluster);
      this.reasons.invalidateInstances(cluster);
    }
    const instances = this.dependents[host];
    for (let part = instances.pop(); part !== undefined; part = instances.pop()) {
      if (this.listedAt[part] === host) this.listedAt[part] = NONE;
      this.reasons.changes.add(part);
    }
  }
}
