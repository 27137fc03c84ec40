/**
 * Follows docs/guides/disaster-recovery.md from an empty folder. `npm run docs:update disaster-recovery`
 * rewrites the output in it.
 */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import { codeBlocksIn } from "../regression/docs/markdown.ts";
import { expectGeneratedAtRelease } from "../support/generated-files.ts";
import { withConsoleOutput } from "../support/guide-output.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const PAGE = `${REPOSITORY}/docs/guides/disaster-recovery.md`;

test("the YAML in docs/guides/disaster-recovery.md is part of the bundled scenario", () => {
  const scenario = parse(readFileSync(`${REPOSITORY}/scenarios/two-sites.yaml`, "utf8"));
  const blocks = codeBlocksIn(readFileSync(PAGE, "utf8")).filter(({ language }) => language === "yaml");
  expect(blocks).not.toEqual([]);
  for (const { code } of blocks) expect(scenario).toMatchObject(parse(code));
});

test("the commands of docs/guides/disaster-recovery.md work as written", { tags: ["docs"] }, async () => {
  await quorate(["init", "--example", "two-sites"], inFolder());
  const shown = await withConsoleOutput(readFileSync(PAGE, "utf8"), inFolder(), (command, stderr) =>
    // The variants differ in more inputs than designs.arrow holds, which a comparison must say.
    expect(stderr).toMatch(
      command.startsWith("compare") ? /^The designs differ in \d+ inputs\..*\n.*\n$/ : /^$/,
    ),
  );
  expectGeneratedAtRelease(PAGE, shown);
});
