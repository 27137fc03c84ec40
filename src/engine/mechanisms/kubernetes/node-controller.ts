/**
 * The node lifecycle controller of Kubernetes (pkg/controller/nodelifecycle). It marks a node NotReady when
 * its lease is too old, and then taints it, which starts the toleration time of its pods. The rate of taints
 * is limited per zone, and depends on how many of the zone's nodes are NotReady. The constants are the
 * defaults of kube-controller-manager 1.34.
 */
import { BitSet } from "../../../kernel/bit-set.ts";
import { NONE } from "../../../kernel/none.ts";
import { QueueSet } from "../../../kernel/queue-set.ts";
import { HOST_UP } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { ControllerTimers, ControlPlaneTracker } from "./controller-timers.ts";
import type { NodeLabels } from "./node-labels.ts";

/** The interval at which a kubelet renews its lease, in seconds. */
const LEASE_RENEWAL = 10;
/** The interval at which the controller checks leases and zones (--node-monitor-period), in seconds. */
const MONITOR_PERIOD = 5;
/** The time between two taints in a zone (--node-eviction-rate 0.1), in seconds. */
const TAINT_INTERVAL = 10;
/**
 * The time between two taints in a large, unhealthy zone (--secondary-node-eviction-rate 0.01), in seconds.
 */
const SLOW_TAINT_INTERVAL = 100;
/**
 * The size, in nodes, above which a zone counts as large (--large-cluster-size-threshold). No nodes are
 * tainted in an unhealthy zone that is not large.
 */
const LARGE_ZONE = 50;
/** The percentage of NotReady nodes at or above which a zone is unhealthy (--unhealthy-zone-threshold). */
const UNHEALTHY_PERCENT = 55;
/** The minimum number of NotReady nodes in an unhealthy zone. */
const UNHEALTHY_MIN = 3;
/**
 * The probability that a failed node is tainted before that same failure lowers the taint rate of its zone.
 * The taint and the rate change race each other, and the taint came first in two of three recordings.
 */
const TAINT_WINS_RACE = 2 / 3;
/**
 * The `round` argument of `HostTieBreakOrder.tieBreak` that orders nodes for tainting. It differs from the
 * rounds that placement uses, so the two orders are independent.
 */
const TAINT_ROUND = -2;

export class NodeController {
  /** For each node, 1 while its Node object exists. */
  readonly isRegistered: Uint8Array;
  /** For each node, 1 while the controller considers it NotReady. */
  readonly isNotReady: Uint8Array;
  /**
   * For each node, the number of manual cordons, from `kubectl drain` or `kubectl cordon`. Unlike the cordons
   * of planned work, these do not exempt the node's machine from replacement (the skip-remediation
   * annotation).
   */
  readonly manualCordons: Int32Array;
  /** For each node, how many of its `manualCordons` come from `kubectl cordon`, which evicts no pods. */
  readonly bareCordons: Int32Array;
  /** For each node, when it got the NoExecute taint, in seconds, or Infinity if it has none. */
  readonly taintedAt: Float64Array;
  /** For each node, the incident in which it last stopped renewing its lease. */
  readonly incident: Int32Array;
  /** For each node, when it last stopped renewing its lease, in seconds. */
  readonly silentSince: Float64Array;
  private readonly context: MechanismContext;
  private readonly labels: NodeLabels;
  private readonly leaseTimers: ControllerTimers;
  private readonly zoneTimers: ControllerTimers;
  private readonly taintTimers: ControllerTimers;
  /** The registered nodes that do not renew their leases. */
  private readonly silent: BitSet;
  /** For each zone, the NotReady nodes that wait for their taint. */
  private readonly waiting: QueueSet;
  /** For each node that waits for its taint, the start of that wait, in seconds. */
  private readonly markedAt: Float64Array;
  /**
   * For each cluster, the index of its first zone. That zone is reserved for the nodes that have no zone
   * label.
   */
  private readonly firstZone: Int32Array;
  private readonly nodesIn: Int32Array;
  private readonly notReadyIn: Int32Array;
  /** For each zone, the current time between taints, in seconds, or Infinity if taints are suspended. */
  private readonly interval: Float64Array;
  /** For each zone, the earliest time of the next taint, in seconds. */
  private readonly nextTaint: Float64Array;
  /**
   * For each cluster, the phase of the controller's checks, in seconds. They occur at this offset plus
   * multiples of `MONITOR_PERIOD`.
   */
  private readonly offset: Float64Array;
  private readonly leaseStream: Int32Array;
  private readonly controllerStream: Int32Array;

  constructor(context: MechanismContext, planes: ControlPlaneTracker, labels: NodeLabels) {
    this.context = context;
    this.labels = labels;
    const { model, engine } = context;
    const { arrays } = engine;
    const { hosts, clusters } = model;
    const clusterOfZone: number[] = [];
    this.firstZone = new Int32Array(clusters.length + 1);
    clusters.forEach(({ nodes }, cluster) => {
      const zones = nodes === undefined ? 0 : 1 + (nodes.topologies[nodes.zone]?.places ?? 0);
      for (let zone = 0; zone < zones; zone++) clusterOfZone.push(cluster);
      this.firstZone[cluster + 1] = clusterOfZone.length;
    });
    const zones = clusterOfZone.length;
    this.leaseTimers = planes.hostTimers((node) => this.leaseExpired(node));
    this.zoneTimers = planes.timers(
      clusters.length,
      (cluster) => cluster,
      (cluster) => this.checkZones(cluster),
    );
    this.taintTimers = planes.timers(
      zones,
      (zone) => clusterOfZone[zone],
      (zone) => this.taintNext(zone),
    );
    this.isRegistered = arrays.uint8(hosts.length);
    this.bareCordons = arrays.int32(hosts.length);
    this.manualCordons = arrays.int32(hosts.length);
    this.isNotReady = arrays.uint8(hosts.length);
    this.taintedAt = arrays.float64(hosts.length).fill(Infinity);
    this.incident = arrays.int32(hosts.length).fill(NONE);
    this.silentSince = arrays.float64(hosts.length);
    this.silent = new BitSet(hosts.length, (length) => arrays.int32(length));
    this.waiting = new QueueSet(arrays, zones, hosts.length);
    this.markedAt = arrays.float64(hosts.length);
    this.nodesIn = arrays.int32(zones);
    this.notReadyIn = arrays.int32(zones);
    this.interval = arrays.float64(zones).fill(TAINT_INTERVAL);
    this.nextTaint = arrays.float64(zones).fill(engine.start);
    this.offset = arrays.float64(clusters.length).fill(Number.NaN);
    this.leaseStream = Int32Array.from(hosts, ({ name, cluster }) =>
      clusters[cluster].nodes === undefined ? NONE : engine.stream(`${name}|lease`),
    );
    this.controllerStream = Int32Array.from(clusters, ({ name, nodes }) =>
      nodes === undefined ? NONE : engine.stream(`${name}|node controller`),
    );
  }

  /** Registers the nodes that are part of `cluster` at time 0. Their VMs must have been placed. */
  registerAll(cluster: number): void {
    const { model, state } = this.context;
    for (const node of model.clusters[cluster].hosts) if (state.hostPhase[node] === HOST_UP) this.add(node);
  }

  /** Creates the Node object of a node that has booted, unless it has one. */
  register(node: number): void {
    if (this.isRegistered[node] === 1) return;
    this.add(node);
    this.checkZonesSoon(node);
    this.context.events.nodeReady(node);
  }

  /**
   * Deletes the Node object of `node`. Pods that are still bound to the node remain subject to its NoExecute
   * taint, if it has one.
   */
  deregister(node: number): void {
    if (this.isRegistered[node] === 0) return;
    const zone = this.zoneOf(node);
    this.nodesIn[zone]--;
    this.notReadyIn[zone] -= this.isNotReady[node];
    this.isRegistered[node] = 0;
    this.isNotReady[node] = 0;
    this.silent.set(node, false);
    this.waiting.remove(node);
    this.leaseTimers.cancel(node);
    this.checkZonesSoon(node);
    this.context.events.nodeDeleted(node);
  }

  /** Returns whether the kubelet of `node` is running, registered and connected to the cluster. */
  isReporting(node: number): boolean {
    return this.isRegistered[node] === 1 && this.context.state.isConnected(node);
  }

  /** Handles a possible change in whether `node` can renew its lease. */
  connectionChanged(node: number): void {
    const { state, engine, events } = this.context;
    const isSilent = !state.isConnected(node);
    if (this.isRegistered[node] === 0 || isSilent === this.silent.has(node)) return;
    this.silent.set(node, isSilent);
    if (isSilent) {
      this.incident[node] = engine.queue.incident;
      this.silentSince[node] = engine.queue.now;
      this.awaitExpiry(
        node,
        engine.queue.now - LEASE_RENEWAL * engine.streams.uniform(this.leaseStream[node]),
      );
      return;
    }
    this.leaseTimers.cancel(node);
    if (this.isNotReady[node] === 0) return;
    this.isNotReady[node] = 0;
    this.notReadyIn[this.zoneOf(node)]--;
    this.waiting.remove(node);
    this.taintedAt[node] = Infinity;
    this.checkZonesSoon(node);
    events.nodeReady(node);
  }

  /**
   * Handles a controller that has just become the leader. It knows nothing of its predecessor's timers, so
   * every grace period and toleration time starts again.
   */
  restart(cluster: number): void {
    const { model, engine } = this.context;
    for (const node of this.silent.among(model.clusters[cluster].hosts)) {
      if (this.isNotReady[node] === 0) this.awaitExpiry(node, engine.queue.now);
      else this.untaint(node);
    }
    this.zoneTimers.schedule(cluster, engine.queue.now);
  }

  private add(node: number): void {
    this.labels.register(node);
    this.isRegistered[node] = 1;
    this.taintedAt[node] = Infinity;
    this.nodesIn[this.zoneOf(node)]++;
  }

  private zoneOf(node: number): number {
    return this.firstZone[this.context.model.hosts[node].cluster] + 1 + this.labels.zoneOf(node);
  }

  /** Returns the time of the controller's first check of `cluster` at or after `time`, in seconds. */
  private checkAfter(cluster: number, time: number): number {
    if (Number.isNaN(this.offset[cluster]))
      this.offset[cluster] =
        MONITOR_PERIOD * this.context.engine.streams.uniform(this.controllerStream[cluster]);
    const offset = this.offset[cluster];
    return offset + MONITOR_PERIOD * Math.ceil((time - offset) / MONITOR_PERIOD);
  }

  /**
   * Schedules the expiry of the lease of `node`, which was last renewed at `renewedAt`. The grace period
   * counts from the controller's first check at or after that time.
   */
  private awaitExpiry(node: number, renewedAt: number): void {
    const { model, engine } = this.context;
    const { cluster } = model.hosts[node];
    const grace = model.clusters[cluster].nodes?.gracePeriod ?? 0;
    const expiry = this.checkAfter(cluster, renewedAt) + grace;
    this.leaseTimers.schedule(node, Math.max(engine.queue.now, expiry), this.incident[node]);
  }

  private leaseExpired(node: number): void {
    const { model, engine, events } = this.context;
    const zone = this.zoneOf(node);
    this.isNotReady[node] = 1;
    this.notReadyIn[zone]++;
    this.markedAt[node] = engine.queue.now;
    this.waiting.add(node, zone);
    this.zoneTimers.schedule(model.hosts[node].cluster, engine.queue.now);
    events.nodeNotReady(node);
    if (this.interval[zone] === Infinity) events.evictionsLimited(node);
  }

  private checkZonesSoon(node: number): void {
    const { model, engine } = this.context;
    const { cluster } = model.hosts[node];
    if (!this.zoneTimers.isPending(cluster))
      this.zoneTimers.schedule(
        cluster,
        Math.max(engine.queue.now, this.checkAfter(cluster, engine.queue.now)),
      );
  }

  /**
   * Sets the taint rate of each zone of `cluster`. If no node of the cluster is ready, all its taints are
   * removed.
   */
  private checkZones(cluster: number): void {
    const { model, engine } = this.context;
    const [first, end] = [this.firstZone[cluster], this.firstZone[cluster + 1]];
    let ready = 0;
    for (let zone = first; zone < end; zone++) ready += this.nodesIn[zone] - this.notReadyIn[zone];
    if (ready === 0) for (const node of this.silent.among(model.clusters[cluster].hosts)) this.untaint(node);
    for (let zone = first; zone < end; zone++) {
      const interval = ready === 0 ? Infinity : this.intervalOf(zone);
      const isRace = ready > 0 && interval > this.interval[zone] && this.nextTaint[zone] <= engine.queue.now;
      if (isRace && engine.streams.uniform(this.controllerStream[cluster]) < TAINT_WINS_RACE)
        this.taintNext(zone);
      this.setInterval(zone, interval);
      this.awaitTaint(zone);
    }
  }

  private intervalOf(zone: number): number {
    const [nodes, notReady] = [this.nodesIn[zone], this.notReadyIn[zone]];
    if (notReady === nodes || notReady < UNHEALTHY_MIN || 100 * notReady < UNHEALTHY_PERCENT * nodes)
      return TAINT_INTERVAL;
    return nodes > LARGE_ZONE ? SLOW_TAINT_INTERVAL : Infinity;
  }

  /**
   * Sets the time between taints in `zone`, in seconds. If the wait for the zone's next taint has not ended
   * yet, the wait starts over with the new interval.
   */
  private setInterval(zone: number, interval: number): void {
    const { engine, events } = this.context;
    if (interval === this.interval[zone]) return;
    this.interval[zone] = interval;
    if (interval === Infinity || this.nextTaint[zone] > engine.queue.now)
      this.nextTaint[zone] = engine.queue.now + interval;
    if (interval === TAINT_INTERVAL) return;
    for (let node = this.waiting.first[zone]; node !== NONE; node = this.waiting.next[node]) {
      engine.queue.incident = this.incident[node];
      events.evictionsLimited(node);
    }
  }

  private awaitTaint(zone: number): void {
    const { now } = this.context.engine.queue;
    if (this.waiting.first[zone] !== NONE)
      this.taintTimers.schedule(zone, Math.max(now, this.nextTaint[zone]));
  }

  private taintNext(zone: number): void {
    const { engine, events } = this.context;
    const node = this.firstWaiting(zone);
    if (node === NONE) return;
    this.waiting.remove(node);
    this.taintedAt[node] = engine.queue.now;
    this.nextTaint[zone] = engine.queue.now + this.interval[zone];
    engine.queue.incident = this.incident[node];
    events.nodeTainted(node);
    this.awaitTaint(zone);
  }

  /**
   * Returns the node of `zone` that has waited longest for its taint. Ties between nodes that became NotReady
   * in the same check are broken by their random rank.
   */
  private firstWaiting(zone: number): number {
    const { first, next } = this.waiting;
    const { ranks } = this.context.state;
    let best = first[zone];
    for (let node = best; node !== NONE && this.markedAt[node] === this.markedAt[best]; node = next[node])
      if (ranks.tieBreak(node, TAINT_ROUND) > ranks.tieBreak(best, TAINT_ROUND)) best = node;
    return best;
  }

  /** If `node` is tainted, removes the taint and queues the node for a new one. */
  private untaint(node: number): void {
    if (this.taintedAt[node] === Infinity) return;
    this.taintedAt[node] = Infinity;
    this.markedAt[node] = this.context.engine.queue.now;
    this.waiting.add(node, this.zoneOf(node));
    this.context.events.nodeUntainted(node);
  }
}
