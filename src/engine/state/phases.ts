/** The lifecycle phases of hosts and instances. */

/**
 * The lifecycle phase of a host that is running. The `HOST_*` constants are the values of
 * `ClusterState.hostPhase`.
 */
export const HOST_UP = 0;
export const HOST_DOWN = 1;
export const HOST_BOOTING = 2;
export const HOST_IN_MAINTENANCE = 3;
/** The lifecycle phase of a host that has not joined its cluster yet. */
export const HOST_ABSENT = 4;

/** The number of restart priorities, which range from 0 (highest) to 4. */
export const RESTART_PRIORITY_COUNT = 5;

/**
 * The lifecycle phase of an instance that was never started, or was powered off deliberately, as for
 * maintenance without migration.
 */
export const INSTANCE_OFF = 0;
/**
 * The lifecycle phase of an instance that went down with its host or was killed, and is waiting to be
 * restarted.
 */
export const INSTANCE_LOST = 1;
/** The lifecycle phase of an instance that is being powered on at its host. */
export const INSTANCE_STARTING = 2;
export const INSTANCE_RUNNING = 3;
