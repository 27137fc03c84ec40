/**
 * Runs fuzz cases in a child process and detects the failures that the child cannot report: hangs and
 * crashes.
 */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { CASE_LIMITS, violationOf } from "./violations.ts";

/** The message that the child process sends after writing the files of a case. */
export interface CaseStarted {
  readonly target: string;
  readonly command: string;
}

/** The message that the child process sends when the command of a case has finished. */
export interface CaseFinished {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** The CPU time that the command used, in seconds. */
  readonly seconds: number;
  /** The peak resident memory of the child process so far, in megabytes. */
  readonly megabytes: number;
  /** Whether the command left everything outside the case's folder unchanged. */
  readonly isUntouched: boolean;
}

export interface Outcome extends CaseStarted {
  readonly number: number;
  readonly ended?: CaseFinished;
  readonly fault?: string;
}

/**
 * The wall-clock timeout per case, in seconds. It is generous, so that load on the machine is not taken for a
 * hang.
 */
const TIMEOUT = 5 * CASE_LIMITS.seconds;

/**
 * Runs the fuzz cases numbered from `from` up to but excluding `to`. The files of the last case remain in the
 * folder `home`/around/case.
 */
export async function* fuzz(from: number, to: number, home: string): AsyncGenerator<Outcome> {
  let child: ChildProcess | undefined;
  try {
    for (let number = from; number < to; number++) {
      child ??= startChild(home);
      const outcome = await outcomeOf(number, child);
      // Restart the child process after a violation or high memory use, so that the next case is not blamed
      // for either.
      if (outcome.fault !== undefined || (outcome.ended?.megabytes ?? 0) > CASE_LIMITS.megabytes / 2) {
        await stop(child);
        child = undefined;
      }
      yield outcome;
    }
  } finally {
    if (child !== undefined) await stop(child);
  }
}

function startChild(home: string): ChildProcess {
  return fork(new URL("child.js", import.meta.url), [home], {
    execArgv: [
      `--max-old-space-size=${CASE_LIMITS.megabytes}`,
      "--max-semi-space-size=64",
      "--single-threaded-gc",
    ],
    env: { ...process.env, NO_COLOR: "1", QUORATE_DEBUG: "1" },
    stdio: ["ignore", "ignore", "pipe", "ipc"],
    serialization: "advanced",
  });
}

async function stop(child: ChildProcess): Promise<void> {
  if (child.kill("SIGKILL")) await once(child, "exit");
}

function outcomeOf(number: number, child: ChildProcess): Promise<Outcome> {
  return new Promise((resolve) => {
    let begun: CaseStarted = { target: "nothing yet", command: "" };
    let errorOutput = "";
    const end = (result: Pick<Outcome, "ended" | "fault">) => {
      clearTimeout(timer);
      child.removeAllListeners("message").removeAllListeners("close").stderr?.removeAllListeners("data");
      resolve({ number, ...begun, ...result });
    };
    const timer = setTimeout(() => end({ fault: "hangs" }), TIMEOUT * 1000);
    child.stderr?.on("data", (text) => (errorOutput += text));
    child.on("close", (code, signal) =>
      end({ fault: `died (${signal ?? code}): ${/.*error.*/i.exec(errorOutput)?.[0]}` }),
    );
    child.on("message", (message: CaseStarted | CaseFinished) => {
      if ("command" in message) begun = message;
      else end({ ended: message, fault: violationOf(begun.command, message) });
    });
    child.send(number);
  });
}

/** Formats a failed case, with the command that reproduces it. */
export function failureText({ number, command, fault }: Outcome): string {
  return `npm run fuzz -- ${number}: quorate ${command}: ${fault}`;
}
