/**
 * The worker thread: holds one simulation of each model it was started with and runs the replications it is told to.
 * Everything worth testing is in task.ts.
 */
import { workerData } from "piscina";
import { simulatorsOf } from "./simulators.ts";
import type { WorkerSetup } from "./task.ts";

const setup: WorkerSetup = workerData;
const worlds = setup.models.some(({ unknowns }) => unknowns) ? await import("./worlds.ts") : undefined;

/** Rows are copied, not transferred: once a thread has given a buffer away, V8 checks each use of any typed array, which costs 13 %. */
export default simulatorsOf(setup, worlds?.WorldsSimulator);
