/** Tests the HTML reports of a run, a comparison and a sweep in a real browser. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { tableFromIPC } from "apache-arrow";
import type { Browser, BrowserContextOptions } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { readBundle } from "../../../src/report/bundles.ts";
import type { Interval } from "../../../src/statistics/interval.ts";
import {
  formatAvailabilityWithSuffix,
  formatDurationInterval,
  formatNines,
} from "../../../src/text/format/format.ts";
import { quorate } from "../../end-to-end/quorate.ts";
import { browserIsMissing, startBrowser, type Visit, visit } from "./browsers.ts";
import { NAMES, scenario } from "./hostile.ts";
import {
  ALL_TEXT,
  AXE_SOURCE,
  axeViolations,
  CHARTS,
  FOCUS,
  type Focus,
  HANDLERS,
  OPEN_ALL,
  PAGE_COLORS,
  type ShownChart,
  WIDTHS,
} from "./in-page.ts";

const isMissing = browserIsMissing("chromium");
const folder = mkdtempSync(join(tmpdir(), "quorate-browser-"));
const PAGES = {
  run: join(folder, "run", "report.html"),
  comparison: join(folder, "both", "report.html"),
  sweep: join(folder, "sweep", "report.html"),
};
const ROOT_CAUSES = "table:has(caption:text('Root causes'))";
const LIGHT: BrowserContextOptions = { colorScheme: "light", viewport: { width: 1280, height: 900 } };
const DARK: BrowserContextOptions = { ...LIGHT, colorScheme: "dark" };
const NARROW: BrowserContextOptions = { ...LIGHT, viewport: { width: 360, height: 740 } };

let browser: Browser;

beforeAll(async () => {
  if (isMissing) return;
  writeFileSync(join(folder, "slow.yaml"), scenario("20h"));
  writeFileSync(join(folder, "fast.yaml"), scenario("10h"));
  const commands = [
    ["run", "slow.yaml", "--out", "run"],
    ["compare", "slow.yaml", "fast.yaml", "--method", "plain", "--out", "both"],
    ["sweep", "slow.yaml", "--set", "domains.rack.count=2,3", "--out", "sweep"],
  ];
  for (const args of commands) {
    const { code, stderr } = await quorate([...args, "--replications", "20", "--quiet"], folder);
    if (code !== 0 && code !== 99) throw new Error(stderr);
  }
  browser = await startBrowser("chromium");
});

afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

/** Opens the page at `path`, calls `inspect` on it, and closes it. */
async function withPage<T>(
  path: string,
  options: BrowserContextOptions,
  inspect: (visited: Visit) => Promise<T>,
): Promise<T> {
  const visited = await visit(browser, pathToFileURL(path).href, options);
  try {
    return await inspect(visited);
  } finally {
    await visited.context.close();
  }
}

/** The folders of the runs that each kind of report shows. */
const RESULTS = { run: ["run"], comparison: [join("both", "slow"), join("both", "fast")], sweep: [] };

describe.skipIf(isMissing).each(["run", "comparison", "sweep"] as const)("the report of a %s", (kind) => {
  const path = PAGES[kind];

  test("loads from a file without a network, requests or errors", async () => {
    const complaints = await withPage(path, LIGHT, async ({ page, complaints }) => {
      await page.evaluate(OPEN_ALL);
      return complaints;
    });
    expect(complaints).toEqual([]);
  });

  test.skipIf(kind === "sweep")("shows the numbers of metrics.arrow", async () => {
    const text = await withPage(path, LIGHT, ({ page }) => page.evaluate<string>(ALL_TEXT));
    const numbers = RESULTS[kind].flatMap((results) => numbersOf(join(folder, results, "metrics.arrow")));
    expect(numbers.length).toBe(RESULTS[kind].length * 2 * 3 * 2);
    for (const number of numbers) expect(text.replaceAll("\u00a0", " ")).toContain(number);
  });

  test("shows its verdicts and main causes on the first screen of a laptop", async () => {
    const laptop = { ...LIGHT, viewport: { width: 1280, height: 800 } };
    const causes = kind === "run" ? ROOT_CAUSES : "p:has-text('The main cause')";
    const box = await withPage(path, laptop, ({ page }) => page.locator(causes).first().boundingBox());
    expect(box.y + box.height).toBeLessThanOrEqual(800);
  });

  test("shows hostile names as text, without creating elements or event handlers", async () => {
    await withPage(path, LIGHT, async ({ page }) => {
      expect(await page.title()).not.toBe("taken");
      const text = await page.evaluate<string>(ALL_TEXT);
      for (const name of Object.values(NAMES)) expect(text).toContain(name);
      expect(await page.locator("body script, img, iframe, object, embed, link, base, form").count()).toBe(0);
      for (const script of await page.locator("script").allTextContents())
        expect(script).toBe(readBundle("tables.js"));
      expect(await page.evaluate(HANDLERS)).toEqual([]);
    });
  });

  test.each([
    ["wide", LIGHT],
    ["narrow", NARROW],
  ])("shows every chart legibly in a %s window, without scrolling sideways", async (size, options) => {
    await withPage(path, options, async ({ page }) => {
      await page.evaluate(OPEN_ALL);
      const charts = await page.evaluate<ShownChart[]>(CHARTS);
      // Each run has four charts: causes, recovery phases, durations and years. A comparison adds a chart
      // of the differences.
      expect(charts.length).toBeGreaterThanOrEqual({ run: 4, comparison: 9, sweep: 1 }[kind]);
      // A sweep has no runs, but a picture of each of its layouts.
      expect(await page.locator(".picture:visible").count()).toBe({ run: 1, comparison: 2, sweep: 2 }[kind]);
      expect(await page.locator(".close-up:visible").count()).toBe(RESULTS[kind].length);
      const boxes = await page.locator(".picture .box:visible").count();
      expect(await page.locator(".picture .box > .head:visible").count()).toBe(boxes);
      for (const { classes, width, height, leastText } of charts) {
        expect(classes).toEqual([size]);
        expect(width).toBeGreaterThan(250);
        expect(height).toBeGreaterThan(50);
        expect(leastText).toBeGreaterThanOrEqual(10);
      }
      const [content, window] = await page.evaluate<[number, number]>(WIDTHS);
      expect(content).toBeLessThanOrEqual(window);
      const scrolling = `[...document.querySelectorAll(".scroll:has(table)")].filter((box) => box.scrollWidth > box.clientWidth + 1).map((box) => box.ariaLabel)`;
      if (window < 640) expect(await page.evaluate(scrolling)).toEqual([]);
    });
  });

  test.each([
    ["light", LIGHT, undefined],
    ["dark", DARK, ["color-contrast"]],
  ])("has enough contrast and no axe violations in the %s color scheme", async (scheme, options, rules) => {
    // The page's content security policy would block axe, as it blocks every script.
    await withPage(path, { ...options, bypassCSP: true }, async ({ page }) => {
      await page.evaluate(OPEN_ALL);
      const [paper, ink] = (await page.evaluate<[string, string]>(PAGE_COLORS)).map(brightness);
      expect(paper > ink).toBe(scheme === "light");
      expect(Math.abs(paper - ink)).toBeGreaterThan(0.7);
      await page.addScriptTag({ content: AXE_SOURCE });
      expect(await page.evaluate(axeViolations(rules))).toEqual([]);
    });
  });

  test("lets the keyboard reach every link and collapsed section, with a visible focus", async () => {
    await withPage(path, LIGHT, async ({ page }) => {
      const reached = new Map<number, Focus>();
      for (;;) {
        await page.keyboard.press("Tab");
        const focus = await page.evaluate<Focus>(FOCUS);
        if (focus.element === "body" || reached.has(focus.index)) break;
        reached.set(focus.index, focus);
      }
      const stops = [...reached.values()];
      expect(stops.filter(({ isOutlined }) => !isOutlined)).toEqual([]);
      const expected = await page.locator("a[href]:visible, summary:visible").count();
      expect(stops.filter(({ element }) => ["a", "summary"].includes(element))).toHaveLength(expected);
    });
  });

  test.each([
    [1280, 800],
    [390, 844],
  ])(
    "shows the answer and the start of its evidence on the first screen at %d x %d",
    async (width, height) => {
      await withPage(path, { viewport: { width, height } }, async ({ page }) => {
        // A run opens with its root causes instead of a chart.
        for (const selector of ["#answer", kind === "run" ? ROOT_CAUSES : ".chart"])
          expect((await page.locator(selector).first().boundingBox())?.y, selector).toBeLessThan(height);
      });
    },
  );

  test("reveals a collapsed section from the navigation and from a link to its id", async () => {
    const id = kind === "comparison" ? "again" : "reproduce";
    await withPage(path, LIGHT, async ({ page }) => {
      const isShown = () => page.evaluate(`document.querySelector("#${id}-content pre").checkVisibility()`);
      expect(await isShown()).toBe(false);
      await page.evaluate(`location.hash = "#${id}"`);
      expect(await isShown()).toBe(true);
      await page.evaluate(`location.hash = "#answer"`);
      expect(await isShown()).toBe(false);
      await page.locator(`nav a[href="#${id}-content"]`).click();
      expect(await isShown()).toBe(true);
    });
  });

  test("opens a collapsed section with the Enter key", async () => {
    await withPage(path, LIGHT, async ({ page }) => {
      await page.locator("summary").first().focus();
      await page.keyboard.press("Enter");
      expect(await page.locator("details").first().getAttribute("open")).not.toBeNull();
    });
  });

  test("prints on several pages, dark on white even in the dark color scheme", async () => {
    await withPage(path, DARK, async ({ page }) => {
      const pdf = (await page.pdf({ format: "A4" })).toString("latin1");
      expect(pdf.match(/\/Type\s*\/Page\b/g)?.length).toBeGreaterThan(1);
      await page.emulateMedia({ media: "print", colorScheme: "dark" });
      const [paper, ink] = (await page.evaluate<[string, string]>(PAGE_COLORS)).map(brightness);
      expect(paper).toBeGreaterThan(0.9);
      expect(ink).toBeLessThan(0.3);
    });
  });
});

/**
 * Returns the formatted estimates and intervals of every service's availability, nines and downtime in the
 * metrics table `file`.
 */
function numbersOf(file: string): string[] {
  return [...tableFromIPC(readFileSync(file))].flatMap((row) => {
    const interval = row?.toJSON() as Interval & { metric: string; subject: string };
    // An availability has the digits that keep it on its side of the SLO.
    const targets = interval.subject === NAMES.service ? [0.999] : [];
    const format = {
      availability: (each: Interval) => formatAvailabilityWithSuffix(each, " %", targets),
      nines: formatNines,
      downtime_per_year: formatDurationInterval,
    }[interval.metric];
    if (format === undefined) return [];
    const formatted = format(interval);
    return [formatted.estimate, formatted.interval];
  });
}

/** Returns the mean of the red, green and blue of a color such as "rgb(20, 24, 28)", from 0 to 1. */
function brightness(color: string): number {
  const [red, green, blue] = (color.match(/[\d.]+/g) ?? []).map(Number);
  return (red + green + blue) / (3 * 255);
}

test.skipIf(isMissing)("on a narrow screen, the root causes keep a visible heading", async () => {
  const box = await withPage(PAGES.run, NARROW, ({ page }) =>
    page.locator(`${ROOT_CAUSES} caption`).first().boundingBox(),
  );
  expect(box.height).toBeGreaterThan(10);
});
