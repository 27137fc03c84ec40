/** A page object through which tests use the page of `quorate play` as a person would. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContextOptions } from "playwright-core";
import { expect, onTestFinished } from "vitest";
import { quorate, REPOSITORY } from "../../end-to-end/quorate.ts";
import { visit } from "./browsers.ts";

export const DESK = { viewport: { width: 1400, height: 900 } };
export const PHONE = { viewport: { width: 360, height: 740 } };

/** Returns the path of a bundled scenario. */
export const scenarioFile = (name: string) => join(REPOSITORY, "scenarios", `${name}.yaml`);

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
    /** Waits until playback has paused. */
    watches: () => page.getByRole("button", { name: "Play", exact: true }).waitFor(),
  };
}
