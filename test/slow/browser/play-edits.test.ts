/** Tests in real browsers that the playground has one scenario text, and that its playback pauses. */
import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { loadScenario, run } from "../../../src/index.ts";
import { formatDuration } from "../../../src/text/format/format.ts";
import { quorate } from "../../end-to-end/quorate.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { BROWSERS } from "./browsers.ts";
import { player, scenarioFile, useBrowser } from "./player.ts";

const inFolder = useTemporaryFolder();
const LAPTOP = { viewport: { width: 1280, height: 800 } };
const SMALL = `title: Tiny
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {host: {count: 4, cpu: 16, memory: 64GiB}} # Bought in 2024.
    instances:
      cp: {count: 3, cpu: 2, memory: 8GiB, apart: host}
      db: {cpu: 2, memory: 8GiB}
services:
  api: {quorum: {etcd: cp}, objective: 99.99%}
  database: {needs: db, objective: 99.9999%}
`;

describe.each(BROWSERS)("in %s", (name) => {
  const inCi = name === "chromium" ? { tags: ["ci"] } : {};
  const { browser, downloadScenario } = useBrowser(name);

  async function open(file, ...more) {
    writeFileSync(inFolder("small.yaml"), SMALL);
    const user = await player(browser(), inFolder(), [file, "-k", "0", ...more], LAPTOP);
    const { page, press } = user;
    return {
      ...user,
      async setField(label, text) {
        await page.getByLabel(label, { exact: true }).selectText();
        await page.keyboard.press("Backspace");
        await page.keyboard.type(text);
        await page.keyboard.press("Tab");
      },
      yaml: async () => `${(await page.locator(".cm-line").allTextContents()).join("\n").trimEnd()}\n`,
      async type(text) {
        await press("YAML");
        await page.getByLabel("Scenario YAML").press("Control+a");
        await page.keyboard.insertText(text);
      },
    };
  }

  test("a field edits the text, and the site follows later edits of that text", inCi, async () => {
    const { page, press, sees, setField, yaml, type, textOf } = await open("small.yaml");
    await press("Edit scenario");
    await setField("number of hosts", "3");
    await sees("hgroup", "3 hosts");
    await sees("header .edited", "edited");
    await press("YAML");
    const edited = SMALL.replace("count: 4", "count: 3");
    expect(await yaml()).toBe(edited);
    for (const hosts of [5, 6]) {
      await type(edited.replace("{host: {count: 3", `{esx: {count: ${hosts}`).replace("prod:", "main:"));
      await press("Apply YAML");
      await sees("hgroup", `${hosts} hosts`);
    }
    await page.reload();
    await sees("header .edited", "edited");
    await press("Edit scenario");
    await press("Discard edits");
    await press("Keep working");
    expect(await textOf("hgroup")).toContain("6 hosts");
    await press("Discard edits");
    await press("Discard");
    await sees("hgroup", "4 hosts");
    expect(await textOf("header .edited")).toBe("");
  });

  test("one mistake has one error, which goes when the text is corrected", async () => {
    const { page, press, sees, setField, type, yaml } = await open("small.yaml");
    await press("Edit scenario");
    await setField("number of hosts", "");
    await sees(".knob [role=alert]", "Not applied: enter a number");
    await setField("number of hosts", "2");
    await sees(".knob [role=alert]", /^Not applied: .*anti-affinity/);
    await type(SMALL.replace("vsphere", "vspere"));
    await press("Apply YAML");
    const line = 1 + (await yaml()).split("\n").indexOf("    platform: vspere");
    await sees(".problems li", new RegExp(`^Line ${line}, column 15: .*did you mean "vsphere"\\?$`));
    await type(SMALL);
    await sees(".problems", /^$/);
    expect(await page.locator(".cm-lintRange-error").count()).toBe(0);
  });

  test("the work that release 0.11.0 saved opens with its fields in the text", async () => {
    const { page, press, sees, yaml } = await open("small.yaml");
    const work = {
      written: { text: SMALL, fileName: "small.yaml", ownName: "small", overrides: {}, files: {} },
      choices: { text: SMALL, changes: { "clusters.prod.hosts.host.count": 5 }, isQuiet: false },
      draft: `${SMALL}horizon: 9d\n`,
      faults: [1, 2].map((i) => ({ verb: "fail", part: `prod/host-0${i}`, at: i, lasts: 60_000 })),
    };
    const text = JSON.stringify(JSON.stringify(work));
    await page.evaluate(`sessionStorage.setItem("quorate " + location.pathname, ${text})`);
    await page.reload();
    await sees("hgroup", "5 hosts");
    await press("Undo");
    await sees(".acts li", /^[^\n]*host-01 failed for 1 minRepair$/);
    await press("Edit scenario");
    await press("YAML");
    expect(await yaml()).toBe(work.draft.replace("count: 4", "count: 5"));
  });

  test("the download names the seed with which it gives the page's figures", async () => {
    const { page, press, sees, textOf } = await open("small.yaml", "--seed", "7");
    await sees(".progress", /same result as quorate run --seed 7$/);
    await press("Edit scenario");
    const saved = await downloadScenario(page);
    expect(readFileSync(saved, "utf8")).toMatch(/^# .*: quorate run played.yaml --seed 7\n/);
    const { services } = await run(loadScenario(saved), { seed: "7" });
    const downtime = formatDuration(services[1].metrics.downtime_per_year.estimate);
    expect((await textOf(".downtime")).replaceAll("\u00a0", " ")).toContain(`downtime ${downtime} (`);
  });

  test("a failure after a shortened horizon is marked, and is not exported", async () => {
    const { page, press, sees, choose, type } = await open("small.yaml");
    await choose("host-01");
    await press("Inject and stay paused");
    await sees(".whole", "Full timeline");
    await page.getByLabel("Position in the full timeline").fill("0.5");
    await choose("host-02");
    await press("Inject and stay paused");
    await press("Edit scenario");
    await type(`${SMALL}horizon: 30d\n`);
    await press("Apply YAML");
    await sees(".acts", "host-02 failed for 4 h, but only after the horizon");
    await press("Edit scenario");
    await press("Export as script");
    await expect.poll(() => page.getByLabel("Scenario with the script").inputValue()).toContain("host-01");
    const saved = await downloadScenario(page);
    expect(readFileSync(saved, "utf8")).not.toContain("host-02");
    expect((await quorate(["validate", saved], inFolder())).stdout).toContain("is valid");
  });

  test("after a reload, Undo takes back one step, and a drain is no failure", async () => {
    const { page, press, sees, choose, select, playsToEnd } = await open("small.yaml");
    await select("Timeline", "injected failures only");
    await select("Playback speed", "30×");
    await choose("host-01");
    await press("Start maintenance");
    await playsToEnd();
    await sees(".whole", "0 failures and 1 drain");
    await sees(".close-up .lane", /host-01 in maintenance for \d/);
    await choose("host-02");
    await press("Inject and stay paused");
    await page.reload();
    await press("Undo");
    await sees(".acts li", /^[^\n]*host-01 drained for maintenance$/);
  });

  test("playback of lasting failures pauses at outages, and stops once the site has settled", async () => {
    const { page, press, sees, choose, select, textOf, playsToEnd } = await open(
      scenarioFile("harvester-three-nodes"),
    );
    await select("Playback speed", "30×");
    for (const [host, button] of [
      ["host-01", "Inject and stay paused"],
      ["host-02", "Inject failure"],
    ]) {
      await choose(host);
      await press("until repaired");
      await press(button);
    }
    await playsToEnd();
    expect(await textOf(".clock")).toMatch(/^day 0 /);
    await sees("article", /loses? quorum.*rebuilt/);
    await press("Edit scenario");
    expect((await page.locator(".log").boundingBox()).height).toBeGreaterThan(300);
    const state = page.locator(".state-and-faults");
    expect(await state.evaluate((panel) => panel.scrollHeight - panel.clientHeight)).toBe(0);
    // The remaining host lacks CPU at each daily peak.
    await press("Play");
    await sees(".pace", /paused, because \S+ went down/);
    await sees(".service.down", "down");
    for (let step = 0; step < 50 && (await textOf(".service.degraded strong")) === ""; step++)
      await press("Next event");
    await sees(".service.degraded strong", "degraded");
    await page.getByLabel("Position in the full timeline").fill("0.05");
    await press(/^Show \d+ earlier lines$/);
    await sees("article", /loses? quorum/);
  });
});
