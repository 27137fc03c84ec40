/** Tests that the figures and sections of a report do not contradict each other. */

import { readFileSync } from "node:fs";
import { parseHTML } from "linkedom";
import { renderToString } from "preact-render-to-string";
import { expect, test } from "vitest";
import { downtimeByServiceText, movedInstancesOf } from "../../../src/report/narrative/incident-narrative.ts";
import { IncidentChart, timeScaleOf } from "../../../src/report/timeline/close-up.tsx";
import { availabilityAgainstSlos } from "../../../src/report/views/floor.ts";
import { mainCausesSentence } from "../../../src/report/views/main-causes.ts";
import { causesFigure } from "../../../src/report/views/sweep/causes.ts";
import { errorBudgetUsedCell } from "../../../src/report/views/verdict.ts";
import { writeReport } from "../../../src/report/write.ts";
import { formatPrecision } from "../../../src/runner/precision.ts";
import { formatDuration } from "../../../src/text/format/format.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { runInto } from "./write-run.ts";

const inFolder = useTemporaryFolder();

test.each([
  ["missed", [99.99892, 99.996, 99.99896], 99.999, "99.99892 %", "99.99600 … 99.99896 %"],
  ["met", [99.97, 99.96, 99.9999], 99.95, "99.97 %", "99.96 … 99.9999 %"],
  ["met by a wide interval", [99.4, 99.26, 99.9], 99.25, "99.40 %", "99.26 … 99.90 %"],
  ["undecided", [99.8996, 99.85, 99.95], 99.9, "99.8996 %", "99.8500 … 99.9500 %"],
])("an availability that is %s keeps its side of the target", (_, percents, target, estimate, interval) => {
  const [mean, lower, upper] = percents.map((percent) => percent / 100);
  expect(availabilityAgainstSlos({ estimate: mean, lower, upper }, [{ availability: target / 100 }])).toEqual(
    {
      estimate,
      interval,
    },
  );
});

test.each([
  [1.004, "over 100 %"],
  [0.996, "100 %"],
  [1.02, "102 %"],
])("%d times the error budget reads %s", (estimate, text) => {
  const used = { estimate, lower: estimate - 0.003, upper: estimate + 0.003 };
  expect(errorBudgetUsedCell({ verdict: "missed" }, used).estimate).toBe(text);
});

test("a sweep's chart has each design's main cause, however small the design's downtime is", () => {
  const design = (number: number, causes: string[], downtime: number) => ({
    number,
    values: [],
    services: [
      {
        downtime: { estimate: downtime, lower: 0, upper: downtime },
        causes: causes.map((cause) => ({ cause, downtime: downtime / causes.length })),
        slos: [],
      },
    ],
  });
  const designs = [design(0, [..."abcdefg"], 7000), design(1, ["witness outage"], 2)];
  const data = { run: { services: ["api"], parameters: [], method: {}, design: {} }, designs };
  const { columns } = causesFigure(data, designs, 0).data;
  expect(columns.slice(2).map(({ title }) => title)).toEqual([..."abcd", "witness outage", "other causes"]);
});

test("the main causes of several designs are grouped, and a design without one is left out", () => {
  const sentenceFor = (...causes: string[]) =>
    mainCausesSentence(
      "api",
      causes.map((cause, i) => ({ name: "xyz"[i], cause })),
    );
  expect(sentenceFor("fire", "", "flood")).toBe(
    "The main cause of the downtime of api is fire in x; flood in z.",
  );
  expect(sentenceFor("fire", "fire")).toBe("The main cause of the downtime of api is fire in each design.");
  expect(sentenceFor("", "")).toBe(false);
});

test("the ticks of a long incident differ, also where its events crowd at the end", () => {
  const times = [0, ...[0, 20, 60, 150, 400, 900].map((seconds) => 3 * 86_400 + seconds)];
  const tracks = [{ events: times.map((time) => ({ time })), outages: [], faults: [] }];
  const chart = IncidentChart({ scale: timeScaleOf(tracks), tracks, lanes: { outages: 1, faults: 1 } });
  const labels = [...parseHTML(renderToString(chart)).document.querySelectorAll(".axis span")];
  const [first, second, ...rest] = labels.map(({ textContent }) => textContent);
  expect([first, second]).toEqual(["+0 s", "3 d later"]);
  expect(rest.length).toBeGreaterThan(1);
  for (const label of rest) expect(label).toMatch(/^\d+ (s|min).* later$/);
});

test("an outcome leads with the longest outage, and bounds those that it does not name", () => {
  const outages = [40, 10_020, 60, 30, 600].map((to, i) => ({ part: "abcde"[i], cause: "", from: 0, to }));
  expect(downtimeByServiceText(outages, Infinity)).toBe(
    "b down for 2 h 47 min, e down for 10 min, c down for 1 min and 2 more services for up to 40 s",
  );
});

test("an instance has moved unless it is back on its first host", () => {
  const events = [
    ...["moved", "restarted"].map((part) => ({ event: "instance lost", part, at: "h1" })),
    { event: "instance starting", part: "moved", at: "h2" },
    { event: "instance starting", part: "restarted", at: "h1" },
    { event: "migration ended", part: "migrated", at: "h1", target: "h2", detail: "completed" },
    { event: "migration ended", part: "stuck", at: "h1", target: "h2", detail: "timed out" },
  ];
  expect([...movedInstancesOf(events)]).toEqual(["moved", "migrated"]);
});

test("a report lists every single point that its topology marks, and names its longest outage once", async () => {
  const { result } = await runInto(
    inFolder("run"),
    `
domains: {uplink: {failures: {from: none, outage: {mtbf: 1y, repair: {median: 10m, p95: 9h}}}}}
clusters: {site: {platform: plain, hosts: {host: {count: 3, failures: none}}}}
services: {api: {needs: [2 of host, uplink], objective: 99%}}`,
    { isForced: true },
  );
  await writeReport(inFolder("run"));
  const { document } = parseHTML(readFileSync(inFolder("run", "report.html"), "utf8"));
  const textOf = (id: string) =>
    document.querySelector(`[aria-labelledby=${id}]`).textContent.replaceAll("\u00a0", " ");
  expect(textOf("single-points")).toContain("If uplink fails, api is still down 1 h later.");
  const longest = formatDuration(result.services[0].metrics.outage_duration_longest.estimate);
  expect(textOf("history")).toMatch(new RegExp(`The longest simulated outage of api, (> )?${longest}`));
  expect(textOf("durations")).toContain(longest);
});

test("a sampling error far beyond the estimate has no digits", () => {
  expect([0.046, 10, 8.4e7].map(formatPrecision)).toEqual(["±4.6 %", "±1000 %", "±1000 % or more"]);
});
