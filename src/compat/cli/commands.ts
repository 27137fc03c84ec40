/** The command and the flags of 0.1.0, hidden from the help and from completion, and the note on its scenario files. */
import { type Command, Option } from "commander";
import { registerDraw } from "./draw/command.ts";

/** By command, the flag of 0.1.0 that `--part` replaced. */
const PART_ALIASES: Readonly<Record<string, string>> = {
  replay: "--entity <name>",
  fit: "--component <column>",
};

/** `convert` is the remedy that the note names, and completion must print nothing but candidates. */
const WITHOUT_NOTE = ["convert", "complete"];

/** Extends a program that has all its current commands, and calls `parse`, which runs one of them. */
export async function withLegacyCommands(program: Command, parse: () => Promise<unknown>): Promise<void> {
  registerDraw(program);
  for (const command of program.commands) {
    const flags = PART_ALIASES[command.name()];
    if (flags !== undefined) addPartAlias(command, flags);
  }
  let stopNotes: (() => void) | undefined;
  program.hook("preAction", async (_, command) => {
    if (!WITHOUT_NOTE.includes(command.name())) stopNotes = (await import("./note.ts")).noteLegacyFiles();
  });
  try {
    await parse();
  } finally {
    stopNotes?.();
  }
}

function addPartAlias(command: Command, flags: string): void {
  const option = new Option(flags).hideHelp();
  command.addOption(option).on(`option:${option.name()}`, (value) => command.setOptionValue("part", value));
}
