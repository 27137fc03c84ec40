/**
 * Handles Ctrl-C, a closed terminal and SIGTERM: work stops soon, and finished results are kept. A second
 * Ctrl-C quits immediately.
 */
import { join } from "node:path";
import { CLEAR_BELOW, CLEAR_LINE, canRepaint } from "../../report/terminal/appearance.ts";
import { type SavedWork, savedWorkIn } from "../../runner/checkpoints/saved-work.ts";
import { entryExists } from "../../storage/folder/entries.ts";
import { hasNewerUnfinishedRun } from "../../storage/folder/finished-result.ts";
import { REQUEST_FILE, UNFINISHED_FOLDER } from "../../storage/run-folder.ts";
import { quoteForShell } from "../../text/shell-word.ts";
import { printNote } from "./print-error.ts";

/** The exit code for each signal, which by shell convention is 128 plus the signal's number. */
const EXIT_CODES = { SIGHUP: 129, SIGINT: 130, SIGTERM: 143 };

/**
 * The time within which a second SIGINT counts as the same Ctrl-C, in milliseconds. When npm or a shell
 * forwards the signal, it arrives twice.
 */
const DUPLICATE_SIGNAL_MS = 500;

/**
 * The interruption state of a command. `signal` is aborted by Ctrl-C, another termination signal or the time
 * limit.
 */
export interface InterruptState {
  readonly signal: AbortSignal;
  /** Cancels the time limit. Call it once the result is complete. */
  readonly finish: () => void;
  /** The exit code for the signal that was received, or undefined if there was none. */
  readonly exitCode: number | undefined;
}

/**
 * Handles termination signals until the program ends. `notify` is called once, to acknowledge the first
 * signal. A `timeLimit`, in seconds, acts like Ctrl-C.
 */
export function installInterruptHandlers(
  { timeLimit }: { readonly timeLimit?: number } = {},
  notify: (notice: string) => void = printStopping,
): InterruptState {
  const controller = new AbortController();
  let exitCode: number | undefined;
  let mayForceQuit = false;
  for (const [signal, code] of Object.entries(EXIT_CODES)) {
    process.on(signal, () => {
      if (signal === "SIGINT" && mayForceQuit) process.exit(code);
      if (exitCode !== undefined) return;
      exitCode = code;
      // One Ctrl-C can deliver SIGINT twice, and the duplicate must not force a quit. If the event loop is
      // blocked past the timeout, Node runs the timer before it handles the duplicate. setImmediate delays
      // setting `mayForceQuit` until the duplicate has been ignored.
      setTimeout(() => setImmediate(() => (mayForceQuit = true)), DUPLICATE_SIGNAL_MS).unref();
      notify("Stopping. Press Ctrl-C again to quit immediately.");
      controller.abort();
    });
  }
  const expire = (): void => {
    if (exitCode !== undefined) return;
    exitCode = EXIT_CODES.SIGINT;
    mayForceQuit = true;
    notify("The time limit is reached.");
    controller.abort();
  };
  const timer =
    timeLimit === undefined ? undefined : setTimeout(expire, Math.min(2 ** 31 - 1, 1000 * timeLimit)).unref();
  return {
    finish: () => clearTimeout(timer),
    signal: controller.signal,
    get exitCode() {
      return exitCode;
    },
  };
}

/**
 * Returns whether the command should print its result. Returns false if a resumed run was interrupted again,
 * because such a run has no new result.
 */
export function shouldPrintResult(
  { signal }: InterruptState,
  { resumes }: { readonly resumes?: boolean },
): boolean {
  return !(signal.aborted && resumes);
}

const REUSE_SENTENCES: Record<SavedWork, string> = {
  replications: "Completed work is kept. A resume reuses every finished replication and pilot.",
  pilots: "No new replication has finished. A resume reuses the finished pilots.",
  nothing: "No new replication or pilot has finished, so a resume repeats this work.",
};

/**
 * Says what an interrupted command has saved in `folder`, and how to resume it. A batch also passes its
 * scenarios, which save their work in folders of their own.
 */
export function printResumeHint(
  { signal }: InterruptState,
  folder: string,
  members: readonly { readonly folder: string; readonly isFinished: boolean }[] = [],
): void {
  if (!signal.aborted) return;
  if (hasNewerUnfinishedRun(folder))
    printNote(`${folder} keeps its earlier, finished result until this run is complete.`);
  if (!entryExists(join(folder, UNFINISHED_FOLDER, REQUEST_FILE))) {
    process.stderr.write("There is nothing to resume.\n");
    return;
  }
  const saved = members.some(({ isFinished }) => isFinished)
    ? "replications"
    : savedWorkIn([folder, ...members.map((member) => member.folder)]);
  process.stderr.write(`${REUSE_SENTENCES[saved]}\nTo resume: quorate resume ${quoteForShell(folder)}\n`);
}

/** Prints the notice that the command is stopping, in place of the progress line if there is one. */
function printStopping(notice: string): void {
  const clear = canRepaint(process.stderr) ? CLEAR_LINE + CLEAR_BELOW : "";
  process.stderr.write(`${clear}${notice}\n`);
}
