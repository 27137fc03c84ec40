/**
 * Follows docs/tutorial.md from an empty folder. `npm run docs:update tutorial` rewrites the
 * output in it.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import { expectGeneratedAtRelease } from "../support/generated-files.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const PAGE = `${REPOSITORY}/docs/tutorial.md`;
/** Matches the scenario, or a console block with any limit on the lines to show and the command. */
const BLOCK = /```(?:yaml\n([\s\S]*?)|console ?(\d*)\n\$ quorate (.*)\n[\s\S]*?)```\n/g;

test("the commands of docs/tutorial.md work as written", { tags: ["docs"] }, async () => {
  const text = readFileSync(PAGE, "utf8");
  const [, init] = /^ {4}quorate (init .*)$/m.exec(text) ?? [];
  expect((await quorate(init.split(" "), inFolder())).code).toBe(0);
  let shown = text;
  for (const [block, yaml, lines, command] of text.matchAll(BLOCK)) {
    if (yaml !== undefined) {
      writeFileSync(inFolder("scenario.yaml"), yaml);
      continue;
    }
    const quiet = command.startsWith("import") ? [] : ["--quiet"];
    const { stdout, stderr } = await quorate([...command.split(" "), ...quiet], inFolder());
    expect(stderr).toBe("");
    const output = lines === "" ? [stdout.trimEnd()] : [...stdout.split("\n", Number(lines)), "[...]"];
    const printed = [...block.split("\n", 2), ...output, "```", ""];
    shown = shown.replace(block, () => printed.join("\n"));
  }
  expectGeneratedAtRelease(PAGE, shown);
});
