/**
 * Adds the hidden command `draw`, the deprecated flags of earlier releases, and the notice about files in the
 * 0.1.0 format.
 */
import { type Command, Option } from "commander";
import { registerDraw } from "./draw/command.ts";

/** For each command, a deprecated flag and the name of the option that replaces it. */
const ALIASES: Readonly<Record<string, readonly [flags: string, replacement: string]>> = {
  replay: ["--entity <name>", "part"],
  fit: ["--component <column>", "part"],
  run: ["--part <3/16>", "shard"],
  compare: ["--part <3/16>", "shard"],
  sweep: ["--part <3/16>", "shard"],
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
    const alias = ALIASES[command.name()];
    if (alias !== undefined) addAlias(command, ...alias);
  }
  let stopNotes: (() => void) | undefined;
  program.hook("preAction", async (_, command) => {
    if (!WITHOUT_NOTE.includes(command.name()))
      stopNotes = (await import("./note.ts")).printNoticeOnFirstLegacyFile();
  });
  try {
    await parse();
  } finally {
    stopNotes?.();
  }
}

function addAlias(command: Command, flags: string, replacement: string): void {
  const option = new Option(flags).hideHelp();
  option.parseArg = command.options.find((each) => each.name() === replacement)?.parseArg;
  command
    .addOption(option)
    .on(`option:${option.name()}`, () =>
      command.setOptionValue(replacement, command.getOptionValue(option.name())),
    );
}
