/** Tests the time limit, provisional results, and the work that a run avoids. */
import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { ProgressPrinter } from "../../src/cli/running/progress.ts";
import { sanitizeForTerminal } from "../../src/report/terminal/trusted-codes.ts";
import { limitDefaultRuns } from "../support/default-limit.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { finished, quorate, start, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const run = (command) => quorate(`${command} -q --no-report`.split(" "), inFolder());
const manifestOf = (folder) => JSON.parse(readFileSync(inFolder(folder, "run.json"), "utf8"));

test("a time limit interrupts a run, which then passes no gate", async () => {
  writeScenario(inFolder("site.yaml"));
  const { code, stderr } = await finished(
    start(
      "run site.yaml -n 900000000 --method plain -o out -q --no-report --time-limit 3s".split(" "),
      inFolder(),
    ),
  );
  expect([code, stderr]).toEqual([130, expect.stringContaining("The time limit is reached")]);
  expect((await run("run site.yaml -n 2 --method plain -o short --time-limit 1y")).stderr).toBe("");
  expect(manifestOf("short").interrupted).toBe(false);
});

test("the default run of a starter is too short for a second thread", async () => {
  expect((await quorate("init starter.yaml --platform kubevirt".split(" "), inFolder())).code).toBe(0);
  // The helper `run` forces every thread to start, so this command needs its own process.
  const { stdout } = await finished(start("run starter.yaml -q --workers 2 --json".split(" "), inFolder()));
  expect(JSON.parse(stdout).timing.workers).toBe(1);
});

test("a terminal shows the provisional result, and a time left that survives a new stage", () => {
  vi.stubEnv("TERM", "xterm");
  vi.stubEnv("CI", "");
  let [now, shown] = [0, ""];
  const printer = new ProgressPrinter(
    { isTTY: true, columns: 80, write: (text) => (shown = sanitizeForTerminal(text)) },
    () => now,
  );
  for (const stage of ["Screening: ", "Confirming: "]) {
    printer.update(
      {
        phase: "run",
        done: 1,
        of: 2,
        elapsed: 1,
        overall: () => now / 40_000,
        provisional: () => ["a saving"],
      },
      stage,
    );
    now += 10_000;
  }
  vi.unstubAllEnvs();
  expect(shown).toMatch(/30 s left.*\nProvisional result.*\na saving\r.\[2A$/);
});

test("a default run does not refine milliseconds, unless an SLO needs them", async () => {
  limitDefaultRuns(40);
  const needOf = async (objective) => {
    writeScenario(
      inFolder("site.yaml"),
      `clusters: {c: {platform: plain, hosts: {h: {count: 7, failures: {f: {mtbf: 1y, repair: {median: 2h, p95: 24h}}}}}}}
services: {api: {needs: 4 of h, objective: ${objective}}}`,
    );
    await run("run site.yaml -o out");
    return manifestOf("out").replications.finished;
  };
  expect(await needOf("99.9%")).toBe(30);
  expect(await needOf("99.9999999%")).toBeGreaterThan(30);
});

test.for([
  ["forced", "99.9%"],
  ["plain", "99.9%"],
  ["forced", "{availability: 99.9%, window: 30d}"],
])(
  "--metrics-only has the same replications (%s, %s), which other commands accept",
  async ([method, objective]) => {
    writeScenario(
      inFolder("site.yaml"),
      `clusters: {c: {platform: vsphere, hosts: {h: 3}, instances: {vm: 2}}}
changes: {patches: {to: c, every: 90d}}
services: {app: {needs: all of vm, failures: software-default, objective: ${objective}}}`,
    );
    await run(`run site.yaml --method ${method} -n 6 -o whole`);
    expect(
      (await run(`run site.yaml --method ${method} -n 4 -o lean --metrics-only --full`)).stdout,
    ).toContain("omits root causes");
    await run("resume lean -n 6");
    expect(Object.keys(manifestOf("lean").tables)).toEqual([
      "metrics.arrow",
      "replications.arrow",
      "activity.arrow",
    ]);
    expect(readFileSync(inFolder("lean/replications.arrow"))).toEqual(
      readFileSync(inFolder("whole/replications.arrow")),
    );
    for (const command of ["report lean", "export lean -f csv", "replay lean --worst app"])
      expect(await quorate(command.split(" "), inFolder())).toMatchObject({ code: 0 });
  },
);
