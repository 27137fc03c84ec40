import { once } from "node:events";
import { expect, onTestFinished, test } from "vitest";
import { finished } from "../end-to-end/quorate.ts";
import { execFileSync, spawn, spawnSync, until } from "./processes.ts";
import { hasProgram } from "./tools.ts";

const IGNORES_SIGTERM = ["-c", "trap '' TERM; exec sleep 200"];

test("a subprocess that ignores SIGTERM fails its test at the limit", async () => {
  const limit = { timeout: 100 };
  expect(() => spawnSync("sh", IGNORES_SIGTERM, limit)).toThrow("did not end within 0.1 s: sh -c trap");
  expect(() => execFileSync("sh", IGNORES_SIGTERM, limit)).toThrow("ETIMEDOUT");
  await expect(finished(spawn("sh", IGNORES_SIGTERM, limit))).rejects.toThrow("did not end within 0.1 s");
});

test.runIf(hasProgram("pgrep"))("a shell and its children end with the test that started them", async () => {
  // These hooks run in reverse order. The pipes close only after every process that holds them has ended.
  onTestFinished(async () => expect(await closed).toEqual([null, "SIGKILL"]));
  const shell = spawn("sh", ["-c", "(sleep 3600 & echo started; wait) & wait"]);
  const closed = once(shell, "close");
  await once(shell.stdout!, "data");
});

test("waiting for a condition that stays false fails at the limit", async () => {
  await expect(until(() => false, { timeout: 50 })).rejects.toThrow("still false after 0.05 s");
});
