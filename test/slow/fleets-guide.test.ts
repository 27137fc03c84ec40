/**
 * Follows docs/guides/fleets.md from an empty folder. `npm run docs:update fleets` rewrites the output in it.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import { codeBlocksIn } from "../regression/docs/markdown.ts";
import { expectGeneratedAtRelease } from "../support/generated-files.ts";
import { withConsoleOutput } from "../support/guide-output.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const PAGE = `${REPOSITORY}/docs/guides/fleets.md`;

test("the commands of docs/guides/fleets.md work as written", { tags: ["docs"] }, async () => {
  await quorate(["init", "--example", "fleet"], inFolder());
  const text = readFileSync(PAGE, "utf8");
  writeFileSync(inFolder("study.yaml"), codeBlocksIn(text).find(({ language }) => language === "yaml").code);
  const shown = await withConsoleOutput(text, inFolder(), (command, stderr) =>
    expect(stderr).toMatch(command.startsWith("compare") ? /^The designs differ in \d+ inputs\./ : /^$/),
  );
  expectGeneratedAtRelease(PAGE, shown);
});
