import { mkdirSync, writeFileSync } from "node:fs";
import { Argument, Command, Option } from "commander";
import { beforeEach, expect, test } from "vitest";
import { FIELD_DATA } from "../../../../src/catalog/field-data/index.ts";
import { ALL_PLATFORMS } from "../../../../src/catalog/platforms/index.ts";
import { completionsFor } from "../../../../src/cli/completion/candidates.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";

const PLATFORM_NAMES = ALL_PLATFORMS.map(({ name }) => name);

const inFolder = useTemporaryFolder();

const SCENARIO = `services:
  api: {objective: 99%}
  two words: {}
variants:
  larger: {}
`;

beforeEach(() => {
  mkdirSync(inFolder("run"));
  writeFileSync(inFolder("run", "scenario.yaml"), SCENARIO);
  writeFileSync(inFolder("site.yaml"), SCENARIO);
  writeFileSync(inFolder("broken.yaml"), `${SCENARIO}clusters: [`);
});

/** Returns a test program whose commands take every kind of argument and option value. */
function program(): Command {
  const tool = new Command("tool").version("1");
  tool
    .command("do")
    .description("does it")
    .argument("<run|file>", "what")
    .argument("[rest...]", "more")
    .option("-o, --out <folder>", "where")
    .option("--worst <service>", "which")
    .option("--variant <name>", "which")
    .option("--platform <name>", "which")
    .option("--no-report", "without")
    .addOption(new Option("-k, --kind <kind>", "which").choices(["a", "b"]))
    .addOption(new Option("--secret", "for nobody").hideHelp());
  tool.command("pick").addArgument(new Argument("<shell>", "one").choices(["x", "y"]));
  tool.command("platforms").argument("[name]");
  tool.command("field-data").argument("[name]");
  tool.command("secret", { hidden: true });
  return tool;
}

/**
 * Returns the completions for the last word of `line`, or "files" or "folders" if the shell should complete a
 * path.
 */
async function complete(line: string): Promise<readonly string[] | string> {
  const found = await completionsFor(program(), line.split(" "));
  return typeof found === "string" ? found : found.map(({ text }) => text);
}

test("offers commands and options with their descriptions, except hidden ones", async () => {
  expect(await complete("")).toEqual(["do", "pick", "platforms", "field-data", "help"]);
  expect(await complete("-")).toEqual(["-V", "--version", "-h", "--help"]);
  expect(await complete("do -")).toEqual(
    "-o --out --worst --variant --platform --no-report -k --kind -h --help".split(" "),
  );
  expect(await completionsFor(program(), [""])).toContainEqual({ text: "do", description: "does it" });
  expect(await completionsFor(program(), ["do", "-"])).toContainEqual({
    text: "--out",
    description: "where",
  });
  expect(await complete("unknown ")).toEqual([]);
});

test("completes arguments by position, skipping options and their values", async () => {
  expect(await complete("do ")).toBe("files");
  expect(await complete("do --out folder ")).toBe("files");
  expect(await complete("do --no-report ")).toBe("files");
  expect(await complete("do file ")).toEqual([]);
  expect(await complete("pick ")).toEqual(["x", "y"]);
  expect(await complete("pick x ")).toEqual([]);
  expect(await complete("platforms ")).toEqual(PLATFORM_NAMES);
  expect(await complete("field-data ")).toEqual(FIELD_DATA.map(({ name }) => name));
});

test("completes an option's value after a space or an equals sign", async () => {
  expect(await complete("do -o ")).toBe("folders");
  expect(await complete("do --kind ")).toEqual(["a", "b"]);
  expect(await complete("do --kind=")).toEqual(["a", "b"]);
  expect(await complete("do --platform ")).toEqual(PLATFORM_NAMES);
});

test("rejoins words that bash split at = and :", async () => {
  expect(await complete("do --kind = a")).toEqual(["a", "b"]);
  expect(await complete("do --kind =")).toEqual(["a", "b"]);
  expect(await complete("do --variant a = b ")).toBe("files");
  expect(await complete("do --variant 07 : 12 ")).toBe("files");
});

test("offers the services and variants of the scenario or run on the line, as far as it can be parsed", async () => {
  expect(await complete(`do ${inFolder("site.yaml")} --worst `)).toEqual(["api"]);
  expect(await complete(`do ${inFolder("run")} --no-report --worst `)).toEqual(["api"]);
  expect(await complete(`do ${inFolder("broken.yaml")} --variant `)).toEqual(["larger"]);
  expect(await complete("do missing.yaml --worst ")).toEqual([]);
});
