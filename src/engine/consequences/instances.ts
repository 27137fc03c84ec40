/** Defines the handlers for instance events. See index.ts for the rules on the order of their calls. */

import type { Mechanisms } from "../mechanisms/all.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import { MIGRATION_TARGET_LOST } from "../mechanisms/migration/outcomes.ts";
import { capacityChangeNotifiers } from "./shared.ts";

export function instanceEventHandlers(context: MechanismContext, mechanisms: Mechanisms): EventHandlers {
  const { state, parts, events } = context;
  const { coldStarts, instances, disabledHosts, restart, volumes, hangingGuests, demand } = mechanisms;
  const { migrations, rebalancing, renewal, hiddenFaults, maintenance, proactive, returnHome } = mechanisms;
  const { nesting, degradation, overload, lostTargets, unschedulable, roomMaker, failback } = mechanisms;
  const { clusterChanged, wakeMaintenance } = capacityChangeNotifiers(context, mechanisms);
  const { preferences } = mechanisms.placement;
  function noteIfAway(instance: number): void {
    if (!preferences.allows(instance, state.hostOf[instance]))
      events.noted("outside preferred hosts", instance);
  }
  return {
    instanceStopping: (instance) => nesting.instanceStopping(instance),
    stoppedGuestChanged: (instance, isOnlyReason) => nesting.stoppedGuestChanged(instance, isOnlyReason),
    instancePaused: (instance) => instances.refresh(instance),
    guestThrottled: (instance, isThrottled) => degradation.setThrottled(instance, isThrottled),
    guestResumed: (instance) => instances.refresh(instance),
    guestHung: (instance) => restart.guestHung(instance),
    startStuck: (instance) => restart.startStuck(instance),
    guestLost: (instance) => restart.kill(instance),
    restartsUnplaced: (cluster, restarts) => roomMaker.restartsUnplaced(cluster, restarts),

    instanceStranded(instance) {
      hiddenFaults.inspectHosts(state.clusterOf(instance));
      disabledHosts.capacityLacking(state.clusterOf(instance));
    },

    instanceLost(instance) {
      coldStarts.machineLost(parts.firstInstance + instance);
      renewal.stopped(parts.firstInstance + instance);
      overload.instanceLost(instance);
      migrations.instanceLost(instance);
      rebalancing.cooldowns.instanceLost(instance);
      unschedulable.end(instance);
      lostTargets.instanceLost(instance);
      demand.instanceLost(instance);
      hangingGuests.instanceLost(instance);
      volumes.instanceLost(instance);
      restart.instanceLost(instance);
      wakeMaintenance(state.clusterOf(instance));
      // If the instance is the VM of a nested host, its loss triggers further events in the nested cluster.
      // This call comes last, so that the instance's own cluster finishes reacting first.
      nesting.instanceChanged(instance);
    },

    instanceRunning(instance) {
      // Check for a failed start and for starvation before `refresh`. Otherwise the instance would be up for
      // an instant, which would split one outage into two.
      coldStarts.machineReturning(parts.firstInstance + instance);
      overload.instanceRunning(instance);
      instances.refresh(instance);
      renewal.renew(parts.firstInstance + instance, "restart");
      // Add the instance's demand to its host only now, because the overload check above needs the host's
      // demand without it.
      demand.instanceRunning(instance);
      returnHome.instanceRunning(instance);
      roomMaker.instanceRunning(instance);
      noteIfAway(instance);
      clusterChanged(state.hostOf[instance]);
      // A nested host's availability follows that of its VM, so this call must come after `refresh`.
      nesting.instanceChanged(instance);
    },

    instanceMoved(instance, source, downtime) {
      const cluster = state.clusterOf(instance);
      instances.refresh(instance);
      renewal.renew(parts.firstInstance + instance, "migration");
      demand.instanceMoved(instance);
      overload.instanceMoved(instance, source);
      degradation.partChanged(parts.firstInstance + instance);
      nesting.instancePausedBriefly(instance, migrations.switchovers.uncountedSeconds(instance, downtime));
      maintenance.instanceMoved(instance, source);
      proactive.capacityFreed(cluster);
      returnHome.instanceMoved(instance);
      roomMaker.instanceMoved(instance);
      if (preferences.allows(instance, source)) noteIfAway(instance);
      failback.changed(cluster);
      restart.capacityFreed(cluster);
      rebalancing.changed(cluster);
    },

    migrationEnded(instance, _source, target, _reason, outcome, started) {
      rebalancing.cooldowns.migrationEnded(instance, started);
      if (outcome === MIGRATION_TARGET_LOST) lostTargets.migrationFailed(instance, target);
    },

    targetPodRemoved: (instance) => maintenance.instanceUnblocked(instance),

    migrationFailed(instance) {
      maintenance.migrationFailed(instance);
      proactive.migrationFailed(instance);
      rebalancing.migrationFailed(state.clusterOf(instance));
      restart.capacityFreed(state.clusterOf(instance));
    },
  };
}
