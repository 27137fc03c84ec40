/** Runs `npm run bench -- --quick` after all other tests, because it needs the machine to itself. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { reportMeasurement } from "../support/measurements.ts";

test("the quick benchmarks stay within their limits", () => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ["dist/bench/main.js", "--quick"], {
    encoding: "utf8",
  });
  for (const line of stdout.trim().split("\n")) reportMeasurement(line);
  expect(status, stdout + stderr).toBe(0);
});
