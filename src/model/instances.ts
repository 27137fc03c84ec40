/** Instances: virtual machines, or whatever runs on the hosts of a cluster. */
import type { Distribution } from "../kernel/distributions.ts";
import type { RecoveryPolicy } from "./policies/recovery.ts";

export interface DemandProfile {
  /** Mean CPU demand as a fraction of the configured vCPUs. */
  readonly mean: number;
  /** Amplitude of the daily curve, fraction of the mean: mean * (1 + daily * cos(2 pi (t - peak) / 24 h)). */
  readonly daily: number;
  /** Time of day of the peak, s. */
  readonly peak: number;
  /** Coefficient of variation of the noise, and its correlation from one step to the next. */
  readonly noise: number;
  readonly correlation: number;
}

/** Who starts a lost instance elsewhere, and whether its host starts it when it is back; otherwise people do. */
export type GroupRecovery = Pick<RecoveryPolicy, "by" | "restartOnReturn"> & {
  /** How fast people are there for these alone, s. */
  readonly operator?: Distribution;
};

/** Instances that are configured alike. */
export interface InstanceGroup {
  readonly name: string;
  readonly cluster: number;
  /** vCPUs. */
  readonly cpu: number;
  readonly memory: number;
  /** Guaranteed capacity, cores and bytes: what placement and admission control count. */
  readonly reservedCpu: number;
  readonly reservedMemory: number;
  /** CPU shares of one instance when its host is short of CPU. */
  readonly shares: number;
  /** Index into `Cluster.pools`, or -1. */
  readonly pool: number;
  /** Restart priority: 0 highest .. 4 lowest. */
  readonly priority: number;
  /** As its cluster's unless given: then nothing that the platform does for others is done for it. */
  readonly recovery?: GroupRecovery;
  /** From power-on to doing its work, s. */
  readonly start: Distribution;
  /** What a start after a crash can get stuck by: with what probability, and how long somebody then looks at it, s. */
  readonly startFailures: readonly { readonly chance: number; readonly repair: Distribution }[];
  /**
   * Where its disks are: on shared storage its host reaches; in its host, where only that host can start it; in its host
   * but made anew, empty, when it is restarted elsewhere; or in a store.
   */
  readonly storage: "shared" | "local" | "ephemeral" | "store";
  /** Index into `Model.stores`, or -1. */
  readonly store: number;
  /** How long its guest bears that its disks stand still, s; as its cluster says unless given. */
  readonly diskTimeout?: number;
  /** Its disks are reached through what its host may lose (effect stall): shared storage, or a store on the hosts. */
  readonly hangsWithHost: boolean;
  /** Bytes its volume holds in the store. */
  readonly disk: number;
  /** Whether it can be migrated while it runs, and restarted on another host than its own. */
  readonly migratable: boolean;
  readonly restartsElsewhere: boolean;
  /** What maintenance does with it: migrate it; restart it elsewhere if it cannot migrate, or in any case. */
  readonly eviction: "migrate" | "migrate-if-possible" | "restart";
  /** It needs all its cores and memory in one NUMA node of its host, and that memory in huge pages. */
  readonly numaBound: boolean;
  readonly hugePages: boolean;
  readonly cpuClass: number;
  /** Live migration: dirtied memory, bytes/s, and the writable working set, bytes. */
  readonly dirtyRate: number;
  readonly workingSet: number;
  readonly demand: DemandProfile;
}

export interface Instance {
  readonly name: string;
  readonly group: number;
  /** A history begins with it on one of these hosts, if rules and room allow that; it is free to move. */
  readonly beginsOn?: readonly number[];
}
