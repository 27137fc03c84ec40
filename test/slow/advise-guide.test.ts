/**
 * Runs `advise` on the reference scenario, as the guide does. If a number follows `console`, the
 * block shows only that many lines. `npm run docs:update advise` regenerates it.
 */
import { cpSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import { expectGeneratedAtRelease } from "../support/generated-files.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const PAGE = `${REPOSITORY}/docs/guides/advise.md`;
const SCENARIO = "scenarios/opencenter-vsphere.yaml";
const BLOCK = /(```console ?(\d*)\n\$ quorate advise .*\n)[\s\S]*?```\n/;

test("the advice that the guide quotes fits one screen", { tags: ["docs"] }, async () => {
  cpSync(`${REPOSITORY}/${SCENARIO}`, inFolder(SCENARIO));
  const { stdout, stderr } = await quorate(["advise", SCENARIO, "--quiet"], inFolder());
  expect(stderr).toBe("");
  const printed = stdout.trimEnd().split("\n");
  const text = readFileSync(PAGE, "utf8");
  expect(text).toContain(`$ quorate advise ${SCENARIO} --quiet\n`);
  const shown = text.replace(BLOCK, (_, head, count) => {
    const lines = count === "" ? printed : [...printed.slice(0, Number(count)), "[...]"];
    return `${head}${lines.join("\n")}\n\`\`\`\n`;
  });
  expectGeneratedAtRelease(PAGE, shown);
  expect(printed.length).toBeLessThanOrEqual(28);
  expect(printed.filter(({ length }) => length > 80)).toEqual([]);
});
