/**
 * The networks of hosts, shared equally by the flows that use them: copies of live migrations, and rebuilds of volumes. A slowed
 * host has a part of its network. Whoever has flows joins and leaves and is told when the share of the flows at a host has changed.
 */
import type { Context } from "./context.ts";

export class Links {
  /** By host. */
  private readonly bandwidth: Float64Array;
  private readonly flows: Int32Array;
  private readonly networkShare: Float64Array;
  private readonly listeners: ((host: number) => void)[] = [];

  constructor({ model, engine, state }: Context) {
    this.bandwidth = Float64Array.from(model.hosts, ({ bandwidth }) => unlimitedIfZero(bandwidth));
    this.flows = engine.arrays.int32(model.hosts.length);
    this.networkShare = state.networkShare;
  }

  /** `changed` is told of each host at which flows have another share than before. */
  subscribe(changed: (host: number) => void): void {
    this.listeners.push(changed);
  }

  /** A host has another part of its network than before. */
  hostSlowed(host: number): void {
    for (const changed of this.listeners) changed(host);
  }

  /** One more flow at a host. */
  join(host: number): void {
    this.flows[host]++;
    for (const changed of this.listeners) changed(host);
  }

  leave(host: number): void {
    this.flows[host]--;
    for (const changed of this.listeners) changed(host);
  }

  /** One more flow from host to host; who is told finds it counted at both. */
  connect(source: number, target: number): void {
    this.count(source, target, 1);
  }

  disconnect(source: number, target: number): void {
    this.count(source, target, -1);
  }

  /** What one flow gets at a host while it has joined, bytes/s. */
  share(host: number): number {
    return this.capacity(host) / Math.max(1, this.flows[host]);
  }

  /** What all flows at a host get together, bytes/s. */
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

/** A bandwidth of 0 means no limit, as in the products' options. */
export function unlimitedIfZero(bandwidth: number): number {
  return bandwidth === 0 ? Number.POSITIVE_INFINITY : bandwidth;
}
