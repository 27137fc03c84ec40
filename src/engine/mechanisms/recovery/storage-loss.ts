/**
 * The response to a host losing its shared storage while other hosts keep theirs. Its instances either hang
 * until the storage returns, or are killed after a delay and restarted on a host that can run them (the
 * conservative policy of vSphere VM Component Protection). Instances in replicated datastores are not
 * covered, because no other host could reach their volumes either.
 */

import { sample } from "../../../kernel/distributions.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import { restartPlacementOptions } from "../placement/options.ts";
import type { HostSelector } from "../placement/placement.ts";
import type { RestartCoordinator } from "./restart.ts";

export class StorageLossResponse implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly placement: HostSelector;
  private readonly restart: RestartCoordinator;
  private readonly timer: number;
  private readonly streams: Int32Array;

  constructor(context: MechanismContext, placement: HostSelector, restart: RestartCoordinator) {
    this.context = context;
    this.placement = placement;
    this.restart = restart;
    const { model, engine } = context;
    this.timer = engine.timers.block(model.hosts.length, (host) => this.restartElsewhere(host));
    this.streams = Int32Array.from(model.hosts, ({ name }) => engine.stream(`${name}|storage loss`));
  }

  hostStalled(host: number): void {
    const { model, engine } = this.context;
    const { storageLoss, storageLossAfter } = model.clusters[model.hosts[host].cluster].recovery;
    if (storageLoss === "wait") return;
    const delay = sample(storageLossAfter, engine.streams, this.streams[host]);
    engine.queue.schedule(this.timer + host, engine.queue.now + delay);
  }

  /**
   * Cancels the timer that would move the instances of `host` elsewhere after it lost its storage. It is
   * called when the storage returns. It is also called when the host fails, because host failure recovery
   * then restarts the instances instead.
   */
  cancelRestart(host: number): void {
    this.context.engine.queue.cancel(this.timer + host);
  }

  private restartElsewhere(host: number): void {
    const { model, state } = this.context;
    const options = restartPlacementOptions(model.clusters[model.hosts[host].cluster]);
    let instance = state.firstOn[host];
    while (instance >= 0) {
      const next = state.nextOn[instance];
      const isStopped = state.hangs[instance] === 0 && !this.restart.isHung(instance);
      const { storage, store } = state.groupOf(instance);
      const isOnMirror = model.stores[store]?.kind === "mirrored" && state.groupOf(instance).hangsWithHost;
      const hangs = !isStopped && ((storage === "shared" && state.volumeDown[instance] === 0) || isOnMirror);
      if (hangs && this.placement.hasPlaceFor(instance, options)) this.restart.kill(instance);
      instance = next;
    }
  }
}
