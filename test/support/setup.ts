/** Runs before each test file (vitest.config.ts). */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { setRealThreads } from "./in-process-pool.ts";

const SLOW_TESTS = fileURLToPath(new URL("../slow/", import.meta.url));

// The slow tests measure the time and memory of real threads. Any other file can ask for them too.
setRealThreads(expect.getState().testPath.startsWith(SLOW_TESTS));

// No test cuts the power, so none waits for the disk. A closed descriptor is still an error.
fs.fsyncSync = (descriptor) => void fs.fstatSync(descriptor);
syncBuiltinESMExports();
