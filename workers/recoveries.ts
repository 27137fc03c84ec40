/**
 * The entry point of a worker thread for the disaster-recovery table. The logic is in recovery-task.ts, so
 * that it can be tested in-process.
 */
import {
  type DisasterRecoverySetup,
  DisasterRecoverySimulator,
  type DisasterReplicationOutcomes,
} from "./recovery-task.ts";
import { type TaskHandler, taskHandlerFor } from "./task-handler.ts";

export default function createHandler(
  setup: DisasterRecoverySetup,
): TaskHandler<number, DisasterReplicationOutcomes> {
  return taskHandlerFor(() => new DisasterRecoverySimulator(setup));
}
