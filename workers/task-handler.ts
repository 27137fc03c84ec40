import { type TaskFailure, toTaskFailure } from "./task.ts";

/** Runs a task in a worker thread, and returns its value or its error. */
export type TaskHandler<Task, Value> = (
  task: Task,
) => { readonly ok: true; readonly value: Value } | TaskFailure;

/** Returns a handler that creates its simulator in the first task, so that the task reports any error. */
export function taskHandlerFor<Task, Value>(
  create: () => { run(task: Task): Value },
): TaskHandler<Task, Value> {
  let simulator: ReturnType<typeof create> | undefined;
  return (task) => {
    try {
      simulator ??= create();
      return { ok: true, value: simulator.run(task) };
    } catch (error) {
      return toTaskFailure(error);
    }
  };
}
