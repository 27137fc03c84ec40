/**
 * Wires the simulation's mechanisms (failures, restarts, migration and so on) together: for each event, this
 * file lists the mechanisms that react to it, in order. Mechanisms do not know who receives their events, so
 * this is the place to look up, for example, what happens on `hostLost`. Observers have already recorded an
 * event by the time these reactions run.
 */

import { isNever } from "../../kernel/distributions.ts";
import type { Effect, Slowness } from "../../model/effects.ts";
import type { Mechanisms } from "../mechanisms/all.ts";
import type { Context } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import { HOST_UP, OFF } from "../state/state.ts";

/** Returns the listener that forwards each event to the mechanisms that must react to it. */
export function consequences(
  { model, state, parts, events }: Context,
  {
    responders,
    failures,
    dependencies,
    destruction,
    impairments,
    commonCauses,
    coldStarts,
    hosts,
    instances,
    detection,
    peerCheck,
    disabledHosts,
    isolation,
    selfFencing,
    restart,
    storageLoss,
    lockTakeover,
    hostEviction,
    links,
    volumes,
    hangingGuests,
    demand,
    migrations,
    rebalancing,
    renewal,
    hiddenFaults,
    rollouts,
    hostStages,
    rollingStages,
    badChanges,
    operatorErrors,
    maintenance,
    proactive,
    returnHome,
    quorums,
    services,
    nesting,
    stuns,
    degradation,
    overload,
  }: Mechanisms,
): EventHandlers {
  /**
   * Applies a failure of the host itself, or of the VM that backs a nested host. `effect` is what the failure
   * does to the host, such as "down".
   */
  function hostFailed(host: number, effect: Effect, slow?: Slowness): void {
    if (effect === "down") hosts.fault(host);
    else dependencies.hostAffected(host, effect, slow);
  }

  /**
   * Undoes `hostFailed` after a repair. The repair time includes the reboot, so the host does not boot
   * separately as it does when power returns.
   */
  function hostRepaired(host: number, effect: Effect, slow?: Slowness): void {
    if (effect === "down") hosts.repaired(host, false);
    else dependencies.hostReleased(host, effect, slow);
  }

  const namedByScript = new Set(model.script.flatMap(({ mode, processes }) => (mode ? processes : [])));

  /** Returns whether `process` is a mode that strikes by itself, or that a script starts as if it had. */
  function isRandom(process: number): boolean {
    const { lifetime, atStart } = model.processes[process];
    return !isNever(lifetime) || (namedByScript.has(process) && atStart === undefined);
  }

  function connectionChanged(host: number): void {
    hosts.refresh(host);
    volumes.reachabilityChanged(host);
    instances.refreshAllOn(host);
    lockTakeover.hostChanged(host);
    peerCheck.networkChanged(model.hosts[host].cluster);
    disabledHosts.hostChanged(host);
    clusterChanged(host);
  }

  /** Notifies the mechanisms that depend on the health or capacity of the cluster that contains `host`. */
  function clusterChanged(host: number): void {
    const { cluster } = model.hosts[host];
    overload.hostChanged(host);
    lockTakeover.retry(cluster);
    rebalancing.changed(cluster);
    proactive.capacityFreed(cluster);
    returnHome.capacityFreed(cluster);
    wakeMaintenance(cluster);
  }

  function wakeMaintenance(cluster: number): void {
    hostStages.wake(cluster);
    maintenance.capacityOrHealthChanged(cluster);
  }

  function domainChanged(part: number, up: boolean): void {
    if (model.domains[part - parts.firstDomain].level === "backup") state.backups[0] += up ? 1 : -1;
    if (up) renewal.renew(part, "restart");
    else renewal.stopped(part);
    impairments.update();
  }

  return {
    processFailed(process) {
      const { owner, subject, effect = "down", slow, isInherited } = model.processes[process];
      if (owner === "host" && effect === "stall" && !isInherited) quorums.hostStorageChanged(subject, true);
      if (owner === "host") hostFailed(subject, effect, slow);
      else if (owner === "instance" && slow !== undefined) nesting.instanceDiskStalled(subject, slow.pause);
      else if (owner === "instance" && effect === "stall") stuns.processFailed(process);
      else if (owner === "instance") instances.faultChanged(subject, true);
      else if (owner === "service") services.faultChanged(subject, true, isRandom(process));
      else dependencies.processFailed(subject);
    },

    processRepaired(process) {
      const { owner, subject, effect = "down", slow, isInherited } = model.processes[process];
      if (owner === "instance" && slow !== undefined) return;
      if (owner === "host" && effect === "stall" && !isInherited) quorums.hostStorageChanged(subject, false);
      if (owner === "host") hostRepaired(subject, effect, slow);
      else if (owner === "instance" && effect === "stall") stuns.processRepaired(process);
      else if (owner === "instance") instances.faultChanged(subject, false);
      else if (owner === "service") services.faultChanged(subject, false, isRandom(process));
      else {
        destruction.processRepaired(process);
        dependencies.processRepaired(subject);
      }
    },

    faultHidden: (process) => hiddenFaults.faultHidden(process),

    faultNoticed(process) {
      const { subject, resetBy } = model.processes[process];
      if (resetBy !== undefined) restart.guestCrashed(subject, resetBy);
    },

    instanceStranded(instance) {
      hiddenFaults.inspectHosts(state.clusterOf(instance));
      disabledHosts.capacityLacking(state.clusterOf(instance));
    },

    clusterChecked: (cluster) => hiddenFaults.inspectHosts(cluster),
    volumeDown: (instance) => hiddenFaults.inspectDatastoreOf(instance),
    backupUnavailable: () => hiddenFaults.inspectBackups(),

    domainSupplied: (domain) => failures.powerReturned(parts.firstDomain + domain),

    outerInstanceFailed: (host, effect) => hostFailed(host, effect),
    outerInstanceRecovered: (host, effect) => hostRepaired(host, effect),

    hostDegraded: (host, isSevere) => proactive.hostDegraded(host, isSevere),

    domainDestroyed: (process) => destruction.begin(process),
    reserveExhausted: () => destruction.reserveExhausted(),

    disksLost(host) {
      quorums.diskLost(host);
      for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance]) {
        const { storage } = state.groupOf(instance);
        if (storage === "local" || storage === "ephemeral") events.instanceDiskLost(instance);
      }
      volumes.disksLost(host);
    },

    instanceDiskLost(instance) {
      quorums.diskLost(parts.firstInstance + instance);
      const host = nesting.hostIn(instance);
      if (host >= 0) events.disksLost(host);
    },

    volumeLost: (instance) => events.instanceDiskLost(instance),

    effectBegan(host, effect) {
      if (effect === "down") hosts.fault(host);
      if (effect === "down" || effect === "slow") return;
      state.beginEffect(host, effect);
      connectionChanged(host);
      if (state.isCutOff(host) && state.hostPhase[host] === HOST_UP) events.hostCutOff(host);
      if (effect === "stall") {
        storageLoss.hostStalled(host);
        return;
      }
      migrations.hostCutOff(host);
      if (effect === "unmanage" && !state.isolates(host, effect)) return;
      if (state.hostPhase[host] !== HOST_UP) return;
      const wasPrimary = detection.primaryOf(model.hosts[host].cluster) === host;
      detection.hostCutOff(host);
      isolation.hostCutOff(host, wasPrimary);
      selfFencing.hostCutOff(host);
    },

    effectEnded(host, effect) {
      if (effect === "down") {
        // A host can fail to start when its power returns. `powerReturned` decides that at random. It must
        // run before `hosts.repaired`, which would otherwise start the host.
        failures.powerReturned(host);
        hosts.repaired(host, true);
      }
      if (effect === "down" || effect === "slow") return;
      state.endEffect(host, effect);
      connectionChanged(host);
      if (!state.isCutOff(host)) events.hostReconnected(host);
      if (effect === "stall") storageLoss.hostRecovered(host);
      else {
        isolation.hostReconnected(host);
        selfFencing.hostReconnected(host);
        detection.hostReconnected(host);
        hostEviction.hostReconnected(host);
      }
      if (state.hostPhase[host] !== HOST_UP) return;
      proactive.hostReturned(host);
      if (!maintenance.isBeingDrained(host)) restart.hostReturned(host);
    },

    hostSlowed(host, pause) {
      links.hostSlowed(host);
      volumes.grayHosts.speedChanged(host);
      overload.hostSlowed(host);
      if (state.isBare[host] === 0) demand.hostSlowed(host);
      if (pause > 0) nesting.hostDiskStalled(host, pause);
    },

    hostJoined: (host) => failures.hostJoined(host),

    hostShuttingDown: (host) => restart.hostShuttingDown(host),

    hostLost(host) {
      coldStarts.machineLost(host);
      hosts.refresh(host);
      renewal.stopped(host);
      commonCauses.partChanged(host, false);
      if (state.isBare[host] === 1) return;
      volumes.reachabilityChanged(host);
      instances.loseAllOn(host);
      restart.hostLost(host);
      migrations.hostLost(host);
      storageLoss.hostRecovered(host);
      isolation.hostLost(host);
      lockTakeover.hostChanged(host);
      selfFencing.hostLost(host);
      peerCheck.hostChanged(host);
      disabledHosts.hostChanged(host);
      detection.hostLost(host);
      hostEviction.hostLost(host);
      maintenance.hostLost(host);
      clusterChanged(host);
    },

    hostReturned(host) {
      coldStarts.machineReturning(host);
      hosts.refresh(host);
      renewal.renew(host, "restart");
      commonCauses.partChanged(host, true);
      if (state.isBare[host] === 1) return;
      volumes.reachabilityChanged(host);
      peerCheck.hostChanged(host);
      disabledHosts.hostChanged(host);
      detection.hostReturned(host);
      proactive.hostReturned(host);
      restart.hostReturned(host);
      clusterChanged(host);
    },

    hostFenced: (host) => hosts.reset(host),

    hostTakenOut(host) {
      renewal.stopped(host);
      quorums.memberStopping(host);
      hosts.refresh(host);
      volumes.reachabilityChanged(host);
      peerCheck.hostChanged(host);
      detection.hostTakenOut(host);
      clusterChanged(host);
    },

    maintenanceEnded(host) {
      overload.hostChanged(host);
      hostStages.wake(model.hosts[host].cluster);
    },

    hostSkipped: (host) => hostStages.hostSkipped(host),
    rolloutBegan: (change) => badChanges.rolloutBegan(change),
    stageEnded: (change) => rollouts.stageEnded(change),
    changeWithdrawn: (change) => rollouts.stop(change),

    rolloutEnded(change) {
      badChanges.rolloutEnded(change);
      renewal.rolloutEnded(change);
    },

    workBegan(change, part) {
      badChanges.workBegan(change, part);
      operatorErrors.workBegan(change, part);
    },

    workDone: (change, part) => operatorErrors.workDone(change, part),

    changeApplied(change, part) {
      renewal.renew(part, change);
      badChanges.changeApplied(change, part);
    },

    primaryElected: (cluster) => isolation.primaryElected(cluster),
    hostDeclaredDead: (host) => restart.hostDeclaredDead(host),
    hostEvicted: (host) => hostEviction.hostEvicted(host),
    verdictWithheld: (host) => restart.verdictWithheld(host),
    hostLeftToResponders: (host) => restart.verdictWithheld(host),
    hostDisabled: (host) => disabledHosts.hostDisabled(host),

    hostEnabled(host) {
      restart.capacityFreed(model.hosts[host].cluster);
      clusterChanged(host);
    },

    instanceStopping: (instance) => nesting.instanceStopping(instance),

    instanceLost(instance) {
      coldStarts.machineLost(parts.firstInstance + instance);
      renewal.stopped(parts.firstInstance + instance);
      overload.instanceLost(instance);
      migrations.instanceLost(instance);
      demand.instanceLost(instance);
      hangingGuests.instanceLost(instance);
      volumes.instanceLost(instance);
      restart.instanceLost(instance);
      wakeMaintenance(state.clusterOf(instance));
      nesting.instanceChanged(instance);
    },

    instanceRunning(instance) {
      coldStarts.machineReturning(parts.firstInstance + instance);
      overload.instanceRunning(instance);
      instances.refresh(instance);
      renewal.renew(parts.firstInstance + instance, "restart");
      demand.instanceRunning(instance);
      returnHome.instanceRunning(instance);
      clusterChanged(state.hostOf[instance]);
      nesting.instanceChanged(instance);
    },

    instancePaused: (instance) => instances.refresh(instance),
    disksHang: (instance, hang) => hangingGuests.disksHang(instance, hang),
    guestResumed: (instance) => instances.refresh(instance),
    guestHung: (instance) => restart.guestHung(instance),
    startStuck: (instance) => restart.startStuck(instance),
    guestLost: (instance) => restart.kill(instance),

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
      restart.capacityFreed(cluster);
      rebalancing.changed(cluster);
    },

    migrationFailed(instance) {
      maintenance.migrationFailed(instance);
      proactive.migrationFailed(instance);
      rebalancing.migrationFailed(state.clusterOf(instance));
      restart.capacityFreed(state.clusterOf(instance));
    },

    volumeChanged(instance) {
      instances.refresh(instance);
      restart.volumeChanged(instance);
      lockTakeover.retry(state.clusterOf(instance));
      wakeMaintenance(state.clusterOf(instance));
    },

    redundancyRestored: (cluster) => wakeMaintenance(cluster),

    partChanged(part, up) {
      volumes.partChanged(part, up);
      quorums.partChanged(part, up);
      services.partChanged(part, up);
      degradation.partChanged(part);
      const { firstInstance, firstDomain, firstQuorum, firstService } = parts;
      if (!up) hiddenFaults.partLost();
      if (part < firstInstance) return;
      rollingStages.partChanged(part, up);
      // An instance that was deliberately powered off has not failed, so it triggers no cascading failures.
      if (part >= firstDomain || state.phase[part - firstInstance] !== OFF)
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

    capacityFreed(cluster) {
      restart.capacityFreed(cluster);
      lockTakeover.retry(cluster);
      proactive.capacityFreed(cluster);
      returnHome.capacityFreed(cluster);
      wakeMaintenance(cluster);
    },

    cpuContended: (host) => overload.assessSoon(host),
    demandChanged: (cluster, _demanded, _unmet, since) => rebalancing.changed(cluster, since),
  };
}
