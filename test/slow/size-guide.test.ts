/** Runs the commands of the sizing guide. `npm run docs:update size` regenerates their output. */
import { readFileSync, symlinkSync } from "node:fs";
import { expect, test } from "vitest";
import { quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import { expectGeneratedAtRelease } from "../support/generated-files.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const BLOCK = /(```console (\d+)\n\$ quorate (import .*)\n\$ quorate (size .*)\n)[\s\S]*?```\n/;
const PAGE = `${REPOSITORY}/docs/guides/size.md`;

test("the sizing that the guide quotes fits 80 columns", { tags: ["docs"] }, async () => {
  symlinkSync(`${REPOSITORY}/examples`, inFolder("examples"));
  const page = readFileSync(PAGE, "utf8");
  const [importing, sizing] = BLOCK.exec(page).slice(3);
  await quorate(importing.split(" "), inFolder());
  const { stdout, stderr } = await quorate([...sizing.split(" "), "--quiet"], inFolder());
  expect(stderr).toBe("");
  const printed = stdout.trimEnd().split("\n");
  const shown = page.replace(
    BLOCK,
    (_, head, count) => `${head}${printed.slice(0, Number(count)).join("\n")}\n\`\`\`\n`,
  );
  expectGeneratedAtRelease(PAGE, shown);
  expect(printed.filter(({ length }) => length > 80)).toEqual([]);
});
