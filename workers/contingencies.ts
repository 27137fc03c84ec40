/**
 * The entry point of a worker thread for contingency analysis. The logic is in contingency-task.ts, so that
 * it can be tested in-process.
 */
import { workerData } from "node:worker_threads";
import {
  ContingencySimulator,
  type ContingencyTask,
  type ContingencyTaskResult,
} from "./contingency-task.ts";
import { type TaskFailure, toTaskFailure } from "./task.ts";

let simulator: ContingencySimulator | undefined;

export default function contingencies(
  task: ContingencyTask,
): { readonly ok: true; readonly value: ContingencyTaskResult } | TaskFailure {
  try {
    simulator ??= new ContingencySimulator(workerData);
    return { ok: true, value: simulator.run(task) };
  } catch (error) {
    return toTaskFailure(error);
  }
}
