/** `quorate init`: a scenario to begin with, for one platform or from a bundled example, or sample input for a command. */
import { type Command, Option } from "commander";
import type { Platform } from "../platforms/index.ts";
import { shellWord } from "../report/shell-word.ts";
import { SAMPLES, type Sample } from "../starters/samples.ts";
import { UsageError } from "../usage-error.ts";
import { writeNamedFile } from "./running/write-file.ts";

interface InitArguments {
  readonly platform?: string;
  /** `true` if the option has no name after it. */
  readonly example?: string | true;
  readonly sample?: Sample;
  readonly force?: boolean;
}

export function register(program: Command): void {
  program
    .command("init")
    .description("write a scenario to begin with, for your platform or from a bundled example")
    .argument("[file]", "where it goes; -: standard output (default: <name>.yaml)")
    .option("--platform <name>", "what your hosts run; without it the platforms are listed")
    .addOption(
      new Option("--example [name]", "copy a bundled scenario; without a name, list them").conflicts(
        "platform",
      ),
    )
    .addOption(
      new Option("--sample <command>", "copy sample input for a command into the current folder")
        .choices(Object.keys(SAMPLES))
        .conflicts(["platform", "example"]),
    )
    .option("-f, --force", "replace the file if it exists")
    .addHelpText("after", HELP)
    .action(init);
}

const HELP = `
The scenario runs as it is and has the name of the file. With --platform it ends
with a variant for quorate compare. With --example, the files that the scenario
reads are copied beside it. The data in the samples is synthetic.`;

const STANDARD_OUTPUT = "-";

async function init(path: string | undefined, options: InitArguments): Promise<void> {
  const { platform, example, sample, force = false } = options;
  if (path === "") throw new UsageError("the name of the file is empty");
  if (example === undefined && sample === undefined) return writeStarter(path, platform, force);
  const { copyExample, copySample, listExamples } = await import("./init-copy.ts");
  if (sample !== undefined) copySample(sample, path, force);
  else if (typeof example === "string") copyExample(example, path, force);
  else listExamples(path);
}

async function writeStarter(
  path: string | undefined,
  wanted: string | undefined,
  force: boolean,
): Promise<void> {
  const { PLATFORMS } = await import("../platforms/index.ts");
  const platform = await chosen(wanted, PLATFORMS, path);
  const { starterText } = await import("../starters/starter.ts");
  const file = path ?? `${platform.name}.yaml`;
  if (file === STANDARD_OUTPUT) {
    process.stdout.write(starterText(platform, "FILE"));
    return;
  }
  writeNamedFile(file, starterText(platform, inComment(file)), force);
  process.stdout.write(report(file, platform));
}

/** The platform that was asked for. It is not guessed: the answer depends on it more than on anything else. */
async function chosen(
  wanted: string | undefined,
  known: readonly Platform[],
  path: string | undefined,
): Promise<Platform> {
  if (wanted === undefined) throw new UsageError(whichPlatform(known, path));
  const platform = known.find(({ name }) => name === wanted);
  if (platform !== undefined) return platform;
  const { suggestion } = await import("../text/nearest.ts");
  const names = known.map(({ name }) => name);
  throw new UsageError(`there is no platform ${JSON.stringify(wanted)}; ${suggestion(wanted, names)}`);
}

function whichPlatform(known: readonly Platform[], path: string | undefined): string {
  const width = Math.max(...known.map(({ name }) => name.length));
  const list = known.map(({ name, title }) => `  ${name.padEnd(width)}  ${title}`);
  const file = path === undefined ? "" : ` ${shellWord(path)}`;
  return [
    "--platform is missing: which one is it?",
    "",
    ...list,
    "",
    `quorate init${file} --platform ${known[0].name}`,
    "",
    "To start from a bundled scenario instead, list them with quorate init --example.",
  ].join("\n");
}

/** A file's name that would break the line is left to the reader. */
function inComment(file: string): string {
  return /\p{Cc}/u.test(file) ? "FILE" : shellWord(file);
}

/** What was written, and what to type next. */
function report(file: string, { title }: Platform): string {
  const word = shellWord(file);
  return `${file}: a scenario for ${title}. It runs as it is; put your own site in.

Next:
  quorate validate ${word}
  quorate run ${word}
  quorate compare ${word}
`;
}
