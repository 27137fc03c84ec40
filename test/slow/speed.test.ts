/** `npm run bench -- --quick`, when all other tests are done: it needs the machine for itself. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { found } from "../support/found.ts";

test("nothing has become slow", () => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ["dist/bench/main.js", "--quick"], {
    encoding: "utf8",
  });
  for (const line of stdout.trim().split("\n")) found(line);
  expect(status, stdout + stderr).toBe(0);
});
