/**
 * Measures the playground's time to first paint and its frame rate without a GPU. A test fails if it misses
 * its target by more than a third.
 */
import { writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { scenario, site } from "../../../bench/sites.ts";
import { reportMeasurement } from "../../support/measurements.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { browserIsMissing, startBrowser } from "./browsers.ts";
import { player } from "./player.ts";

const inFolder = useTemporaryFolder();

const FIRST_PAINT = `performance.getEntriesByName("first-contentful-paint")[0].startTime`;
const FRAMES_A_SECOND = `new Promise((resolve) => {
  const times = [];
  const frame = (now) => (times.push(now), now - times[0] < 10000 ? requestAnimationFrame(frame) : resolve((times.length - 1) / 10));
  requestAnimationFrame(frame);
})`;

test.skipIf(browserIsMissing("chromium")).each([
  [20, 60, scenario("opencenter-vsphere")],
  [200, 60, scenario("two-hundred-servers-openstack")],
  [4000, 30, site("openstack", { hosts: 4000, vms: 12_000, days: 365 })],
])(
  "a site of %i hosts is painted within half a second and plays at %i frames a second",
  async (hosts, targetRate, text) => {
    const browser = await startBrowser("chromium");
    onTestFinished(() => browser.close());
    // The first page of a browser waits for the rest of its start.
    await (await browser.newPage()).setContent("text");
    writeFileSync(inFolder("site.yaml"), text);
    const { page, choose, press, sees } = await player(browser, inFolder(), ["site.yaml"]);
    const [seen, live] = await page.evaluate<number[]>(`[${FIRST_PAINT}, performance.now()]`);
    await choose("rack-1");
    await press("Inject failure");
    await sees("article", "Injected failure of rack-1");
    const inFailure = await page.evaluate<number>(FRAMES_A_SECOND);
    await page.getByLabel("Position in the full timeline").fill("0.04");
    await press("Play");
    const inYear = await page.evaluate<number>(FRAMES_A_SECOND);
    reportMeasurement(
      `${hosts} hosts: seen after ${Math.round(seen)} ms, live after ${Math.round(live)} ms; ${inFailure} frames a second as a rack is lost, ${inYear} through the year`,
    );
    expect(seen).toBeLessThan((500 * 4) / 3);
    expect(Math.min(inFailure, inYear)).toBeGreaterThan((targetRate * 3) / 4);
  },
);
