/** What can stand at the end of a command line. */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Argument, Command, Option } from "commander";
import { SCENARIO_FILE } from "../../storage/run-folder.ts";

export interface Candidate {
  readonly text: string;
  readonly description?: string;
}

/** Files and folders are left to the shell, which knows its user's ways with them. */
export type Candidates = readonly Candidate[] | "files" | "folders";

/**
 * Commands, options, or values for the last of the words after the program's name, which may be empty. They need not begin
 * with what is typed: a shell chooses among them as it does everywhere.
 */
export async function candidatesFor(program: Command, line: readonly string[]): Promise<Candidates> {
  // Bash breaks words at = and :, which are then words too.
  const whole = line
    .join("\0")
    .replaceAll(/\0([=:]+)(?:\0|$)/g, "$1")
    .split("\0");
  const words = whole.flatMap((word) => /^(--[^=]+)=(.*)$/s.exec(word)?.slice(1) ?? [word]);
  const current = words.pop() ?? "";
  const [name, ...given] = words;
  const commands = program.createHelp().visibleCommands(program);
  const command = name === undefined ? program : commands.find((known) => known.name() === name);
  if (command === undefined) return [];
  const { option, position } = placeAfter(given, command);
  if (option !== undefined) return valuesOf(optionValue(option), option.argChoices, given);
  if (current.startsWith("-")) return optionsOf(command);
  if (command === program)
    return commands.map((known) => ({ text: known.name(), description: known.description() }));
  const places = command.registeredArguments;
  const argument = places[position] ?? places.findLast(({ variadic }) => variadic);
  return argument === undefined ? [] : valuesOf(argumentValue(argument, command), argument.argChoices, given);
}

/** What comes after these words of a command: the value of an option, or else the argument of this number. */
function placeAfter(words: readonly string[], command: Command): { option?: Option; position: number } {
  let option: Option | undefined;
  let position = 0;
  for (const word of words) {
    if (option !== undefined) option = undefined;
    else if (!word.startsWith("-")) position += 1;
    else
      option = command.options.find(
        ({ short, long, required, optional }) => (required || optional) && (word === long || word === short),
      );
  }
  return { option, position };
}

function optionsOf(command: Command): Candidate[] {
  const options = command.createHelp().visibleOptions(command);
  return options.flatMap(({ short, long, description }) =>
    [short, long].flatMap((text) => (text === undefined ? [] : [{ text, description }])),
  );
}

/** What the usage calls it: <file>, <service>. Where that is only <name>, it is the name of what the option is for. */
function optionValue(option: Option): string {
  const [, name = ""] = /[<[]([^>\]]*)/.exec(option.flags) ?? [];
  return name === "name" ? option.attributeName() : name;
}

function argumentValue(argument: Argument, command: Command): string {
  return argument.name() === "name" ? command.name() : argument.name();
}

async function valuesOf(
  what: string,
  choices: readonly string[] | undefined,
  given: readonly string[],
): Promise<Candidates> {
  if (choices !== undefined) return choices.map((text) => ({ text }));
  switch (what) {
    case "file":
    case "log":
    case "run":
    case "run|file":
      return "files";
    case "folder":
      return "folders";
    case "platform":
    case "platforms": {
      const { PLATFORMS } = await import("../../catalog/platforms/index.ts");
      return PLATFORMS.map(({ name, title }) => ({ text: name, description: title }));
    }
    case "field-data": {
      const { FIELD_DATA } = await import("../../catalog/field-data/index.ts");
      return FIELD_DATA.map(({ name, title }) => ({ text: name, description: title }));
    }
    case "example": {
      const { examples } = await import("../starters/examples.ts");
      return examples().map(({ name, title }) => ({ text: name, description: title }));
    }
    case "service":
      return namesIn("services", given);
    case "variant":
      return namesIn("variants", given);
    default:
      return [];
  }
}

/** Names in a section of the scenario, or of the run, that was given; without those that a shell wants in quotes. */
async function namesIn(section: string, given: readonly string[]): Promise<Candidate[]> {
  const isFile = (path: string) => existsSync(path) && statSync(path).isFile();
  const file = given.flatMap((word) => [word, join(word, SCENARIO_FILE)]).find(isFile);
  if (file === undefined) return [];
  const { writtenWhole } = await import("../../scenario/load/files.ts");
  const { parsed } = await import("../../scenario/load/yaml.ts");
  const { scenarioText } = await import("../../scenario/readable.ts");
  const halfTyped = (text: string) => parsed(text, file).document.toJS();
  for (const read of [writtenWhole, halfTyped]) {
    try {
      const names = Object.keys(read(scenarioText(file), file)[section] ?? {});
      return names.filter((name) => /^[\w.-]+$/.test(name)).map((text) => ({ text }));
    } catch {
      // What is wrong with it, the command will say.
    }
  }
  return [];
}
