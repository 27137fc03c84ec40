/**
 * Stops the instances that still run on the losing side of a partition, where they have no storage, so that
 * the platform restarts them on the winning side. vSAN does this itself (VSAN.AutoTerminateGhostVm), and
 * vSphere HA takes over the locks of such VMs on an array. Platforms that fence or evict an unreachable host
 * need none of this.
 */
import { sample } from "../../../kernel/distributions.ts";
import { HOST_UP, STARTING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import type { Instances } from "../instances.ts";
import type { Detection } from "../recovery/detection.ts";
import type { Arbiter } from "./arbiter.ts";
import type { SiteMap } from "./site-map.ts";

export class Ghosts {
  private readonly context: Context;
  private readonly map: SiteMap;
  private readonly arbiters: ReadonlyMap<number, Arbiter>;
  private readonly timer: number;
  private readonly streams: Int32Array;

  /** Creates the mechanism. `arbiters` holds the arbiter of each datastore that has one. */
  constructor(
    context: Context,
    map: SiteMap,
    arbiters: ReadonlyMap<number, Arbiter>,
    instances: Instances,
    detection: Detection,
  ) {
    this.context = context;
    this.map = map;
    this.arbiters = arbiters;
    const { model, engine } = context;
    this.streams = Int32Array.from(model.clusters, ({ name }) => engine.stream(`${name}|losing side`));
    this.timer = engine.timers.block(model.clusters.length, (cluster) => {
      for (const host of model.clusters[cluster].hosts) {
        const ghosts = this.ghostsOn(host);
        for (const instance of ghosts) instances.lose(instance);
        if (ghosts.length > 0) detection.awaitPreparation(host);
      }
    });
  }

  /** Runs the detection timer of `cluster` while it has instances to stop. */
  update(cluster: number): void {
    const { model, engine } = this.context;
    const { queue, streams } = engine;
    const { hosts, recovery, kubernetes } = model.clusters[cluster];
    if (recovery.whenSilent !== "leave" || kubernetes !== undefined) return;
    if (!hosts.some((host) => this.ghostsOn(host).length > 0)) queue.cancel(this.timer + cluster);
    else if (!queue.isPending(this.timer + cluster))
      queue.schedule(
        this.timer + cluster,
        queue.now + sample(recovery.deadAfter, streams, this.streams[cluster]),
      );
  }

  private ghostsOn(host: number): readonly number[] {
    const { state } = this.context;
    if (state.hostPhase[host] !== HOST_UP || !state.isCutOff(host)) return [];
    const isSevered = this.map.isSevered[host] === 1;
    return state.instancesOn(host).filter((instance) => {
      const { storage, store, restartsElsewhere } = state.groupOf(instance);
      if (state.phase[instance] < STARTING || !restartsElsewhere) return false;
      if (storage === "shared") return isSevered && state.stalled[host] === 1;
      const arbiter = this.arbiters.get(store);
      if (arbiter === undefined) return isSevered && this.isServedElsewhere(instance);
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
