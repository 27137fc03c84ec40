/**
 * Failure detection: decides when a failed or disconnected host is declared dead, and fences that host. An
 * unresponsive host may still be running. Some platforms fence it by a reset before they restart its
 * instances elsewhere, and others evict it after a toleration period (host-eviction.ts). No host is declared
 * dead while too few hosts are healthy, because the fault then probably lies elsewhere. If fencing is done by
 * an add-on that can fail, remediation.ts takes over once the detection timeout has expired. On KubeVirt,
 * once a host is NotReady, the rest of its eviction timeout runs only while the host has a taint from the
 * node controller (kubernetes/node-controller.ts). The hosts are monitored by one of two kinds of observer:
 * - A primary host (vSphere HA) declares another host dead when the detection timers expire. If the primary
 *   itself fails, the others elect a successor, and nothing is detected meanwhile. A host that loses its
 *   management network declares itself isolated (isolation.ts).
 * - A management plane (Kubernetes, or a cluster manager with a host quorum) runs the timers only while it is
 *   up, and restarts the timers when it returns.
 */

import { BitSet } from "../../../kernel/bit-set.ts";
import { type Distribution, sample } from "../../../kernel/distributions.ts";
import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Cluster } from "../../../model/clusters.ts";
import { HOST_UP } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { MinHealthyHostsCheck } from "./host-health.ts";
import type { HostRemediation } from "./remediation.ts";
import { hasUnarmedWatchdog } from "./self-fencing.ts";
import { SharedRecoveryDelays } from "./shared-delays.ts";

/**
 * The round number passed to `HostTieBreakOrder.tieBreak` for elections. A separate round makes the election
 * order independent of the placement order.
 */
const ELECTION_ROUND = -1;

export class HostFailureDetection implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly health: MinHealthyHostsCheck;
  private readonly remediation: HostRemediation;
  private readonly sharedDelays: SharedRecoveryDelays;
  private readonly fenceTimer: number;
  private readonly verdictTimer: number;
  private readonly watchTimer: number;
  private readonly graceTimer: number;
  private readonly streams: Int32Array;
  private readonly managementStreams: Int32Array;
  /**
   * For each cluster, the primary host, which monitors the other hosts for failures, or `NONE` if there is
   * none.
   */
  private readonly primary: Int32Array;
  /**
   * For each cluster, the time in seconds at which failure detection resumes after an interruption, such as
   * the loss of the primary host. It is Infinity if that time is not yet known.
   */
  private readonly monitoredFrom: Float64Array;
  /** The hosts that have stopped responding and have not yet been declared dead. */
  private readonly suspected: BitSet;
  /**
   * For each host, 1 if it has lost its instances but has not yet been declared dead. The flag stays set even
   * if the host comes back up meanwhile.
   */
  private readonly hasLostInstances: Uint8Array;
  /**
   * For each unresponsive host, the total delay until its instances can be restarted, in seconds: the sum of
   * the detection, fencing and restart preparation times.
   */
  private readonly totalDelay: Float64Array;
  /**
   * For each unresponsive host, the time from fencing the host until its instances can be restarted, in
   * seconds. It is included in `totalDelay`.
   */
  private readonly afterFencing: Float64Array;
  /** For each unresponsive host, the time at which its detection timers expire, in seconds. */
  private readonly due: Float64Array;
  private readonly incident: Int32Array;
  /**
   * For each NotReady host, the delay from the moment it is tainted until its instances are evicted, in
   * seconds. It is NaN for other hosts.
   */
  private readonly afterTaint: Float64Array;
  /** The undo log of the times and incidents that are indexed by host. */
  private readonly journal: UndoJournal;

  constructor(context: MechanismContext, health: MinHealthyHostsCheck, remediation: HostRemediation) {
    this.context = context;
    this.health = health;
    this.remediation = remediation;
    this.sharedDelays = new SharedRecoveryDelays(context);
    const { model, engine } = context;
    const hosts = model.hosts.length;
    const clusters = model.clusters.length;
    this.fenceTimer = engine.timers.block(hosts, (host) => this.fence(host));
    this.verdictTimer = engine.timers.block(hosts, (host) => this.timeOut(host));
    this.watchTimer = engine.timers.block(clusters, (cluster) => this.resumeWatching(cluster));
    this.graceTimer = engine.timers.block(clusters, (cluster) => this.stopWatching(cluster));
    this.streams = Int32Array.from(model.hosts, ({ name }) => engine.stream(`${name}|detection`));
    this.managementStreams = Int32Array.from(model.clusters, ({ name }) =>
      engine.stream(`${name}|management back`),
    );
    this.primary = engine.arrays.int32(clusters);
    this.monitoredFrom = engine.arrays.float64(clusters).fill(engine.start);
    this.suspected = new BitSet(hosts, (length) => engine.arrays.int32(length));
    this.hasLostInstances = engine.arrays.uint8(hosts);
    this.journal = engine.arrays.journal(hosts);
    this.totalDelay = this.journal.float64();
    this.afterFencing = this.journal.float64();
    this.due = this.journal.float64().fill(engine.start);
    this.incident = this.journal.int32();
    this.afterTaint = this.journal.float64().fill(Number.NaN);
    model.clusters.forEach(({ hosts: members, recovery }, cluster) => {
      this.primary[cluster] = recovery.detection === "primary" ? members[members.length - 1] : NONE;
    });
  }

  /**
   * Starts the monitoring of hosts for failures at time 0. A cluster is monitored either by the management
   * plane or by one elected host (the primary). If that monitor is up, it starts immediately, without the
   * delay that follows an election or an outage.
   */
  begin(): void {
    const { model, engine } = this.context;
    model.clusters.forEach(({ recovery }, cluster) => {
      if (recovery.detection === "none") return;
      const isByPrimary = recovery.detection === "primary";
      // Choose a running host to monitor the others (the primary host). The constructor picked the cluster's
      // last host without checking that it is up. That host may still be off at time 0 if it is itself a VM
      // in another cluster.
      if (isByPrimary) this.primary[cluster] = this.successor(cluster);
      const isWatched = isByPrimary ? this.primary[cluster] !== NONE : this.context.state.isManaged(cluster);
      this.monitoredFrom[cluster] = isWatched ? -Infinity : Number.POSITIVE_INFINITY;
      engine.queue.cancel(this.watchTimer + cluster);
      engine.queue.cancel(this.graceTimer + cluster);
    });
  }

  /**
   * Returns whether the hosts of `cluster` are being monitored for failures now, which automatic restarts
   * require. It is false while the monitor (an elected host or the management plane) is down or still getting
   * ready after an outage. It is always true for a cluster configured without a monitor.
   */
  isWatching(cluster: number): boolean {
    const { model, engine } = this.context;
    return (
      model.clusters[cluster].recovery.detection === "none" || engine.queue.now >= this.monitoredFrom[cluster]
    );
  }

  /** Returns whether a detection timer or a remediation is in progress that may declare `host` dead. */
  isDeciding(host: number): boolean {
    if (this.isRemediated(host) && this.remediation.isDeciding(host)) return true;
    return this.context.engine.queue.isPending(this.verdictTimer + host);
  }

  /** Returns the primary host of `cluster`, or -1 if it has none. */
  primaryOf(cluster: number): number {
    return this.primary[cluster];
  }

  /** Returns the time from which the hosts of `cluster` are monitored again, in seconds. */
  blindUntil(cluster: number): number {
    return this.monitoredFrom[cluster];
  }

  hostLost(host: number): void {
    const { cluster } = this.context.model.hosts[host];
    this.hasLostInstances[host] = 1;
    this.hostSilent(host);
    if (host === this.primary[cluster]) this.electPrimary(cluster, host);
  }

  hostReturned(host: number): void {
    const { model, state } = this.context;
    const { cluster } = model.hosts[host];
    const { detection } = model.clusters[cluster].recovery;
    if (detection === "primary" && this.primary[cluster] === NONE) this.electPrimary(cluster, host);
    if (!state.isConnected(host)) return;
    if (detection === "management" || this.isRemediated(host)) this.cancelDetection(host);
    this.reconsider(cluster);
  }

  /**
   * Handles `host` leaving for maintenance. If it is the cluster's primary host, which monitors the others
   * for failures, another host takes over that role without delay.
   */
  hostTakenOut(host: number): void {
    const { cluster } = this.context.model.hosts[host];
    if (host !== this.primary[cluster]) return;
    const successor = this.successor(cluster);
    if (successor === NONE) this.electPrimary(cluster, host);
    else this.primary[cluster] = successor;
  }

  /** Handles a running host that has lost its management network, either alone or in a partition. */
  hostCutOff(host: number): void {
    const { model } = this.context;
    const { cluster } = model.hosts[host];
    if (host === this.primary[cluster]) this.electPrimary(cluster, host);
    if (model.clusters[cluster].recovery.whenSilent !== "leave") this.hostSilent(host);
  }

  /**
   * Handles the end of a fault that disconnected `host`. If the host is connected again and all its instances
   * kept running, the timers that would declare it dead are canceled. If `whenSilent` is "leave", a
   * disconnection starts no such timers, so nothing is canceled.
   */
  hostReconnected(host: number): void {
    const { whenSilent } = this.clusterOf(host).recovery;
    const ranOn = this.hasLostInstances[host] === 0;
    if (whenSilent !== "leave" && ranOn && this.context.state.isConnected(host)) this.cancelDetection(host);
    this.hostReturned(host);
  }

  managementLost(cluster: number): void {
    const { model, engine } = this.context;
    const { detection, managementGrace } = model.clusters[cluster].recovery;
    if (detection !== "management") return;
    if (managementGrace === 0) this.stopWatching(cluster);
    else engine.queue.schedule(this.graceTimer + cluster, engine.queue.now + managementGrace);
  }

  managementReturned(cluster: number): void {
    const { model, engine } = this.context;
    const { detection, managementBackAfter, remediation } = model.clusters[cluster].recovery;
    if (remediation !== "none") this.remediation.reconsider(cluster);
    if (detection !== "management") return;
    const { queue, streams } = engine;
    if (queue.isPending(this.graceTimer + cluster)) {
      queue.cancel(this.graceTimer + cluster);
      return;
    }
    this.monitoredFrom[cluster] =
      queue.now + sample(managementBackAfter, streams, this.managementStreams[cluster]);
    queue.schedule(this.watchTimer + cluster, this.monitoredFrom[cluster]);
    this.restartTimers(cluster);
  }

  /**
   * Suspends the countdown to the eviction of the pods on `host`, which has become NotReady. The countdown
   * resumes when the node controller taints the host.
   */
  nodeNotReady(host: number): void {
    const { state, engine } = this.context;
    const isEvicted = this.clusterOf(host).recovery.by === "automatic" || state.hostPhase[host] === HOST_UP;
    if (!isEvicted || !engine.queue.isPending(this.verdictTimer + host)) return;
    this.journal.changing(host);
    this.afterTaint[host] = Math.max(0, this.due[host] - engine.queue.now);
    this.taintChanged(host, false);
  }

  /**
   * Starts the toleration period of a NotReady host when the host is tainted, and cancels it when the taint
   * is removed.
   */
  taintChanged(host: number, isTainted: boolean): void {
    if (!this.dependsOnTaint(host)) return;
    this.journal.changing(host);
    this.due[host] = isTainted ? this.context.engine.queue.now + this.afterTaint[host] : Infinity;
    this.scheduleVerdict(host);
  }

  /**
   * Leaves the instances of `host` to responders, because the node controller is limiting evictions and does
   * not taint the host.
   */
  evictionsLimited(host: number): void {
    if (this.dependsOnTaint(host)) this.context.events.hostLeftToResponders(host);
  }

  private dependsOnTaint(host: number): boolean {
    return this.suspected.has(host) && !Number.isNaN(this.afterTaint[host]);
  }

  /**
   * Schedules the restart of the instances that an isolated host has powered off. The restart begins after
   * the platform's preparation time.
   */
  awaitPreparation(host: number): void {
    const { recovery } = this.clusterOf(host);
    this.hasLostInstances[host] = 1;
    this.suspect(host, 0, this.drawDelay(host, recovery.preparation));
  }

  /**
   * Starts the detection timers for a host that has failed or been disconnected, unless neither the platform
   * nor operators would react to the failure.
   */
  private hostSilent(host: number): void {
    const { recovery, kubernetes } = this.clusterOf(host);
    if (kubernetes !== undefined) return;
    const isTolerated = recovery.whenSilent === "evict" && this.context.state.hostPhase[host] === HOST_UP;
    const isForNobody = recovery.by === "nobody" && !isTolerated;
    // If operators restart the instances, the timers below model how long they take to notice the failure.
    // The timers therefore run even in a cluster without automatic detection.
    if (isForNobody || (recovery.detection === "none" && recovery.by !== "operator")) return;
    if (this.suspected.has(host) && recovery.whenSilent === "fence") return;
    if (recovery.by === "automatic" && this.dependsOnTaint(host)) {
      if (this.due[host] === Infinity) this.context.events.hostLeftToResponders(host);
      return;
    }
    const isRemediated = this.isRemediated(host);
    if (isRemediated && this.remediation.isOpen(host)) {
      if (this.remediation.isWithheld(host)) this.context.events.hostLeftToResponders(host);
      return;
    }
    const verdict = this.drawDelay(host, recovery.deadAfter) + (isTolerated ? recovery.tolerates : 0);
    if (isRemediated) {
      this.suspect(host, this.sharedDelays.of(host, verdict), 0);
      return;
    }
    const fencing = this.drawDelay(host, recovery.fencing);
    this.suspect(host, verdict + fencing, this.drawDelay(host, recovery.preparation));
  }

  /** Cancels the pending detection of a host that has responded again before being declared dead. */
  private cancelDetection(host: number): void {
    const { queue } = this.context.engine;
    this.suspected.set(host, false);
    this.hasLostInstances[host] = 0;
    queue.cancel(this.fenceTimer + host);
    queue.cancel(this.verdictTimer + host);
    if (this.isRemediated(host)) this.remediation.cancel(host);
  }

  /**
   * Elects a new primary (the host that monitors the others) for `cluster` after the host `lost` has become
   * unavailable. No host is declared dead until the new primary has taken over.
   */
  private electPrimary(cluster: number, lost: number): void {
    const { model, engine, events } = this.context;
    const { hosts, recovery } = model.clusters[cluster];
    const successor = this.successor(cluster);
    this.primary[cluster] = successor;
    this.monitoredFrom[cluster] =
      successor === NONE
        ? Number.POSITIVE_INFINITY
        : engine.queue.now + this.drawDelay(lost, recovery.primaryLostAfter);
    engine.queue.schedule(this.watchTimer + cluster, this.monitoredFrom[cluster]);
    for (const host of this.suspected.among(hosts)) this.scheduleVerdict(host);
    events.primaryElected(cluster);
  }

  /**
   * Returns the host that wins an election in `cluster`, or -1 if no host is up and connected. Hosts have a
   * random order of precedence in each replication. If ties are broken by scenario order instead of at
   * random, the last connected host wins.
   */
  private successor(cluster: number): number {
    const { model, state } = this.context;
    let winner = NONE;
    let highest = 0;
    for (const host of model.clusters[cluster].hosts) {
      if (!state.isConnected(host)) continue;
      const precedence = state.ranks.tieBreak(host, ELECTION_ROUND);
      if (precedence < highest) continue;
      winner = host;
      highest = precedence;
    }
    return winner;
  }

  /**
   * Schedules the restart of the instances of `host`, which appears to have failed. `untilOff` is the time
   * until the host is known to be off. `preparation` is the further time that the platform needs before its
   * first restart. Both are in seconds.
   */
  private suspect(host: number, untilOff: number, preparation: number): void {
    const { queue } = this.context.engine;
    const { cluster } = this.context.model.hosts[host];
    const { recovery } = this.clusterOf(host);
    this.suspected.set(host, true);
    this.journal.changing(host);
    this.afterTaint[host] = Number.NaN;
    this.totalDelay[host] = untilOff + preparation;
    this.afterFencing[host] = preparation;
    const start = recovery.detection === "management" ? this.clockStart(cluster) : queue.now;
    this.due[host] = start + this.totalDelay[host];
    this.incident[host] = queue.incident;
    this.scheduleVerdict(host);
  }

  /**
   * Suspends the detection of failed hosts in `cluster`, because its management plane has been down for
   * longer than the grace period. The detection timeouts start again from zero when the management plane
   * returns.
   */
  private stopWatching(cluster: number): void {
    this.monitoredFrom[cluster] = Number.POSITIVE_INFINITY;
    this.restartTimers(cluster);
  }

  private resumeWatching(cluster: number): void {
    const { events } = this.context;
    if (this.isWatching(cluster)) events.controllersRestarted(cluster);
    events.capacityFreed(cluster);
  }

  /**
   * Restarts the detection timers of all unresponsive hosts of `cluster`, from the time at which monitoring
   * resumes.
   */
  private restartTimers(cluster: number): void {
    if (this.context.model.clusters[cluster].recovery.remediation === "notification") return;
    for (const host of this.suspected.among(this.context.model.clusters[cluster].hosts)) {
      this.journal.changing(host);
      this.due[host] = this.dependsOnTaint(host)
        ? Infinity
        : this.clockStart(cluster) + this.totalDelay[host];
      this.scheduleVerdict(host);
    }
  }

  private clockStart(cluster: number): number {
    return Math.max(this.context.engine.queue.now, this.noticesFrom(cluster));
  }

  private scheduleVerdict(host: number): void {
    const { model, engine, state } = this.context;
    const current = engine.queue.incident;
    const blindUntil = this.noticesFrom(model.hosts[host].cluster);
    engine.queue.incident = this.incident[host];
    engine.queue.schedule(this.verdictTimer + host, Math.max(this.due[host], blindUntil));
    const isFenced = this.clusterOf(host).recovery.whenSilent === "fence" && !this.isRemediated(host);
    if (state.hostPhase[host] === HOST_UP && isFenced) {
      const fencing = Math.max(this.due[host] - this.afterFencing[host], blindUntil, engine.queue.now);
      engine.queue.schedule(this.fenceTimer + host, fencing);
    }
    engine.queue.incident = current;
  }

  /**
   * Fences an unresponsive host that is still running, so that the host is off before its instances start
   * elsewhere.
   */
  private fence(host: number): void {
    const { state, events } = this.context;
    const isSilent = state.hostPhase[host] === HOST_UP && !state.isConnected(host);
    if (!isSilent || hasUnarmedWatchdog(this.context, host)) return;
    if (this.health.areEnoughHealthy(host)) events.hostFenced(host);
  }

  private timeOut(host: number): void {
    if (!this.isRemediated(host)) {
      this.declareDead(host);
      return;
    }
    this.suspected.set(host, false);
    this.remediation.begin(host);
  }

  private declareDead(host: number): void {
    if (!this.health.areEnoughHealthy(host)) {
      this.context.events.verdictWithheld(host, "health");
      return;
    }
    const { state, events } = this.context;
    const { whenSilent } = this.clusterOf(host).recovery;
    if (whenSilent === "fence") this.fence(host);
    this.suspected.set(host, false);
    this.hasLostInstances[host] = 0;
    if (whenSilent === "evict" && state.hostPhase[host] === HOST_UP) events.hostEvicted(host);
    else events.hostDeclaredDead(host);
  }

  /**
   * Re-checks the unresponsive hosts of `cluster` whose timeout has expired, but which were not declared dead
   * because too few of the cluster's hosts were healthy.
   */
  private reconsider(cluster: number): void {
    const { model, engine } = this.context;
    const { minHealthy, remediation } = model.clusters[cluster].recovery;
    if (remediation !== "none") this.remediation.reconsider(cluster);
    if (remediation !== "none" || minHealthy === 0) return;
    for (const host of this.suspected.among(model.clusters[cluster].hosts)) {
      if (this.due[host] > engine.queue.now) continue;
      this.journal.changing(host);
      this.due[host] = engine.queue.now;
      this.scheduleVerdict(host);
    }
  }

  /**
   * Returns the time from which failures in `cluster` can be noticed, in seconds. It is 0 for a host monitor
   * such as Masakari's, which keeps running while the management plane is down.
   */
  private noticesFrom(cluster: number): number {
    const { remediation } = this.context.model.clusters[cluster].recovery;
    return remediation === "notification" ? -Infinity : this.monitoredFrom[cluster];
  }

  private isRemediated(host: number): boolean {
    return this.clusterOf(host).recovery.remediation !== "none";
  }

  private clusterOf(host: number): Cluster {
    const { model } = this.context;
    return model.clusters[model.hosts[host].cluster];
  }

  private drawDelay(host: number, distribution: Distribution): number {
    return sample(distribution, this.context.engine.streams, this.streams[host]);
  }
}
