/**
 * Computes the CPU and memory that each instance gets on an overloaded host. An instance whose shortfall
 * exceeds the cluster's limits is either degraded or starved. A starved instance counts as down, but keeps
 * running and demanding resources. A zero-delay timer assesses each host once for all the changes of one
 * instant. A host that is never overloaded causes no event.
 */
import { NONE } from "../../../kernel/none.ts";
import { StackSet } from "../../../kernel/stack-set.ts";
import type { OverloadLimits } from "../../../model/clusters.ts";
import { instancesRunningOwnManagement } from "../../../model/overload.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { ComponentFilter, Mechanism, MechanismContext } from "../context.ts";
import type { CpuDemandTracker } from "../demand/demand.ts";
import type { InstanceLifecycle } from "../instances.ts";
import { OverloadCauseFinder } from "./causes.ts";
import type { DegradationTracker } from "./degradation.ts";
import { HostResourceDivider } from "./fair-shares.ts";
import { type HostResourceDemand, RELATIVE_CAPACITY_TOLERANCE } from "./host-claims.ts";
import { ManualRebalancing, type ManualRebalancingDeps } from "./relief.ts";
import { CPU_RESOURCE, encodeShortage, incidentOfShortage, MEMORY_RESOURCE } from "./shortage.ts";

/**
 * The values of `ClusterState.starved`. `UNANNOUNCED` means that an instance is starved from the moment it
 * starts, but no event has reported that yet. This state lasts until the host is assessed, later in the same
 * instant.
 */
const SUPPLIED = 0;
const STARVED = 1;
const UNANNOUNCED = 2;

interface OverloadDeps extends ManualRebalancingDeps {
  readonly hostClaims: HostResourceDemand;
  readonly demand: CpuDemandTracker;
  readonly instances: InstanceLifecycle;
  readonly degradation: DegradationTracker;
}

export class HostOverloadTracker implements Mechanism {
  private readonly context: MechanismContext;
  private readonly deps: OverloadDeps;
  private readonly causes: OverloadCauseFinder;
  private readonly relief: ManualRebalancing;
  private readonly timer: number;
  /** For each cluster, the hosts that must be checked for overload at the current simulated time. */
  private readonly due: StackSet;
  /** For each host, 1 if one of its instances is degraded or starved. */
  private readonly isShort: Uint8Array;
  /** For each cluster, the number of its hosts that have a degraded or starved instance. */
  private readonly shortHosts: Int32Array;
  private readonly neverStarved: ReadonlySet<number>;

  // These scratch arrays have one entry for each instance that is being assessed.
  private readonly claims: HostResourceDivider;
  private readonly assessed: Int32Array;
  private readonly lack: Float64Array;
  private readonly shortage: Int32Array;

  constructor(context: MechanismContext, deps: OverloadDeps) {
    this.context = context;
    this.deps = deps;
    const { model, engine } = context;
    this.causes = new OverloadCauseFinder(context, deps.hostClaims);
    this.relief = new ManualRebalancing(context, deps, this.causes, (cluster) => this.reassess(cluster));
    this.timer = engine.timers.block(model.clusters.length, (cluster) => this.assessDue(cluster));
    this.due = new StackSet(engine.arrays, model.clusters.length, model.hosts.length);
    this.isShort = engine.arrays.uint8(model.hosts.length);
    this.shortHosts = engine.arrays.int32(model.clusters.length);
    this.neverStarved = instancesRunningOwnManagement(model);
    this.claims = new HostResourceDivider(model.instances.length);
    this.assessed = new Int32Array(model.instances.length);
    this.lack = new Float64Array(model.instances.length);
    this.shortage = new Int32Array(model.instances.length);
  }

  /** Finds the hosts that lack memory from the start. Call this after the initial placement. */
  start(): void {
    for (const { hosts, instances, overload } of this.context.model.clusters) {
      if (overload === undefined || instances.length === 0) continue;
      for (const host of hosts) if (this.deps.hostClaims.lacksMemory(host)) this.assessSoon(host);
    }
  }

  /** Returns whether displaced instances still crowd a host, and operators have yet to move them. */
  hasUnfinishedWork(isIncluded: ComponentFilter): boolean {
    const { clusters } = this.context.model;
    for (let cluster = 0; cluster < clusters.length; cluster++) {
      if (!this.causes.isDisplaced(cluster) || !this.relief.isAwaited(cluster)) continue;
      if (clusters[cluster].hosts.some((host) => isIncluded(host) && this.causes.isCrowded(host)))
        return true;
    }
    return false;
  }

  /**
   * Schedules an assessment of the instances on `host` for the current instant, if its cluster models
   * overload.
   */
  assessSoon(host: number): void {
    const { model, engine } = this.context;
    const { cluster } = model.hosts[host];
    if (model.clusters[cluster].overload === undefined) return;
    this.due.push(cluster, host);
    if (!engine.queue.isPending(this.timer + cluster))
      engine.queue.schedule(this.timer + cluster, engine.queue.now);
  }

  /** Notes that `host` may have left or entered service, which changes what an overload is blamed on. */
  hostChanged(host: number): void {
    const { model, engine } = this.context;
    const { cluster } = model.hosts[host];
    if (!this.causes.hostChanged(host, engine.queue.incident)) return;
    this.reassess(cluster);
    if (this.causes.isDisplaced(cluster)) this.relief.request(cluster);
  }

  hostSlowed(host: number): void {
    this.causes.hostSlowed(host);
  }

  /**
   * Handles an instance that has just begun to run. If its host cannot supply it, it is marked as starved
   * immediately, so that a moment of availability does not split an outage in two.
   */
  instanceRunning(instance: number): void {
    const { model, state } = this.context;
    const host = state.hostOf[instance];
    const limits = model.clusters[model.hosts[host].cluster].overload;
    if (limits === undefined) return;
    this.noteArrival(host);
    const lacksCpu = this.deps.demand.wouldOverload(instance, host);
    if (!lacksCpu && !this.deps.hostClaims.lacksMemory(host)) return;
    this.measure(host, 0, lacksCpu);
    if (this.isStarving(this.assessed.indexOf(instance), limits)) {
      state.conditionJournal.changing(instance);
      state.starved[instance] = UNANNOUNCED;
    }
    this.assessSoon(host);
  }

  instanceMoved(instance: number, source: number): void {
    const { model, state } = this.context;
    const host = state.hostOf[instance];
    if (model.clusters[model.hosts[host].cluster].overload === undefined) return;
    this.hostChanged(source);
    this.noteArrival(host);
    if (this.isShort[source] === 1) this.assessSoon(source);
    if (this.isShort[source] === 1 || this.deps.hostClaims.lacksMemory(host)) this.assessSoon(host);
  }

  /**
   * Clears the starvation and shortage of an instance that has stopped but is still assigned to its host. The
   * host is reassessed if it was overloaded.
   */
  instanceLost(instance: number): void {
    const { state } = this.context;
    const host = state.hostOf[instance];
    state.conditionJournal.changing(instance);
    state.starved[instance] = SUPPLIED;
    if (host === NONE || this.isShort[host] === 0) return;
    this.deps.degradation.setShortage(instance, NONE);
    this.assessSoon(host);
  }

  /**
   * Calls responders if an instance has arrived on `host` while other hosts are out of service, and `host`
   * lacks memory or would lack CPU at the daily peak.
   */
  private noteArrival(host: number): void {
    const { cluster } = this.context.model.hosts[host];
    if (this.causes.isWhole(cluster) || !this.deps.hostClaims.isOverfull(host)) return;
    this.causes.noteOverload(cluster);
    this.relief.request(cluster);
  }

  private reassess(cluster: number): void {
    if (this.shortHosts[cluster] === 0) return;
    for (const host of this.context.model.clusters[cluster].hosts)
      if (this.isShort[host] === 1) this.assessSoon(host);
  }

  private assessDue(cluster: number): void {
    const limits = this.context.model.clusters[cluster].overload as OverloadLimits;
    let count = 0;
    for (let host = this.due.pop(cluster); host !== NONE; host = this.due.pop(cluster))
      count = this.assess(host, count, limits);
    // Apply all starvations before any recoveries, so that a service does not come up for zero seconds
    // between the two changes.
    for (let i = 0; i < count; i++) if (this.isStarving(i, limits)) this.apply(i, STARVED);
    for (let i = 0; i < count; i++) if (!this.isStarving(i, limits)) this.apply(i, SUPPLIED);
    if (this.shortHosts[cluster] > 0) this.relief.request(cluster);
    else this.causes.overloadEnded(cluster);
  }

  /**
   * Computes the CPU or memory shortfall of each running instance on `host`, and writes it to the scratch
   * arrays starting at index `first`. Returns the index after the last instance.
   */
  private measure(host: number, first: number, lacksCpu: boolean): number {
    const { state } = this.context;
    let end = first;
    for (let instance = state.firstOn[host]; instance !== NONE; instance = state.nextOn[instance])
      if (state.phase[instance] === INSTANCE_RUNNING) this.assessed[end++] = instance;
    this.lack.fill(0, first, end);
    if (lacksCpu) this.divide(host, CPU_RESOURCE, first, end);
    if (this.deps.hostClaims.lacksMemory(host)) this.divide(host, MEMORY_RESOURCE, first, end);
    return end;
  }

  /**
   * Calls `measure`, and then records a shortage, with the incident to blame, for each instance whose
   * shortfall exceeds the `degraded` limit. Returns the index after the last instance in the scratch arrays.
   */
  private assess(host: number, first: number, { degraded }: OverloadLimits): number {
    const { model } = this.context;
    const { lack, shortage } = this;
    const end = this.measure(host, first, this.deps.demand.isOverloaded(host));
    let incident = NONE;
    for (let i = first; i < end; i++) {
      const isShort = lack[i] > degraded + RELATIVE_CAPACITY_TOLERANCE;
      if (isShort && incident === NONE) incident = this.causes.incidentOf(host);
      shortage[i] = isShort ? encodeShortage(incident, shortage[i]) : NONE;
    }
    const isShort = incident === NONE ? 0 : 1;
    this.shortHosts[model.hosts[host].cluster] += isShort - this.isShort[host];
    this.isShort[host] = isShort;
    return end;
  }

  /**
   * Divides one `resource` (CPU or memory) of `host` among its instances. For each instance, computes the
   * fraction of its need that is unmet. If that fraction exceeds the instance's entry in `lack`, it replaces
   * the entry, and `resource` is stored in `shortage`.
   */
  private divide(host: number, resource: number, first: number, end: number): void {
    const { model, state } = this.context;
    const { claims, assessed } = this;
    const { cluster, cores, memory } = model.hosts[host];
    const isCpu = resource === CPU_RESOURCE;
    for (let i = first; i < end; i++) {
      const instance = assessed[i];
      const group = state.groupOf(instance);
      claims.demand[i - first] = isCpu
        ? this.deps.demand.forecast.ofInstance(instance, cluster)
        : this.deps.hostClaims.heldMemory[model.instances[instance].group];
      claims.reserved[i - first] = isCpu ? group.guaranteedCpu : group.guaranteedMemory;
      claims.shares[i - first] = isCpu ? group.shares : (group.shares / group.cpu) * group.memory;
    }
    claims.divide(isCpu ? cores * state.cpuShare[host] : memory, end - first);
    for (let i = first; i < end; i++) {
      const needed = isCpu ? claims.demand[i - first] : state.groupOf(assessed[i]).neededMemory;
      const lack = needed > 0 ? 1 - claims.granted[i - first] / needed : 0;
      if (lack <= this.lack[i]) continue;
      this.lack[i] = lack;
      this.shortage[i] = resource;
    }
  }

  private isStarving(i: number, { down }: OverloadLimits): boolean {
    return this.lack[i] > down + RELATIVE_CAPACITY_TOLERANCE && !this.neverStarved.has(this.assessed[i]);
  }

  /**
   * Stores whether an instance is starved and which shortage affects it, and emits events for any change. `i`
   * is the instance's index in the scratch arrays.
   */
  private apply(i: number, starved: typeof SUPPLIED | typeof STARVED): void {
    const { state, engine, events } = this.context;
    const instance = this.assessed[i];
    const shortage = this.shortage[i];
    // This instance may have stopped because another instance was starved earlier in the same instant.
    if (state.phase[instance] !== INSTANCE_RUNNING) return;
    if (shortage !== NONE) engine.queue.incident = incidentOfShortage(shortage);
    const before = state.starved[instance];
    state.conditionJournal.changing(instance);
    state.starved[instance] = starved;
    if (starved === STARVED) {
      if (before !== STARVED) events.instanceStarved(instance, shortage);
      this.deps.instances.refresh(instance);
    }
    this.deps.degradation.setShortage(instance, shortage);
    if (starved === STARVED || before === SUPPLIED) return;
    if (before === STARVED) events.starvationEnded(instance);
    this.deps.instances.refresh(instance);
  }
}
