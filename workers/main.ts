/**
 * The file that the piscina thread pool loads in every worker thread. It loads the bundle named by the
 * thread's first argument. The default export of each bundle creates a task handler from the pool's setup.
 */
import { workerData } from "node:worker_threads";
import { loadBundle } from "../src/bundle-loader.ts";

const bundle = loadBundle(process.argv[2]) as { default(setup: unknown): unknown };

export default bundle.default(workerData);
