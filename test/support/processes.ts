/**
 * The functions of node:child_process, with a time limit that the option `timeout` overrides. Vitest's own
 * timeout neither interrupts a synchronous call nor stops a subprocess, so the linter requires these in tests.
 */
import * as node from "node:child_process";
import { onTestFinished, TestRunner } from "vitest";

export type { ChildProcess } from "node:child_process";

/** The default limit, in milliseconds. The longest subprocess in CI installs the package in a minute or two. */
const TIME_LIMIT = 600_000;

const timeoutError = (command: string, args: readonly string[], timeout: number) =>
  new Error(`This command did not end within ${timeout / 1000} s: ${[command, ...args].join(" ")}`);

export function spawnSync(command: string, args: readonly string[], options: node.SpawnSyncOptions = {}) {
  const { timeout = TIME_LIMIT } = options;
  // quorate handles SIGTERM, which a process in an endless loop never gets to.
  const result = node.spawnSync(command, args, { ...options, timeout, killSignal: "SIGKILL" });
  if ((result.error as NodeJS.ErrnoException)?.code === "ETIMEDOUT")
    throw timeoutError(command, args, timeout);
  return result;
}

export function execFileSync(
  command: string,
  args: readonly string[],
  options: node.ExecFileSyncOptions = {},
) {
  return node.execFileSync(command, args, { timeout: TIME_LIMIT, ...options, killSignal: "SIGKILL" });
}

/**
 * Starts a process, and kills it and its descendants when the current test ends or the limit passes. In the
 * latter case, it emits an error.
 */
export function spawn(
  command: string,
  args: readonly string[],
  { timeout = TIME_LIMIT, ...options }: node.SpawnOptions = {},
): node.ChildProcess {
  const child = node.spawn(command, args, options);
  const timer = setTimeout(() => {
    killTree(child);
    child.emit("error", timeoutError(command, args, timeout));
  }, timeout).unref();
  child.on("close", () => clearTimeout(timer));
  if (TestRunner.getCurrentTest() !== undefined)
    onTestFinished(() => {
      clearTimeout(timer);
      killTree(child);
    });
  return child;
}

/** Kills a process if it still runs, and the descendants that `pgrep` finds. */
function killTree({ pid, exitCode, signalCode }: node.ChildProcess): void {
  if (pid === undefined || exitCode !== null || signalCode !== null) return;
  const tree = [pid];
  // The iteration also visits the processes that it adds.
  for (const parent of tree) {
    const { stdout } = spawnSync("pgrep", ["-P", `${parent}`]);
    tree.push(...(String(stdout ?? "").match(/\d+/g) ?? []).map(Number));
  }
  for (const member of tree) {
    try {
      process.kill(member, "SIGKILL");
    } catch {
      // The process has ended since it was listed.
    }
  }
}

/** Polls until another process has made `condition` true, and throws after the time limit. */
export async function until(
  condition: () => boolean | Promise<boolean>,
  { interval = 20, timeout = TIME_LIMIT } = {},
): Promise<void> {
  const deadline = performance.now() + timeout;
  while (!(await condition())) {
    if (performance.now() > deadline)
      throw new Error(`This is still false after ${timeout / 1000} s: ${condition}`);
    await new Promise((resolve) => setTimeout(resolve, interval));
  }
}
