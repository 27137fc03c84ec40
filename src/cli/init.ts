/** `quorate init`: writes a starter scenario, or copies a bundled example or sample input files. */

import { type Command, Option } from "commander";
import type { Platform } from "../catalog/platforms/index.ts";
import { code, text } from "../report/document/document.ts";
import { renderBlocksForTerminal } from "../report/document/terminal.ts";
import { terminalAppearanceOf, terminalWidthOf } from "../report/terminal/appearance.ts";
import { NO_COLORS } from "../report/terminal/standard.ts";
import { createdScenarioView } from "../report/views/init.ts";
import { quoteForShell } from "../text/shell-word.ts";
import { UsageError } from "../usage-error.ts";
import { requireEntryByName } from "./input/named-entry.ts";
import { templateWith, writeOutputFile } from "./running/write-file.ts";
import { SAMPLE_INPUT_FILES, type SampleInputName } from "./starters/samples.ts";

interface InitArguments {
  readonly platform?: string;
  /** The name of the example to copy, or `true` if `--example` was given without a name. */
  readonly example?: string | true;
  readonly sample?: SampleInputName;
}

export function register(program: Command): void {
  program
    .command("init")
    .description("create a starter scenario for your platform, or copy a bundled example")
    .argument("[file]", "file to create, or - for standard output (default: <name>.yaml)")
    .option("--platform <name>", "platform that your hosts run; omit it to list the platforms")
    .addOption(
      new Option(
        "--example [name]",
        "copy an example scenario; omit the name to list the examples",
      ).conflicts("platform"),
    )
    .addOption(
      new Option(
        "--sample <command>",
        "copy sample input files for a command, or the tutorial, into this folder",
      )
        .choices(Object.keys(SAMPLE_INPUT_FILES))
        .conflicts(["platform", "example"]),
    )
    .option("-f, --force", "overwrite existing files")
    .addHelpText("after", HELP)
    .action(init);
}

const HELP = `
The scenario runs without changes and is named after its file. With --platform,
it includes a variant for quorate compare. With --example, any files that the
scenario reads are copied to the same folder. All sample data is synthetic.`;

const STANDARD_OUTPUT = "-";

async function init(path: string | undefined, options: InitArguments): Promise<void> {
  const { platform, example, sample } = options;
  if (path === "") throw new UsageError("the file name is empty; specify a file, or - for standard output");
  if (example === undefined && sample === undefined) return writeStarter(path, platform);
  const { copyExample, copySampleInputFiles, listExamples } = await import("./init-copy.ts");
  if (sample !== undefined) copySampleInputFiles(sample, path);
  else if (typeof example === "string") copyExample(example, path);
  else listExamples(path);
}

async function writeStarter(path: string | undefined, wanted: string | undefined): Promise<void> {
  const { ALL_PLATFORMS } = await import("../catalog/platforms/index.ts");
  // There is no default virtualization platform, because the results depend on the platform more than on
  // anything else.
  if (wanted === undefined) throw new UsageError(await missingPlatformMessage(ALL_PLATFORMS, path));
  const platform = requireEntryByName("platform", wanted, ALL_PLATFORMS);
  const { starterScenarioYaml } = await import("./starters/starter.ts");
  const file = path ?? `${platform.name}.yaml`;
  if (file === STANDARD_OUTPUT) {
    process.stdout.write(starterScenarioYaml(platform, "FILE"));
    return;
  }
  const scenario = starterScenarioYaml(platform, inComment(file));
  writeOutputFile(file, scenario, templateWith(scenario));
  const notes = [
    `Created ${file}, a starter scenario for the ${platform.name} platform.`,
    "You can run it now, and then edit it to describe your own infrastructure.",
  ];
  const view = createdScenarioView(file, notes, ["validate", "run", "compare"]);
  process.stdout.write(renderBlocksForTerminal(view, terminalAppearanceOf(process.stdout)));
}

async function missingPlatformMessage(known: readonly Platform[], path: string | undefined): Promise<string> {
  const { platformsView } = await import("../report/views/catalog.ts");
  const file = path === undefined ? "" : ` ${quoteForShell(path)}`;
  const blocks = [
    text("--platform is required; specify one of these platforms:"),
    platformsView(known),
    text("For example:"),
    code(`quorate init${file} --platform ${known[0].name}`),
    text("To start from an example scenario instead, run: quorate init --example"),
  ];
  // This text becomes an error message. Turn colors off, because `printError` would show the color codes as
  // literal text.
  return renderBlocksForTerminal(blocks, {
    colors: NO_COLORS,
    width: terminalWidthOf(process.stderr),
  }).trimEnd();
}

/**
 * Returns the file name as it should appear in a YAML comment. A name with a control character, which could
 * end the comment, is replaced by a placeholder.
 */
function inComment(file: string): string {
  return /\p{Cc}/u.test(file) ? "FILE" : quoteForShell(file);
}
