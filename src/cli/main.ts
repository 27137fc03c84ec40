#!/usr/bin/env node
/** The entry point of the `quorate` executable. */
import { closeSync } from "node:fs";
import { isatty } from "node:tty";
import { loadBundle } from "../bundle-loader.ts";

const { EXIT_INVALID_INPUT, runProgram } = loadBundle("program") as typeof import("./program.ts");

// If the reader of the output goes away, as when `head` exits or the terminal is closed, the command
// continues and its exit code is unaffected. Any other write error on stdout is reported at exit.
let stdoutErrorCode: string | undefined;
process.stderr.on("error", () => {});
process.stdout.on("error", ({ code }: NodeJS.ErrnoException) => {
  if (code !== "EPIPE" && !process.stdout.isTTY) stdoutErrorCode = code;
});
process.on("exit", () => {
  if (stdoutErrorCode === undefined) return;
  process.stderr.write(`quorate: cannot write to standard output (${stdoutErrorCode})\n`);
  process.exitCode ||= EXIT_INVALID_INPUT;
});

// On exit, close any standard stream whose terminal has disappeared. Otherwise, Node tries to reset that
// terminal, fails and aborts.
const terminals = [0, 1, 2].filter(isatty);
process.on("exit", () => {
  for (const descriptor of terminals) if (!isatty(descriptor)) closeSync(descriptor);
});

await runProgram(process.argv.slice(2));
