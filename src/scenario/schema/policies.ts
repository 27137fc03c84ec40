/**
 * The schema of the engine's policy parameters. Each platform supplies defaults, and the scenario's product
 * choices, their options and `policies` override some. A parameter that nothing sets is neutral, meaning no
 * action and no delay. `quorate explain` and `quorate platforms` print the descriptions.
 */

import type { EnginePolicies } from "../../catalog/platforms/platform.ts";
import {
  type DefaultTree,
  type DefaultValue,
  type SourcedDefault,
  sourced,
} from "../../catalog/sourced-default.ts";
import { mapValues } from "../paths.ts";
import { map } from "./maps.ts";
import { byteSizeType, duration, durationOrNever, percentage, quantity } from "./quantities.ts";
import { durationDistribution } from "./time.ts";
import { count, flag, list, number, type SchemaType, type Setting, setting, word } from "./type.ts";

const unlimited = quantity("bandwidth", { infinite: "unlimited" });

type PolicySettings = {
  readonly [P in keyof EnginePolicies]: {
    readonly [K in Exclude<keyof EnginePolicies[P], "failoverHosts">]-?: Setting<EnginePolicies[P][K]>;
  };
};

/**
 * Defines one setting of a cluster policy, whose default is `neutral` unless the platform sets another value.
 * This default has an empty source citation, so `quorate explain` omits it.
 */
function policy<T>(type: SchemaType<T>, neutral: DefaultValue, meaning: string): Setting<T> {
  return setting(type, meaning, sourced(neutral, ""));
}

const takes = (meaning: string) => policy(durationDistribution, "0s", meaning);
const lasts = (meaning: string) => policy(duration, "0s", meaning);
const does = (meaning: string) => policy(flag, false, meaning);
const limit = (meaning: string) => policy(durationOrNever, "never", meaning);
/**
 * Defines a policy parameter whose value is one of `words`. The first word is the default, for platforms that
 * do not set the parameter.
 */
const which = <const W extends string>(words: readonly W[], meaning: string) =>
  policy(word(...words), words[0], meaning);

export const POLICY_SETTINGS: PolicySettings = {
  recovery: {
    detection: which(
      ["none", "primary", "management"],
      "what detects a host failure: a primary host, the management plane, or nothing",
    ),
    by: which(
      ["nobody", "automatic", "operator"],
      "what restarts the instances of a failed host: the platform, an operator, or only the host's return",
    ),
    deadAfter: takes("time from a host failure until the host is declared dead"),
    primaryLostAfter: takes("time from a failure of the primary host until its successor restarts instances"),
    managementGrace: lasts(
      "longest management plane outage after which failure detection does not start over",
    ),
    managementBackAfter: takes(
      "time from the return of the management plane until it has the current state of hosts",
    ),
    whenSilent: which(
      ["leave", "fence", "evict", "evacuate"],
      "action for a running but unreachable host: leave it, fence it, evict its instances, or evacuate it unfenced",
    ),
    tolerates: lasts("additional delay before an unreachable host is evicted, compared with a dead host"),
    agentIsHeartbeat: does("a host whose agent has failed is treated as unreachable"),
    locksExpire: does("the instances of a host without network and datastore can restart elsewhere unfenced"),
    usesStorageNetwork: does(
      "HA uses the datastore's network, and neither the management network nor heartbeat datastores",
    ),
    fencing: takes("fencing time: from declaring a host dead until it is confirmed to be off"),
    selfFenceAfter: limit(
      "self-fencing timeout of a host that is unreachable or has lost the management plane",
    ),
    nodeGrace: limit("grace period of the Kubernetes node controller, which limits evictions in each zone"),
    minHealthy: policy(
      percentage,
      "0%",
      "minimum percentage of healthy hosts for any host to be declared dead",
    ),
    remediation: which(
      ["none", "health-check", "notification"],
      "add-on that handles a failed host: a node health check, or a monitor that notifies the platform once",
    ),
    fencingNeedsPower: does("fencing needs the host's BMC, so it fails while the host has no power"),
    fencingPerPeerBatch: lasts("time to ask one batch of peers; a total above 30 s lengthens fencing"),
    rebootsAloneAfter: policy(
      durationDistribution,
      "never",
      "time after which a host reboots if it reaches neither the management plane nor a peer",
    ),
    pausesForUpgrades: does("the health check starts no remediation during a rollout to the hosts"),
    reportRetriesFor: limit("time for which a failure notification is retried while management is down"),
    enabling: takes("time for an operator to enable a host that was disabled after its failure"),
    preparation: takes("time from declaring a host dead to the first instance power-on"),
    isolationResponse: which(
      ["leave", "power-off", "shut-down"],
      "isolation response: what an isolated host does with its instances",
    ),
    isolatedAfter: takes(
      "time from losing the management network until a secondary host declares itself isolated",
    ),
    primaryIsolatedAfter: takes(
      "time from losing the management network until the primary host declares itself isolated",
    ),
    isolationDelay: takes("delay from isolation to the isolation response"),
    shutDown: takes("guest shutdown time"),
    concurrencyPerHost: policy(count(), 10_000, "maximum concurrent power-ons per host"),
    concurrencyPerLostHost: policy(
      count(),
      100_000,
      "maximum number of a failed host's instances that are recovered concurrently",
    ),
    handling: takes("processing time per instance before its power-on"),
    attempts: policy(
      list(duration),
      [],
      "times of the start retries while storage is unavailable; if empty, the start waits for storage",
    ),
    retryEvery: policy(
      durationDistribution,
      "never",
      "interval between further start retries; never means that an operator must act",
    ),
    backOff: lasts(
      "start retry n waits n x n times this long, plus up to half, but at most the retry interval",
    ),
    podRemoval: takes("further time until the pods of a lost node are gone, if its Node is deleted"),
    forcedDetach: lasts("further time until a ReadWriteOnce volume is detached from a deleted Node"),
    diskTimeout: policy(
      durationDistribution,
      "never",
      "storage stall after which a guest needs a reset; drawn for each guest and stall",
    ),
    resumedWithin: lasts("maximum time for a guest to resume after its storage returns"),
    resetsAfter: policy(
      durationDistribution,
      "never",
      "time from a guest crash until the platform resets it; never means a manual reset",
    ),
    monitorsGuests: does("the platform resets hung guests; otherwise an operator does"),
    reset: takes("time for a responder to reset or start one batch of guests"),
    batchSize: policy(count(), 100_000, "maximum number of guests that a responder resets or starts at once"),
    hostCheck: takes("time for responders to notice and check a returned host before a manual start"),
    operator: policy(
      durationDistribution,
      "never",
      "operator response time, from a declared host failure or the last failed retry to power-on",
    ),
    whenNoRoom: which(
      ["wait", "operator"],
      "action if no host has capacity for an instance: wait, or leave it to an operator",
    ),
    failsWithoutStorage: does("a restart that lacks storage is left to an operator, without a retry"),
    stopsWhenHostReturns: does("the return of a host ends its evacuation, and the other instances stay off"),
    evacuatesStopped: does("the stopped VMs of a failed host are moved too, before its running ones"),
    usesReservedHosts: does("each dedicated failover host takes one failed host, and no other host is used"),
    choosesHost: which(
      ["by-placement", "fewest-guests", "fewest-ha-guests"],
      "how HA chooses the host for a restart or a drain",
    ),
    respectSeparation: policy(
      flag,
      true,
      "an instance stays down if restarting it would violate required anti-affinity",
    ),
    needsManagement: does("restarts require the management plane"),
    restartOnReturn: policy(
      flag,
      true,
      "a recovered host restarts the instances that are still assigned to it",
    ),
    restartsShutDown: policy(
      flag,
      true,
      "gracefully shut-down instances restart automatically; otherwise an operator starts them",
    ),
    storageLoss: which(
      ["wait", "restart"],
      "action if a host loses its storage (APD): instances wait, or restart on another host",
    ),
    storageLossAfter: takes("time from storage loss to the restart on another host"),
    failsBackAfter: limit("time until HA moves an instance back to its preferred hosts"),
    returnsHome: does("failback: instances migrate back when their original host recovers"),
    returnsAfterMaintenance: does("instances migrate back when the maintenance of their host ends"),
  },
  admission: {
    policy: which(
      ["none", "percentage", "slots", "dedicated"],
      "admission control policy for reserving failover capacity",
    ),
    hosts: policy(count(0), 0, "host failures to tolerate"),
    slotCpu: policy(number(0), 0, "minimum CPU slot size in cores, for instances without a reservation"),
    slotMemory: policy(byteSizeType, "0B", "minimum memory slot size, for instances without a reservation"),
  },
  placement: {
    strategy: which(
      ["most-free", "weighers"],
      "host selection: the most free capacity, or Nova-style weighers for memory, CPU and soft rules",
    ),
    countsDemand: does("free capacity counts the CPU that instances demand, instead of their vCPUs"),
    needsHostThreads: does("a host must have at least as many CPU threads as an instance has vCPUs"),
    needsHostMemory: does("a host must have at least the memory of an instance, despite overcommitment"),
    claimsLocalDisk: does("the local disks of the instances on a host must fit into its disk"),
    affinity: which(
      ["moves-together", "ignored-on-restart", "one-at-a-time", "fixed-host"],
      "how instances that must stay together migrate and restart",
    ),
    countsStoppedMembers: does("hard anti-affinity also counts the members that are stopped on a host"),
    needsZones: does("a rule over racks or rooms needs availability zones, to which instances are pinned"),
    preempts: does("an instance that finds no room shuts down instances of a lower priority"),
    hasPreferences: does("an instance can prefer certain hosts"),
    lateCheckAfter: limit(
      "time until a chosen host checks anti-affinity, if the scheduler ignores the moves in progress",
    ),
    maxPerHost: policy(count(), 1_000_000, "maximum number of instances on one host"),
    overhead: policy(byteSizeType, "0B", "memory overhead per instance"),
    overheadPerCpu: policy(byteSizeType, "0B", "additional memory overhead per vCPU"),
    overheadShare: policy(percentage, "0%", "additional memory overhead, as a percentage of guest memory"),
  },
  migration: {
    enabled: does("live migration is enabled"),
    countsOldPod: does("the old pod of a migrating VM counts for its anti-affinity and spread"),
    awaitsTargetPod: does("a VM cannot migrate again until the pod on its lost target is gone"),
    pendingTimeout: lasts("time for which a migration without a target counts against the limits"),
    perHost: policy(count(), 1000, "maximum concurrent migrations to or from one host"),
    outboundPerHost: policy(count(), 1000, "maximum concurrent migrations from one host"),
    perNetwork: policy(count(), 1000, "maximum concurrent migrations on one host's network"),
    perCluster: policy(count(), 1000, "maximum concurrent migrations in the cluster"),
    streamBandwidth: policy(unlimited, "unlimited", "maximum bandwidth per migration"),
    diskBandwidth: policy(
      quantity("bandwidth"),
      "0B/s",
      "rate at which a block migration copies local disks",
    ),
    downtimeTarget: lasts("target pause at switchover"),
    downtimeSteps: policy(count(0), 0, "number of steps in which the downtime limit rises to its target"),
    downtimeStepPerByte: policy(
      quantity("timePerSize"),
      "0s/GiB",
      "time between those steps per unit of memory",
    ),
    checksWithinRounds: does("a guest that writes faster than it is copied can switch over within a round"),
    postCopyPause: limit("longest pause for the switch to post-copy"),
    stallLimit: lasts("longest loss of the network that only delays a migration"),
    switchoverLimit: limit(
      "switchover pause at which a migration fails and the instance stays on the source host",
    ),
    networkGap: takes("time from the switchover until traffic reaches the target host"),
    overhead: takes("setup and teardown time per migration"),
    whenNotConverging: which(
      ["abort", "slow-guest", "throttle", "go-on"],
      "action if the dirty rate exceeds the bandwidth: abort, slow the guest, throttle it in steps, or continue",
    ),
    timeoutPerByte: policy(
      quantity("timePerSize", { infinite: "never" }),
      "never",
      "migration timeout per unit of memory",
    ),
    timeoutLeastMemory: policy(
      byteSizeType,
      "0B",
      "minimum memory size used to compute the migration timeout",
    ),
    countsWholeGigabytes: does("the timeout counts each started gigabyte of memory as a GiB"),
    timeoutAction: which(
      ["abort", "post-copy", "pause"],
      "action at the migration timeout: abort, switch to post-copy, or pause the guest until the copy completes",
    ),
  },
  rebalancing: {
    enabled: does("the cluster migrates instances automatically to balance load and fix rule violations"),
    strategy: which(
      ["deviation", "drs", "overload", "low-utilization", "above-mean", "relative-deviation"],
      "balancing goal: low absolute or relative load deviation, a DRS threshold, or no host above a fixed load or far above the mean",
    ),
    threshold: policy(
      count(1, 5),
      1,
      "DRS migration threshold, from 1 (rule violations and evacuation only) to 5 (the most moves)",
    ),
    deviation: policy(
      percentage,
      "100%",
      "load imbalance above which the deviation, relative-deviation and above-mean strategies move instances",
    ),
    margin: policy(percentage, "0%", "share by which a migration must lower the relative load deviation"),
    above: policy(
      quantity("percentage"),
      "100%",
      "host load above which the overload and low-utilization strategies move instances away",
    ),
    below: policy(
      percentage,
      "0%",
      "host load below which the low-utilization strategy counts a host as underutilized",
    ),
    podsPerHost: policy(count(0), 0, "number of instances at which the descheduler counts a host as full"),
    loopLimit: policy(
      duration,
      "1d",
      "duration of an eviction loop until operators exempt instances without a cooldown",
    ),
    repairsRules: does("rebalancing migrates instances that violate placement rules"),
    skipsSoftRules: does("rebalancing repairs only required placement rules"),
    evictsForPreferences: does("the descheduler evicts instances that are not on their preferred hosts"),
    makesRoomAfter: limit("time until rebalancing moves other instances for a restart that finds no room"),
    interval: policy(duration, "1h", "interval between rebalancing passes"),
    stability: policy(
      duration,
      "1h",
      "period for which load is assumed constant in the cost-benefit check of a migration",
    ),
    migrationCpu: policy(
      number(0),
      0,
      "CPU cores that a migration uses on the source and target hosts combined",
    ),
    evictionsPerHost: policy(count(), 1_000_000, "maximum evictions from one host per descheduler run"),
    countsPendingEvictions: does("unfinished evictions count against the limits of a descheduler run"),
    movesPerRun: policy(count(), 1, "maximum migrations per rebalancing pass"),
    movesAtOnce: policy(count(0), 0, "maximum concurrent migrations that balance load, or 0 for no limit"),
    countsThreads: does("CPU load is a share of a host's logical CPUs instead of its usable cores"),
    countsAllocation: does("load counts the configured vCPUs and memory of instances instead of their usage"),
    countsMemory: does("the above-mean strategy scores hosts by CPU and memory"),
    cooldown: policy(
      duration,
      "0s",
      "time after a migration without eviction, which doubles with each repeat",
    ),
  },
  maintenance: {
    work: takes("maintenance time of a drained host, including patching, reboot and rejoining"),
    whenBlocked: which(
      ["power-off", "wait"],
      "action if an instance cannot be migrated during a drain: power it off, or wait",
    ),
    retryAfter: policy(duration, "1h", "delay before a blocked drain is retried"),
    firstRetryAfter: limit(
      "delay before the first retry of a blocked drain, which doubles up to the usual delay",
    ),
    retries: policy(count(0), 0, "number of drain retries before the rollout skips the host"),
    pauseWhenDegraded: does("no new drain starts while a host or an instance is down"),
    stopsWhenBlocked: does("a blocked drain stops a sequential rollout; otherwise the host is skipped"),
  },
  proactive: {
    mode: which(
      ["off", "quarantine", "mixed", "maintenance"],
      "proactive HA action for a host with a failure warning",
    ),
    delay: takes("delay from a failure warning to the proactive HA action"),
  },
  store: {
    replicas: policy(count(1, 100), 1, "number of data replicas, each in a different failure domain"),
    dataShards: policy(count(1, 100), 1, "number of replicas or shards from which the data can be read"),
    waitsForLocations: does("the hosts of a rack or room are not marked out while all of them are down"),
    rebuildFillMax: policy(percentage, "0%", "share of the disks that a rebuild may fill, or 0 for no limit"),
    backfillAfter: limit("absence after which a replica counts only when it has been copied again"),
    placementGroupsPerHost: policy(count(0), 0, "number of placement groups with a replica on each host"),
    hasDurabilityComponents: does("a spare failure domain records the writes that a replica misses"),
    votesNeedDisks: does("a replica or witness loses its vote when its disks are destroyed"),
    hasMonitorBudget: does("a drain waits while too many of the other monitors are down"),
    witnesses: policy(count(0, 100), 0, "number of witnesses, which vote but hold no data"),
    need: policy(
      count(1, 100),
      1,
      "number of replicas and witnesses that must be reachable, including one current replica",
    ),
    layout: which(
      ["volumes", "spread"],
      "data layout: each volume is on a few hosts, or striped across all hosts",
    ),
    pause: takes("I/O stall of the affected volumes when a replica or witness is lost"),
    unreportedPause: takes("I/O stall if fewer than two hosts are left to report the loss"),
    rebuildAfter: limit("repair delay: time before a lost replica or witness is rebuilt elsewhere"),
    rebuildAfterDiskLoss: limit("repair delay after the failure of a drive"),
    rebuildAfterWork: policy(durationOrNever, "0s", "minimum repair delay if the host is in maintenance"),
    rebuildBandwidth: policy(unlimited, "unlimited", "maximum total rebuild bandwidth per host"),
    rebuildsPerHost: policy(count(), 1, "maximum concurrent rebuilds per host"),
    peering: policy(
      durationDistribution,
      "never",
      "time until a returning replica accepts writes while it resynchronizes",
    ),
    resync: takes("time to resynchronize a replica that has returned"),
    restore: takes("time to restore a volume from backup after all replicas are lost"),
    maintenance: which(
      ["anytime", "while-available", "when-whole"],
      "when a host can enter maintenance: at any time, only if all volumes stay available, or one at a time once all replicas are in sync",
    ),
    minIn: policy(percentage, "0%", "minimum percentage of hosts that are in for another to be marked out"),
    spreadsOverZones: does("a volume's replicas go to different zones where possible"),
    restartsGuests: does("the datastore restarts a guest whose volume timed out"),
    flappingWithin: lasts("longest time between the connection losses of a flapping host"),
    flappingPause: lasts("longest I/O stall during one gap of a flapping host"),
    flappingLimit: policy(count(0), 0, "connection losses beyond which the datastore drops a flapping host"),
    writeLoad: policy(percentage, "0%", "share of a host's speed that writes need; a slower host stalls I/O"),
    removal: takes("time for an operator to remove a flapping or slow host from the datastore"),
    salvageChance: policy(
      percentage,
      "0%",
      "probability of a manual repair after all replicas were unreachable",
    ),
    salvage: takes("time for an operator to repair a volume whose replicas were all unreachable"),
  },
};

/** For each policy, the schema type that parses and validates its parameters. */
export const POLICY_TYPES = mapValues(POLICY_SETTINGS, (settings) => map(settings)) as unknown as {
  readonly [P in keyof EnginePolicies]: SchemaType<EnginePolicies[P]>;
};

/** Converts plain policy `values` into defaults that all cite `from` as their source. */
export function policyDefaultsWithSource(
  values: Readonly<Record<string, object | undefined>>,
  from: Omit<SourcedDefault, "value">,
): DefaultTree {
  return mapValues(values, (fields = {}) =>
    mapValues(fields as Readonly<Record<string, DefaultValue>>, (value) => ({ ...from, value })),
  );
}
