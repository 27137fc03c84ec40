/**
 * Event handlers for network partitions between sites and for the data of stateful services, in models that
 * have either. They run after all other handlers of an event, because they evaluate the resulting state.
 */

import { isSoftwareFault } from "../../model/failures.ts";
import { namedVotersOf } from "../../model/sites.ts";
import type { Mechanisms } from "../mechanisms/all.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import type { PrimaryRoleDispatcher } from "../mechanisms/failover/data-services.ts";
import type { PartitionResolver } from "../mechanisms/sites/partitions.ts";

export function siteEventHandlers(
  context: MechanismContext,
  { partitions, data }: Mechanisms,
): EventHandlers[] {
  return [
    ...(partitions ? [partitionConsequences(context, partitions)] : []),
    ...(data ? [dataConsequences(context, data)] : []),
  ];
}

function partitionConsequences(
  { model, parts, state }: MechanismContext,
  partitions: PartitionResolver,
): EventHandlers {
  const voters = new Set(model.stores.flatMap(namedVotersOf).map((voter) => parts.of(voter)));
  const hostChanged = (host: number): void => partitions.clusterChanged(model.hosts[host].cluster);
  const instanceChanged = (instance: number): void => partitions.instanceChanged(state.clusterOf(instance));
  const abandon = (host: number): void => {
    partitions.ghosts.hostAbandoned(host);
    hostChanged(host);
  };
  return {
    partChanged(part) {
      if (part >= parts.firstQuorum) return;
      if (part >= parts.firstDomain) partitions.domainChanged(part - parts.firstDomain);
      else if (part < parts.firstInstance) hostChanged(part);
      else if (voters.has(part)) partitions.clusterChanged(state.clusterOf(part - parts.firstInstance));
      else instanceChanged(part - parts.firstInstance);
    },
    impairmentsChanged: () => partitions.impairmentsChanged(),
    effectBegan: hostChanged,
    effectEnded: hostChanged,
    hostLost: hostChanged,
    hostReturned: hostChanged,
    hostEvicted: abandon,
    verdictWithheld: abandon,
    hostLeftToResponders: abandon,
    hostReconnected: (host) => partitions.ghosts.hostReconnected(host),
    disksLost: hostChanged,
    redundancyRestored: (cluster) => partitions.clusterChanged(cluster),
    instanceRunning: instanceChanged,
    instanceMoved: instanceChanged,
    volumeChanged: instanceChanged,
    arrayDestroyed: (array) => partitions.mirrors.arrayDestroyed(array),
  };
}

function dataConsequences({ model, parts }: MechanismContext, data: PrimaryRoleDispatcher): EventHandlers {
  const { sharedDisks } = data;
  const replicasChanged = (): void => data.volumes.replicasChanged();
  const plannedWork = new Set(model.changes.flatMap(({ stages }) => stages.flatMap(({ work = [] }) => work)));
  return {
    partChanged: (part, up) => data.partChanged(part, up),
    reachChanged: (role) => data.wake(role),
    effectBegan: replicasChanged,
    effectEnded: replicasChanged,
    hostLost: replicasChanged,
    hostReturned: replicasChanged,
    redundancyRestored: replicasChanged,
    instanceStarting: (instance) => data.instanceStarting(instance),
    instanceStopping: (instance) => data.partStopping(parts.firstInstance + instance),

    hostTakenOut(host) {
      data.partStopping(host);
      replicasChanged();
    },

    processFailed(process) {
      const part = parts.ownerOf(model.processes[process]);
      if (plannedWork.has(process)) data.partStopping(part);
      else if (isSoftwareFault(model.processes[process]))
        for (const role of data.roles) role.softwareFailed(part);
    },

    disksLost(host) {
      sharedDisks.disksLost(host);
      data.wipe(host, false);
    },

    arrayDestroyed(array) {
      sharedDisks.arrayDestroyed(array);
      data.wipe(parts.firstDomain + array, false);
    },

    domainDestroyed: () => sharedDisks.destructionSpread(),
    reserveExhausted: () => sharedDisks.destructionSpread(),
    instanceDiskLost: (instance) => data.wipe(parts.firstInstance + instance, false),
    volumeLost: (instance) => data.wipe(parts.firstInstance + instance, true),
    dataLost: (quorum) => data.wipe(parts.firstQuorum + quorum, true),
    quorumLostWrites: (quorum, seconds) => data.quorumLostWrites(quorum, seconds),
  };
}
