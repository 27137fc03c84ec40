/**
 * The recovery phases of an outage, each naming what a down service is waiting for, ordered from nearest to
 * farthest from recovery. The order is a convention: for example, a booting instance is nearer to recovery
 * than one whose loss has not been detected.
 */
export const RECOVERY_PHASES = [
  /** A quorum group has a majority and is electing a leader, or an automatic failover is in progress. */
  "election",
  /** An instance is paused for the switchover of its live migration. */
  "migration",
  /** A host is powering on, or an instance is starting. */
  "boot",
  /** An instance's loss was detected, and its restart is queued or being processed. */
  "restart",
  /** An instance waits for a host with free capacity, or is starved on an overloaded one. */
  "capacity",
  /** Recovery waits for a human responder. */
  "operator",
  /** Recovery waits for the failure to be detected and acted on. */
  "detection",
  /** Recovery waits for the management plane, without which nothing is detected or restarted. */
  "management",
  /**
   * An instance waits for its volume's I/O or replicas, or clients wait for an unresponsive quorum member.
   */
  "storage",
  /** Recovery waits for planned maintenance to finish. */
  "maintenance",
  /** A quorum group is rebuilt from its surviving members, or data is restored from backup. */
  "restore",
  /** Recovery waits for a failed component to be repaired. */
  "repair",
] as const;

/** A recovery phase, as an index into `RECOVERY_PHASES`. */
export type RecoveryPhase = number;

export const ELECTION_PHASE = 0;
export const MIGRATION_PHASE = 1;
export const BOOT_PHASE = 2;
export const RESTART_PHASE = 3;
export const CAPACITY_PHASE = 4;
export const OPERATOR_PHASE = 5;
export const DETECTION_PHASE = 6;
export const MANAGEMENT_PHASE = 7;
export const STORAGE_PHASE = 8;
export const MAINTENANCE_PHASE = 9;
export const RESTORE_PHASE = 10;
export const REPAIR_PHASE = 11;
/** The placeholder recovery phase of a component that is in service and therefore waits for nothing. */
export const NO_PHASE = 255;
