/**
 * The state a replication begins with: every instance placed, group by group in the scenario's order, where it is told to
 * begin or else on the host with the most room, as far as admission control lets it be powered on. What finds no place
 * waits as stranded. Clusters come before those that run inside them.
 */
import { NONE } from "../../../kernel/none.ts";
import { outermostFirst } from "../../../model/nesting.ts";
import { HOST_DOWN, LOST, RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import type { Instances } from "../instances.ts";
import type { AdmissionControl } from "./admission.ts";
import { ANY_HOST, ORDINARY, type Placement } from "./placement.ts";

export function placeAll(
  context: Context,
  instances: Instances,
  placement: Placement,
  admission: AdmissionControl,
): void {
  const { model, state } = context;
  for (const cluster of outermostFirst(model)) {
    closeUnplaced(context, cluster);
    for (const instance of model.clusters[cluster].instances) {
      const host = admission.admits(instance) ? firstHost(context, placement, instance) : NONE;
      if (host >= 0) instances.beginOn(instance, host);
      else state.setPhase(instance, LOST);
    }
  }
}

function firstHost({ model }: Context, placement: Placement, instance: number): number {
  const { beginsOn } = model.instances[instance];
  const told = beginsOn === undefined ? NONE : bestOf(placement, instance, beginsOn);
  return told >= 0 ? told : placement.choose(instance, ORDINARY, ANY_HOST);
}

/** An import names one host for each instance: that takes no search. */
function bestOf(placement: Placement, instance: number, hosts: readonly number[]): number {
  if (hosts.length !== 1) return placement.choose(instance, ORDINARY, (host) => hosts.includes(host));
  return placement.fits(instance, hosts[0]) && placement.obeysRules(instance, hosts[0], "must")
    ? hosts[0]
    : NONE;
}

/** Hosts that are instances which found no place begin down. */
function closeUnplaced({ model, state }: Context, cluster: number): void {
  for (const host of model.clusters[cluster].hosts) {
    const { nestedIn } = model.hosts[host];
    if (nestedIn === undefined || state.phase[nestedIn] === RUNNING) continue;
    state.setHostPhase(host, HOST_DOWN);
  }
}
