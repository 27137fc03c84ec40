/**
 * Initializes a replication. Domains, hosts and the placed instances come up, and instances that
 * could not be placed are queued for a start.
 */

import { builtInCauseIndex } from "../model/parts.ts";
import { clustersOutermostFirst } from "../model/structure/nesting.ts";
import type { Mechanisms } from "./mechanisms/all.ts";
import type { MechanismContext } from "./mechanisms/context.ts";
import type { Events } from "./mechanisms/events.ts";
import { INSTANCE_LOST } from "./state/phases.ts";

/**
 * Starts all components at the beginning of a simulation. Any that cannot start are reported only through
 * `recordOnly`, which records them as down without triggering the platform's reaction to a failure.
 */
export function startAllComponents(
  context: MechanismContext,
  mechanisms: Mechanisms,
  recordOnly: Events,
): void {
  const { model, parts, events } = context;
  const { hosts, quorums, detection, services } = mechanisms;
  mechanisms.volumes.replicas.drawPlacement();
  for (let domain = 0; domain < model.domains.length; domain++) {
    events.partChanged(parts.firstDomain + domain, true);
  }
  for (let host = 0; host < model.hosts.length; host++) hosts.refresh(host);
  for (const cluster of clustersOutermostFirst(model)) {
    for (const instance of model.clusters[cluster].instances) bringUpInstance(mechanisms, instance);
  }
  quorums.begin();
  detection.begin();
  queueUnplaced(context, mechanisms, recordOnly);
  for (let service = 0; service < model.services.length; service++) {
    if (!services.isUp(service)) recordOnly.partChanged(parts.firstService + service, false);
  }
}

/**
 * Schedules the first events of all mechanisms that act on their own, such as failures, scripts and rollouts.
 */
export function scheduleInitialEvents(mechanisms: Mechanisms): void {
  mechanisms.backedDomains.start();
  mechanisms.partitions?.start();
  mechanisms.kubernetes?.blocked.shares.start();
  mechanisms.data?.start();
  mechanisms.failures.start();
  mechanisms.agedStart.start();
  mechanisms.commonCauses.start();
  mechanisms.hosts.start();
  mechanisms.script.start();
  mechanisms.traces.start();
  mechanisms.demand.start();
  mechanisms.overload.start();
  mechanisms.rollouts.start();
  mechanisms.returnHome.start();
  mechanisms.failback.start();
}

/**
 * Brings `instance` up. If the instance serves as a host of a nested cluster, also updates that host, which
 * may not be usable yet.
 */
function bringUpInstance({ instances, nesting, volumes }: Mechanisms, instance: number): void {
  instances.refresh(instance);
  nesting.instanceChanged(instance);
  const host = nesting.hostIn(instance);
  if (host >= 0) volumes.reachabilityChanged(host);
}

/**
 * Queues for a later start the instances that fit on no host when the simulation begins. Opens one incident
 * per affected cluster, with the cause "not yet started".
 */
function queueUnplaced(
  { model, state, parts, events }: MechanismContext,
  { restart, kubernetes }: Mechanisms,
  recordOnly: Events,
): void {
  const cause = builtInCauseIndex(model, "not yet started");
  model.clusters.forEach(({ instances }, cluster) => {
    const unplaced = instances.filter((instance) => state.phase[instance] === INSTANCE_LOST);
    if (unplaced.length > 0) events.incidentOpened(cause, parts.firstCluster + cluster);
    for (const instance of unplaced) {
      recordOnly.instanceLost(instance);
      if (state.groupOf(instance).workload === undefined) restart.neverStarted(instance);
      else kubernetes?.neverStarted(instance);
    }
  });
}
