/** Runs `npm run bench -- --quick` after all other tests, because it needs the machine to itself. */

import { expect, test } from "vitest";
import { reportMeasurement } from "../support/measurements.ts";
import { spawnSync } from "../support/processes.ts";

test("the quick benchmarks stay within their limits", () => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ["dist/bench/main.js", "--quick"], {
    encoding: "utf8",
    timeout: 1_800_000,
  });
  for (const line of stdout.trim().split("\n")) reportMeasurement(line);
  expect(status, stdout + stderr).toBe(0);
});
