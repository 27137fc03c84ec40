/**
 * What follows from what: for each event the mechanisms that are told, in this order. Mechanisms do not know who hears
 * them; to see what happens when a host is lost, read `hostLost`. Those who record have been told before.
 */

import type { Effect, Slowness } from "../model/effects.ts";
import type { Mechanisms } from "./mechanisms/all.ts";
import type { Context } from "./mechanisms/context.ts";
import type { Events } from "./mechanisms/events.ts";
import { HOST_UP, OFF } from "./state/state.ts";

export function consequences(
  { model, state, parts, events }: Context,
  {
    responders,
    failures,
    dependencies,
    destruction,
    impairments,
    commonCauses,
    hosts,
    instances,
    detection,
    isolation,
    selfFencing,
    restart,
    storageLoss,
    lateHosts,
    links,
    volumes,
    hangingGuests,
    demand,
    migrations,
    rebalancing,
    renewal,
    hiddenFaults,
    rounds,
    hostStages,
    rollingStages,
    flaws,
    mistakes,
    maintenance,
    proactive,
    returnHome,
    quorums,
    services,
    nesting,
  }: Mechanisms,
): Partial<Events> {
  /** Something of a host itself failed, or is well again: its repair includes the reboot, unlike the return of power. */
  function hostFailed(host: number, effect: Effect, slow?: Slowness): void {
    if (effect === "down") hosts.fault(host);
    else dependencies.hostAffected(host, effect, slow);
  }

  function hostRepaired(host: number, effect: Effect, slow?: Slowness): void {
    if (effect === "down") hosts.repaired(host, false);
    else dependencies.hostReleased(host, effect, slow);
  }

  function connectionChanged(host: number): void {
    hosts.refresh(host);
    volumes.reachChanged(host);
    instances.refreshAllOn(host);
    clusterChanged(host);
  }

  /** The health or the capacity of a host's cluster changed. */
  function clusterChanged(host: number): void {
    const { cluster } = model.hosts[host];
    rebalancing.changed(cluster);
    proactive.capacityFreed(cluster);
    returnHome.capacityFreed(cluster);
    workMayGoOn(cluster);
  }

  function workMayGoOn(cluster: number): void {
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
      const { owner, subject, effect = "down", slow } = model.processes[process];
      if (owner === "host") hostFailed(subject, effect, slow);
      else if (owner === "instance") instances.faultChanged(subject, true);
      else if (owner === "service") services.faultChanged(subject, true);
      else dependencies.processFailed(subject);
    },

    processRepaired(process) {
      const { owner, subject, effect = "down", slow } = model.processes[process];
      if (owner === "host") hostRepaired(subject, effect, slow);
      else if (owner === "instance") instances.faultChanged(subject, false);
      else if (owner === "service") services.faultChanged(subject, false);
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

    instanceStranded: (instance) => hiddenFaults.lookAtHosts(state.clusterOf(instance)),
    clusterChecked: (cluster) => hiddenFaults.lookAtHosts(cluster),
    volumeDown: (instance) => hiddenFaults.lookAtStoreOf(instance),
    backupMissed: () => hiddenFaults.lookAtBackups(),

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
        // What fails as the power comes back keeps the host down.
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
        lateHosts.hostReconnected(host);
      }
      if (state.hostPhase[host] !== HOST_UP) return;
      proactive.hostReturned(host);
      if (!maintenance.isEmptying(host)) restart.hostReturned(host);
    },

    hostSlowed(host, pause) {
      links.hostSlowed(host);
      if (state.isBare[host] === 0) demand.hostSlowed(host);
      if (pause === 0) return;
      // Parts begin with the hosts.
      quorums.memberStunned(host, pause);
      for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance]) {
        nesting.instanceStunned(instance, pause);
      }
    },

    hostJoined: (host) => failures.hostJoined(host),

    hostShuttingDown: (host) => restart.hostShuttingDown(host),

    hostLost(host) {
      hosts.refresh(host);
      renewal.stopped(host);
      commonCauses.partChanged(host, false);
      if (state.isBare[host] === 1) return;
      volumes.reachChanged(host);
      instances.loseAllOn(host);
      restart.hostLost(host);
      migrations.hostLost(host);
      storageLoss.hostRecovered(host);
      isolation.hostLost(host);
      selfFencing.hostLost(host);
      detection.hostLost(host);
      lateHosts.hostLost(host);
      maintenance.hostLost(host);
      clusterChanged(host);
    },

    hostReturned(host) {
      hosts.refresh(host);
      renewal.renew(host, "restart");
      commonCauses.partChanged(host, true);
      if (state.isBare[host] === 1) return;
      volumes.reachChanged(host);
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
      volumes.reachChanged(host);
      detection.hostTakenOut(host);
      clusterChanged(host);
    },

    maintenanceEnded: (host) => hostStages.wake(model.hosts[host].cluster),
    hostLeftOut: (host) => hostStages.hostLeftOut(host),
    roundBegan: (change) => flaws.roundBegan(change),
    stageEnded: (change) => rounds.stageEnded(change),
    changeWithdrawn: (change) => rounds.stop(change),

    roundEnded(change) {
      flaws.roundEnded(change);
      renewal.roundEnded(change);
    },

    workBegan(change, part) {
      flaws.workBegan(change, part);
      mistakes.workBegan(change, part);
    },

    workDone: (change, part) => mistakes.workDone(change, part),

    changeApplied(change, part) {
      renewal.renew(part, change);
      flaws.changeApplied(change, part);
    },

    primaryElected: (cluster) => isolation.primaryElected(cluster),
    hostDeclaredDead: (host) => restart.hostDeclaredDead(host),
    hostGivenUp: (host) => lateHosts.hostGivenUp(host),
    verdictWithheld: (host) => restart.verdictWithheld(host),

    instanceStopping: (instance) => nesting.instanceStopping(instance),

    instanceLost(instance) {
      renewal.stopped(parts.firstInstance + instance);
      migrations.instanceLost(instance);
      demand.instanceLost(instance);
      hangingGuests.instanceLost(instance);
      volumes.instanceLost(instance);
      restart.instanceLost(instance);
      workMayGoOn(state.clusterOf(instance));
      nesting.instanceChanged(instance);
    },

    instanceRunning(instance) {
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
      nesting.instanceStunned(instance, downtime);
      maintenance.instanceMoved(instance, source);
      proactive.capacityFreed(cluster);
      returnHome.instanceMoved(instance);
      restart.capacityFreed(cluster);
      rebalancing.changed(cluster);
    },

    migrationFailed(instance) {
      maintenance.migrationFailed(instance);
      proactive.migrationFailed(instance);
      restart.capacityFreed(state.clusterOf(instance));
    },

    volumeChanged(instance) {
      instances.refresh(instance);
      restart.volumeChanged(instance);
      workMayGoOn(state.clusterOf(instance));
    },

    redundancyRestored: (cluster) => workMayGoOn(cluster),

    partChanged(part, up) {
      volumes.partChanged(part, up);
      quorums.partChanged(part, up);
      services.partChanged(part, up);
      const { firstInstance, firstDomain, firstQuorum, firstService } = parts;
      if (!up) hiddenFaults.partLost();
      if (part < firstInstance) return;
      rollingStages.partChanged(part, up);
      // What is shut down for work has not failed.
      if (part >= firstDomain || state.phase[part - firstInstance] !== OFF)
        commonCauses.partChanged(part, up);
      if (part < firstDomain) nesting.availabilityChanged(part - firstInstance);
      else if (part < firstQuorum) domainChanged(part, up);
      else if (part >= firstService) responders.partChanged(part, up);
    },

    managementLost(cluster) {
      detection.managementLost(cluster);
      selfFencing.managementLost(cluster);
    },

    managementReturned(cluster) {
      selfFencing.managementReturned(cluster);
      detection.managementReturned(cluster);
      lateHosts.managementReturned(cluster);
      migrations.managementReturned(cluster);
      rebalancing.managementReturned(cluster);
      events.capacityFreed(cluster);
    },

    capacityFreed(cluster) {
      restart.capacityFreed(cluster);
      proactive.capacityFreed(cluster);
      returnHome.capacityFreed(cluster);
      workMayGoOn(cluster);
    },

    demandChanged: (cluster, _demanded, _unmet, since) => rebalancing.changed(cluster, since),
  };
}
