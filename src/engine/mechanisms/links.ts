/**
 * Shares the network link of each host equally among its flows, which are live migrations and volume
 * rebuilds. A slowed host has only a fraction of its bandwidth. Mechanisms register their flows, and are
 * notified when the bandwidth per flow changes at a host.
 */
import type { Mechanism, MechanismContext } from "./context.ts";

export class HostNetworkLinks implements Mechanism {
  readonly hasUnfinishedWork = false;
  /** For each host, the nominal bandwidth of its link, in bytes per second. */
  private readonly bandwidth: Float64Array;
  private readonly flows: Int32Array;
  private readonly networkShare: Float64Array;
  private readonly listeners: ((host: number) => void)[] = [];

  constructor({ model, engine, state }: MechanismContext) {
    this.bandwidth = Float64Array.from(model.hosts, ({ bandwidth }) => unlimitedIfZero(bandwidth));
    this.flows = engine.arrays.int32(model.hosts.length);
    this.networkShare = state.networkShare;
  }

  /** Registers `changed` to be called with each host at which the bandwidth per flow changes. */
  subscribe(changed: (host: number) => void): void {
    this.listeners.push(changed);
  }

  /** Notifies subscribers that a slowdown has changed the bandwidth of `host`. */
  hostSlowed(host: number): void {
    for (const changed of this.listeners) changed(host);
  }

  /** Adds a flow that uses the link of `host` only. */
  join(host: number): void {
    this.flows[host]++;
    for (const changed of this.listeners) changed(host);
  }

  leave(host: number): void {
    this.flows[host]--;
    for (const changed of this.listeners) changed(host);
  }

  /** Adds a flow from `source` to `target`. Both ends are updated before any subscriber is notified. */
  connect(source: number, target: number): void {
    this.count(source, target, 1);
  }

  disconnect(source: number, target: number): void {
    this.count(source, target, -1);
  }

  /**
   * Returns the bandwidth that each migration or volume rebuild gets on the network link of `host`, in bytes
   * per second. They share the link equally.
   */
  share(host: number): number {
    return this.capacity(host) / Math.max(1, this.flows[host]);
  }

  /** Returns the total bandwidth that `host` currently has for all flows, in bytes per second. */
  capacity(host: number): number {
    return this.bandwidth[host] * this.networkShare[host];
  }

  private count(source: number, target: number, change: 1 | -1): void {
    this.flows[source] += change;
    this.flows[target] += change;
    for (const changed of this.listeners) {
      changed(source);
      changed(target);
    }
  }
}

/** Converts a bandwidth of 0, which means "unlimited" in the platforms' own settings, to Infinity. */
export function unlimitedIfZero(bandwidth: number): number {
  return bandwidth === 0 ? Number.POSITIVE_INFINITY : bandwidth;
}
