/**
 * Runs the tutorial's commands in order in one folder. If a number
 * follows `console`, the block shows only that many lines. Timings are omitted, because they vary.
 * `npm run docs:update tutorial` regenerates the blocks.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import { expectGeneratedAtRelease } from "../support/generated-files.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const PATH = `${REPOSITORY}/docs/tutorial.md`;
const BLOCK = /```console ?(\d*)\n\$ quorate (.*)\n[\s\S]*?```\n/g;

/** Returns whether an output line reports how long the run took. */
const isTiming = (line: string) => /per second|simulated|^years\.$/.test(line);

test("the commands of docs/tutorial.md work as written", { tags: ["docs"] }, async () => {
  const text = readFileSync(PATH, "utf8");
  const [, init] = /^ {4}quorate (init .*)$/m.exec(text) ?? [];
  expect((await quorate(init.split(" "), inFolder())).code).toBe(0);
  let shown = text;
  for (const [block, maxLines, command] of text.matchAll(BLOCK)) {
    const { stdout, stderr } = await quorate(command.split(" "), inFolder());
    expect(stderr).toBe("");
    const printed = stdout
      .trimEnd()
      .split("\n")
      .filter((line) => !isTiming(line));
    const lines = maxLines === "" ? printed : [...printed.slice(0, Number(maxLines)), "[...]"];
    const head = `\`\`\`console${maxLines === "" ? "" : ` ${maxLines}`}\n$ quorate ${command}\n`;
    shown = shown.replace(block, () => `${head}${lines.join("\n")}\n\`\`\`\n`);
  }
  expectGeneratedAtRelease(PATH, shown);
});

test("every scenario excerpt in the tutorial is in the example file", () => {
  const scenario = readFileSync(`${REPOSITORY}/examples/tutorial/rooms.yaml`, "utf8");
  const lines = new Set(scenario.split("\n"));
  const parts = [...readFileSync(PATH, "utf8").matchAll(/```yaml\n([\s\S]*?)```/g)].map(([, part]) => part);
  expect(parts.length).toBeGreaterThan(3);
  const unknown = parts.flatMap((part) => part.split("\n")).filter((line) => !lines.has(line));
  expect(unknown).toEqual([]);
});
