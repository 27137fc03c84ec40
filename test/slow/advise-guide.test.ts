/**
 * Runs `advise` on the reference scenario, as the README and the guide do. If a number follows `console`, the
 * block shows only that many lines. `npm run docs:update advise` regenerates the blocks.
 */
import { cpSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import { expectGeneratedAtRelease } from "../support/generated-files.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const SCENARIO = "scenarios/opencenter-vsphere.yaml";
const BLOCK = /(```console ?(\d*)\n\$ quorate advise .*\n)[\s\S]*?```\n/;

test("the advice that the README and the guide quote fits one screen", { tags: ["docs"] }, async () => {
  cpSync(`${REPOSITORY}/${SCENARIO}`, inFolder(SCENARIO));
  const { stdout, stderr } = await quorate(["advise", SCENARIO, "--quiet"], inFolder());
  expect(stderr).toBe("");
  const printed = stdout.trimEnd().split("\n");
  for (const path of ["README.md", "docs/guides/advise.md"].map((page) => `${REPOSITORY}/${page}`)) {
    const text = readFileSync(path, "utf8");
    expect(text).toContain(`$ quorate advise ${SCENARIO} --quiet\n`);
    const shown = text.replace(BLOCK, (_, head, count) => {
      const lines = count === "" ? printed : [...printed.slice(0, Number(count)), "[...]"];
      return `${head}${lines.join("\n")}\n\`\`\`\n`;
    });
    expectGeneratedAtRelease(path, shown);
  }
  expect(printed.length).toBeLessThanOrEqual(28);
  expect(printed.filter(({ length }) => length > 80)).toEqual([]);
});
