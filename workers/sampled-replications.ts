/**
 * The entry point of a worker thread for replications of models with uncertain parameters. It is separate
 * from replications.ts because it loads the whole scenario compiler.
 */
import { workerData } from "node:worker_threads";
import { ParameterSampleSimulator } from "./parameter-samples.ts";
import { createReplicationTaskHandler } from "./replication-thread.ts";

export default createReplicationTaskHandler(workerData, ParameterSampleSimulator);
