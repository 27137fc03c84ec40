/**
 * Stops ghost VMs, which still run on the losing side of a partition without their storage, so that the
 * platform restarts them on the winning side. vSAN does this itself (VSAN.AutoTerminateGhostVm), and vSphere
 * HA takes over the locks of such VMs on an array. A platform that fences an unreachable host does not need
 * this. If nothing fences the host, as on OpenStack without Masakari, or the platform gives up on it, the
 * instances keep running until responders arrive to move them.
 */
import { sample } from "../../../kernel/distributions.ts";
import { stopsPartitionedInstances } from "../../../model/policies/recovery.ts";
import { HOST_UP, INSTANCE_STARTING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { InstanceLifecycle } from "../instances.ts";
import type { HostFailureDetection } from "../recovery/detection.ts";
import type { RestartCoordinator } from "../recovery/restart.ts";
import type { Responders } from "../responders/responders.ts";
import type { DatastoreArbiter } from "./arbiter.ts";
import type { SiteReachability } from "./site-map.ts";

export interface GhostVmStopperDependencies {
  readonly instances: InstanceLifecycle;
  readonly detection: HostFailureDetection;
  readonly restart: RestartCoordinator;
  readonly responders: Responders;
}

export class GhostVmStopper {
  private readonly context: MechanismContext;
  private readonly map: SiteReachability;
  private readonly arbiters: ReadonlyMap<number, DatastoreArbiter>;
  private readonly timer: number;
  private readonly streams: Int32Array;
  private readonly deps: GhostVmStopperDependencies;
  /** For each host, 1 while it is cut off and its platform will not move its remaining instances. */
  private readonly isAbandoned: Uint8Array;

  /** Creates the mechanism. `arbiters` holds the arbiter of each datastore that has one. */
  constructor(
    context: MechanismContext,
    map: SiteReachability,
    arbiters: ReadonlyMap<number, DatastoreArbiter>,
    deps: GhostVmStopperDependencies,
  ) {
    this.deps = deps;
    this.context = context;
    this.map = map;
    this.arbiters = arbiters;
    const { model, engine } = context;
    this.streams = Int32Array.from(model.clusters, ({ name }) => engine.stream(`${name}|losing side`));
    this.isAbandoned = engine.arrays.uint8(model.hosts.length);
    this.timer = engine.timers.block(model.clusters.length, (cluster) => {
      context.events.ghostsSuspected(cluster, false);
      for (const host of model.clusters[cluster].hosts) {
        if (!this.stopGhostsOn(host)) continue;
        if (this.isAbandoned[host] === 1) deps.restart.verdictWithheld(host);
        else deps.detection.awaitPreparation(host);
      }
    });
  }

  /** Records that the platform has given up on `host` without stopping it. Call `update` afterward. */
  hostAbandoned(host: number): void {
    if (this.context.state.isCutOff(host)) this.isAbandoned[host] = 1;
  }

  hostReconnected(host: number): void {
    this.isAbandoned[host] = 0;
  }

  /**
   * Starts the timer that stops the ghost VMs of `cluster` if it has any, and cancels the timer otherwise.
   */
  update(cluster: number): void {
    const { model, engine, events, state } = this.context;
    const { queue, streams } = engine;
    const { hosts, recovery, kubernetes } = model.clusters[cluster];
    if (kubernetes !== undefined) return;
    const timer = this.timer + cluster;
    const areAllConnected = state.totals.connected[cluster] === state.totals.up[cluster];
    const hasGhosts = !areAllConnected && hosts.some((host) => this.ghostsOn(host).length > 0);
    if (hasGhosts === queue.isPending(timer)) return;
    if (hasGhosts) {
      const isNoticed = recovery.whenSilent !== "leave";
      const at = queue.now + (isNoticed ? 0 : sample(recovery.deadAfter, streams, this.streams[cluster]));
      queue.schedule(
        timer,
        stopsPartitionedInstances(recovery) ? at : this.deps.responders.taskFrom(cluster, queue.incident, at),
      );
    } else queue.cancel(timer);
    events.ghostsSuspected(cluster, queue.isPending(timer));
  }

  /**
   * Stops the instances on `host` whose storage now serves the other side of the partition, and returns
   * whether there were any.
   */
  private stopGhostsOn(host: number): boolean {
    const ghosts = this.ghostsOn(host);
    for (const instance of ghosts) this.deps.instances.lose(instance);
    return ghosts.length > 0;
  }

  private ghostsOn(host: number): readonly number[] {
    const { state } = this.context;
    if (state.hostPhase[host] !== HOST_UP || !state.isCutOff(host)) return [];
    const { recovery } = state.model.clusters[state.model.hosts[host].cluster];
    const isForResponders = recovery.whenSilent === "leave" && recovery.by === "operator";
    if (this.isAbandoned[host] === 0 && !stopsPartitionedInstances(recovery) && !isForResponders) return [];
    const isSevered = this.map.isSevered[host] === 1;
    return state.instancesOn(host).filter((instance) => {
      const { storage, restartsElsewhere } = state.groupOf(instance);
      if (state.phase[instance] < INSTANCE_STARTING || !restartsElsewhere) return false;
      const arbiter = this.arbiters.get(state.storeOf(instance));
      if (arbiter === undefined)
        return isSevered && (storage === "shared" || this.isServedElsewhere(instance));
      const isLeftOut = arbiter.rules.sides.some(
        ({ hosts }, side) => !arbiter.takesPart(side) && hosts.includes(host),
      );
      return arbiter.isServing && (isSevered || isLeftOut);
    });
  }

  private isServedElsewhere(instance: number): boolean {
    const { model, state } = this.context;
    return (
      model.stores[state.groupOf(instance).store]?.kind === "replicated" && state.volumeDown[instance] === 0
    );
  }
}
