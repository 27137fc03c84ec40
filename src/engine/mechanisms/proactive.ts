/**
 * Proactive HA, as in vSphere: a host that warns of a failure is drained or avoided until it has failed and
 * returned. The reaction starts after a delay, once the management plane is up. There are three modes:
 * - Maintenance: nothing new is placed on the host, and every instance that can migrate does so.
 * - Quarantine: an instance leaves only if another host can take it under all its rules, and the host accepts
 *   only restarts that fit nowhere else. vSphere avoids the host as long as neither performance nor rules
 *   suffer; performance is taken here to mean that reservations fit.
 * - Mixed: maintenance for severe warnings, and quarantine for moderate ones.
 *
 * Instances that could not leave are retried whenever their cluster changes, such as when capacity becomes
 * free. The retry runs from a zero-delay timer, after that change has been fully handled.
 */

import { sample } from "../../kernel/distributions.ts";
import { NONE } from "../../kernel/none.ts";
import { SortedListSet } from "../../kernel/short-lists.ts";
import { builtInCauseIndex } from "../../model/parts.ts";
import { INSTANCE_RUNNING } from "../state/phases.ts";
import type { Mechanism, MechanismContext } from "./context.ts";
import type { Migrations } from "./migration/migration.ts";
import { FAILURE_WARNING_MIGRATION } from "./migration/outcomes.ts";
import { DEFAULT_PLACEMENT_OPTIONS } from "./placement/options.ts";
import type { HostSelector } from "./placement/placement.ts";

/**
 * The possible reactions when a host warns that it is about to fail: do nothing, quarantine the host (avoid
 * it where possible), or drain it.
 */
const NO_REACTION = 0;
const QUARANTINED = 1;
const DRAINING = 2;

export class ProactiveHa implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly migrations: Migrations;
  private readonly placement: HostSelector;
  private readonly cause: number;
  private readonly delayTimer: number;
  private readonly evacuateTimer: number;
  private readonly retryTimer: number;
  private readonly delayStream: Int32Array;
  /**
   * For each host, the reaction that its failure warnings call for: none, quarantine or draining. It is
   * carried out only once the management plane is up.
   */
  private readonly wanted: Uint8Array;
  /** For each host, the reaction to its failure warning that is in effect: none, quarantine or draining. */
  private readonly stage: Uint8Array;
  /** For each host, 1 if any of its outstanding warnings is severe. */
  private readonly isSevere: Uint8Array;
  /** For each host, the incident that its current quarantine or drain belongs to. */
  private readonly incident: Int32Array;
  /**
   * For each cluster, the hosts whose failure warning proactive HA is handling. Each is quarantined, drained,
   * or waiting for one of these actions to begin.
   */
  private readonly busy: SortedListSet;

  // The instance that is being placed. It is a field so that `keepsSoftRules` needs no closure per call.
  private instance = NONE;
  private readonly anyHost = () => true;
  private readonly keepsSoftRules = (host: number) =>
    this.placement.obeysRules(this.instance, host, "should");

  constructor(context: MechanismContext, migrations: Migrations, placement: HostSelector) {
    this.context = context;
    this.migrations = migrations;
    this.placement = placement;
    const { model, engine } = context;
    const { timers, arrays } = engine;
    const count = model.hosts.length;
    this.cause = builtInCauseIndex(model, "warning");
    this.delayTimer = timers.block(count, (host) => this.chooseReaction(host));
    this.evacuateTimer = timers.block(count, (host) => this.evacuate(host));
    this.retryTimer = timers.block(count, (host) => this.evacuate(host));
    this.delayStream = Int32Array.from(model.hosts, ({ name }) => engine.stream(`${name}|proactive`));
    this.wanted = arrays.uint8(count);
    this.stage = arrays.uint8(count);
    this.isSevere = arrays.uint8(count);
    this.incident = arrays.int32(count);
    this.busy = new SortedListSet(arrays, model.clusters.length, count);
  }

  /** Schedules the reaction to a warning that `host` is going to fail. */
  hostDegraded(host: number, isSevere: boolean): void {
    const { model, state, engine } = this.context;
    const { mode, delay } = model.clusters[model.hosts[host].cluster].proactive;
    if (mode === "off" || state.isBare[host] === 1) return;
    if (isSevere) this.isSevere[host] = 1;
    const { queue, streams } = engine;
    const time = queue.now + sample(delay, streams, this.delayStream[host]);
    // If a host gives two overlapping warnings that it is about to fail, the quarantine or drain that is
    // already scheduled covers both.
    if (!queue.isPending(this.delayTimer + host)) queue.schedule(this.delayTimer + host, time);
  }

  /**
   * Ends the quarantine or drain that a failure warning caused, now that `host` is back in service. Does
   * nothing if another failure of the host has been predicted and has not happened yet.
   */
  hostReturned(host: number): void {
    const { model, state, engine } = this.context;
    if (state.announced[host] > 0) return;
    engine.queue.cancel(this.delayTimer + host);
    engine.queue.cancel(this.retryTimer + host);
    this.isSevere[host] = 0;
    if (this.wanted[host] !== NO_REACTION) this.busy.remove(model.hosts[host].cluster, host);
    this.wanted[host] = NO_REACTION;
    this.enter(host, NO_REACTION);
  }

  /** Schedules a retry if `instance` failed to migrate off a host that is predicted to fail. */
  migrationFailed(instance: number): void {
    const { model, state, engine } = this.context;
    const host = state.hostOf[instance];
    if (this.stage[host] === NO_REACTION || engine.queue.isPending(this.retryTimer + host)) return;
    const { retryAfter } = model.clusters[model.hosts[host].cluster].maintenance;
    engine.queue.schedule(this.retryTimer + host, engine.queue.now + retryAfter);
  }

  /**
   * Schedules another attempt to evacuate the hosts of `cluster` that have warned of a coming failure. It is
   * called after a change in the cluster's capacity, hosts, management plane or migrations.
   */
  capacityFreed(cluster: number): void {
    const { queue } = this.context.engine;
    for (let host = this.busy.first(cluster); host !== NONE; host = this.busy.next(host)) {
      const timer = this.evacuateTimer + host;
      if (!queue.isPending(timer)) queue.schedule(timer, queue.now);
    }
  }

  /** Chooses between draining and quarantining `host` once the reaction delay has passed. */
  private chooseReaction(host: number): void {
    const { model } = this.context;
    const { cluster } = model.hosts[host];
    const { mode } = model.clusters[cluster].proactive;
    const isDrained = mode === "maintenance" || (mode === "mixed" && this.isSevere[host] === 1);
    if (this.wanted[host] === NO_REACTION) this.busy.add(cluster, host);
    this.wanted[host] = isDrained ? DRAINING : QUARANTINED;
    this.evacuate(host);
  }

  /**
   * Responds to a warning that `host` is about to fail. It quarantines or starts draining the host, as the
   * policy demands, unless the host has already failed. It then requests migrations for all instances that
   * can leave. Does nothing while the management plane is down.
   */
  private evacuate(host: number): void {
    const { model, state, engine } = this.context;
    if (!this.context.state.isManaged(model.hosts[host].cluster)) return;
    if (this.stage[host] !== this.wanted[host] && state.announced[host] > 0) this.react(host);
    if (this.stage[host] === NO_REACTION) return;
    engine.queue.incident = this.incident[host];
    const admits = this.stage[host] === DRAINING ? this.anyHost : this.keepsSoftRules;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance]) {
      if (state.phase[instance] !== INSTANCE_RUNNING || this.migrations.isMigrating(instance)) continue;
      this.instance = instance;
      const target = this.placement.choose(instance, DEFAULT_PLACEMENT_OPTIONS, admits);
      if (target >= 0) this.migrations.request(instance, target, FAILURE_WARNING_MIGRATION);
    }
  }

  private react(host: number): void {
    this.context.events.incidentOpened(this.cause, host);
    this.incident[host] = this.context.engine.queue.incident;
    this.enter(host, this.wanted[host]);
  }

  private enter(host: number, stage: number): void {
    const { state } = this.context;
    this.leave(host, this.stage[host]);
    this.stage[host] = stage;
    if (stage === DRAINING) state.beginDraining(host);
    if (stage === QUARANTINED) {
      state.setQuarantined(host, true);
    }
  }

  /** Lifts the quarantine or drain of `host`. `stage` says which of the two was in effect. */
  private leave(host: number, stage: number): void {
    const { state } = this.context;
    if (stage === DRAINING) state.endDraining(host);
    if (stage === QUARANTINED) {
      state.setQuarantined(host, false);
    }
  }
}
