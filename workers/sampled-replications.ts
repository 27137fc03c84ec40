/**
 * The entry point of a worker thread for replications of models with uncertain parameters. It is separate
 * from replications.ts because it loads the whole scenario compiler.
 */
import { ParameterSampleSimulator } from "./parameter-samples.ts";
import { createReplicationTaskHandler } from "./replication-thread.ts";
import type { ReplicationWorkerSetup } from "./task.ts";

export default function createHandler(
  setup: ReplicationWorkerSetup,
): ReturnType<typeof createReplicationTaskHandler> {
  return createReplicationTaskHandler(setup, ParameterSampleSimulator);
}
