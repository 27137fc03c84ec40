/**
 * A quick check of the examples in `--help`. test/slow/package-long.test.ts runs all of them from an
 * installed package.
 */
import { existsSync, mkdirSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { commandsIn, examplesIn, exitCodeOf } from "./help-examples.ts";
import { quorate, REPOSITORY } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const helpOf = async (...command: string[]) => (await quorate([...command, "--help"], REPOSITORY)).stdout;
const COMMANDS = [[], ...commandsIn(await helpOf()).map((name) => [name])];

test.each(COMMANDS.map((command) => [command]))(
  "the examples of %j name existing options and files",
  async (command) => {
    const examples = examplesIn(await helpOf(...command));
    expect(examples.join("\n")).toContain(["quorate", ...command].join(" "));
    for (const example of examples) {
      expect(example.split("\n").filter((line) => line.length > 80)).toEqual([]);
      const [program, ...words] = example
        .replace(/ (>|-o|--out) \S+/g, "")
        .trim()
        .split(/[\s\\]+/);
      if (program === "mkdir") {
        mkdirSync(inFolder(words[0]));
        continue;
      }
      expect(program).toBe("quorate");
      if (words[0] === "init") {
        expect(await quorate(words, inFolder()), example).toMatchObject({ code: 0, stderr: "" });
        continue;
      }
      const help = await helpOf(words[0]);
      for (const option of words.filter((word) => word.startsWith("-"))) {
        expect(help, example).toMatch(new RegExp(`^ {2}(-\\w, )?${option}\\b`, "m"));
      }
      const files = words.filter((word) => /^[\w/-]+\.(yaml|csv|json|xlsx)$/.test(word));
      expect(
        files.filter((file) => !existsSync(inFolder(file))),
        example,
      ).toEqual([]);
    }
  },
);

test("the examples of whatif are safe on the sample, except with --strict", async () => {
  const examples = examplesIn(await helpOf("whatif"));
  const codes: unknown[] = [];
  for (const example of examples) {
    const [, ...words] = example.replaceAll("'", "").trim().split(" ");
    codes.push((await quorate(words, inFolder())).code);
  }
  expect(codes).toEqual(examples.map(exitCodeOf));
  expect(codes).toContain(99);
});

test("the help gives a folder in which the documents that it names exist", async () => {
  const named: string[] = [];
  for (const command of COMMANDS) {
    const help = await helpOf(...command);
    const [, folder] = /^The documentation \(docs\/\) is in (.*)$/m.exec(help) ?? [];
    named.push(...[...help.matchAll(/docs((?:\/[\w-]+)+\.md)/g)].map(([, file]) => folder + file));
  }
  expect(named.length).toBeGreaterThan(3);
  expect(named.filter((path) => !existsSync(path))).toEqual([]);
});
