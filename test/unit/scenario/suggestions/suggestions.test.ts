/**
 * Whatever an error or a warning suggests is accepted where it belongs, and differs from what the user wrote.
 */

import { describe, expect, test } from "vitest";
import { compile, type Problem, parseScenario } from "../../../../src/scenario/index.ts";
import type { RawMap } from "../../../../src/scenario/paths.ts";
import { toWarning } from "../../../../src/warnings/warning.ts";
import { cases, ciTest, nightlyTest } from "../../../support/cases.ts";
import { type Advice, ERRORS, WARNINGS as VM_WARNINGS } from "./advice.ts";
import { faultsOf, followed } from "./follow.ts";
import { mistakesIn } from "./mistakes.ts";
import { POD_WARNINGS } from "./pod-warnings.ts";
import { changed, errorsOf, SITE, warningsOf } from "./site.ts";
import { isFrom, sourcesOfSuggestions } from "./sources.ts";

const WARNINGS = [...VM_WARNINGS, ...POD_WARNINGS];

const messagesOf = (problems: readonly Problem[]): string[] =>
  problems.map(({ path, message }) => `${path}: ${message}`);

const quotesIn = (correction: string): string[] =>
  [...correction.matchAll(/«(.*?)»/g)].map(([, text]) => text);

const known = new Map<Advice, Problem[]>();

/** Returns the problems of a case's mistake whose suggestions the case exercises. */
function covered(advice: Advice, problemsOf: (scenario: RawMap) => readonly Problem[]): Problem[] {
  const [mistake, correction] = advice;
  const scenario = changed(SITE, mistake);
  const problems =
    known.get(advice) ??
    problemsOf(scenario).filter((problem) =>
      correction === undefined
        ? followed(scenario, problem).length > 0
        : quotesIn(correction).some((text) => problem.message.includes(text)),
    );
  known.set(advice, problems);
  return problems;
}

/** Checks that `correction` is quoted from the messages and is valid, and returns the corrected scenario. */
function corrected(mistake: string, correction: string, problems: readonly Problem[]): RawMap {
  expect(problems).not.toEqual([]);
  for (const text of quotesIn(correction)) expect(messagesOf(problems).join("\n")).toContain(text);
  const scenario = changed(changed(SITE, mistake), correction.replace(/[«»]/g, ""));
  expect(messagesOf(errorsOf(scenario))).toEqual([]);
  return scenario;
}

test("the base scenario of the mistakes is valid", () => {
  expect(errorsOf(SITE)).toEqual([]);
});

ciTest.each(ERRORS.map((advice) => [advice[0], advice] as const))(
  "the error about %s suggests a valid correction",
  (_, advice) => {
    const [mistake, correction] = advice;
    const problems = covered(advice, errorsOf);
    expect(problems, messagesOf(errorsOf(changed(SITE, mistake))).join("\n")).not.toEqual([]);
    if (correction !== undefined) corrected(mistake, correction, problems);
    else expect(problems.flatMap((problem) => faultsOf(changed(SITE, mistake), problem))).toEqual([]);
  },
);

ciTest.each(WARNINGS.map((advice) => [advice[0], advice] as const))(
  "the warning about %s suggests a correction that removes it",
  (_, advice) => {
    const [mistake, correction = ""] = advice;
    expect(messagesOf(errorsOf(changed(SITE, mistake)))).toEqual([]);
    const problems = covered(advice, warningsOf);
    const after = messagesOf(warningsOf(corrected(mistake, correction, problems)));
    expect(messagesOf(problems).filter((message) => after.includes(message))).toEqual([]);
  },
);

/** The warnings about a rebalancer that restarts instances, and one that does not. Only a run gives them. */
const AFTER_SIMULATION = ["prod", undefined].map((cluster) =>
  toWarning({ code: "rebalancer-downtime", parts: ["shop"], figures: { share: 0.9, cluster } }),
);

test.each(AFTER_SIMULATION)("the setting in $message is valid", ({ message }) => {
  const [, key, value] = /`(\w+): (\w+)`/.exec(message) ?? [];
  const text = `clusters: {prod: {platform: kubevirt, hosts: {h: 4}, ${key}: ${value}}}`;
  expect(() => parseScenario(text, "site.yaml")).not.toThrow();
});

/** The warnings about a drifting spread, on the platforms whose remedy names a rebalancer. */
const DRIFTING = ["vsphere", "kubevirt", "harvester", "kubermatic"].map((platform) => {
  const figures = { share: 0.5, cause: "restarts", kind: "uneven", platform };
  return { platform, ...toWarning({ code: "broken-rule", parts: ["db"], figures }) };
});

test.each(DRIFTING)("the rebalancer that is suggested for $platform is valid", ({ platform, message }) => {
  const [, setting] = /`(rebalancing: [^`]+)`/.exec(message);
  const text = `clusters: {prod: {platform: ${platform}, hosts: {h: 4}, ${setting}}}`;
  expect(() => parseScenario(text, "site.yaml")).not.toThrow();
});

ciTest("every message in the source that suggests something has a case in advice.ts", () => {
  const problems = [
    ...ERRORS.flatMap((advice) => covered(advice, errorsOf)),
    ...WARNINGS.flatMap((advice) => covered(advice, warningsOf)),
    ...AFTER_SIMULATION,
    ...DRIFTING,
    // study-answers.test.ts follows this remedy, which concerns the command line.
    toWarning({ code: "skipped-baseline", parts: ["today.yaml"] }),
    // worst-placements.test.ts follows this remedy.
    toWarning({
      code: "unsampled-placement",
      parts: ["db"],
      figures: { needed: 1, rule: "apart: rack", instances: "prod/db" },
    }),
  ];
  const sources = sourcesOfSuggestions();
  expect(sources.length).toBeGreaterThan(100);
  const untested = sources.filter((source) => !problems.some(({ message }) => isFrom(message, source)));
  expect(untested.map(({ file, parts }) => `${file}: ${parts.join("…")}`)).toEqual([]);
});

nightlyTest("every suggestion for a plausible mistake at any key is accepted", () => {
  const mistakes = mistakesIn(SITE);
  // `npm run prove` tries every 23rd mistake, and with QUORATE_TENFOLD=1 it tries all of them.
  const step = cases(1) > 1 ? 1 : 23;
  let suggestions = 0;
  const faults = mistakes
    .filter((_, i) => i % step === 0)
    .flatMap(({ make }) => {
      const scenario = make();
      const errors = errorsOf(scenario);
      // If two errors have the same parent key, no single correction can make the scenario valid.
      const isolated = errors.filter((error) =>
        errors.every((other) => other === error || parentOf(other) !== parentOf(error)),
      );
      suggestions += isolated.filter((error) => followed(scenario, error).length > 0).length;
      return isolated.flatMap((error) => faultsOf(scenario, error));
    });
  expect(faults).toEqual([]);
  expect(suggestions).toBeGreaterThan(mistakes.length / step / 2);
});

function parentOf({ path }: Problem): string {
  return path.replace(/\.?[^.]*$/, "");
}

describe("a suggestion keeps the meaning of what was written", () => {
  test.each([
    ["script.0.fail: 1 of rack", "write rack-1"],
    ["script.0.fail: 2 of esx", "write [prod/esx-01, prod/esx-02]"],
    ["script.0.fail: rack-9", "expected one of: rack-1, rack-2"],
    ["script.0.fail: rakc-2", 'did you mean "rack-2"?'],
    ["FAILURES.surge.when: 1 of feed", "write feed"],
    ["ESX.needs: feed or ups", "write 1 of feed + ups"],
    ["ESX.needs: 2 feed + ups", "write 2 of feed + ups"],
    ["ESX.needs: majority of feed", "write 2 of feed"],
    [
      "PROD.storage: rackk",
      "expected one of: shared, undescribed, local, empty, vsan, replicated, array-a, array-b, array",
    ],
    ["services.shop: 4h", "write {rebuild: 4h}"],
    ["services.shop: true", "write {coldStandby: true}"],
    ["ESX.network: 10Gb/s", "did you mean 10Gbit/s?"],
    ["FAILURES.crash.mtbf: 5", "did you mean 5y?"],
    ["FAILURES.crash.mtbf: 50000", "did you mean 50000h?"],
    ["FAILURES.crash.repair: 1h30", "did you mean 1h30m?"],
    ["people.engineers.cost: 9.000 EUR/month", "write 9000 EUR/month"],
    ["people.engineers.cost: 90000", "did you mean 90000 EUR/y"],
  ])("for %s", (mistake, suggestion) => {
    expect(messagesOf(errorsOf(changed(SITE, mistake)))).toEqual([expect.stringContaining(suggestion)]);
  });

  const site = (arrays: number, storage: string, needs = "") =>
    `domains: {array: ${arrays}}\nclusters: {c: {platform: vsphere, ${storage}, hosts: {esx: {count: 2, ${needs}}}}}`;
  const modelOf = (text: string) => compile(parseScenario(text, "s.yaml"));

  test("for `storage: 1 of array` with one array, by naming that array", () => {
    expect(() => modelOf(site(1, "storage: 1 of array"))).toThrow(/: write array$/m);
    expect(modelOf(site(1, "storage: array")).hosts[0].requirements).toEqual([
      { effect: "stall", need: 1, domains: [0] },
    ]);
  });

  test("for `storage: 1 of array` with two arrays, by mirroring them", () => {
    const mirror = "storage: {mirrored: {arrays: [array]}}";
    expect(() => modelOf(site(2, "storage: 1 of array"))).toThrow(`write \`${mirror}\``);
    const { stores } = modelOf(site(2, mirror).replace("hosts:", "instances: {vm: 1}, hosts:"));
    expect(stores).toMatchObject([{ kind: "mirrored", arrays: [0, 1] }]);
  });

  test("for `storage: 1 of array` with three arrays, by stalling disks only when all are down", () => {
    expect(() => modelOf(site(3, "storage: 1 of array"))).toThrow(
      "write `storage: shared`, and `needs: 1 of array` on",
    );
    const { hosts, groups } = modelOf(site(3, "storage: shared", "needs: 1 of array"));
    expect(hosts[0].requirements).toEqual([{ effect: "stall", need: 1, domains: [0, 1, 2] }]);
    expect(groups).toEqual(modelOf(site(3, "storage: array")).groups);
  });
});
