/**
 * Live migration: requests wait first come, first served until both hosts and the cluster may take one more, are set up
 * (all of the policy's overhead is spent before the first byte), copied (pre-copy.ts), and switched over. Whatever goes
 * wrong before the switch leaves the guest running at its source; if the source dies the instance is lost with it.
 * After post-copy it runs at the target but still needs its source: if that or the network fails it is lost.
 * A request needs the management plane when it is made and when it begins; what is under way goes on without.
 */

import { mean, sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { Queues } from "../../../kernel/queues.ts";
import { ShortLists } from "../../../kernel/short-lists.ts";
import type { Times } from "../../../kernel/times.ts";
import { HOST_UP, RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import type { Links } from "../links.ts";
import {
  COMPLETED,
  GUEST_LOST,
  type MigrationOutcome,
  type MigrationReason,
  SOURCE_LOST,
  TARGET_LOST,
} from "./outcomes.ts";
import { type CopyListener, PreCopy } from "./pre-copy.ts";

const IDLE = 0;
const QUEUED = 1;
const SETTING_UP = 2;
const COPYING = 3;
/** The instance runs at its target but part of its memory is still at the source. */
const FETCHING = 4;

export class Migrations implements CopyListener {
  private readonly context: Context;
  private readonly preCopy: PreCopy;
  private readonly setUpTimer: number;
  private readonly overheadStream: Int32Array;
  private readonly meanOverhead: readonly number[];
  /** By cluster: migrations that may touch one host at once, and leave it. */
  private readonly mostPerHost: readonly number[];
  private readonly mostLeaving: readonly number[];

  private readonly stage: Uint8Array;
  private readonly source: Int32Array;
  private readonly target: Int32Array;
  private readonly reason: Uint8Array;
  private readonly incident: Int32Array;
  private readonly started: Times;

  /** Migrations under way that touch a host, and that leave it. */
  private readonly touching: Int32Array;
  private readonly leaving: Int32Array;
  /** Instances that fetch memory from a host. */
  private readonly fetching: ShortLists;
  /** By cluster, how many instances are being migrated or are queued for it. */
  private readonly pending: Int32Array;
  /** By cluster: migrations under way, and those that wait. */
  private readonly active: Int32Array;
  private readonly queued: Queues;

  constructor(context: Context, links: Links) {
    this.context = context;
    const { model, engine } = context;
    const { arrays } = engine;
    const instances = model.instances.length;
    const clusters = model.clusters.length;
    this.preCopy = new PreCopy(context, links, this);
    this.setUpTimer = engine.timers.block(instances, (instance) => this.copy(instance));
    this.overheadStream = Int32Array.from(model.instances, ({ name }) =>
      engine.stream(`${name}|migration overhead`),
    );
    this.meanOverhead = model.clusters.map(({ migration }) => mean(migration.overhead));
    this.mostPerHost = model.clusters.map(({ migration }) =>
      Math.min(migration.perHost, migration.perNetwork),
    );
    this.mostLeaving = model.clusters.map(({ migration }) => migration.outboundPerHost);
    this.stage = arrays.uint8(instances);
    this.source = arrays.int32(instances).fill(NONE);
    this.target = arrays.int32(instances).fill(NONE);
    this.reason = arrays.uint8(instances);
    this.incident = arrays.int32(instances);
    this.started = arrays.times(instances);
    this.touching = arrays.int32(model.hosts.length);
    this.leaving = arrays.int32(model.hosts.length);
    this.fetching = new ShortLists(arrays, model.hosts.length, instances);
    this.active = arrays.int32(clusters);
    this.pending = arrays.int32(clusters);
    this.queued = new Queues(arrays, clusters, instances);
  }

  /**
   * Whether a request to migrate would be taken now: management there, migration possible for the instance, which runs
   * and is not migrating already, both hosts in touch. That the target has room and obeys the rules is Placement's.
   */
  isPossible(instance: number, target: number): boolean {
    const { model, state } = this.context;
    const group = state.groupOf(instance);
    return (
      model.clusters[group.cluster].migration.enabled &&
      group.migratable &&
      state.phase[instance] === RUNNING &&
      this.stage[instance] === IDLE &&
      this.context.state.isManaged(group.cluster) &&
      state.hostOf[instance] !== target &&
      this.isInTouch(state.hostOf[instance]) &&
      state.isOpen(target)
    );
  }

  /** Migrates a running instance, now or when its turn comes; room at the target is taken at once. False: impossible. */
  request(instance: number, target: number, reason: MigrationReason): boolean {
    if (!this.isPossible(instance, target)) return false;
    const { state, engine } = this.context;
    state.reserveTarget(instance, target);
    this.source[instance] = state.hostOf[instance];
    this.target[instance] = target;
    this.reason[instance] = reason;
    this.incident[instance] = engine.queue.incident;
    this.pending[state.clusterOf(instance)]++;
    // Nobody queued could begin before this request, so that it overtakes nobody who could.
    if (this.mayBegin(instance)) this.begin(instance);
    else this.enqueue(instance);
    return true;
  }

  /** Whether an instance is being migrated, or is queued for it. */
  isMigrating(instance: number): boolean {
    return this.stage[instance] !== IDLE;
  }

  /** Why an instance is being migrated, or was the last time. */
  reasonOf(instance: number): MigrationReason {
    return this.reason[instance] as MigrationReason;
  }

  /** Migrations under way from or to a host. */
  activeOn(host: number): number {
    return this.touching[host];
  }

  /** Migrations to a host, under way or queued. */
  headingFor(host: number): number {
    return this.context.state.arriving.count(host);
  }

  /** Migrations in a cluster, under way or queued. */
  pendingIn(cluster: number): number {
    return this.pending[cluster];
  }

  /** Instances that have left a host but still fetch memory from it. */
  fetchingFrom(host: number): number {
    return this.fetching.count(host);
  }

  /** How long a migration would take if nothing else were migrated, s. */
  expectedSeconds(instance: number, target: number): number {
    const { state } = this.context;
    const copying = this.preCopy.expectedSeconds(instance, state.hostOf[instance], target);
    return this.meanOverhead[state.clusterOf(instance)] + copying;
  }

  /** No migration in a cluster is expected to take less, s. */
  leastSeconds(cluster: number): number {
    return this.meanOverhead[cluster] + this.preCopy.leastSeconds(cluster);
  }

  /** The instance stopped running: its migration, if any, is over. */
  instanceLost(instance: number): void {
    const stage = this.stage[instance];
    if (stage === FETCHING) this.stopFetching(instance);
    else if (stage !== IDLE) this.fail(instance, SOURCE_LOST);
  }

  /** A host is down: what was on its way there stays where it is, what fetches memory from it is lost. */
  hostLost(host: number): void {
    this.failAllTo(host, false);
    if (this.fetchingFrom(host) > 0) this.loseAllFetching(host);
  }

  /** A host cannot reach the others: what was on its way from or to it stays where it is, or is lost if it fetches. */
  hostCutOff(host: number): void {
    const { model, state } = this.context;
    const { cluster } = model.hosts[host];
    if (this.pending[cluster] === 0) return;
    this.failAllTo(host, false);
    this.loseAllFetching(host);
    for (const instance of ascending(state.instancesOn(host))) {
      if (this.stage[instance] !== IDLE && state.hostOf[instance] === host) this.fail(instance, TARGET_LOST);
    }
  }

  /** Queued migrations to a host are given up, because it is to be emptied. */
  cancelQueuedTo(host: number): void {
    this.failAllTo(host, true);
  }

  /** Gives up an instance's migration if it has not begun; nobody is told. */
  cancelQueued(instance: number): void {
    if (this.stage[instance] === QUEUED) this.forget(instance);
  }

  /** Management is back: what was queued may begin. */
  managementReturned(cluster: number): void {
    this.beginQueued(cluster);
  }

  private mayBegin(instance: number): boolean {
    const { model, state } = this.context;
    const cluster = state.clusterOf(instance);
    const mostPerHost = this.mostPerHost[cluster];
    const source = this.source[instance];
    return (
      this.active[cluster] < model.clusters[cluster].migration.perCluster &&
      this.touching[source] < mostPerHost &&
      this.touching[this.target[instance]] < mostPerHost &&
      this.leaving[source] < this.mostLeaving[cluster] &&
      this.context.state.isManaged(cluster)
    );
  }

  private begin(instance: number): void {
    const { model, state, engine, events } = this.context;
    const { queue, streams } = engine;
    const cluster = state.clusterOf(instance);
    const { overhead } = model.clusters[cluster].migration;
    this.stage[instance] = SETTING_UP;
    this.started.set(instance, queue.now);
    this.touching[this.source[instance]]++;
    this.touching[this.target[instance]]++;
    this.leaving[this.source[instance]]++;
    this.active[cluster]++;
    const current = queue.incident;
    queue.incident = this.incident[instance];
    events.migrationStarted(instance, this.source[instance], this.target[instance], this.reasonOf(instance));
    queue.schedule(
      this.setUpTimer + instance,
      queue.now + sample(overhead, streams, this.overheadStream[instance]),
    );
    queue.incident = current;
  }

  private copy(instance: number): void {
    this.stage[instance] = COPYING;
    this.preCopy.begin(instance, this.source[instance], this.target[instance]);
  }

  /** A copy completed, or failed by itself. */
  copyEnded(instance: number, outcome: MigrationOutcome, pause: number): void {
    if (outcome !== COMPLETED) this.fail(instance, outcome, pause);
    else if (this.stage[instance] === FETCHING) this.fetched(instance, pause);
    else this.switchOver(instance, pause);
  }

  /** From here on the instance takes room at the target only; the migration counts until its memory is there too. */
  runsAtTarget(instance: number, pause: number): void {
    const { state, events } = this.context;
    const source = this.source[instance];
    this.stage[instance] = FETCHING;
    this.fetching.add(source, instance);
    state.switchToTarget(instance);
    events.instanceMoved(instance, source, pause);
  }

  /** Nothing is needed of the source any more: whoever waited for that may go on. */
  private fetched(instance: number, pause: number): void {
    const { state, events } = this.context;
    const cluster = state.clusterOf(instance);
    this.tellEnd(instance, COMPLETED, pause);
    this.leave(instance);
    this.beginQueued(cluster);
    events.capacityFreed(cluster);
  }

  /** The instance, which was still fetching memory, runs no more. */
  private stopFetching(instance: number): void {
    const pause = this.preCopy.pauseOf(instance);
    this.preCopy.abandon(instance);
    this.tellEnd(instance, GUEST_LOST, pause);
    this.leave(instance);
    this.beginQueued(this.context.state.clusterOf(instance));
  }

  /** Instances that fetch memory from or at a host are lost. */
  private loseAllFetching(host: number): void {
    const { state, events } = this.context;
    for (const instance of ascending([...this.fetching.all(host), ...state.instancesOn(host)])) {
      if (this.stage[instance] !== FETCHING) continue;
      if (this.source[instance] !== host && state.hostOf[instance] !== host) continue;
      this.stopFetching(instance);
      events.guestLost(instance);
    }
  }

  private switchOver(instance: number, pause: number): void {
    const { state, events } = this.context;
    const source = this.source[instance];
    this.tellEnd(instance, COMPLETED, pause);
    this.leave(instance);
    state.switchToTarget(instance);
    this.beginQueued(state.clusterOf(instance));
    events.instanceMoved(instance, source, pause);
  }

  private fail(instance: number, outcome: MigrationOutcome, pause = this.preCopy.pauseOf(instance)): void {
    const { state, events } = this.context;
    if (this.stage[instance] === COPYING) this.preCopy.abandon(instance);
    if (this.stage[instance] !== QUEUED) this.tellEnd(instance, outcome, pause);
    this.forget(instance);
    this.beginQueued(state.clusterOf(instance));
    events.migrationFailed(instance);
  }

  private tellEnd(instance: number, outcome: MigrationOutcome, pause: number): void {
    const { events } = this.context;
    const isCopied = this.stage[instance] >= COPYING;
    events.migrationEnded(
      instance,
      this.source[instance],
      this.target[instance],
      this.reason[instance] as MigrationReason,
      outcome,
      this.started.of(instance),
      pause,
      isCopied ? this.preCopy.roundsOf(instance) : 0,
      isCopied ? this.preCopy.transferredBy(instance) : 0,
    );
  }

  /** The migration is no more, and its room at the target is free. */
  private forget(instance: number): void {
    this.leave(instance);
    this.context.state.releaseTarget(instance);
  }

  /** Takes a migration out of the queue and of all counts. */
  private leave(instance: number): void {
    const { state, engine } = this.context;
    const cluster = state.clusterOf(instance);
    const source = this.source[instance];
    const target = this.target[instance];
    const stage = this.stage[instance];
    if (stage === QUEUED) this.queued.remove(instance);
    else {
      engine.queue.cancel(this.setUpTimer + instance);
      this.touching[source]--;
      this.touching[target]--;
      this.leaving[source]--;
      this.active[cluster]--;
    }
    if (stage === FETCHING) this.fetching.remove(source, instance);
    this.stage[instance] = IDLE;
    this.pending[cluster]--;
  }

  private failAllTo(host: number, queuedOnly: boolean): void {
    const { state } = this.context;
    for (const instance of state.arriving.all(host)) {
      const stage = this.stage[instance];
      if (stage === IDLE || state.targetOf[instance] !== host) continue;
      if (stage === QUEUED || !queuedOnly) this.fail(instance, TARGET_LOST);
    }
  }

  /** Begins what may begin, in the order of the queue; what has become impossible is given up. */
  private beginQueued(cluster: number): void {
    const { state } = this.context;
    let instance = this.queued.first[cluster];
    while (instance !== NONE) {
      const next = this.queued.next[instance];
      if (!this.isInTouch(this.source[instance]) || !state.isOpen(state.targetOf[instance])) {
        // Whoever hears of it may change the queue, and this method is called again for what is left.
        this.fail(instance, TARGET_LOST);
        return;
      }
      if (this.mayBegin(instance)) {
        this.queued.remove(instance);
        this.begin(instance);
      }
      instance = next;
    }
  }

  private enqueue(instance: number): void {
    this.stage[instance] = QUEUED;
    this.queued.add(instance, this.context.state.clusterOf(instance));
  }

  /** Whether memory can be copied from a host: it is up, does what it is told, and reaches the others and its storage. */
  private isInTouch(host: number): boolean {
    const { state } = this.context;
    return (
      state.hostPhase[host] === HOST_UP &&
      state.cutOff[host] === 0 &&
      state.isolated[host] === 0 &&
      state.partitioned[host] === 0 &&
      state.isAgentDead[host] === 0 &&
      state.stalled[host] === 0
    );
  }
}

function ascending(instances: number[]): number[] {
  return instances.sort((a, b) => a - b);
}
