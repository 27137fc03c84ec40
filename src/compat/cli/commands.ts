/** Adds the hidden command and flags of release 0.1.0 to the CLI, and the notice about 0.1.0 files. */
import { type Command, Option } from "commander";
import { registerDraw } from "./draw/command.ts";

/**
 * For each command, the flag of release 0.1.0 that `--part` replaced and that is still accepted as an alias.
 */
const PART_ALIASES: Readonly<Record<string, string>> = {
  replay: "--entity <name>",
  fit: "--component <column>",
};

/**
 * The commands that print no notice about files in the 0.1.0 format: `convert`, which the notice recommends,
 * and `complete`, which may print only tab completions.
 */
const WITHOUT_NOTE = ["convert", "complete"];

/**
 * Adds the commands and flags of release 0.1.0 to `program`, which must already have all current commands,
 * and then calls `parse` to run the requested command.
 */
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
