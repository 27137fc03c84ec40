/**
 * The entry point of a worker thread for replications. It reuses each model's simulation and runs the tasks
 * that it receives. The logic is in task.ts, so that it can be tested in-process.
 */
export { createReplicationTaskHandler as default } from "./replication-thread.ts";
