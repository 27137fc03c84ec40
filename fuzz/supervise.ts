/** Has cases tried by a child process, and notices what that cannot tell of itself: that it hangs, or has died. */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { faultOf, MOST } from "./faults.ts";

/** The child says this when the files of a case are written, */
export interface Begun {
  readonly target: string;
  readonly command: string;
}

/** and this when the command has ended. */
export interface Ended {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Of CPU. */
  readonly seconds: number;
  /** The most that the process has held so far. */
  readonly megabytes: number;
  /** Nothing was written outside of the folder of the case. */
  readonly isUntouched: boolean;
}

export interface Outcome extends Begun {
  readonly number: number;
  readonly ended?: Ended;
  readonly fault?: string;
}

/** By the clock, s: other work on the machine must not look like a hang. */
const PATIENCE = 5 * MOST.seconds;

/** Tries the cases from one number to below another. The files of the last stay in `home`, under around/case. */
export async function* fuzz(from: number, to: number, home: string): AsyncGenerator<Outcome> {
  let child: ChildProcess | undefined;
  try {
    for (let number = from; number < to; number++) {
      child ??= started(home);
      const outcome = await outcomeOf(number, child);
      // What one case leaves behind is not held against the next.
      if (outcome.fault !== undefined || (outcome.ended?.megabytes ?? 0) > MOST.megabytes / 2) {
        await stop(child);
        child = undefined;
      }
      yield outcome;
    }
  } finally {
    if (child !== undefined) await stop(child);
  }
}

function started(home: string): ChildProcess {
  return fork(new URL("child.js", import.meta.url), [home], {
    execArgv: [`--max-old-space-size=${MOST.megabytes}`, "--max-semi-space-size=64", "--single-threaded-gc"],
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
    let begun: Begun = { target: "nothing yet", command: "" };
    let lastWords = "";
    const end = (result: Pick<Outcome, "ended" | "fault">) => {
      clearTimeout(timer);
      child.removeAllListeners("message").removeAllListeners("close").stderr?.removeAllListeners("data");
      resolve({ number, ...begun, ...result });
    };
    const timer = setTimeout(() => end({ fault: "hangs" }), PATIENCE * 1000);
    child.stderr?.on("data", (text) => (lastWords += text));
    child.on("close", (code, signal) =>
      end({ fault: `died (${signal ?? code}): ${/.*error.*/i.exec(lastWords)?.[0]}` }),
    );
    child.on("message", (message: Begun | Ended) => {
      if ("command" in message) begun = message;
      else end({ ended: message, fault: faultOf(begun.command, message) });
    });
    child.send(number);
  });
}

/** A find, and how to see it again. */
export function findText({ number, command, fault }: Outcome): string {
  return `npm run fuzz -- ${number}: quorate ${command}: ${fault}`;
}
