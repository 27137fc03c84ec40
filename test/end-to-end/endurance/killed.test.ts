/**
 * Stops real processes in every possible way. Finished work must be kept, and resuming must give the same
 * result as an uninterrupted run.
 */

import { existsSync, readFileSync, rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { quoteForShell } from "../../../src/text/shell-word.ts";
import { cases } from "../../support/cases.ts";
import { reportMeasurement } from "../../support/measurements.ts";
import { type ChildProcess, spawn, until } from "../../support/processes.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { hasProgram, hasTool } from "../../support/tools.ts";
import { uniforms } from "../../unit/statistics/random.ts";
import {
  checkpointWritten,
  finished,
  PROGRAM,
  quorate,
  start,
  twoOfThree,
  writeScenario,
} from "../quorate.ts";
import { resultIn } from "./folders.ts";

const inFolder = useTemporaryFolder();
const QUIETLY = ["--no-report", "-q", "-w", "1"];
const runOf = (replications: number, out: string, objective = "99%") => [
  "run",
  writeScenario(inFolder("small.yaml"), twoOfThree(objective)),
  "--method",
  "plain",
  "-n",
  `${replications}`,
  "-o",
  out,
  ...QUIETLY,
];
const shell = (line: string, args: string[]) =>
  spawn("bash", ["-c", line, "bash", process.execPath, PROGRAM, ...args], {
    cwd: inFolder(),
    detached: true,
  });
const runFile = () => JSON.parse(readFileSync(inFolder("out", "run.json"), "utf8"));

test("a run that is killed with SIGKILL at random moments, even while resuming, ends with the uninterrupted result", async () => {
  const began = performance.now();
  await finished(start(runOf(1500, "whole"), inFolder()));
  const takes = performance.now() - began;
  const uniform = uniforms("kill");
  const wanted = cases(1) > 1 ? 100 : 2;
  let [kills, runs] = [0, 0];
  for (; kills < wanted; runs++) {
    rmSync(inFolder("out"), { recursive: true, force: true });
    for (let code: number | null = null; code === null; kills += Number(code === null)) {
      const isBegun = ["unfinished/request.json", "run.json"].some((name) =>
        existsSync(inFolder("out", name)),
      );
      const child = start(isBegun ? ["resume", "out", ...QUIETLY] : runOf(1500, "out"), inFolder());
      const timer = setTimeout(() => kills < wanted && child.kill("SIGKILL"), uniform() * takes);
      const ended = await finished(child);
      clearTimeout(timer);
      expect(ended.stderr).toBe("");
      code = ended.code;
    }
    expect(resultIn(inFolder("out"))).toEqual(resultIn(inFolder("whole")));
  }
  reportMeasurement(`${kills} kills of ${runs} runs`);
});

/** Returns a function that sends `signal` to a whole pipeline, as a terminal does. */
const signalPipeline = (signal: NodeJS.Signals) => (child: ChildProcess) =>
  process.kill(-(child.pid ?? Number.NaN), signal);

async function expectKept(line: string, stop: (child: ChildProcess) => unknown, code: number): Promise<void> {
  const child = shell(`trap : INT HUP TERM; ${line}; exit \${PIPESTATUS[0]}`, runOf(100_000_000, "out"));
  const end = finished(child);
  await checkpointWritten(inFolder("out"));
  const second = await quorate(runOf(5, "out"), inFolder());
  expect([second.code, second.stderr]).toEqual([
    2,
    expect.stringMatching(/^out is in use by process \d+ on /),
  ]);
  await stop(child);
  expect((await end).code).toBe(code);
  const { interrupted, replications } = runFile();
  expect([interrupted, replications.finished > 0]).toEqual([true, true]);
  const total = replications.finished + 10;
  await quorate(["resume", "out", "-n", `${total}`, ...QUIETLY], inFolder());
  await quorate(runOf(total, "whole"), inFolder());
  expect(resultIn(inFolder("out"))).toEqual(resultIn(inFolder("whole")));
}

test("Ctrl-C keeps the finished work, even if the pipe's reader exits first and the signal is repeated as npm does", () =>
  expectKept(
    '"$@" 2>&1 | tee log',
    async (child) => {
      signalPipeline("SIGINT")(child);
      await sleep(20);
      signalPipeline("SIGINT")(child);
    },
    130,
  ));

test.each([
  ["SIGHUP", 129],
  ["SIGTERM", 143],
] as const)("%s keeps the finished work, and the run can be resumed", (signal, code) =>
  expectKept('"$@" 2>&1 | cat', signalPipeline(signal), code),
);

test("a pipe whose reader has exited changes neither the result nor the exit code", async () => {
  const args = runOf(200, "out", "99.99%").filter((word) => word !== "--no-report");
  expect((await finished(shell(`"$@" 2>&1 | true; exit \${PIPESTATUS[0]}`, args))).code).toBe(99);
  expect(existsSync(inFolder("out", "report.html"))).toBe(true);
});

test.runIf(process.platform === "linux" && hasProgram("script"))(
  "closing the terminal does not change the exit code",
  async () => {
    const words = [
      process.execPath,
      PROGRAM,
      ...runOf(8000, "out", "99.99%").filter((word) => word !== "-q"),
    ];
    const line = `trap : HUP; ${words.map(quoteForShell).join(" ")}; echo $? > code.tmp; mv code.tmp code`;
    const terminal = spawn("script", ["-qc", line, "/dev/null"], {
      cwd: inFolder(),
      env: { SHELL: "/bin/sh" },
    });
    await checkpointWritten(inFolder("out"));
    terminal.kill("SIGKILL");
    await until(() => existsSync(inFolder("code")));
    expect(readFileSync(inFolder("code"), "utf8")).toBe("99\n");
  },
);

const hasFullDevice = hasTool("/dev/full", existsSync("/dev/full"), "Linux has this device.");

test.runIf(hasFullDevice)(
  "a run that cannot write to standard output exits with 2 but keeps its result",
  async () => {
    const { code, stderr } = await finished(shell('"$@" > /dev/full', runOf(200, "out")));
    expect([code, stderr]).toEqual([2, "quorate: cannot write to standard output (ENOSPC)\n"]);
    expect(runFile().replications.finished).toBe(200);
  },
);
