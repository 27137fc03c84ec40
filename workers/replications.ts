/**
 * The entry point of a worker thread for replications. It reuses each model's simulation and runs the tasks
 * that it receives. The logic is in task.ts, so that it can be tested in-process.
 */
import { workerData } from "node:worker_threads";
import { createReplicationTaskHandler } from "./replication-thread.ts";

export default createReplicationTaskHandler(workerData);
