/** Instances: the virtual machines, or the pods of a nested cluster, that run on a cluster's hosts. */

import type { Distribution } from "../kernel/distributions.ts";
import type { HostSize } from "./host-size.ts";
import type { Workload } from "./kubernetes.ts";
import type { PlacementPolicy } from "./policies/placement.ts";
import type { RecoveryPolicy } from "./policies/recovery.ts";

/** The CPU demand of an instance over time: a daily cycle with autocorrelated noise. */
export interface CpuDemandProfile {
  /** The mean CPU demand, as a fraction of the configured vCPUs. */
  readonly mean: number;
  /**
   * The amplitude of the daily cycle, as a fraction of the mean. Demand at time t is mean * (1 + daily *
   * cos(2 pi (t - peak) / 24 h)).
   */
  readonly daily: number;
  /** The time of day at which demand peaks, in seconds after midnight. */
  readonly peak: number;
  /** The coefficient of variation of the noise in demand. */
  readonly noise: number;
  /** The autocorrelation of the noise from one time step to the next. */
  readonly correlation: number;
}

/**
 * The recovery settings of an instance group. `by` says who restarts a lost instance on another host: the
 * platform, an operator or nobody. `restartOnReturn` says whether a repaired host restarts its lost instances
 * by itself. If `by` is "nobody" and `restartOnReturn` is false, a person has to start the instance.
 */
export type GroupRecoverySettings = Pick<RecoveryPolicy, "by" | "restartOnReturn"> & {
  /** The response time of the human responders who serve only this instance group, in seconds. */
  readonly operator?: Distribution;
};

/** A set of identically configured instances. */
export interface InstanceGroup {
  readonly name: string;
  readonly cluster: number;
  /** The number of vCPUs of each instance. */
  readonly cpu: number;
  /** The memory of each instance, in bytes. */
  readonly memory: number;
  /**
   * The cores that placement and admission control count for each instance: its guaranteed cores, or its
   * vCPUs divided by the overcommit ratio if that is more.
   */
  readonly reservedCpu: number;
  /**
   * The memory that placement and admission control count for each instance, in bytes. It is derived like
   * `reservedCpu`, and includes the platform's overhead.
   */
  readonly reservedMemory: number;
  /**
   * The cores that are guaranteed to each instance on an overloaded host, through its own reservation or that
   * of its resource pool.
   */
  readonly guaranteedCpu: number;
  /**
   * The memory that is guaranteed to each instance on an overloaded host, in bytes, through its own
   * reservation or that of its resource pool.
   */
  readonly guaranteedMemory: number;
  /**
   * The amount of memory, in bytes, that the guest needs to keep its active memory from being paged or
   * swapped out.
   */
  readonly neededMemory: number;
  /** The CPU shares of each instance, which determine its portion of the CPU when its host is overloaded. */
  readonly shares: number;
  /** The resource pool, as an index into `Cluster.pools`, or -1 for none. */
  readonly pool: number;
  /** The restart priority, from 0 (highest) to 4 (lowest). */
  readonly priority: number;
  /**
   * Overrides the cluster's recovery policy. If set, the platform's automatic recovery does not apply to the
   * group.
   */
  readonly recovery?: GroupRecoverySettings;
  /** True if responders must start the instance after an eviction or a shutdown of its host. */
  readonly staysOffAfterShutdown?: true;
  /** True if the VM never preempts VMs with a lower priority, even on a platform that allows preemption. */
  readonly neverPreempts?: true;
  /** The time from power-on until the instance is serving, in seconds. */
  readonly start: Distribution;
  /**
   * The ways in which a start after a crash can get stuck, each with its probability and the time that a
   * responder needs to fix it, in seconds.
   */
  readonly startFailures: readonly {
    readonly chance: number;
    readonly repair: Distribution;
    /** True if this start failure can occur only after the guest's disk I/O has timed out. */
    readonly isAfterDiskTimeout?: boolean;
  }[];
  /**
   * The location of the instance's disks:
   * - "shared": on shared storage that the hosts can reach.
   * - "local": on the instance's host, so that no other host can start the instance.
   * - "ephemeral": on the instance's host, but recreated empty if the instance restarts elsewhere.
   * - "store": in a datastore.
   */
  readonly storage: "shared" | "local" | "ephemeral" | "store";
  /**
   * The datastore that holds the instance's volume, as an index into `Model.stores`, or -1 for none. For
   * "shared" disks, `Cluster.storeOfHost` takes precedence once the instance has an initial host.
   */
  readonly store: number;
  /** The longest storage stall that the guest survives, in seconds. The default is the cluster's setting. */
  readonly diskTimeout?: Distribution;
  /**
   * Whether the instance hangs when its host loses access to storage. It is true if the instance's disk is on
   * shared storage, or in a datastore that is replicated across the hosts.
   */
  readonly hangsWithHost: boolean;
  /** The size of the instance's volume in its datastore, in bytes. */
  readonly disk: number;
  /** Set if `disk` is stated, and not assumed. */
  readonly isDiskKnown?: true;
  /**
   * The space that the instance reserves on its host's disk, in bytes. Absent unless placement counts local
   * disks.
   */
  readonly localDisk?: number;
  /** Whether the instance can be live-migrated. */
  readonly migratable: boolean;
  /** Whether the instance can be restarted on a different host. */
  readonly restartsElsewhere: boolean;
  /**
   * How the instance leaves a draining host:
   * - "migrate": always by live migration.
   * - "migrate-if-possible": by live migration, or by a restart elsewhere if it cannot migrate.
   * - "restart": always by a restart elsewhere.
   */
  readonly eviction: "migrate" | "migrate-if-possible" | "restart";
  /** Whether the instance's cores and memory must fit within one NUMA node of its host. */
  readonly numaBound: boolean;
  /** Whether the instance's memory must be backed by huge pages. */
  readonly hugePages: boolean;
  /** The smallest host on which the instance can run. */
  readonly minimumHost: HostSize;
  /** The oldest CPU generation on which the instance can run. */
  readonly cpuClass: number;
  /** The rate at which the guest dirties memory during a live migration, in bytes per second. */
  readonly dirtyRate: number;
  /** The fraction of `memory` that the guest has touched, and that a migration sends. The default is 1. */
  readonly usedMemory?: number;
  /** The writable working set, in bytes, which limits how much memory one pre-copy round can leave dirty. */
  readonly workingSet: number;
  readonly demand: CpuDemandProfile;
  /** The Deployment or StatefulSet whose replicas the instances are, in a Kubernetes cluster. */
  readonly workload?: Workload;
}

export interface Instance {
  /** The name of the real VM, if the scenario lists it. */
  readonly realName?: string;
  readonly name: string;
  readonly group: number;
  /**
   * The preferred initial hosts. The instance starts each replication on one of them if rules and capacity
   * allow, and is free to move afterward.
   */
  readonly beginsOn?: readonly number[];
  readonly variant?: ReplicaOverrides;
  /**
   * For a Proxmox VE guest, maps each host in its HA rule to that host's priority. Only the models that
   * `whatif` builds from exports have this field.
   */
  readonly hostPriorities?: ReadonlyMap<number, number>;
}

/**
 * The ways in which the pods of one replica differ from the settings of its group. Only the models that
 * `whatif` builds from exports have such overrides.
 */
export interface ReplicaOverrides extends Partial<Pick<InstanceGroup, "reservedCpu" | "reservedMemory">> {
  readonly workload?: Partial<Workload>;
}

/** Returns the settings that apply to one instance of `group`. */
export function groupSettingsForReplica(
  group: InstanceGroup,
  variant: ReplicaOverrides | undefined,
): InstanceGroup {
  if (variant === undefined) return group;
  return { ...group, ...variant, workload: { ...(group.workload as Workload), ...variant.workload } };
}

/**
 * Returns the probability that a start gets stuck. If `ofTimeout` is true, only the start failures that
 * follow a disk timeout count. Otherwise, only those that can follow any crash count.
 */
export function stuckStartChance(startFailures: InstanceGroup["startFailures"], ofTimeout = false): number {
  return startFailures.reduce(
    (stuck, { chance, isAfterDiskTimeout = false }) =>
      isAfterDiskTimeout === ofTimeout ? stuck + (1 - stuck) * chance : stuck,
    0,
  );
}

/**
 * Demand is rounded to multiples of 1 / CORE_UNITS cores. Sums of such values are exact, so hosts with equal
 * demand compare as equal.
 */
const CORE_UNITS = 2 ** 16;

/** Returns the cores that `policy` counts for an instance of `group` when it compares hosts. */
export function placementCpuOf({ cpu, demand }: InstanceGroup, policy: PlacementPolicy): number {
  if (!policy.countsDemand) return cpu;
  const peak = Math.min(1, demand.mean * (1 + demand.daily));
  return Math.round(cpu * peak * CORE_UNITS) / CORE_UNITS;
}

/** Returns who restarts an instance of `group` elsewhere after its host has failed. */
export function restarterAfterHostFailure(
  group: InstanceGroup,
  policy: RecoveryPolicy,
): RecoveryPolicy["by"] {
  return group.restartsElsewhere ? (group.recovery ?? policy).by : "nobody";
}

export function migratesWhenEvicted({ migratable, eviction }: InstanceGroup): boolean {
  return migratable && eviction !== "restart";
}

/** Returns the memory that an instance has touched, and so occupies on its host, in bytes. */
export function usedBytesOf({ memory, usedMemory = 1 }: InstanceGroup): number {
  return memory * usedMemory;
}
