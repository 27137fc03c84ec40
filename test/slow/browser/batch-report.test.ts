/** Tests the report of a batch, and the controls of long tables, in Chromium. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { quorate } from "../../end-to-end/quorate.ts";
import { browserIsMissing, startBrowser, visit } from "./browsers.ts";
import { AXE_SOURCE, axeViolations } from "./in-page.ts";

const isMissing = browserIsMissing("chromium");
const folder = mkdtempSync(join(tmpdir(), "quorate-browser-"));
const address = pathToFileURL(join(folder, "out", "report.html")).href;
const viewport = { width: 1280, height: 720 };

// The names sort in neither the order of their downtimes nor its reverse, and the downtimes have three units.
const REPAIRS = { a: "10m", b: "2s", c: "5h", d: "30s" };
const RANKED = ["b", "d", "a", "c"].flatMap((name) => [1, 2, 4, 8].map((rate) => `${name}-${rate}`));

let browser: Browser;

beforeAll(async () => {
  if (isMissing) return;
  for (const name of RANKED) {
    const [repair, rate] = name.split("-");
    const failure = `{mtbf: ${96 / Number(rate)}d, repair: ${REPAIRS[repair]}}`;
    writeFileSync(
      join(folder, `${name}.yaml`),
      `clusters: {c: {platform: plain, hosts: {h: {start: 0s, failures: {from: none, crash: ${failure}}}}}}
services: {api: {needs: h, objective: 90%}}`,
    );
  }
  const { code, stderr } = await quorate("run . --method plain -n 40 -q -o out".split(" "), folder);
  if (code !== 0) throw new Error(stderr);
  browser = await startBrowser("chromium");
}, 120_000);

afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

const tableIn = (page: Page) => page.locator("section:has(> #downtime) table").first();
const namesIn = (page: Page) => tableIn(page).locator("th[scope=row]:visible").allTextContents();

describe.skipIf(isMissing)("the report of a batch", () => {
  test("shows the largest effect, the ranked chart and the SLO on its first screen", async () => {
    const { page, complaints } = await visit(browser, address, { viewport });
    const chart = page.locator("figure svg:visible").first();
    for (const shown of [
      page.getByText("crash.repair has the largest estimated effect"),
      chart.getByText("SLO", { exact: true }),
      ...["c-8", "a-1"].map((name) => chart.getByText(name, { exact: true })),
    ])
      expect((await shown.boundingBox())?.y).toBeLessThan(viewport.height - 20);
    expect(complaints).toEqual([]);
  });

  test("sorts a column by its amounts, with the keyboard", async () => {
    const { page } = await visit(browser, address, { viewport });
    await page.getByRole("searchbox").first().focus();
    // The focus passes the scrollable box and three headings.
    for (let step = 0; step < 5; step++) await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    expect(await namesIn(page)).toEqual(RANKED);
    expect(await tableIn(page).locator("[aria-sort=ascending]").textContent()).toMatch(/^downtime per year/);
    await page.keyboard.press("Space");
    expect(await namesIn(page)).toEqual(RANKED.toReversed());
    await page.keyboard.press("Enter");
    expect(await namesIn(page)).toEqual(RANKED.toSorted());
  });

  test.each([1280, 360])("filters the rows and counts them, at %d px", async (width) => {
    const { page } = await visit(browser, address, { viewport: { ...viewport, width } });
    await page.getByRole("searchbox").first().focus();
    await page.keyboard.type("API c-");
    expect(await namesIn(page)).toEqual(["c-1", "c-2", "c-4", "c-8"]);
    expect(await page.getByRole("status").first().textContent()).toBe("4 of 16 rows");
    await page.evaluate(AXE_SOURCE);
    expect(await page.evaluate(axeViolations())).toEqual([]);
    await page.keyboard.press("Escape");
    expect(await namesIn(page)).toHaveLength(16);
  });

  test("has every row, and no dead controls, without scripts", async () => {
    const { page } = await visit(browser, address, { viewport, javaScriptEnabled: false });
    expect(await namesIn(page)).toEqual(RANKED.toSorted());
    expect(await page.locator("button, input").count()).toBe(0);
  });
});
