/** Constructs all mechanisms of a simulation, and passes each the mechanisms that it calls directly. */

import { hasSiteLinksOrVoters } from "../../model/sites.ts";
import { BadChanges } from "./changes/bad-changes.ts";
import { DrainMigrationRequester } from "./changes/drain-moves.ts";
import { HostStageRunner } from "./changes/host-stages.ts";
import { Maintenance } from "./changes/maintenance.ts";
import { MaintenanceRequests } from "./changes/maintenance-requests.ts";
import { OperatorErrors } from "./changes/operator-errors.ts";
import { InPlaceStageRunner } from "./changes/rolling-stages.ts";
import { Rollouts } from "./changes/rollouts.ts";
import type { ComponentFilter, Mechanism, MechanismContext } from "./context.ts";
import { CpuDemandTracker } from "./demand/demand.ts";
import { PrimaryRoleDispatcher } from "./failover/data-services.ts";
import { AgedStart } from "./failures/aged-start.ts";
import { BackedDomains } from "./failures/backed-domains.ts";
import { ColdStartDetector } from "./failures/cold-starts.ts";
import { CommonCauses } from "./failures/common-causes.ts";
import { DomainFailurePropagator } from "./failures/dependencies.ts";
import { DestructiveFailures } from "./failures/destruction.ts";
import { Failures } from "./failures/failures.ts";
import { HiddenFaultRevealer } from "./failures/hidden-faults.ts";
import { DomainImpairments } from "./failures/impairments.ts";
import { SoftwareRejuvenation } from "./failures/renewal.ts";
import { ScriptRunner } from "./failures/script.ts";
import { InstanceStuns } from "./failures/stuns.ts";
import { OutageLogReplay } from "./failures/traces.ts";
import { HostLifecycle } from "./hosts.ts";
import { InstanceLifecycle } from "./instances.ts";
import { createIsUp } from "./is-up.ts";
import { NodeControlMechanisms } from "./kubernetes/node-monitor.ts";
import { PodMechanisms } from "./kubernetes/pod-mechanisms.ts";
import { HostNetworkLinks } from "./links.ts";
import { StuckMigrationTargetTracker } from "./migration/lost-targets.ts";
import { Migrations } from "./migration/migration.ts";
import { HomeHostMigrator } from "./migration/return-home.ts";
import { UnschedulableMigrations } from "./migration/unschedulable-migrations.ts";
import { NestedClusters } from "./nesting.ts";
import { DegradationTracker } from "./overload/degradation.ts";
import { HostResourceDemand } from "./overload/host-claims.ts";
import { HostOverloadTracker } from "./overload/overload.ts";
import { AdmissionControl } from "./placement/admission.ts";
import { AntiAffinityRaces } from "./placement/group-races.ts";
import { HostSelector } from "./placement/placement.ts";
import { VmPreemptionPlanner } from "./placement/preemption.ts";
import { ProactiveHa } from "./proactive.ts";
import { QuorumGroups } from "./quorums/groups.ts";
import { PreferredHostFailback } from "./rebalancing/failback.ts";
import { Rebalancing } from "./rebalancing/rebalancing.ts";
import { RoomMaker } from "./rebalancing/room-maker.ts";
import { BmcPower } from "./recovery/bmc-power.ts";
import { HostFailureDetection } from "./recovery/detection.ts";
import { DisabledHosts } from "./recovery/disabled-hosts.ts";
import { HostEviction } from "./recovery/host-eviction.ts";
import { MinHealthyHostsCheck } from "./recovery/host-health.ts";
import { HostIsolationResponse } from "./recovery/isolation.ts";
import { LockTakeover } from "./recovery/lock-takeover.ts";
import { SelfRemediationPeerCheck } from "./recovery/peer-check.ts";
import { HostRemediation } from "./recovery/remediation.ts";
import { ReservedHosts } from "./recovery/reserved-hosts.ts";
import { RestartCoordinator } from "./recovery/restart.ts";
import { SelfFencing } from "./recovery/self-fencing.ts";
import { StoppedVmEvacuation } from "./recovery/stopped-vms.ts";
import { StorageLossResponse } from "./recovery/storage-loss.ts";
import { Responders } from "./responders/responders.ts";
import { ServiceEvaluator } from "./services.ts";
import { PartitionResolver } from "./sites/partitions.ts";
import { HangingGuests } from "./storage/hanging-guests.ts";
import { Volumes } from "./storage/volumes.ts";
import { DefaultWarmUp } from "./warm-up.ts";

export type Mechanisms = ReturnType<typeof createMechanisms>;

/**
 * Creates all simulation mechanisms. They register timers and allocate state arrays, so call this before the
 * engine is sealed against further allocation.
 */
export function createMechanisms(context: MechanismContext) {
  const warmUp = new DefaultWarmUp(context);
  const responders = new Responders(context);
  const failures = new Failures(context, responders);
  const agedStart = new AgedStart(context, failures);
  const dependencies = new DomainFailurePropagator(context);
  const quorums = new QuorumGroups(context, responders);
  const services = new ServiceEvaluator(context);
  const isUp = createIsUp(context, dependencies, quorums, services);
  const renewal = new SoftwareRejuvenation(context, failures);
  const commonCauses = new CommonCauses(context, failures, isUp);
  const hosts = new HostLifecycle(context);
  const instances = new InstanceLifecycle(context);
  const placement = new HostSelector(context);
  const admission = new AdmissionControl(context);
  const health = new MinHealthyHostsCheck(context);
  const power = new BmcPower(context, dependencies);
  const races = new AntiAffinityRaces(context, placement);
  const preemptions = new VmPreemptionPlanner(context, placement);
  const reservedHosts = new ReservedHosts(context, placement.failoverHosts);
  const remediation = new HostRemediation(context, health, power, reservedHosts, (cluster): boolean =>
    hostStages.isUpgrading(cluster),
  );
  const detection = new HostFailureDetection(context, health, remediation);
  const { clusters } = context.model;
  const monitor = clusters.some(({ nodes }) => nodes !== undefined)
    ? new NodeControlMechanisms(context, (cluster) => detection.isWatching(cluster))
    : undefined;
  const kubernetes =
    monitor !== undefined && clusters.some((cluster) => cluster.kubernetes !== undefined)
      ? new PodMechanisms(context, { ...monitor, instances, placement, responders, failures, quorums })
      : undefined;
  const drains = kubernetes?.plannedDrains;
  const peerCheck = new SelfRemediationPeerCheck(context, health);
  const disabledHosts = new DisabledHosts(context, responders);
  const isolation = new HostIsolationResponse(context, instances, detection);
  const selfFencing = new SelfFencing(context);
  const restart = new RestartCoordinator(context, responders, {
    instances,
    placement,
    admission,
    detection,
    races,
    preemptions,
    reservedHosts,
  });
  const storageLoss = new StorageLossResponse(context, placement, restart);
  const lockTakeover = new LockTakeover(context, { detection, placement, restart });
  const hostEviction = new HostEviction(context, restart);
  const links = new HostNetworkLinks(context);
  const volumes = new Volumes(context, links, responders);
  const hangingGuests = new HangingGuests(context);
  const hostClaims = new HostResourceDemand(context);
  const demand = new CpuDemandTracker(context, hostClaims);
  const migrations = new Migrations(context, links, placement);
  const roomMaker = new RoomMaker(context, placement, migrations);
  const rebalancing = new Rebalancing(context, migrations, demand, placement, restart, roomMaker);
  const lostTargets = new StuckMigrationTargetTracker(context, responders);
  const unschedulable = new UnschedulableMigrations(context, migrations.slots);
  const maintenance = new Maintenance(context, {
    migrations,
    placement,
    moves: new DrainMigrationRequester(context, {
      migrations,
      placement,
      races,
      preemptions,
      lostTargets,
      unschedulable,
      restart,
    }),
    hosts,
    restart,
    volumes: volumes.drainGate,
    drains,
  });
  const maintenanceRequests = new MaintenanceRequests(context, maintenance, admission);
  const hostStages = new HostStageRunner(context, { maintenance, admission, volumes: volumes.drainGate });
  const hiddenFaults = new HiddenFaultRevealer(context, failures.repairs, isUp, (cluster) =>
    hostStages.isAtWorkIn(cluster),
  );
  const rollingStages = new InPlaceStageRunner(context, { failures, hiddenFaults, restart, isUp, drains });
  const rollouts = new Rollouts(context, hostStages, rollingStages, kubernetes?.updates);
  const badChanges = new BadChanges(context, failures, responders);
  const operatorErrors = new OperatorErrors(context, failures, isUp);
  const destruction = new DestructiveFailures(context, dependencies);
  const impairments = new DomainImpairments(context, failures, dependencies);
  const script = new ScriptRunner(context, failures, impairments, maintenanceRequests, kubernetes?.kubectl);
  const traces = new OutageLogReplay(context, failures);
  const proactive = new ProactiveHa(context, migrations, placement);
  const returnHome = new HomeHostMigrator(context, migrations, placement);
  const nesting = new NestedClusters(context, { quorums, hosts, instances, dependencies });
  const stuns = new InstanceStuns(context, { failures, instances, nesting, quorums });
  const degradation = new DegradationTracker(context, { isUp, services, quorums, nesting });
  const overload = new HostOverloadTracker(context, {
    hostClaims,
    demand,
    instances,
    degradation,
    migrations,
    placement,
    restart,
  });
  const partitions = hasSiteLinksOrVoters(context.model)
    ? new PartitionResolver(context, {
        dependencies,
        impairments,
        quorums,
        volumes,
        responders,
        instances,
        detection,
        restart,
      })
    : undefined;
  const data =
    context.model.data &&
    new PrimaryRoleDispatcher(context, { isUp, services, partitions, responders }, volumes);
  return {
    warmUp,
    agedStart,
    // `createIsSettled` checks the mechanisms in this order. `quorums` and `volumes` come first because they
    // are the likeliest to have unfinished work.
    quorums,
    volumes,
    responders,
    failures,
    dependencies,
    backedDomains: new BackedDomains(context, dependencies, isUp),
    destruction,
    impairments,
    commonCauses,
    coldStarts: new ColdStartDetector(context, failures),
    hosts,
    instances,
    placement,
    admission,
    detection,
    remediation,
    peerCheck,
    disabledHosts,
    reservedHosts,
    stoppedVms: new StoppedVmEvacuation(context, placement.failoverHosts, reservedHosts),
    isolation,
    selfFencing,
    restart,
    storageLoss,
    lockTakeover,
    hostEviction,
    links,
    hangingGuests,
    demand,
    migrations,
    lostTargets,
    unschedulable,
    rebalancing,
    roomMaker,
    failback: new PreferredHostFailback(context, { migrations, placement, restart }),
    renewal,
    hiddenFaults,
    rollouts,
    hostStages,
    rollingStages,
    badChanges,
    operatorErrors,
    maintenance,
    maintenanceRequests,
    script,
    traces,
    proactive,
    returnHome,
    services,
    nesting,
    stuns,
    degradation,
    overload,
    monitor,
    kubernetes,
    partitions,
    data,
  } satisfies Record<string, Mechanism | undefined>;
}

/**
 * Returns a function that checks that no mechanism has unfinished work on the components selected by
 * `isIncluded`.
 */
export function createIsSettled(mechanisms: Mechanisms): (isIncluded: ComponentFilter) => boolean {
  const checks = Object.values<Mechanism | undefined>(mechanisms).flatMap((mechanism) =>
    mechanism === undefined || mechanism.hasUnfinishedWork === false
      ? []
      : [mechanism.hasUnfinishedWork.bind(mechanism)],
  );
  return (isIncluded) => {
    for (const hasUnfinishedWork of checks) if (hasUnfinishedWork(isIncluded)) return false;
    return true;
  };
}
