/**
 * Late hosts: a host that runs on out of touch for longer than its platform tolerates is given up. What can be replaced is
 * replaced elsewhere; all else is to stop there, which the host only hears when it is back in touch: then it shuts down what
 * it ran, and that starts anew (Kubernetes: taint-based eviction, and the kubelet that obeys late).
 */
import { sample } from "../../../kernel/distributions.ts";
import { RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import type { Restart } from "./restart.ts";

export class LateHosts {
  private readonly context: Context;
  private readonly restart: Restart;
  private readonly streams: Int32Array;
  /** By host: 1 from being given up until it hears of it, or is lost. */
  private readonly isGivenUp: Uint8Array;

  constructor(context: Context, restart: Restart) {
    this.context = context;
    this.restart = restart;
    const { model, engine } = context;
    this.streams = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|told to stop`));
    this.isGivenUp = engine.arrays.uint8(model.hosts.length);
  }

  /** What can be made anew elsewhere is, unless it can still be reached where it is. */
  hostGivenUp(host: number): void {
    const { state } = this.context;
    this.isGivenUp[host] = 1;
    let instance = state.firstOn[host];
    while (instance >= 0) {
      const next = state.nextOn[instance];
      if (this.isReplaced(instance) && state.available[instance] === 0) this.restart.kill(instance);
      instance = next;
    }
  }

  hostLost(host: number): void {
    this.isGivenUp[host] = 0;
  }

  /** The host may hear again what it is to do, if there is somebody to tell it. */
  hostReconnected(host: number): void {
    const { model, state } = this.context;
    if (this.isGivenUp[host] === 0 || !state.isInTouch(host)) return;
    if (!state.isManaged(model.hosts[host].cluster)) return;
    this.isGivenUp[host] = 0;
    let instance = state.firstOn[host];
    while (instance >= 0) {
      const next = state.nextOn[instance];
      if (state.phase[instance] === RUNNING && !this.isReplaced(instance)) this.stop(instance);
      instance = next;
    }
  }

  managementReturned(cluster: number): void {
    for (const host of this.context.model.clusters[cluster].hosts) this.hostReconnected(host);
  }

  private stop(instance: number): void {
    const { model, state, engine } = this.context;
    const { shutDown } = model.clusters[state.clusterOf(instance)].recovery;
    this.restart.evict(instance, sample(shutDown, engine.streams, this.streams[instance]));
  }

  /** Whether another is made elsewhere while the old one may still run. */
  private isReplaced(instance: number): boolean {
    const { state } = this.context;
    return state.recoveryOf(instance).by === "automatic" && state.groupOf(instance).restartsElsewhere;
  }
}
