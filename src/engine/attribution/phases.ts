/**
 * The recovery phases of an outage, each naming what a down service is waiting for, ordered from nearest to
 * farthest from recovery. The order is a convention: for example, a booting instance is nearer to recovery
 * than one whose loss has not been detected.
 */
export const PHASES = [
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

/** A recovery phase, as an index into `PHASES`. */
export type Phase = number;

export const ELECTION = 0;
export const MIGRATION = 1;
export const BOOT = 2;
export const RESTART = 3;
export const CAPACITY = 4;
export const OPERATOR = 5;
export const DETECTION = 6;
export const MANAGEMENT = 7;
export const STORAGE = 8;
export const MAINTENANCE = 9;
export const RESTORE = 10;
export const REPAIR = 11;
/** The placeholder recovery phase of a component that is in service and therefore waits for nothing. */
export const NO_PHASE = 255;
