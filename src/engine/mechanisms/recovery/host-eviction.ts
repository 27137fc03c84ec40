/**
 * Taint-based eviction, as in Kubernetes, of a host that keeps running while disconnected for longer than the
 * platform tolerates. Instances that may be replaced while still running are recreated elsewhere. The other
 * instances are ordered to stop, but the host receives that order only when it reconnects, so only then are
 * they shut down and restarted.
 */
import { sample } from "../../../kernel/distributions.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { RestartCoordinator } from "./restart.ts";

export class HostEviction implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly restart: RestartCoordinator;
  private readonly streams: Int32Array;
  /** For each host, 1 from its eviction until the host fails, or reconnects and learns of the eviction. */
  private readonly isEvicted: Uint8Array;

  constructor(context: MechanismContext, restart: RestartCoordinator) {
    this.context = context;
    this.restart = restart;
    const { model, engine } = context;
    this.streams = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|told to stop`));
    this.isEvicted = engine.arrays.uint8(model.hosts.length);
  }

  /**
   * Handles the eviction of a disconnected host. Each of its instances is recreated on another host if
   * clients cannot reach it and its policy allows a replacement while the original is still running.
   */
  hostEvicted(host: number): void {
    const { model, state } = this.context;
    // Only an eviction orders the remaining instances to stop. Other recoveries, such as an OpenStack
    // evacuation without fencing, give no such order.
    if (model.clusters[model.hosts[host].cluster].recovery.whenSilent === "evict") this.isEvicted[host] = 1;
    let instance = state.firstOn[host];
    while (instance >= 0) {
      const next = state.nextOn[instance];
      if (this.isReplaceable(instance) && state.available[instance] === 0) this.restart.kill(instance);
      instance = next;
    }
  }

  hostLost(host: number): void {
    this.isEvicted[host] = 0;
  }

  /**
   * Completes a Kubernetes-style eviction when the disconnected `host` reconnects. Instances that must stop
   * before they can be recreated elsewhere, like StatefulSet pods, have kept running on it. They are now shut
   * down, provided that the management plane is up to give the order.
   */
  hostReconnected(host: number): void {
    const { model, state } = this.context;
    if (this.isEvicted[host] === 0 || !state.isConnected(host)) return;
    if (!state.isManaged(model.hosts[host].cluster)) return;
    this.isEvicted[host] = 0;
    let instance = state.firstOn[host];
    while (instance >= 0) {
      const next = state.nextOn[instance];
      if (state.phase[instance] === INSTANCE_RUNNING && !this.isReplaceable(instance)) this.stop(instance);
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

  /**
   * Returns whether the platform creates a replacement for `instance` while the original may still be
   * running.
   */
  private isReplaceable(instance: number): boolean {
    return this.context.state.failsOver(instance);
  }
}
