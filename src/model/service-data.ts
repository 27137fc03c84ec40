/** The data of a service: its primary and standbys, how they replicate and fail over, and its backups. */
import { type Distribution, isNever } from "../kernel/distributions.ts";
import type { ComponentRef } from "./services.ts";

/** How writes reach a copy of the data. Times are in seconds. */
export type DataReplicationMode =
  | { readonly mode: "synchronous" }
  | { readonly mode: "lagging"; readonly lag: Distribution }
  | { readonly mode: "periodic"; readonly every: number };

export const FAILOVER_MANAGERS = ["generic", "patroni", "cloudnative-pg"] as const;
export type FailoverManager = (typeof FAILOVER_MANAGERS)[number];

/** The ways in which a specific failover manager behaves differently from the generic failover model. */
export interface FailoverManagerPolicy {
  /** Whether the manager requires a lock store. For pods, the default lock store is their cluster's API. */
  readonly needsStore?: true;
  /**
   * Whether the manager is a Kubernetes operator that promotes standbys through the Kubernetes API. That API
   * is then the primary's only lock store.
   */
  readonly isOperator?: true;
  /** Whether a primary that has lost its lock stops serving only if it also cannot reach any standby. */
  readonly stopsOnlyIfIsolated?: true;
  /** Whether a standby is promoted even if it lacks some synchronous writes. */
  readonly acceptsLoss?: true;
  /**
   * Whether the manager keeps checking after it has rejected every standby, and promotes one that becomes
   * eligible later.
   */
  readonly keepsTrying?: true;
}

/** How the primary role moves to a standby. Times are in seconds. */
export interface FailoverSettings extends FailoverManagerPolicy {
  /**
   * The time until a standby serves. It is counted from the loss of the primary or, if the failover is
   * manual, from the arrival of responders.
   */
  readonly takes: Distribution;
  readonly isAutomatic: boolean;
  readonly manager?: FailoverManager;
  /**
   * The failover time if only the database fails, while the failover manager on its node keeps running. In
   * that case it replaces `takes`.
   */
  readonly databaseTakes?: Distribution;
  /** The maximum replication lag at which a standby is still promoted automatically. */
  readonly maxLag?: number;
  /** The number of standbys for which a synchronous primary waits. By default, it waits for all. */
  readonly synchronousStandbys?: number;
  /** The crew that decides on a failover or completes a failed one, or -1 for the default responders. */
  readonly crew: number;
  /** The services and quorums that a failover needs, such as the store of the leader lock. */
  readonly needs: readonly ComponentRef[];
  /**
   * The subset of `needs` that the primary also requires in order to keep serving. The default is all of
   * `needs`.
   */
  readonly locks?: readonly ComponentRef[];
  /** The time for which a primary keeps serving without `locks`, or Infinity. */
  readonly lease: Distribution;
  /**
   * The time that a primary takes to serve again after it has stopped itself for lack of `locks`. The default
   * is 0.
   */
  readonly restart?: Distribution;
  /**
   * Whether a primary keeps serving while `locks` are unavailable, provided that it can reach every standby.
   */
  readonly failsafe?: boolean;
  /** The probability that a failover fails. */
  readonly failureChance: number;
  /** The time that responders take to complete a failover that has failed. */
  readonly repair: Distribution;
  /** The downtime of a switchover, which is a planned move of the primary role that loses no data. */
  readonly switchover: Distribution;
  /**
   * The time for which the original primary must be healthy before the primary role returns to it, or
   * Infinity for no failback.
   */
  readonly failback: number;
  /**
   * Whether the primary is fenced before a failover. If false, a standby that loses contact with the primary
   * is promoted while the primary may still accept writes.
   */
  readonly isFenced: boolean;
}

/**
 * Returns the services and quorums that a primary needs in order to keep serving. The list is empty if its
 * lease never expires.
 */
export function locksNeededByPrimary({
  needs,
  locks = needs,
  lease,
}: FailoverSettings): readonly ComponentRef[] {
  return isNever(lease) ? [] : locks;
}

export interface ServiceData {
  readonly service: number;
  /**
   * The primary, followed by the standbys in order of preference. The list is empty if the service has no
   * `primary`, in which case the components that it needs hold its only copy.
   */
  readonly members: readonly ComponentRef[];
  readonly replication: DataReplicationMode;
  readonly failover: FailoverSettings;
  /** The interval between backups, in seconds. */
  readonly backupEvery: number;
  /** The time to restore a backup, or to fill an empty standby, in seconds. */
  readonly restore: Distribution;
}

/** The ways of recovering that can discard writes. */
export const LOSSY_RECOVERIES = ["failover", "restart", "restore", "split-brain"] as const;
export type LossyRecovery = (typeof LOSSY_RECOVERIES)[number];

/** What the primary role of a service is waiting for while the service has no working primary. */
export const PRIMARY_WAIT_REASONS = [
  "failover",
  "switchover",
  "responders",
  "dependency",
  "standby",
  "restore",
  "restart",
] as const;
export type PrimaryWaitReason = (typeof PRIMARY_WAIT_REASONS)[number];
