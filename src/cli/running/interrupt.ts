/** Ctrl-C, a closed terminal, a scheduler's notice: work stops soon, and what is finished is kept. Ctrl-C again quits at once. */
import { join } from "node:path";
import { shellWord } from "../../report/shell-word.ts";
import { CLEAR_LINE, canRepaint } from "../../report/terminal/appearance.ts";
import { isThere } from "../../storage/folder/entries.ts";
import { REQUEST_FILE, UNFINISHED } from "../../storage/run-folder.ts";

/** What the shell sees of a program ended by a signal: 128 and its number. */
const EXIT_CODES = { SIGHUP: 129, SIGINT: 130, SIGTERM: 143 };

/** One Ctrl-C arrives twice within so many ms where npm or a shell hands it on. */
const ECHO = 500;

export interface Interrupt {
  readonly signal: AbortSignal;
  /** What to exit with; undefined unless interrupted. */
  readonly exitCode: number | undefined;
}

/** Listens until the program ends. `tell` says to the person that it was heard. */
export function onInterrupt(tell: () => void = sayStopping): Interrupt {
  const controller = new AbortController();
  let exitCode: number | undefined;
  let isEchoOver = false;
  for (const [signal, code] of Object.entries(EXIT_CODES)) {
    process.on(signal, () => {
      if (signal === "SIGINT" && isEchoOver) process.exit(code);
      if (exitCode !== undefined) return;
      exitCode = code;
      // Timers come before signals that have waited, and stopping can take long.
      setTimeout(() => setImmediate(() => (isEchoOver = true)), ECHO).unref();
      tell();
      controller.abort();
    });
  }
  return {
    signal: controller.signal,
    get exitCode() {
      return exitCode;
    },
  };
}

/** What was resumed and stopped again has no new result. */
export function isTold({ signal }: Interrupt, { resumes }: { readonly resumes?: boolean }): boolean {
  return !(signal.aborted && resumes);
}

/** Last words of a command that may have been stopped with work left in a folder. */
export function sayHowToGoOn({ signal }: Interrupt, folder: string): void {
  if (signal.aborted && isThere(join(folder, UNFINISHED, REQUEST_FILE)))
    process.stderr.write(`To resume: quorate resume ${shellWord(folder)}\n`);
}

/** In the place of the progress, if there is any. */
function sayStopping(): void {
  const clear = canRepaint(process.stderr) ? CLEAR_LINE : "";
  process.stderr.write(`${clear}Stopping. Completed work is kept. Press Ctrl-C again to quit immediately.\n`);
}
