/**
 * Keeps a host disabled after its evacuation, as Masakari does (engine/drivers/taskflow/host_failure.py). The
 * host takes no instances until it is back and responders have enabled it through the management plane.
 * Responders are called when the host returns. If an instance cannot find a host, the responders to that
 * incident enable the returned host instead, provided that they can do so sooner.
 */
import { BitSet } from "../../../kernel/bit-set.ts";
import { sample } from "../../../kernel/distributions.ts";
import type { ComponentFilter, Mechanism, MechanismContext } from "../context.ts";
import type { Responders } from "../responders/responders.ts";

export class DisabledHosts implements Mechanism {
  private readonly context: MechanismContext;
  private readonly responders: Responders;
  private readonly timer: number;
  private readonly streams: Int32Array;
  /** The disabled hosts that are back and connected, and so wait only to be enabled. */
  private readonly ready: BitSet;
  /** For each host in `ready`, the time at which responders begin to enable it, in seconds. */
  private readonly begins: Float64Array;
  /** For each disabled host, the incident in which it was disabled. */
  private readonly incident: Int32Array;

  constructor(context: MechanismContext, responders: Responders) {
    this.context = context;
    this.responders = responders;
    const { model, engine } = context;
    const isUsed = model.clusters.some(({ recovery }) => recovery.remediation === "notification");
    const hosts = isUsed ? model.hosts : [];
    this.timer = engine.timers.block(hosts.length, (host) => this.enable(host));
    this.streams = Int32Array.from(hosts, ({ name }) => engine.stream(`${name}|enabling`));
    this.ready = new BitSet(hosts.length, (length) => engine.arrays.int32(length));
    this.begins = engine.arrays.float64(hosts.length).fill(engine.start);
    this.incident = engine.arrays.int32(hosts.length);
  }

  hasUnfinishedWork(isIncluded: ComponentFilter): boolean {
    return this.ready.count > 0 && this.ready.between(0, this.begins.length).some(isIncluded);
  }

  hostDisabled(host: number): void {
    const { state, engine } = this.context;
    this.incident[host] = engine.queue.incident;
    state.setDisabled(host, true);
  }

  /**
   * Calls responders to enable a disabled host that has reconnected, or cancels their work if the host is
   * lost again.
   */
  hostChanged(host: number): void {
    const { model, state, engine } = this.context;
    if (state.disabled[host] === 0 || state.isConnected(host) === this.ready.has(host)) return;
    this.ready.set(host, state.isConnected(host));
    if (!this.ready.has(host)) engine.queue.cancel(this.timer + host);
    else {
      const { cluster } = model.hosts[host];
      this.beginAt(host, this.responders.taskFrom(cluster, this.incident[host], engine.queue.now));
    }
  }

  /**
   * Handles a lack of capacity in `cluster`. The responders to the current incident enable the cluster's
   * disabled hosts that have reconnected, if they can do so sooner than already scheduled.
   */
  capacityLacking(cluster: number): void {
    if (this.ready.count === 0) return;
    const { model, engine } = this.context;
    for (const host of this.ready.among(model.clusters[cluster].hosts)) {
      const time = this.responders.taskFrom(cluster, engine.queue.incident, engine.queue.now);
      if (time < this.begins[host]) this.beginAt(host, time);
    }
  }

  /**
   * Resumes the enabling of hosts in `cluster` that responders could not complete while the management plane
   * was down.
   */
  managementReturned(cluster: number): void {
    if (this.ready.count === 0) return;
    const { model, engine } = this.context;
    const { queue } = engine;
    for (const host of this.ready.among(model.clusters[cluster].hosts)) {
      if (this.begins[host] <= queue.now && !queue.isPending(this.timer + host))
        this.beginAt(host, queue.now);
    }
  }

  private beginAt(host: number, time: number): void {
    const { model, engine } = this.context;
    const { enabling } = model.clusters[model.hosts[host].cluster].recovery;
    const current = engine.queue.incident;
    this.begins[host] = time;
    engine.queue.incident = this.incident[host];
    engine.queue.schedule(this.timer + host, time + sample(enabling, engine.streams, this.streams[host]));
    engine.queue.incident = current;
  }

  private enable(host: number): void {
    const { model, state, events } = this.context;
    if (!state.isManaged(model.hosts[host].cluster)) return;
    this.ready.set(host, false);
    state.setDisabled(host, false);
    events.hostEnabled(host);
  }
}
