/**
 * Watchdog self-fencing, as on a Proxmox VE node with active HA services. A host that is disconnected, or
 * whose cluster has lost its management plane (its quorum), cannot know whether its instances are being
 * restarted elsewhere. The host therefore resets itself after a timeout if it runs any restartable instance.
 */

import { HOST_UP, INSTANCE_STARTING } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";

export class SelfFencing implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly timer: number;

  constructor(context: MechanismContext) {
    this.context = context;
    const { timers } = context.engine;
    this.timer = timers.block(context.model.hosts.length, (host) => this.reset(host));
  }

  hostCutOff(host: number): void {
    this.arm(host);
  }

  hostReconnected(host: number): void {
    const { model, state } = this.context;
    if (state.isQuorate(model.hosts[host].cluster)) this.disarm(host);
  }

  hostLost(host: number): void {
    this.context.engine.queue.cancel(this.timer + host);
  }

  managementLost(cluster: number): void {
    for (const host of this.context.model.clusters[cluster].hosts) this.arm(host);
  }

  managementReturned(cluster: number): void {
    for (const host of this.context.model.clusters[cluster].hosts) this.disarm(host);
  }

  private arm(host: number): void {
    const { model, state, engine } = this.context;
    const { selfFenceAfter } = model.clusters[model.hosts[host].cluster].recovery;
    if (selfFenceAfter === Number.POSITIVE_INFINITY || state.hostPhase[host] !== HOST_UP) return;
    if (engine.queue.isPending(this.timer + host)) return;
    engine.queue.schedule(this.timer + host, engine.queue.now + selfFenceAfter);
  }

  private disarm(host: number): void {
    if (this.context.state.isConnected(host)) this.context.engine.queue.cancel(this.timer + host);
  }

  private reset(host: number): void {
    if (runsRestartable(this.context.state, host)) this.context.events.hostFenced(host);
  }
}

/**
 * Returns whether the platform fences by watchdog but the watchdog of `host` is not armed, so that the host
 * is not reset. A Proxmox VE node arms its watchdog only when it has quorum and HA guests (pve-ha-manager,
 * LRM.pm), so a node that has booted without quorum is not reset again.
 */
export function hasUnarmedWatchdog({ model, state }: MechanismContext, host: number): boolean {
  const { selfFenceAfter } = model.clusters[model.hosts[host].cluster].recovery;
  return selfFenceAfter !== Number.POSITIVE_INFINITY && !runsRestartable(state, host);
}

function runsRestartable(state: MechanismContext["state"], host: number): boolean {
  for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance]) {
    if (state.phase[instance] >= INSTANCE_STARTING && state.groupOf(instance).recovery === undefined)
      return true;
  }
  return false;
}
