/**
 * Places all instances at the start of a replication, group by group in scenario order. An instance goes to
 * its specified initial host if possible, and otherwise to the host that placement chooses. It stays stranded
 * if admission control refuses it or no host fits. Outer clusters are placed before the clusters nested in
 * them.
 */
import { NONE } from "../../../kernel/none.ts";
import { clustersOutermostFirst } from "../../../model/structure/nesting.ts";
import { HOST_DOWN, INSTANCE_LOST, INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { InstanceLifecycle } from "../instances.ts";
import type { NodeControlMechanisms } from "../kubernetes/node-monitor.ts";
import type { PodMechanisms } from "../kubernetes/pod-mechanisms.ts";
import type { AdmissionControl } from "./admission.ts";
import { DEFAULT_PLACEMENT_OPTIONS } from "./options.ts";
import { ANY_HOST, type HostSelector } from "./placement.ts";

/** The mechanisms that the initial placement uses. */
export interface InitialPlacementDependencies {
  readonly instances: InstanceLifecycle;
  readonly placement: HostSelector;
  readonly admission: AdmissionControl;
  readonly monitor?: NodeControlMechanisms;
  readonly kubernetes?: PodMechanisms;
}

/**
 * Places all instances, and returns a penalty that is 0 if every instance is where the scenario specifies.
 * Each instance that is not on one of its specified hosts adds 1. Each instance without a host adds the total
 * number of instances, so that it outweighs all misplaced ones.
 */
export function placeAllInstances(context: MechanismContext, placers: InitialPlacementDependencies): number {
  const { model, state } = context;
  const { instances, placement, admission, monitor, kubernetes } = placers;
  let penalty = 0;
  const placed = (instance: number, host: number): void => {
    if (host < 0) penalty += model.instances.length;
    else if (model.instances[instance].beginsOn?.includes(host) === false) penalty++;
  };
  state.areDisksPlaced[0] = 0;
  placement.failoverHosts.choose();
  for (const cluster of clustersOutermostFirst(model)) {
    markUnplacedHostsDown(context, cluster);
    if (model.clusters[cluster].nodes !== undefined) monitor?.nodes.registerAll(cluster);
    if (model.clusters[cluster].kubernetes !== undefined) {
      kubernetes?.placeAll(cluster, placed);
      continue;
    }
    for (const instance of placingOrder(context, cluster)) {
      const real = model.liveState && model.instances[instance].beginsOn?.[0];
      const host = real ?? (admission.admits(instance) ? firstHost(context, placement, instance) : NONE);
      if (host >= 0) instances.beginOn(instance, host);
      else state.setPhase(instance, INSTANCE_LOST);
      placed(instance, host);
    }
  }
  state.placeDisks();
  return penalty;
}

/**
 * Returns the instances of `cluster` in the order in which they are placed. If the host order is random,
 * instances with the fewest specified initial hosts come first, so that less constrained instances cannot use
 * up those hosts.
 */
function placingOrder({ model, state }: MechanismContext, cluster: number): readonly number[] {
  const { instances } = model.clusters[cluster];
  if (!state.ranks.isRandom || instances.every((each) => model.instances[each].beginsOn === undefined))
    return instances;
  const free = model.hosts.length + 1;
  const choices = (instance: number) => model.instances[instance].beginsOn?.length ?? free;
  return instances.toSorted((a, b) => choices(a) - choices(b));
}

function firstHost({ model }: MechanismContext, placement: HostSelector, instance: number): number {
  const { beginsOn } = model.instances[instance];
  const specified = beginsOn === undefined ? NONE : bestOf(placement, instance, beginsOn);
  return specified >= 0 ? specified : placement.choose(instance, DEFAULT_PLACEMENT_OPTIONS, ANY_HOST);
}

/**
 * Returns the best of `hosts` that can take `instance`, or -1. Imported scenarios name a single host for each
 * instance, so that case skips the search.
 */
function bestOf(placement: HostSelector, instance: number, hosts: readonly number[]): number {
  if (hosts.length !== 1)
    return placement.choose(instance, DEFAULT_PLACEMENT_OPTIONS, (host) => hosts.includes(host));
  return placement.fits(instance, hosts[0]) && placement.obeysRules(instance, hosts[0], "must")
    ? hosts[0]
    : NONE;
}

/**
 * Marks a host of `cluster` as down if it is itself a VM (such as a Kubernetes node) and the initial
 * placement found no room for that VM.
 */
function markUnplacedHostsDown({ model, state }: MechanismContext, cluster: number): void {
  for (const host of model.clusters[cluster].hosts) {
    const { nestedIn } = model.hosts[host];
    if (nestedIn === undefined || state.phase[nestedIn] === INSTANCE_RUNNING) continue;
    state.setHostPhase(host, HOST_DOWN);
  }
}
