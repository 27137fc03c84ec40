/**
 * Tests of `--help`. `npm run docs:update cli` regenerates the table of commands in docs/reference/cli.md.
 */

import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { expectGenerated } from "../support/generated-files.ts";
import { spawnSync } from "../support/processes.ts";
import { commandsIn } from "./help-examples.ts";
import { PROGRAM, quorate, REPOSITORY } from "./quorate.ts";

const REFERENCE = `${REPOSITORY}/docs/reference/cli.md`;
const TABLE_HEAD = "| Command | Description |\n|---|---|\n";

test("docs/reference/cli.md lists every command with its description", { tags: ["docs"] }, async () => {
  const help = (await quorate(["--help"], REPOSITORY)).stdout;
  const commands = commandsIn(help);
  expect(commands).toContain("completion");
  let table = TABLE_HEAD;
  for (const name of commands) {
    // The description is the paragraph after the usage line.
    const [, description] = (await quorate([name, "--help"], REPOSITORY)).stdout.split("\n\n");
    expect(description, name).toMatch(/^[a-z]/);
    table += `| \`${name}\` | ${description.replaceAll("\n", " ")} |\n`;
  }
  const page = readFileSync(REFERENCE, "utf8");
  expect(page).toContain(TABLE_HEAD);
  const updated = page.replace(/^\| Command \|.*\n(?:\|.*\n)+/m, () => table);
  expectGenerated(REFERENCE, updated);
});

/** The source of a module loader hook that prints the URL of every module that is loaded. */
const HOOK =
  "import { writeSync } from 'node:fs'; export function load(url, context, next) { writeSync(2, url + '\\n'); return next(url, context); }";
const REGISTER = `import { register } from "node:module"; register(${JSON.stringify(`data:text/javascript,${encodeURIComponent(HOOK)}`)});`;

test("--help loads neither Arrow nor the simulator, so that it and Tab completion start quickly", () => {
  // The bundle evaluates the same modules as the unbundled program, whose imports a hook can observe.
  const program = new URL("program.js", pathToFileURL(PROGRAM));
  const script = `import(${JSON.stringify(program)}).then(({ runProgram }) => runProgram(["--help"]))`;
  const args = ["--import", `data:text/javascript,${encodeURIComponent(REGISTER)}`, "--eval", script];
  const { stderr, stdout } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(stdout).toContain("Everyday commands:");
  expect(stderr).toContain("/src/cli/sweep.js");
  expect(stderr).not.toMatch(/apache-arrow|\/yaml\/|\/zod\/|\/src\/(engine|kernel|workers)\//);
});

test("--help has at most 50 lines, and one for each command", async () => {
  const lines = (await quorate(["--help"], REPOSITORY)).stdout.trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(50);
  expect(lines.filter((line) => line.startsWith("   "))).toEqual([]);
});
