/**
 * The number of replications for a quick estimate, used if no count or precision decides the size of a run.
 */
export const DEFAULT_REPLICATION_COUNT = 200;
