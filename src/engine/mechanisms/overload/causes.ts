/**
 * Decides which incident is to blame for an overloaded host. It is the first of these that applies:
 * - The incident that slowed the host.
 * - The incident that keeps the most hosts of the cluster out of service.
 * - The last incident that was blamed for keeping hosts out of service, if the host is still crowded with
 *   displaced instances.
 * - An incident with the cause "peak load", if the host lacks capacity although all hosts are in service.
 */
import { NONE } from "../../../kernel/none.ts";
import { builtInCauseIndex } from "../../../model/parts.ts";
import type { MechanismContext } from "../context.ts";
import type { HostResourceDemand } from "./host-claims.ts";

/** The value of `closedBy` for a host that is in service. */
const IN_SERVICE = -2;

/** The minimum fraction of its capacity that a host must need at the daily peak to count as crowded. */
const CROWDED_MIN = 0.85;
/**
 * To count as crowded, a host must also need a larger fraction of its capacity than it would in an evenly
 * loaded cluster, by more than this factor.
 */
const CROWDED_RATIO = 1.1;

export class OverloadCauseFinder {
  private readonly context: MechanismContext;
  private readonly claims: HostResourceDemand;
  /** For each cluster, the fraction of a host's capacity above which that host is crowded. */
  readonly crowdedAbove: Float64Array;
  /**
   * For each host that is out of service, the incident that took it out, or -1 if none is known. Other hosts
   * have the value `IN_SERVICE`.
   */
  private readonly closedBy: Int32Array;
  private readonly slowedBy: Int32Array;
  /** The number of hosts of each cluster that are out of service. */
  private readonly closed: Int32Array;
  /**
   * For each cluster, 1 if a host has left or entered service since the cluster's `displacedBy` entry was
   * computed.
   */
  private readonly isStale: Uint8Array;
  /**
   * For each cluster, the incident that is blamed for overload because it displaced instances from their
   * hosts, or -1.
   */
  private readonly displacedBy: Int32Array;
  /** For each cluster, its ongoing incident with the cause "peak load", or -1. */
  private readonly peakIncident: Int32Array;

  constructor(context: MechanismContext, claims: HostResourceDemand) {
    this.context = context;
    this.claims = claims;
    const { hosts, clusters } = context.model;
    const { arrays } = context.engine;
    this.crowdedAbove = Float64Array.from(clusters, (_, cluster) =>
      Math.max(CROWDED_MIN, CROWDED_RATIO * claims.evenPressureOf(cluster)),
    );
    this.closedBy = arrays.int32(hosts.length).fill(IN_SERVICE);
    this.slowedBy = arrays.int32(hosts.length).fill(NONE);
    this.closed = arrays.int32(clusters.length);
    this.isStale = arrays.uint8(clusters.length);
    this.displacedBy = arrays.int32(clusters.length).fill(NONE);
    this.peakIncident = arrays.int32(clusters.length).fill(NONE);
  }

  /**
   * Records whether `host` is in service and, if it has just left service, that `incident` is the cause.
   * Returns true if its status has changed.
   */
  hostChanged(host: number, incident: number): boolean {
    const { model, state } = this.context;
    const isClosed = state.hasJoined(host) && !state.isOpen(host);
    if (isClosed === (this.closedBy[host] !== IN_SERVICE)) return false;
    const { cluster } = model.hosts[host];
    this.closedBy[host] = isClosed ? incident : IN_SERVICE;
    this.closed[cluster] += isClosed ? 1 : -1;
    this.isStale[cluster] = 1;
    return true;
  }

  hostSlowed(host: number): void {
    const { state, engine } = this.context;
    if (state.cpuShare[host] === 1) this.slowedBy[host] = NONE;
    else if (this.slowedBy[host] === NONE) this.slowedBy[host] = engine.queue.incident;
  }

  /**
   * Returns whether an overload in `cluster` is still attributed to a failure or maintenance that displaced
   * instances.
   */
  isDisplaced(cluster: number): boolean {
    return this.displacedBy[cluster] !== NONE;
  }

  isWhole(cluster: number): boolean {
    return this.closed[cluster] === 0;
  }

  isCrowded(host: number): boolean {
    return this.claims.pressureOf(host) > this.crowdedAbove[this.context.model.hosts[host].cluster];
  }

  /**
   * If hosts of `cluster` are out of service, attributes the cluster's overload to the incident that keeps
   * the largest number of hosts out of service.
   */
  noteOverload(cluster: number): void {
    if (this.isWhole(cluster) || (this.isStale[cluster] === 0 && this.isDisplaced(cluster))) return;
    const counts = new Map<number, number>();
    let most = 0;
    for (const host of this.context.model.clusters[cluster].hosts) {
      // Refresh the host's status, because a drain after a failure warning ends without an event.
      this.hostChanged(host, NONE);
      const incident = this.closedBy[host];
      if (incident < 0) continue;
      const count = (counts.get(incident) ?? 0) + 1;
      counts.set(incident, count);
      if (count < most || (count === most && incident < this.displacedBy[cluster])) continue;
      most = count;
      this.displacedBy[cluster] = incident;
    }
    this.isStale[cluster] = 0;
  }

  /** Returns the incident to blame for the overload of `host`, and opens one if there is none. */
  incidentOf(host: number): number {
    const { model, engine, parts, events } = this.context;
    if (this.slowedBy[host] !== NONE) return this.slowedBy[host];
    const { cluster } = model.hosts[host];
    this.noteOverload(cluster);
    if (this.isDisplaced(cluster) && (!this.isWhole(cluster) || this.isCrowded(host)))
      return this.displacedBy[cluster];
    if (this.peakIncident[cluster] === NONE) {
      events.incidentOpened(builtInCauseIndex(model, "peak load"), parts.firstCluster + cluster);
      this.peakIncident[cluster] = engine.queue.incident;
    }
    return this.peakIncident[cluster];
  }

  /** Ends the incident whose cause is "peak load". Called after the last overload in `cluster` has ended. */
  overloadEnded(cluster: number): void {
    this.peakIncident[cluster] = NONE;
  }

  /**
   * Stops attributing overload in `cluster` to past incidents, provided that all its hosts are in service. It
   * is called when responders have found no more instances to move.
   */
  evenedOut(cluster: number): void {
    if (this.isWhole(cluster)) this.displacedBy[cluster] = NONE;
  }
}
