/** Runs the README's study. `npm run docs:update study` regenerates its output and its chart. */
import { readFileSync, symlinkSync } from "node:fs";
import { expect, test } from "vitest";
import { quorate, REPOSITORY } from "../../end-to-end/quorate.ts";
import { rowsIn } from "../../regression/compat/storage/released.ts";
import { findingAndTable, withOutput } from "../../support/console-blocks.ts";
import { docsMode, expectGeneratedAtRelease } from "../../support/generated-files.ts";
import { STUDY_ARGUMENTS, STUDY_BLOCK, STUDY_FOLDER } from "../../support/readme-study.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { startBrowser } from "./browsers.ts";

const inFolder = useTemporaryFolder();
const README = `${REPOSITORY}/README.md`;

async function saveChart() {
  const browser = await startBrowser("chromium");
  try {
    const page = await browser.newPage({ viewport: { width: 1100, height: 900 } });
    await page.goto(`file://${inFolder(STUDY_FOLDER, "report.html")}`);
    await page.addStyleTag({ content: "figure { padding: 12px } figure details { display: none }" });
    await page
      .locator("figure")
      .first()
      .screenshot({ path: `${REPOSITORY}/docs/images/layouts.png` });
  } finally {
    await browser.close();
  }
}

test("one room has the most downtime on every platform", { tags: ["docs"] }, async () => {
  symlinkSync(`${REPOSITORY}/scenarios`, inFolder("scenarios"));
  const { code, stdout } = await quorate([...STUDY_ARGUMENTS, "--quiet"], inFolder());
  expect(code).toBe(0);
  const warnings = stdout.split("\n").filter((line) => line.startsWith("! "));
  expect(warnings).toEqual([expect.stringContaining("The result depends on a default: room outage")]);
  const rows = rowsIn(inFolder(STUDY_FOLDER, "sweep.arrow")).filter(
    (row) => row.service === "kubernetes-api",
  );
  const lowerInOne = rows
    .filter((row) => row.scenario === "one-room")
    .map((row) => row.downtime_per_year_s_lower);
  const upperInMore = rows
    .filter((row) => row.scenario !== "one-room")
    .map((row) => row.downtime_per_year_s_upper);
  expect([lowerInOne.length, upperInMore.length]).toEqual([3, 6]);
  expect(Math.max(...upperInMore)).toBeLessThan(Math.min(...lowerInOne));
  const readme = readFileSync(README, "utf8");
  expectGeneratedAtRelease(README, withOutput(readme, STUDY_BLOCK, `${findingAndTable(stdout)}\n[...]`));
  if (docsMode() === "update") await saveChart();
});
