/**
 * The entry point of a worker thread for contingency analysis. The logic is in contingency-task.ts, so that
 * it can be tested in-process.
 */
import {
  type ContingencySetup,
  ContingencySimulator,
  type ContingencyTask,
  type ContingencyTaskResult,
} from "./contingency-task.ts";
import { type TaskHandler, taskHandlerFor } from "./task-handler.ts";

export default function createHandler(
  setup: ContingencySetup,
): TaskHandler<ContingencyTask, ContingencyTaskResult> {
  return taskHandlerFor(() => new ContingencySimulator(setup));
}
