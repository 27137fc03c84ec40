#!/usr/bin/env node
/** What the shell starts. */
import { closeSync } from "node:fs";
import { isatty } from "node:tty";
import { runProgram, WRONG_INPUT } from "./program.ts";

// Work goes on, and its exit code holds, whatever becomes of those who read along: head has seen enough, a terminal is closed.
let lost: string | undefined;
process.stderr.on("error", () => {});
process.stdout.on("error", ({ code }: NodeJS.ErrnoException) => {
  if (code !== "EPIPE" && !process.stdout.isTTY) lost = code;
});
process.on("exit", () => {
  if (lost === undefined) return;
  process.stderr.write(`quorate: cannot write to standard output (${lost})\n`);
  process.exitCode ||= WRONG_INPUT;
});

// Node aborts at its end if it cannot reset a terminal, unless that is no longer open.
const terminals = [0, 1, 2].filter(isatty);
process.on("exit", () => {
  for (const descriptor of terminals) if (!isatty(descriptor)) closeSync(descriptor);
});

await runProgram(process.argv.slice(2));
