/**
 * Defines the event handlers for planned changes, such as rollouts. The order of the calls in a handler does
 * not matter, because no call reads what another writes.
 */

import type { Mechanisms } from "../mechanisms/all.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";

/**
 * Returns the handlers that pass the events of planned changes, such as rollouts, to the mechanisms that
 * react to them.
 */
export function plannedChangeEventHandlers(
  { model }: MechanismContext,
  mechanisms: Mechanisms,
): EventHandlers {
  const { renewal, hiddenFaults, rollouts, hostStages, badChanges, operatorErrors, overload } = mechanisms;
  return {
    clusterChecked: (cluster) => hiddenFaults.inspectHosts(cluster),
    hostSkipped: (host) => hostStages.hostSkipped(host),
    rolloutBegan: (change) => badChanges.rolloutBegan(change),
    stageEnded: (change) => rollouts.stageEnded(change),
    changeWithdrawn: (change) => rollouts.stop(change),
    workDone: (change, part) => operatorErrors.workDone(change, part),

    maintenanceEnded(host) {
      overload.hostChanged(host);
      hostStages.wake(model.hosts[host].cluster);
      mechanisms.maintenanceRequests.wake(model.hosts[host].cluster);
    },

    rolloutEnded(change) {
      badChanges.rolloutEnded(change);
      renewal.rolloutEnded(change);
    },

    workBegan(change, part) {
      badChanges.workBegan(change, part);
      operatorErrors.workBegan(change, part);
    },

    changeApplied(change, part) {
      renewal.renew(part, change);
      badChanges.changeApplied(change, part);
    },
  };
}
