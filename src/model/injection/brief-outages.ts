/**
 * The thresholds, in seconds, below which an analysis ignores a brief outage, such as a leader election, a
 * migration switchover or a storage pause. All thresholds are assumptions. The yearly downtime estimate does
 * not use them, and counts every second.
 */

/**
 * The longest outage that `whatif` accepts as harmless. This is the strictest threshold, because it decides a
 * verdict.
 */
export const HARMLESS_OUTAGE_MAX = 5;

/** The shortest outage that a report includes in a blast radius, in seconds. */
export const BLAST_RADIUS_OUTAGE_MIN = 10;

/**
 * The longest outages, in seconds, that `whatif` accepts for a VM and for a service while a datastore waits
 * for a lost replica to time out. A running VM survives a pause up to the default disk timeout of Linux,
 * whereas the clients of a service give up sooner.
 */
export const STORAGE_PAUSE_MAX = { vm: 30, service: 10 };
