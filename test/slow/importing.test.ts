/**
 * Follows the import guide from an empty folder, and measures the cost of importing large workbooks.
 * `npm run docs:update import` regenerates the guide and its example files.
 */

import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { largeSheets, siteNodes, sitePlaces, siteSheets, siteVms } from "../../bench/inputs/site.ts";
import { csv, workbook } from "../../bench/inputs/workbook.ts";
import { PROGRAM, quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import { docsMode, expectGeneratedAtRelease } from "../support/generated-files.ts";
import { reportMeasurement } from "../support/measurements.ts";
import { spawnSync } from "../support/processes.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const PAGE = `${REPOSITORY}/docs/guides/import.md`;
const EXAMPLES = `${REPOSITORY}/examples/importing`;
/**
 * Matches either a YAML block, capturing all but its leading comment, or a console block, capturing the
 * number of lines to show and the command.
 */
const BLOCK = /```(?:yaml\n#.*\n([\s\S]*?)|console ?(\d*)\n\$ quorate (.*)\n[\s\S]*?)```\n/g;

function writeExamples(): void {
  writeFileSync(`${EXAMPLES}/rvtools.xlsx`, workbook(siteSheets()));
  writeFileSync(`${EXAMPLES}/rvtools-later.xlsx`, workbook(siteSheets(siteVms([1, 2, 5]))));
  writeFileSync(`${EXAMPLES}/nodes.json`, `${JSON.stringify(siteNodes(), undefined, 2)}\n`);
  writeFileSync(`${EXAMPLES}/places.csv`, csv(sitePlaces()).replaceAll("\r", ""));
}

const AT_EXIT = "process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())))";

test.each([
  [800, "757 VMs"],
  [10_000, "9,473 VMs"],
])("importing a workbook of %i VMs takes less than a gigabyte", (count, running) => {
  writeFileSync(inFolder("large.xlsx"), workbook(largeSheets(count)));
  const args = ["--import", `data:text/javascript,${AT_EXIT}`, PROGRAM, "import", "large.xlsx"];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: inFolder(), encoding: "utf8" });
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(stderr);
  const [time, megabytes] = [(userCPUTime + systemCPUTime) / 1e6, maxRSS / 1000];
  reportMeasurement(`${time.toFixed(1)} s of CPU, ${megabytes.toFixed(0)} MB`);
  expect(stdout).toContain(running);
  expect(megabytes).toBeLessThan(1000);
});

test("the commands of docs/guides/import.md work as written", { tags: ["docs"] }, async () => {
  if (docsMode() === "update") writeExamples();
  cpSync(EXAMPLES, inFolder(), { recursive: true });
  const text = readFileSync(PAGE, "utf8");
  let shown = text;
  const codes: (number | null)[] = [];
  for (const [block, yaml, maxLines, command] of text.matchAll(BLOCK)) {
    if (yaml?.startsWith("include:")) writeFileSync(inFolder("scenario.yaml"), yaml);
    else if (yaml !== undefined)
      expect(readFileSync(inFolder("estate.yaml"), "utf8").split("\n")).toEqual(
        expect.arrayContaining(yaml.split("\n")),
      );
    else {
      const { code, stdout, stderr } = await quorate(command.split(" "), inFolder());
      expect(stderr).toBe("");
      codes.push(code);
      const printed = stdout.trimEnd().split("\n");
      const lines = maxLines === "" ? printed : [...printed.slice(0, Number(maxLines)), "[...]"];
      shown = shown.replace(block, () => `${block.split("\n", 2).join("\n")}\n${lines.join("\n")}\n\`\`\`\n`);
    }
  }
  expectGeneratedAtRelease(PAGE, shown);
  expect([codes[0], codes.at(-1)]).toEqual([0, 99]);
});
