/**
 * The entry point of a worker thread for replications. It keeps one simulation per model and runs the tasks
 * that it receives. The logic is in task.ts, so that it can be tested in-process.
 */
import { workerData } from "piscina";
import { createTaskHandler } from "./simulators.ts";
import type { WorkerSetup } from "./task.ts";

const setup: WorkerSetup = workerData;
const sampling = setup.models.some(({ unknowns }) => unknowns)
  ? await import("./parameter-samples.ts")
  : undefined;

/**
 * The task handler of this thread. Result rows are copied to the main thread, not transferred: once a thread
 * has detached a buffer, V8 checks every typed array access, which costs 13 % in speed.
 */
export default createTaskHandler(setup, sampling?.ParameterSampleSimulator);
