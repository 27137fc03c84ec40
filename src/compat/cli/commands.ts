/** Adds the hidden command and flags of release 0.1.0 to the CLI, and the notice about 0.1.0 files. */
import { type Command, Option } from "commander";
import { registerDraw } from "./draw/command.ts";

/** For each command, the 0.1.0 flag that `--part` replaced. */
const PART_ALIASES: Readonly<Record<string, string>> = {
  replay: "--entity <name>",
  fit: "--component <column>",
};

/** The commands that print no notice: it recommends `convert`, and completion may print only candidates. */
const WITHOUT_NOTE = ["convert", "complete"];

/** Extends `program`, which must have all its current commands, and then calls `parse` to run one. */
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
