/** Defines the handlers for cluster-wide events, and for any component going up or down. */

import type { Mechanisms } from "../mechanisms/all.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import { INSTANCE_OFF } from "../state/phases.ts";
import { capacityChangeNotifiers } from "./shared.ts";

export function clusterEventHandlers(context: MechanismContext, mechanisms: Mechanisms): EventHandlers {
  const { model, state, parts, events } = context;
  const { responders, impairments, commonCauses, detection, peerCheck, disabledHosts } = mechanisms;
  const { isolation, selfFencing, restart, lockTakeover, hostEviction, volumes, migrations } = mechanisms;
  const { rebalancing, renewal, hiddenFaults, rollingStages, proactive, returnHome, quorums } = mechanisms;
  const { services, nesting, degradation, failback, backedDomains } = mechanisms;
  const { wakeMaintenance } = capacityChangeNotifiers(context, mechanisms);

  function domainChanged(part: number, up: boolean): void {
    if (model.domains[part - parts.firstDomain].level === "backup") state.backups[0] += up ? 1 : -1;
    if (up) renewal.renew(part, "restart");
    else renewal.stopped(part);
    impairments.update();
  }

  return {
    primaryElected: (cluster) => isolation.primaryElected(cluster),
    demandChanged: (cluster, _demanded, _unmet, since) => rebalancing.changed(cluster, since),

    partChanged(part, up) {
      // Each of these calls emits a further `partChanged` event for every component that goes down or comes
      // up as a result.
      backedDomains.partChanged(part, up);
      volumes.partChanged(part, up);
      quorums.partChanged(part, up);
      services.partChanged(part, up);
      // Only a service that is up counts as degraded, so this call must come after the services are updated.
      degradation.partChanged(part);
      const { firstInstance, firstDomain, firstQuorum, firstService } = parts;
      if (!up) hiddenFaults.partLost();
      if (part < firstInstance) return;
      rollingStages.partChanged(part, up);
      // An instance that was deliberately powered off has not failed, so it triggers no cascading failures.
      if (part >= firstDomain || state.phase[part - firstInstance] !== INSTANCE_OFF)
        commonCauses.partChanged(part, up);
      if (part < firstDomain) nesting.availabilityChanged(part - firstInstance);
      else if (part < firstQuorum) domainChanged(part, up);
      else if (part >= firstService) responders.partChanged(part, up);
    },

    managementQuorumChanged(cluster, isQuorate) {
      if (isQuorate) selfFencing.managementReturned(cluster);
      else selfFencing.managementLost(cluster);
    },

    managementLost(cluster) {
      detection.managementLost(cluster);
      peerCheck.networkChanged(cluster);
    },

    managementReturned(cluster) {
      peerCheck.networkChanged(cluster);
      disabledHosts.managementReturned(cluster);
      detection.managementReturned(cluster);
      hostEviction.managementReturned(cluster);
      migrations.managementReturned(cluster);
      rebalancing.managementReturned(cluster);
      events.capacityFreed(cluster);
    },

    programReturned(cluster) {
      migrations.managementReturned(cluster);
      events.capacityFreed(cluster);
    },

    capacityFreed(cluster) {
      // These mechanisms try to use the freed capacity in the order of these calls, so restarts of lost
      // instances get it before any migration does.
      restart.capacityFreed(cluster);
      lockTakeover.retry(cluster);
      proactive.capacityFreed(cluster);
      returnHome.capacityFreed(cluster);
      failback.changed(cluster);
      wakeMaintenance(cluster);
    },
  };
}
