/** Tests the page of `quorate play` in real browsers, and compares its results with the command line. */
import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { loadScenario, run } from "../../../src/index.ts";
import { IncidentNarrator } from "../../../src/report/narrative/incident-narrative.ts";
import type { ReplayedEvent } from "../../../src/runner/replay/replay.ts";
import { formatDuration, formatDurationInterval } from "../../../src/text/format/format.ts";
import { joinEstimateAndInterval } from "../../../src/text/format/rough.ts";
import { quorate } from "../../end-to-end/quorate.ts";
import { reportMeasurement } from "../../support/measurements.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { BROWSERS } from "./browsers.ts";
import { NAMES, scenario } from "./hostile.ts";
import { AXE_SOURCE, axeViolations, HANDLERS, WIDTHS } from "./in-page.ts";
import { DESK, PHONE, player, scenarioFile, useBrowser } from "./player.ts";

const inFolder = useTemporaryFolder();
/** Returns a domain whose failure takes a service of `site` down. In the nested site, few racks do. */
const harmfulDomainOf = (site) => (site === "nested-three-deep" ? "array" : "rack-1");
const REFERENCE = scenarioFile("opencenter-vsphere");

/**
 * A script that collects the service events from the page's workers in `window.heard`, with more digits than
 * the page shows.
 */
const LISTEN = `{
  window.heard = [];
  const post = MessagePort.prototype.postMessage;
  MessagePort.prototype.postMessage = function (...message) {
    this.onmessage = ({ data }) => heard.push(...(data.value?.events?.filter?.(({ event }) => event.startsWith("service")) ?? []));
    post.apply(this, message);
  };
} 0`;

describe.each(BROWSERS)("in %s", (name) => {
  const inCi = name === "chromium" ? { tags: ["ci"] } : {};
  const { browser, downloadScenario } = useBrowser(name);
  const open = (file: string, options?: Parameters<typeof player>[3]) =>
    player(browser(), inFolder(), [file, "-k", "0"], options);

  for (const site of ["opencenter-vsphere", "two-hundred-servers-openstack", "nested-three-deep"])
    test(
      `an injected failure in ${site} has the same outages as its exported script on the command line`,
      site === "opencenter-vsphere" ? inCi : {},
      async () => {
        const { page, press, choose, sees, textOf, select, playsToEnd } = await open(scenarioFile(site));
        await press("Play");
        await sees(".clock", /day (?!0 00:00:00)/);
        await page.getByLabel("Position in the full timeline").fill("0.01");
        await sees(".whole", "Full timeline");
        await select("Playback speed", "10×");
        await choose(harmfulDomainOf(site));
        await sees(".forecast", / down for \d/);
        const forecasts = await page.locator(".forecast li").allTextContents();
        await page.evaluate(LISTEN);
        await press("Inject failure");
        await playsToEnd();
        await sees(".outcome", "down");
        const [longest] = (await textOf(".outcome")).split(", ");
        expect(forecasts).toContain(longest);
        await sees(".whole", "Full timeline");
        await press("Export as script");
        const script = page.getByLabel("Scenario with the script");
        await expect
          .poll(() => script.inputValue(), { timeout: 60_000 })
          .toContain(`fail: ${harmfulDomainOf(site)}, for: 4h`);
        await press("Copy");
        await sees("dialog [role=status]", /Copied|Selected/);
        writeFileSync(inFolder("played.yaml"), await script.inputValue());
        const command = (await textOf("dialog pre")).split(" ").slice(1);
        const { stdout } = await quorate([...command, "--from", "3.65d", "--json"], inFolder());
        const replayed: { service: string; start_s: number; duration_s: number }[] =
          JSON.parse(stdout).outages;
        const heard: ReplayedEvent[] = JSON.parse(await page.evaluate("JSON.stringify(heard)"));
        expect(
          new IncidentNarrator(heard).outages
            .map(({ part, from, to }) => `${part} ${from} ${to - from}`)
            .sort(),
        ).toEqual(
          replayed.map(({ service, start_s, duration_s }) => `${service} ${start_s} ${duration_s}`).sort(),
        );
        reportMeasurement(
          `${replayed.length} outages of ${site} in ${name} are those of the command line, to the last bit`,
        );
      },
    );

  test("vCenter can be failed and repaired, two hosts failed at once and one maintained, and all of it undone", async () => {
    const { page, press, choose, sees, select, playsToEnd } = await open(REFERENCE);
    await select("Timeline", "injected failures only");
    await select("Playback speed", "10×");
    await page.locator('.cell[title="vcenter-1"]').click();
    await press("until repaired");
    await press("Inject failure");
    await playsToEnd();
    await page.getByLabel("Position in the full timeline").fill("0.002");
    await sees(".service.down", "management-plane");
    await press("Repair prod/vcenter-1");
    await sees(".outcome", `management-plane down for ${formatDuration(0.002 * 365 * 86_400)}`);
    await playsToEnd();
    await choose("host-01");
    await page.getByLabel("Failure duration").fill("5 GB");
    await sees(".forecast", /duration|time/);
    await page.getByLabel("Failure duration").fill("90m");
    await press("Inject and stay paused");
    await choose("host-02");
    await press("Inject failure");
    await playsToEnd();
    await sees("article", /Injected failure of prod\/host-01, host-02.*\+1 h 30 min/);
    await choose("host-07");
    await press("Start maintenance");
    await sees("article", /finish(es)? migrating.*returns from maintenance/);
    for (let i = 0; i < 5; i++) await page.keyboard.press("u");
    await sees(".whole", "Full timeline: 0 failures; no outages");
  });

  test(
    "the same rack failure costs minutes with HA and hours without, and the page calls that unfair",
    inCi,
    async () => {
      // The API depends on rack-1 in the initial placement, which a warm-up would change.
      const more = "initialState: new\nvariants: {by-hand: {clusters.prod.recovery: manual}}\n";
      writeFileSync(inFolder("new.yaml"), readFileSync(REFERENCE, "utf8") + more);
      const { press, choose, sees, select, textOf } = await open(inFolder("new.yaml"));
      await select("Compare with", "platform openstack");
      expect(await textOf(".header-warning")).not.toContain("no HA");
      await select("Compare with", "variant by-hand");
      await sees(".header-warning", /^In by-hand: .*no HA restarts/);
      await choose("rack-1");
      await sees(".forecast", /new.*api down for \d min.*by-hand.*api down for (\d\d min|\d h)/);
      await press("Inject failure");
      await sees(".close-up", /new.*api down for \d min.*by-hand.*api down for (\d\d min|\d h)/);
    },
  );

  test("an edit gives the same result as running the edited scenario, and an invalid edit is reported", async () => {
    const { page, press, sees, textOf } = await open(REFERENCE);
    await press("Edit scenario");
    const type = async (text: string) => {
      await page.getByLabel("array outage: MTBF").selectText();
      await page.keyboard.type(text);
      await page.keyboard.press("Tab");
    };
    await type("5 GB");
    await sees(".knob [role=alert]", /^Not applied: "5 GB"/);
    await type("5y");
    writeFileSync(
      inFolder("changed.yaml"),
      readFileSync(REFERENCE, "utf8").replace("array: {", "array: {failures: {outage: {mtbf: 5y}}, "),
    );
    const { services } = await run(loadScenario(inFolder("changed.yaml")));
    await sees(".original", "before your edits");
    await sees(".progress", /\d+ replications, same result as quorate run/);
    const expected = services.map(
      ({ metrics }) =>
        `downtime ${joinEstimateAndInterval(formatDurationInterval(metrics.downtime_per_year))} a year`,
    );
    expect((await textOf(".downtime")).replaceAll("\u00a0", " ")).toBe(expected.join("\n"));
  });

  test(
    "typed text survives closing the editor and reloading, and another scenario asks first",
    inCi,
    async () => {
      const files = ["one-room", "game-day-rack-loss"].map(scenarioFile);
      const { page, press, sees, select, choose } = await player(browser(), inFolder(), files);
      const showYaml = async () => {
        await press("Edit scenario");
        await press("YAML");
      };
      await choose("rack-1");
      await press("Inject and stay paused");
      await showYaml();
      await page.getByLabel("Scenario YAML").press("Control+Home");
      await page.keyboard.type("seeds: unknown\n");
      await press("Edit scenario");
      await showYaml();
      await sees(".cm-content", /^seeds: unknown/);
      await page.reload();
      await sees(".acts", "rack-1 failed for 4 h");
      await showYaml();
      await press("Apply YAML");
      await sees(".problems", /^Line 1, column 1: seeds: unknown key/);
      await sees(".cm-lintRange-error", "seeds: unknown");
      expect(await page.getByRole("button", { name: "Discard edits" }).isEnabled()).toBe(true);
      await select("Scenario", "game-day-rack-loss");
      await press("Keep working");
      await sees(".cm-content", /^seeds: unknown/);
      expect(await page.getByRole("combobox", { name: "Scenario" }).inputValue()).toBe("0");
      await select("Scenario", "game-day-rack-loss");
      await press("Discard and open");
      await sees(".downtime", /^(downtime .* in 7 days\n?)+$/);
      await sees(".headline", "not their frequency");
    },
  );

  test("the browser saves the typed scenario and its outage log, and quorate runs them", async () => {
    const { page, press, sees } = await open(scenarioFile("trace-bootstrap"));
    await sees(".progress", "same result as quorate run");
    await press("Edit scenario");
    await press("YAML");
    await page.getByLabel("Scenario YAML").press("Control+Home");
    await page.keyboard.type("warmUp: 3d\n");
    const saved = await downloadScenario(page, "outages-synthetic.csv");
    await quorate(["run", saved, "-n", "2", "--out", "run"], inFolder());
    expect(JSON.parse(readFileSync(inFolder("run", "run.json"), "utf8")).warm_up_s).toBe(3 * 86_400);
  });

  test("the saved scenario omits injected failures, and a timeline of injected failures ignores the script", async () => {
    const text = `${readFileSync(REFERENCE, "utf8")}script: [{at: 1h, fail: array, for: 1h}]\n`;
    writeFileSync(inFolder("scripted.yaml"), text);
    const { page, press, choose, sees, select, settles } = await open("scripted.yaml");
    await select("Timeline", "injected failures only");
    await sees(".whole", "Full timeline: 0 failures; no outages");
    await choose("rack-1");
    await press("Inject and stay paused");
    await press("Edit scenario");
    await page.getByLabel("control-plane: anti-affinity by").selectOption("rack");
    await settles();
    const saved = readFileSync(await downloadScenario(page), "utf8");
    expect(saved).toMatch(/\{at: 1h, fail: array.*apart: rack/s);
    expect(saved).not.toMatch(/rack-1|only:/);
  });

  test("the log names the host of each restart and the pause of each migration, and moved VMs are marked", async () => {
    const { page, press, choose, sees, select, playsToEnd } = await open(REFERENCE);
    await select("Timeline", "injected failures only");
    await select("Playback speed", "10×");
    await choose("host-07");
    await press("Start maintenance");
    await sees("article", /from prod\/host-07 to prod\/host-\d+, paused for \d+\sms/);
    await playsToEnd();
    await choose("rack-1");
    await press("Inject failure");
    await playsToEnd();
    await sees(".outcome", "down for");
    const starts = await page.locator("article .moves li").allTextContents();
    const restarted = starts.filter((text) => /^prod\/\S+ on prod\/host-\d+$/.test(text));
    expect(restarted.length).toBeGreaterThan(10);
    expect(await page.locator(".bay .moved").count()).toBe(restarted.length);
  });

  test("a failure can be injected and inspected with the keyboard alone", async () => {
    const { page, sees } = await open(REFERENCE);
    const keys = async (...sequence: string[]) => {
      for (const key of sequence) await page.keyboard.press(key);
    };
    await page.locator(".service").last().focus();
    await keys("Tab", "ArrowDown", "ArrowDown", "ArrowDown", "ArrowDown", "ArrowRight", "Enter");
    await sees("dialog h2", "rack-2");
    await keys("Escape");
    await sees(":focus", /^rack-2/);
    await keys("Enter", "Tab", "Tab", "Tab", "Tab", "Enter");
    await sees("article", /Injected failure of rack-2.*declared dead/);
    await keys("k", "p");
    await sees(".clock", "day 0 00:00:00.0");
    // Which other services rack-2 takes down depends on the placement.
    await sees(".pane > [role=status]", /services down: .*worker-capacity/);
  });

  test(
    "markup in names is shown as text, and the content security policy blocks other scripts",
    inCi,
    async () => {
      writeFileSync(inFolder("hostile.yaml"), scenario("20h"));
      const { page, press, sees, textOf } = await open("hostile.yaml");
      await press("Edit scenario");
      await sees(".whole", "Full timeline");
      await press("Next outage");
      for (const text of Object.values(NAMES)) expect(await textOf("#page")).toContain(text);
      expect(await page.locator("#page :is(script, img)").count()).toBe(0);
      expect(await page.evaluate(HANDLERS)).toEqual([]);
      expect(await page.locator("meta[http-equiv]").getAttribute("content")).toMatch(
        /^default-src 'none'(?!.*unsafe)/,
      );
    },
  );

  test.each([
    ["desk, light", "opencenter-vsphere", { ...DESK, colorScheme: "light" }],
    ["desk, dark", "two-hundred-servers-openstack", { ...DESK, colorScheme: "dark" }],
    ["phone, dark", "nested-three-deep", { ...PHONE, colorScheme: "dark" }],
  ] as const)(
    "with the screen %s and the site %s, axe finds no violations and nothing scrolls sideways",
    async (_, site, options) => {
      const { page, press, choose, sees, select } = await open(scenarioFile(site), options);
      await page.evaluate(`${AXE_SOURCE}; 0`);
      const expectClean = async () => {
        // Wait for color transitions to finish.
        await page.waitForTimeout(700);
        expect(await page.evaluate(axeViolations())).toEqual([]);
        const [content, window] = await page.evaluate<[number, number]>(WIDTHS);
        expect(content).toBeLessThanOrEqual(window);
      };
      await choose(harmfulDomainOf(site));
      await sees(".forecast", "down");
      await expectClean();
      await press("Inject and stay paused");
      await sees(".service.down", "down");
      await expectClean();
      await select("Compare with", "platform kubevirt");
      await press("Edit scenario");
      await expectClean();
      await press("YAML");
      await expectClean();
    },
  );
});
