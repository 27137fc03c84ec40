/** Tests what a run says about its assumed values. */
import { describe, expect, test } from "vitest";
import { readManifest } from "../../../src/metrics/estimates/read-manifest.ts";
import type { Result } from "../../../src/metrics/estimates/result.ts";
import { shortParameterName } from "../../../src/report/views/run/parameter-name.ts";
import { plausibleRangeLine, plausibleRangeSection } from "../../../src/report/views/run/plausible-range.ts";
import {
  metSloLine,
  missedOrUndecidedSloLines,
  serviceSloVerdictCell,
} from "../../../src/report/views/verdict.ts";
import { readResult } from "../../../src/runner/stored/read-result.ts";
import { ciTest } from "../../support/cases.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { runInto } from "./write-run.ts";

const inFolder = useTemporaryFolder();

/**
 * The feed fails at its default rate, once in five years with an error factor of 5, for 5 h. That is one hour
 * of downtime per year, or 99.989 %, and with the site's factor of 10 the 95 % range is about 2 min to 30 h.
 */
const site = (objective: string, outage = "{repair: 5h}") => `horizon: 200y
domains: {feed: {failures: {outage: ${outage}}}}
clusters: {c: {platform: plain, hosts: {h: {count: 1, needs: feed}}}}
services: {api: {needs: h, objective: ${objective}}}
`;

async function resultOf(text: string): Promise<Result> {
  return (await runInto(inFolder("run"), text)).result;
}

describe("the summary", () => {
  test("gives the margin, the share of sites and the value to measure, and warns if the range crosses the SLO", async () => {
    const line = plausibleRangeLine(await resultOf(site("99.97%")));
    expect(line?.text).toMatch(
      /^api uses \d+ % of its error budget, and misses its SLO if .* rise [\d.]+-fold\. About [6-8] in 10 .*the rate of outages of feed first, or fit .* calibrate\.$/,
    );
    expect(line?.tone).toBe("warn");
  });

  test.each([
    ["99.995%", "meets its SLO if assumed failure rates fall"],
    ["{availability: 99.97%, window: 30d}", "misses its SLO if assumed failure rates rise"],
    ["{availability: 99.97%, hours: Mon..Fri 08:00..18:00}", "misses its SLO if assumed failure rates rise"],
  ])("says of the objective %s that the service %s", async (objective, clause) => {
    expect(plausibleRangeLine(await resultOf(site(objective)))?.text).toContain(clause);
  });

  test.each(["99%", "99.9999%"])("does not mention an SLO of %s, outside the range", async (objective) => {
    const line = plausibleRangeLine(await resultOf(site(objective)));
    expect(line?.text).toMatch(/100 % of the downtime of api\. .* \(99\.[67]\d to 99\.99\d+\s%\)/);
    expect([line?.text.includes("SLO"), line?.tone]).toEqual([false, undefined]);
  });

  test("says nothing if the scenario sets all values, even to the defaults", async () => {
    const result = await resultOf(site("99.97%", "{mtbf: 5y, repair: 5h}"));
    expect(plausibleRangeLine(result)).toBeUndefined();
    expect(plausibleRangeSection(result, Infinity)).toBeUndefined();
  });
});

test("a stored run has the same figures, and its table shows each default with its range", async () => {
  const result = await resultOf(site("99.97%"));
  const manifest = readManifest(inFolder("run"));
  if (manifest.kind !== "run") throw new Error("not a run");
  const stored = await readResult(inFolder("run"), manifest.run);
  expect(plausibleRangeLine(stored.result)).toEqual(plausibleRangeLine(result));
  const table = JSON.stringify(plausibleRangeSection(stored.result, 1, "", stored.inputs.values));
  expect(table).toMatch(/"rate of outages of feed".*"5y".*"5".*"100 %"/);
});

test("the warning about defaults names the software rate that dominates, and not the array", async () => {
  const { run } = await resultOf(`horizon: 50y
domains: {array: {}}
clusters: {c: {platform: plain, hosts: {h: {count: 1, needs: array}}}}
services:
  api: {needs: h, objective: 99.9%, failures: software-default}
  internal: {needs: array}
`);
  const warnings = run.diagnostics.filter(({ code }) => code === "depends-on-default");
  expect(warnings).toMatchObject([{ figures: { cause: "api fault", rate: "every 16 months" } }]);
});

test.each([
  ["changes.release.failures.gone-bad.chance", "release: failed rollout chance"],
  ["clusters.prod.policies.recovery.operator", "people response"],
  ["services.api.quorum.etcd.restore", "api rebuild"],
])("the setting %s is called %s", (path, name) => {
  expect(shortParameterName(path)).toBe(name);
});

ciTest("a verdict's sentence says when assumed values could reverse it", async () => {
  const sentenceFor = async (objective) =>
    missedOrUndecidedSloLines((await resultOf(site(objective))).services)[0].text;
  expect(await sentenceFor("99.995%")).toMatch(/misses.*could reverse/);
  expect(await sentenceFor("99.99999%")).not.toContain("could reverse");
});

test.each([
  ["6 months", "warn"],
  ["5y", "good"],
])("a monthly SLO that an outage every %s breaches is marked %s", async (mtbf, tone) => {
  const { services } = await resultOf(
    site("{availability: 99.9%, window: 30d}", `{mtbf: ${mtbf}, repair: 1h}`),
  );
  expect([
    services[0].thresholds[0].verdict,
    serviceSloVerdictCell(services[0]).tone,
    metSloLine(services).tone,
  ]).toEqual(["met", tone, tone]);
});

test("with one source of failure, the rates may rise by the inverse of the budget used", async () => {
  const [{ each, metrics }] = (await resultOf(site("99.97%"))).services;
  const used = (1 - metrics.availability.estimate) / 0.0003;
  expect(each.slo_rate_factor[0].value.estimate * used).toBeCloseTo(1, 2);
});
