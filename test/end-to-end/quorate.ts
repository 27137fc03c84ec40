import { existsSync, readdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { type ChildProcess, spawn, until } from "../support/processes.ts";

/** The path of the built program. `npm test` builds it first. */
export const PROGRAM = fileURLToPath(new URL("../../dist/src/cli/main.js", import.meta.url));
export const REPOSITORY = fileURLToPath(new URL("../..", import.meta.url));

if (!existsSync(PROGRAM)) throw new Error("dist is missing: npm run build");

/** The commands that use worker threads. */
const SIMULATING = new Set([
  "advise",
  "size",
  "run",
  "compare",
  "sweep",
  "resume",
  "contingency",
  "backtest",
  "calibrate",
  "import",
]);

export interface Finished {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Starts the program as a child process in the folder `cwd`, without colors. */
export function start(
  args: readonly string[],
  cwd: string,
  environment: NodeJS.ProcessEnv = {},
): ChildProcess {
  const { FORCE_COLOR: _force, NO_COLOR: _none, ...env } = process.env;
  return spawn(process.execPath, [PROGRAM, ...args], { cwd, env: { ...env, ...environment } });
}

/** Waits for `child` to exit, and returns its exit code and output. */
export function finished(child: ChildProcess): Promise<Finished> {
  let stdout = "";
  let stderr = "";
  child.stdout?.setEncoding("utf8").on("data", (text) => (stdout += text));
  child.stderr?.setEncoding("utf8").on("data", (text) => (stderr += text));
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (code) => resolve({ code, stdout, stderr }));
  });
}

/** Resolves once the run in `folder` has written its first checkpoint. */
export async function checkpointWritten(folder: string): Promise<void> {
  const unfinished = `${folder}/unfinished`;
  await until(() => existsSync(unfinished) && readdirSync(unfinished).some((name) => name.endsWith(".part")));
}

/**
 * The most recent command. Commands run one at a time, because they share this process's folder, environment
 * and streams.
 */
let lastCommand: Promise<unknown> = Promise.resolve();

/**
 * Runs a command to completion within this process, because starting a new process takes a second. It uses
 * one worker thread unless `args` specify otherwise, because other tests need the other cores. Use `start` to
 * test behavior that depends on signals, pipes or the shell.
 */
export function quorate(
  args: readonly string[],
  cwd: string,
  environment: NodeJS.ProcessEnv = {},
): Promise<Finished> {
  const keepsWorkers = args.some((arg) => arg === "--workers" || arg === "-w" || arg === "--help");
  const workers = SIMULATING.has(args[0]) && !keepsWorkers ? ["--workers", "1"] : [];
  const run = lastCommand.then(() => runInProcess([...args, ...workers], cwd, environment));
  lastCommand = run.catch(() => undefined);
  return run;
}

const SIGNALS = ["SIGHUP", "SIGINT", "SIGTERM"] as const;

async function runInProcess(
  args: readonly string[],
  cwd: string,
  environment: NodeJS.ProcessEnv,
): Promise<Finished> {
  const { runProgram }: typeof import("../../src/cli/program.ts") = await import(
    `${REPOSITORY}/dist/src/cli/program.js`
  );
  // A short run would use one thread, so tests that compare numbers of threads could not fail.
  const { ThreadCountEstimator }: typeof import("../../src/runner/pool/thread-count.ts") = await import(
    `${REPOSITORY}/dist/src/runner/pool/thread-count.js`
  );
  const { wantedFor } = ThreadCountEstimator.prototype;
  ThreadCountEstimator.prototype.wantedFor = () => Infinity;
  const { env, exitCode } = process;
  const folder = process.cwd();
  const listeners = SIGNALS.map((signal) => [signal, process.listeners(signal)] as const);
  const { FORCE_COLOR: _force, NO_COLOR: _none, ...others } = env;
  process.env = { ...others, ...environment };
  process.exitCode = undefined;
  process.chdir(cwd);
  const [stdout, stderr] = [captureOutput(process.stdout), captureOutput(process.stderr)];
  try {
    await runProgram(args);
    return { code: Number(process.exitCode ?? 0), stdout: stdout.text(), stderr: stderr.text() };
  } finally {
    ThreadCountEstimator.prototype.wantedFor = wantedFor;
    stdout.release();
    stderr.release();
    process.chdir(folder);
    process.exitCode = exitCode;
    process.env = env;
    for (const [signal, before] of listeners) {
      for (const listener of process.listeners(signal)) {
        if (!before.includes(listener)) process.off(signal, listener);
      }
    }
  }
}

/** Captures what is written to `stream` until `release` is called. */
function captureOutput(stream: NodeJS.WriteStream) {
  const { write } = stream;
  let text = "";
  stream.write = ((chunk: string | Uint8Array, ...rest: unknown[]) => {
    text += typeof chunk === "string" ? chunk : Buffer.from(chunk).toString();
    const done = rest.at(-1);
    if (typeof done === "function") done();
    return true;
  }) as typeof stream.write;
  return {
    text: () => text,
    release: () => {
      stream.write = write;
    },
  };
}

/** Returns a scenario that needs two of three hosts and is down for some hours in most years. */
export function twoOfThree(objective = "99.9%"): string {
  return `title: Two of three
horizon: 2y
clusters:
  site:
    platform: plain
    hosts: {host: {count: 3, failures: {failure: {mtbf: 1000h, mttr: 20h}}}}
services:
  two-of-three: {needs: 2 of host, objective: ${objective}}
  any: {needs: 1 of host}
`;
}

export function writeScenario(path: string, text = twoOfThree()): string {
  writeFileSync(path, text);
  return path;
}
