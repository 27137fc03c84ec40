/** A page object through which tests use the page of `quorate play` as a person would. */
import { existsSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, expect, onTestFinished } from "vitest";
import { quorate, REPOSITORY } from "../../end-to-end/quorate.ts";
import { type BrowserName, browserIsMissing, startBrowser, visit } from "./browsers.ts";

export const DESK = { viewport: { width: 1400, height: 900 } };
export const PHONE = { viewport: { width: 360, height: 740 } };

/** Returns the path of a bundled scenario. */
export const scenarioFile = (name: string) => join(REPOSITORY, "scenarios", `${name}.yaml`);

/** Starts a browser for the tests of the current suite, which are skipped if it is not installed. */
export function useBrowser(name: BrowserName) {
  let browser: Browser;
  let downloads: string;
  // The hooks run only for selected tests, so CI does not need Firefox.
  beforeAll(async () => {
    downloads = mkdtempSync(join(tmpdir(), "quorate-downloads-"));
    if (!browserIsMissing(name)) browser = await startBrowser(name, downloads);
  });
  beforeEach(({ skip }) => skip(browser === undefined, `${name} is not installed`));
  afterAll(async () => {
    await browser?.close();
    rmSync(downloads, { recursive: true, force: true });
  });

  /** Downloads the scenario, waits for it and for the files `others`, and returns its path. */
  async function downloadScenario(page: Page, ...others: string[]) {
    const files = ["played.yaml", ...others].map((file) => join(downloads, file));
    for (const file of files) rmSync(file, { force: true });
    // Playwright reports the download of a blob only in Chromium. Firefox writes it to the folder itself.
    if (name === "chromium")
      page.on("download", (file) => file.saveAs(join(downloads, file.suggestedFilename())));
    await page.getByRole("button", { name: "Download scenario" }).first().click();
    const missing = () => files.filter((file) => !existsSync(file) || statSync(file).size === 0);
    await expect.poll(missing, { timeout: 60_000 }).toEqual([]);
    return files[0]!;
  }

  return { browser: () => browser, downloadScenario };
}

/**
 * Writes the page into `folder`, opens it until the test ends, and returns helpers to operate it. The test
 * fails if the page logs an error or makes any request.
 */
export async function player(
  browser: Browser,
  folder: string,
  args: readonly string[],
  options: BrowserContextOptions = DESK,
) {
  expect((await quorate(["play", ...args, "-o", "site.html"], folder)).stderr).toBe("");
  const { page, context, complaints } = await visit(
    browser,
    pathToFileURL(join(folder, "site.html")).href,
    options,
  );
  onTestFinished(async () => {
    await context.close();
    expect(complaints).toEqual([]);
  });
  const timeout = 120_000;
  page.setDefaultTimeout(timeout);
  await page.locator(".clock").waitFor();
  const press = (name: string | RegExp) => page.getByRole("button", { name, exact: true }).first().click();
  const textOf = async (selector: string) => (await page.locator(selector).allTextContents()).join("\n");
  const sees = (selector: string, text: string | RegExp) =>
    expect.poll(() => textOf(selector), { timeout, interval: 200 }).toMatch(text);
  const settles = () => page.locator("main[aria-busy=false]").waitFor();
  return {
    page,
    press,
    textOf,
    sees,
    settles,
    choose: (part: string) =>
      page
        .locator(`.part[title="${part}"]`)
        .first()
        .click({ position: { x: 2, y: 8 } }),
    async select(label: string, option: string) {
      await page.getByRole("combobox", { name: label }).selectOption({ label: option });
      await settles();
    },
    /** Waits until playback has stopped, and continues it after each pause at an outage. */
    async playsToEnd() {
      const play = page.getByRole("button", { name: "Play", exact: true });
      for (await play.waitFor(); (await textOf(".pace")).includes("went down"); await play.waitFor())
        await play.click();
    },
  };
}
