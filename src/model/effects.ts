/** The ways in which a failure can affect a host, such as loss of power, network or storage. */

/** The effect on a host of one of its own failures, or of losing a domain that it depends on. */
export type FailureEffect =
  /** The host loses power, so it and all its instances are down. */
  | "down"
  /** The host loses all networks, so its instances keep running but are unreachable. */
  | "cut-off"
  /** The host loses only its management network, so its instances stay reachable. */
  | "isolate"
  /**
   * The hosts in the affected failure domain can reach each other, but are unreachable from outside that
   * domain.
   */
  | "partition"
  /** The host loses its storage, so its instances hang until the storage returns. */
  | "stall"
  /** The host and its instances keep running with a fraction of the network bandwidth and CPU. */
  | "slow"
  /**
   * The platform's agent on the host has died. Instances keep running, but the platform cannot place, migrate
   * or monitor anything there.
   */
  | "unmanage"
  /** Like "unmanage", but for KubeVirt's virt-handler. The kubelet still reports the node as ready. */
  | "stop-handler";

export const FAILURE_EFFECTS = [
  "down",
  "cut-off",
  "isolate",
  "partition",
  "stall",
  "slow",
  "unmanage",
  "stop-handler",
] as const satisfies readonly FailureEffect[];

/** The capacity that a slowed host retains. */
export interface SlowedHostCapacity {
  /** The fraction of the host's network bandwidth that remains, above 0. */
  readonly network: number;
  /** The fraction of the host's cores that remains, above 0. */
  readonly cpu: number;
  /**
   * The length of the disk stall with which the slowdown begins, in seconds. Quorum members on the host or
   * instance do not respond during the stall.
   */
  readonly pause: number;
  /**
   * Set if the failure is an etcd defragmentation, during which the affected members answer no clients but
   * keep their votes.
   */
  readonly isDefragmentation?: true;
}

/** The longest pause, in seconds, that clients ride out without noticing. The value is an assumption. */
export const UNNOTICED_PAUSE_MAX = 1;

/**
 * Returns whether a pause of `seconds` is long enough to count as downtime. If so, the whole pause counts.
 * The rule applies to stuns, migration switchovers and the `pause` of a slowdown.
 */
export function isNoticeablePause(seconds: number): boolean {
  return seconds > UNNOTICED_PAUSE_MAX;
}
