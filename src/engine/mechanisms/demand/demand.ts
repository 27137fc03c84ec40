/**
 * What CPU instances ask for, and what they do not get. Demand is another every hour (profiles.ts); a host asked
 * for more than it has divides what it has (cpu-contention.ts).
 *
 * Most hours change nothing but demand. A cluster rests through those in which no host will be overloaded and its rebalancer would
 * find it even: they are no events, and are told when it wakes, by its timer or because something else has changed there.
 */
import { NONE } from "../../../kernel/none.ts";
import { isRebalanced } from "../../../model/clusters.ts";
import { RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import { grantCpu } from "./cpu-contention.ts";
import { Forecast } from "./forecast.ts";
import { STEP, STEPS_A_DAY } from "./profiles.ts";

/** Cores by which sums of the same demands may differ. */
const ROUNDING = 1e-9;

export class Demand {
  readonly forecast: Forecast;
  /** Cores asked for by the running instances on each host. */
  readonly demandOn: Float64Array;

  private readonly context: Context;
  private readonly timer: number;
  /** By cluster. */
  private readonly hosts: readonly Int32Array[];
  /** By host: what it can give now, and what it denies. */
  private readonly cores: Float64Array;
  private readonly unmetOn: Float64Array;
  /** By cluster: now, and as last reported. */
  private readonly demanded: Float64Array;
  private readonly unmet: Float64Array;
  private readonly toldDemanded: Float64Array;
  private readonly toldUnmet: Float64Array;

  /** By cluster: 1 while it rests; then by step, what it asks for in those it rests through. */
  private readonly isResting: Uint8Array;
  private readonly demandedAt: Float64Array;
  /** By cluster: 1 when something else has changed since the last step. */
  private readonly wasWoken: Uint8Array;
  private readonly noLoads: Float64Array;

  // The host being divided; filled anew each time.
  private readonly asked: Float64Array;
  private readonly reserved: Float64Array;
  private readonly shares: Float64Array;
  private readonly granted: Float64Array;

  constructor(context: Context) {
    this.context = context;
    const { model, engine } = context;
    const { arrays } = engine;
    const instances = model.instances.length;
    this.timer = engine.timers.block(model.clusters.length, (cluster) => this.step(cluster));
    this.forecast = new Forecast(context);
    this.hosts = model.clusters.map(({ hosts }) => Int32Array.from(hosts));
    this.cores = arrays.float64(model.hosts.length);
    this.cores.set(model.hosts.map(({ cores }) => cores));
    this.demandOn = arrays.float64(model.hosts.length);
    this.unmetOn = arrays.float64(model.hosts.length);
    this.demanded = arrays.float64(model.clusters.length);
    this.unmet = arrays.float64(model.clusters.length);
    this.toldDemanded = arrays.float64(model.clusters.length);
    this.toldUnmet = arrays.float64(model.clusters.length);
    this.isResting = arrays.uint8(model.clusters.length);
    this.demandedAt = arrays.float64(STEPS_A_DAY * model.clusters.length);
    this.wasWoken = arrays.uint8(model.clusters.length);
    this.noLoads = new Float64Array(model.hosts.length);
    context.state.clusterChanged = (cluster) => this.wake(cluster);
    this.asked = new Float64Array(instances);
    this.reserved = new Float64Array(instances);
    this.shares = new Float64Array(instances);
    this.granted = new Float64Array(instances);
  }

  /** To be called when the first instances have been placed: counts what they ask for and starts the clock. */
  start(): void {
    const { model, engine, state } = this.context;
    this.forecast.start();
    for (let cluster = 0; cluster < model.clusters.length; cluster++) {
      if (!this.forecast.hasDemand(cluster)) continue;
      for (const instance of model.clusters[cluster].instances) {
        if (state.phase[instance] === RUNNING) this.forecast.move(instance, state.hostOf[instance], cluster);
      }
      if (this.forecast.varies(cluster)) engine.queue.schedule(this.timer + cluster, STEP);
      this.recompute(cluster);
    }
  }

  instanceRunning(instance: number): void {
    this.countOn(instance, this.context.state.hostOf[instance]);
  }

  /** An instance stopped running, for whatever reason. */
  instanceLost(instance: number): void {
    this.countOn(instance, NONE);
  }

  /** A running instance is now on another host. */
  instanceMoved(instance: number): void {
    if (this.forecast.countedOn[instance] !== NONE) this.instanceRunning(instance);
  }

  /** A host has another part of its cores than before. */
  hostSlowed(host: number): void {
    const { cluster, cores } = this.context.model.hosts[host];
    this.wake(cluster);
    this.cores[host] = cores * this.context.state.cpuShare[host];
    if (!this.forecast.hasDemand(cluster)) return;
    this.hostChanged(host, cluster);
    this.report(cluster);
  }

  /**
   * Lets a cluster rest for as long as its loads keep a standard deviation below `deviation`. They are those of `count` hosts:
   * demand times `perCore`, by position, which is 0 for the others.
   */
  rest(cluster: number, perCore: Float64Array, count: number, deviation: number): void {
    const { model, engine } = this.context;
    const { forecast } = this;
    if (this.unmet[cluster] > 0 || !engine.queue.isPending(this.timer + cluster)) return;
    const hosts = this.hosts[cluster];
    const { cores } = this;
    const { lines } = forecast;
    // What is imported would be fetched in each turn.
    const steps = STEPS_A_DAY | 0;
    const next = forecast.steps[cluster] + 1;
    const first = forecast.stepOf(cluster) + 1;
    const end = Math.min(STEPS_A_DAY, first + Math.floor(model.horizon / STEP) - next);
    let step = first;
    for (; step < end; step++) {
      let demanded = 0;
      let sum = 0;
      let squares = 0;
      for (let i = 0; i < hosts.length; i++) {
        const host = hosts[i];
        const asked = lines[steps * host + step];
        const load = asked * perCore[i];
        demanded += asked;
        sum += load;
        squares += load * load;
        if (asked > cores[host]) squares += Infinity;
      }
      if (!(squares - (sum * sum) / count < count * deviation * deviation)) break;
      this.demandedAt[STEPS_A_DAY * cluster + step] = demanded;
    }
    if (step === first) return;
    this.isResting[cluster] = 1;
    engine.queue.schedule(this.timer + cluster, (next + step - first) * STEP);
  }

  /** If a cluster rests it does so no more, and its demand is that of now. */
  wake(cluster: number): void {
    this.wasWoken[cluster] = 1;
    if (this.isResting[cluster] === 0) return;
    const { engine } = this.context;
    const { forecast } = this;
    const before = forecast.steps[cluster];
    this.catchUp(cluster);
    engine.queue.schedule(this.timer + cluster, (forecast.steps[cluster] + 1) * STEP);
    if (forecast.steps[cluster] === before) return;
    const step = forecast.stepOf(cluster);
    for (const host of this.hosts[cluster]) this.demandOn[host] = forecast.ofHost(host, step);
  }

  /** Tells of the steps that a cluster has rested through. */
  private catchUp(cluster: number): void {
    const { engine } = this.context;
    const { forecast } = this;
    this.isResting[cluster] = 0;
    while ((forecast.steps[cluster] + 1) * STEP < engine.queue.now) {
      forecast.step(cluster);
      this.demanded[cluster] = this.demandedAt[STEPS_A_DAY * cluster + forecast.stepOf(cluster)];
      this.report(cluster, forecast.steps[cluster] * STEP);
    }
  }

  private step(cluster: number): void {
    const { model, engine, path } = this.context;
    // What is denied in a branch is not recorded: there demand matters only if somebody moves instances by it.
    const own = model.clusters[cluster];
    if (path.branch !== NONE && !isRebalanced(own)) {
      this.isResting[cluster] = 0;
      return;
    }
    this.catchUp(cluster);
    engine.queue.schedule(this.timer + cluster, (this.forecast.steps[cluster] + 2) * STEP);
    this.recompute(cluster);
    // Where something happens in every hour, looking ahead would be in vain.
    if (!isRebalanced(own) && this.wasWoken[cluster] === 0) this.rest(cluster, this.noLoads, 1, Infinity);
    this.wasWoken[cluster] = 0;
  }

  /** New demand of all instances of a cluster, and all that follows from it. */
  private recompute(cluster: number): void {
    const { forecast, demandOn } = this;
    const hosts = this.hosts[cluster];
    const cores = this.cores;
    forecast.step(cluster);
    const step = forecast.stepOf(cluster);
    const wasAnyDenied = this.unmet[cluster] > 0;
    let demanded = 0;
    for (let i = 0; i < hosts.length; i++) {
      const host = hosts[i];
      const asked = forecast.ofHost(host, step);
      demandOn[host] = asked;
      demanded += asked;
      if (wasAnyDenied || asked > cores[host]) this.hostChanged(host, cluster);
    }
    this.demanded[cluster] = demanded;
    this.report(cluster);
  }

  /** Finds out again what is unmet on a host, which is nothing for nearly all. */
  private hostChanged(host: number, cluster: number): void {
    const isOverloaded = this.demandOn[host] > this.cores[host] + ROUNDING;
    if (isOverloaded || this.unmetOn[host] > 0) this.divide(host, cluster);
  }

  private divide(host: number, cluster: number): void {
    const { state } = this.context;
    let count = 0;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance]) {
      if (this.forecast.countedOn[instance] !== host) continue;
      const group = state.groupOf(instance);
      this.asked[count] = this.forecast.ofInstance(instance, cluster);
      this.reserved[count] = group.reservedCpu;
      this.shares[count] = group.shares;
      count++;
    }
    grantCpu(this.cores[host], count, this.asked, this.reserved, this.shares, this.granted);
    let unmet = 0;
    for (let i = 0; i < count; i++) unmet += this.asked[i] - this.granted[i];
    const inCluster = this.unmet[cluster] + unmet - this.unmetOn[host];
    this.unmet[cluster] = inCluster > ROUNDING ? inCluster : 0;
    this.unmetOn[host] = unmet;
  }

  /** Tells what a cluster asks for and is denied since a time, s, if that is news. */
  private report(cluster: number, since = this.context.engine.queue.now): void {
    const demanded = this.demanded[cluster];
    const unmet = this.unmet[cluster];
    if (demanded === this.toldDemanded[cluster] && unmet === this.toldUnmet[cluster]) return;
    this.toldDemanded[cluster] = demanded;
    this.toldUnmet[cluster] = unmet;
    this.context.events.demandChanged(cluster, demanded, unmet, since);
  }

  /** Counts what an instance asks for on a host from now on, or with -1 nowhere. */
  private countOn(instance: number, host: number): void {
    const { cluster, demand } = this.context.state.groupOf(instance);
    const source = this.forecast.countedOn[instance];
    if (source === host || demand.mean === 0) return;
    this.forecast.move(instance, host, cluster);
    const asked = this.forecast.ofInstance(instance, cluster);
    if (source !== NONE) this.add(source, cluster, -asked);
    if (host !== NONE) this.add(host, cluster, asked);
    this.report(cluster);
  }

  private add(host: number, cluster: number, cores: number): void {
    this.demanded[cluster] += cores;
    this.demandOn[host] += cores;
    this.hostChanged(host, cluster);
  }
}
