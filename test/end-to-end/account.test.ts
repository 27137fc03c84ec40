/** Checks what the commands say about harm that a run has not sampled, and about negligible downtime. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const scenario = (wear: string, objective: string) => `
clusters:
  c:
    platform: plain
    recovery: none
    hosts: {host: {count: 8, failures: {from: none, wear: {${wear}, mttr: 168h}}}}
    instances: {m: {count: 3, apart: host}}
services: {s: {needs: 2 of m, objective: ${objective}, failures: {glitch: {mtbf: 73d, repair: 1s}}}}`;

async function run(text: string, ...args: string[]) {
  writeScenario(inFolder("site.yaml"), text);
  const { stdout } = await quorate(["run", "site.yaml", "-w", "1", "-o", "out", ...args], inFolder());
  return stdout.replace(/\s+/g, " ");
}

const accountIn = (folder: string) => JSON.parse(readFileSync(inFolder(folder, "run.json"), "utf8")).account;

test("--full and the report name the entry that widens an interval, and resume gives the same account", async () => {
  const text = scenario("lifetime: 0d..10y, renewed: repair", "99.9999%");
  const stdout = await run(text, "-n", "30", "--full");
  const event = "loss of s by 2 failures, first host wear";
  expect(stdout).toContain(event);
  expect(readFileSync(inFolder("out", "report.html"), "utf8")).toContain(event);
  const account = accountIn("out");
  expect(account[0]).toMatchObject({ service: "s", kind: "sequence", failures_at_once: 2 });
  await run(text, "-n", "20");
  await quorate(["resume", "out", "-n", "30", "-w", "1"], inFolder());
  expect(accountIn("out")).toEqual(account);
});

test("the summary gives only the floor of a downtime below 1 % of the error budget", async () => {
  const text = scenario("mtbf: 1000y", "99.99%");
  const [brief, full] = [await run(text, "-n", "30"), await run(text, "-n", "30", "--full")];
  expect(brief).toMatch(/s > 99\.9999 % +< 32 s /);
  expect(full).not.toContain("< 32 s");
  expect(await run(scenario("mtbf: 1000y", "99.999%"), "-n", "30")).toMatch(/ 5\.\d+ s /);
});
