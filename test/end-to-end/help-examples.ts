/** Reads commands and examples from the output of `--help`. */

/** Returns the commands that the program's help lists, except `help`. */
export function commandsIn(help: string): string[] {
  const [, list = ""] = /\nEveryday commands:\n([\s\S]*?)\n {2}help /.exec(help) ?? [];
  return [...list.matchAll(/^ {2}(\S+)/gm)].map(([, name]) => name).filter((name) => name !== "help");
}

/**
 * Returns the shell commands under "Examples:", as printed. A command that ends with a backslash includes the
 * next line.
 */
export function examplesIn(help: string): string[] {
  const [, block] = /\nExamples:\n((?:.+\n)+)/.exec(help) ?? [];
  return block?.trimEnd().split(/(?<!\\)\n/) ?? [];
}

/** Returns the exit code of an example. `--strict` answers unknown, because the sample lacks some input. */
export function exitCodeOf(example: string): number {
  return /^\s*quorate whatif .* --strict\b/.test(example) ? 99 : 0;
}
