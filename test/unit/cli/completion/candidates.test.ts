import { mkdirSync, writeFileSync } from "node:fs";
import { Argument, Command, Option } from "commander";
import { beforeEach, expect, test } from "vitest";
import { FIELD_DATA } from "../../../../src/catalog/field-data/index.ts";
import { PLATFORM_NAMES } from "../../../../src/catalog/platforms/index.ts";
import { candidatesFor } from "../../../../src/cli/completion/candidates.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";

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

/** A command with every kind of value. */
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

/** The texts of what can stand at the end of a line, or who completes it. */
async function at(line: string): Promise<readonly string[] | string> {
  const found = await candidatesFor(program(), line.split(" "));
  return typeof found === "string" ? found : found.map(({ text }) => text);
}

test("commands and options, with what they do, but not the hidden ones", async () => {
  expect(await at("")).toEqual(["do", "pick", "platforms", "field-data", "help"]);
  expect(await at("-")).toEqual(["-V", "--version", "-h", "--help"]);
  expect(await at("do -")).toEqual(
    "-o --out --worst --variant --platform --no-report -k --kind -h --help".split(" "),
  );
  expect(await candidatesFor(program(), [""])).toContainEqual({ text: "do", description: "does it" });
  expect(await candidatesFor(program(), ["do", "-"])).toContainEqual({ text: "--out", description: "where" });
  expect(await at("unknown ")).toEqual([]);
});

test("arguments by their number, past options and their values", async () => {
  expect(await at("do ")).toBe("files");
  expect(await at("do --out folder ")).toBe("files");
  expect(await at("do --no-report ")).toBe("files");
  expect(await at("do file ")).toEqual([]);
  expect(await at("pick ")).toEqual(["x", "y"]);
  expect(await at("pick x ")).toEqual([]);
  expect(await at("platforms ")).toEqual(PLATFORM_NAMES);
  expect(await at("field-data ")).toEqual(FIELD_DATA.map(({ name }) => name));
});

test("what follows an option, also after =", async () => {
  expect(await at("do -o ")).toBe("folders");
  expect(await at("do --kind ")).toEqual(["a", "b"]);
  expect(await at("do --kind=")).toEqual(["a", "b"]);
  expect(await at("do --platform ")).toEqual(PLATFORM_NAMES);
});

test("words that bash broke at = and : count as one", async () => {
  expect(await at("do --kind = a")).toEqual(["a", "b"]);
  expect(await at("do --kind =")).toEqual(["a", "b"]);
  expect(await at("do --variant a = b ")).toBe("files");
  expect(await at("do --variant 07 : 12 ")).toBe("files");
});

test("services and variants of the scenario or run named before, as far as it can be read", async () => {
  expect(await at(`do ${inFolder("site.yaml")} --worst `)).toEqual(["api"]);
  expect(await at(`do ${inFolder("run")} --no-report --worst `)).toEqual(["api"]);
  expect(await at(`do ${inFolder("broken.yaml")} --variant `)).toEqual(["larger"]);
  expect(await at("do missing.yaml --worst ")).toEqual([]);
});
