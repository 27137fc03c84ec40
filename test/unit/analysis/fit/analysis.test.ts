import { describe, expect, test } from "vitest";
import {
  chooseRecommendedFit,
  distributionFromFitParameters,
  fitAndRecommend,
  MIN_FAILURES_TO_COMPARE_FITS,
} from "../../../../src/analysis/fit/analysis.ts";
import {
  failureModeYamlLines,
  scenarioDistribution,
  scenarioDurationText,
} from "../../../../src/analysis/fit/fragment.ts";
import type { ObservedTimes } from "../../../../src/analysis/fit/observed.ts";
import {
  type Distribution,
  exponential,
  gamma,
  lognormal,
  mean,
  weibull,
} from "../../../../src/kernel/distributions.ts";
import { fitVerdictText } from "../../../../src/report/views/fit/verdict.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { Draws, lifetimesOf } from "../../statistics/fit/data.ts";

const OPTIONS = { confidence: 0.95, seed: "1", simulations: 99 };
const HOUR = 3600;

function observed(
  ended: number[],
  censored: number[] = [],
  key: ObservedTimes["key"] = "lifetime",
): ObservedTimes {
  return {
    key,
    title: key,
    ended,
    censored,
    unit: "h",
    words: { ended: ["failure", "failures"], censored: "still running" },
  };
}

function drawn(distribution: Distribution, n: number, censoring?: Distribution): ObservedTimes {
  const draws = new Draws();
  draws.seed("analysis", n);
  const { ended, censored } = draws.sample(n, distribution, censoring);
  return observed([...ended], [...censored]);
}

/** Returns a scenario whose host failure mode consists of the pasted `lines`. */
function scenarioWith(lines: readonly string[]): string {
  const indented = lines.map((line) => `            ${line}`).join("\n");
  return `clusters:
  site:
    platform: plain
    hosts:
      host:
        failures:
          crash:
${indented}
`;
}

function failureOf(lines: readonly string[]): { lifetime: Distribution; repair: Distribution } {
  const model = compile(parseScenario(scenarioWith(lines), "t.yaml"));
  const [process] = model.processes.filter(({ owner }) => owner === "host");
  return process;
}

describe("the scenario snippet", () => {
  test.each<[string, Distribution]>([
    ["exponential", exponential(5000 * HOUR)],
    ["weibull", weibull(0.7, 2000 * HOUR)],
    ["lognormal", lognormal(2000 * HOUR, 1.2)],
    ["lognormal", lognormal(2000 * HOUR, 0.001)],
    ["gamma", gamma(3, 500 * HOUR)],
  ])("compiles to the fitted distribution, to four digits: %s %#", (name, truth) => {
    const { fits } = fitAndRecommend(drawn(truth, 100), OPTIONS);
    const fit = fits.find(({ family }) => family.name === name);
    const snippet = fit && scenarioDistribution(fit);
    if (fit === undefined || snippet === undefined) throw new Error("no fit");
    const value = JSON.stringify(snippet);
    const { lifetime, repair } = failureOf([`lifetime: ${value}`, `repair: ${value}`]);
    const expected = distributionFromFitParameters(fit.family.name, fit.point);
    for (const read of [lifetime, repair]) {
      expect(read.kind).toBe(expected.kind);
      expect(Math.abs(read.a / expected.a - 1)).toBeLessThan(1e-3);
      expect(Math.abs(read.b / expected.b - 1) || 0).toBeLessThan(1e-3);
      expect(Math.abs(mean(read) / mean(expected) - 1)).toBeLessThan(1e-3);
    }
  });

  test("contains the values to paste, and a comment where no value can be estimated", () => {
    const lifetimes = fitAndRecommend(drawn(weibull(0.7, 2000 * HOUR), 100), OPTIONS);
    const none = fitAndRecommend(observed([], [HOUR], "repair"), OPTIONS);
    const same = fitAndRecommend(observed([5 * HOUR, 5 * HOUR], [], "repair"), OPTIONS);
    expect(failureModeYamlLines([lifetimes, none])).toEqual([
      expect.stringMatching(
        /^lifetime: \{(weibull|gamma): \{shape: [\d.]+, mean: \{unknown: [\d.]+d\.\.[\d.]+d\}\}\}$/,
      ),
      "renewed: repair",
      expect.stringMatching(/^# repair: no complete observations/),
    ]);
    expect(failureModeYamlLines([same])).toEqual(["repair: 5h"]);
    expect(failureOf(failureModeYamlLines([lifetimes, same])).repair.a).toBe(5 * HOUR);
  });

  test.each([
    [0, "0s"],
    [0.25, "250ms"],
    [90, "1.5min"],
    [7234, "2.009h"],
    [3 * 86_400, "3d"],
    [4 * 365 * 86_400, "4y"],
  ])("formats %d s as %s", (seconds, text) => {
    expect(scenarioDurationText(seconds, 4)).toBe(text);
  });
});

describe("the verdict", () => {
  test("names the family that the data were drawn from, given enough data", () => {
    for (const [name, truth] of [
      ["weibull", weibull(0.6, HOUR)],
      ["lognormal", lognormal(HOUR, 1.2)],
    ] as const) {
      const analysis = fitAndRecommend(drawn(truth, 400, exponential(4 * HOUR)), OPTIONS);
      expect(analysis.verdict).toMatchObject({ kind: "fits", take: { family: { name } } });
      expect(fitVerdictText(analysis)).toMatch(/fits best: it has the lowest AIC and passes/);
    }
  });

  test("picks the first family that fits unless its AIC is far behind, and lists equally good ones", () => {
    const data = lifetimesOf(Array.from({ length: 20 }, (_, i) => 1 + i));
    const { fits } = fitAndRecommend(observed([...data.ended]), OPTIONS);
    /**
     * Returns the verdict for the fitted families in order, given each family's AIC difference from the first
     * and its p-value.
     */
    const verdict = (...scores: [behind: number, p: number][]) =>
      chooseRecommendedFit(
        data,
        scores.map(([behind, p], i) => ({
          ...fits[i],
          aic: 100 + behind,
          goodness: { ...fits[i].goodness, p },
        })),
      );
    const names = fits.map(({ family }) => family.name);
    const [first, second, third] = names;
    const take = (name: string) => ({ take: { family: { name } } });
    expect(verdict([0, 0.5], [3, 0.9], [20, 0.9], [30, 0])).toMatchObject({
      kind: "fits",
      ...take(first),
      others: [],
    });
    expect(verdict([0, 0.5], [1, 0.9], [1.5, 0.01], [30, 0])).toMatchObject({
      ...take(first),
      others: [{ family: { name: second } }],
    });
    expect(verdict([0, 0.05], [1, 0.01], [9, 0.06], [30, 0])).toMatchObject({
      kind: "fits",
      ...take(third),
    });
    expect(verdict([0, 0.05], [1, 0.01], [11, 0.5], [30, 0])).toMatchObject({
      kind: "none-fits",
      ...take(first),
    });
  });

  test("reports that no family fits a mixture of short and long durations", () => {
    const quick = drawn(lognormal(60, 0.3), 100).ended;
    const slow = drawn(lognormal(100 * HOUR, 0.3), 100).ended;
    const analysis = fitAndRecommend(observed([...quick, ...slow]), OPTIONS);
    expect(analysis.verdict.kind).toBe("none-fits");
    expect(failureModeYamlLines([analysis])[0]).toMatch(/^# Poor fit/);
  });

  test("falls back to the exponential when there are too few failures to rank families", () => {
    const analysis = fitAndRecommend(observed([1, 2, 3, 5, 8, 13, 21, 34, 55].map((h) => h * HOUR)), OPTIONS);
    expect(analysis.verdict).toMatchObject({ kind: "too-few", take: { family: { name: "exponential" } } });
    expect(fitVerdictText(analysis)).toContain(
      `at least ${MIN_FAILURES_TO_COMPARE_FITS} failures, but the data have 9`,
    );
  });

  test("gives a one-sided bound on the mean, total time / 3.0, when all observations are censored", () => {
    const analysis = fitAndRecommend(observed([], [10 * HOUR, 20 * HOUR]), OPTIONS);
    expect(analysis.verdict.kind).toBe("nothing-ended");
    expect(analysis.meanBound?.lower).toBeCloseTo((30 * HOUR) / -Math.log(0.05), 6);
    expect(fitVerdictText(analysis)).toMatch(/mean is above 10 h 1 min/);
  });

  test("handles a single failure, equal durations and durations that are all 0", () => {
    expect(fitAndRecommend(observed([HOUR]), OPTIONS).verdict.kind).toBe("too-few");
    expect(fitAndRecommend(observed([HOUR, HOUR, HOUR]), OPTIONS).verdict).toEqual({
      kind: "all-equal",
      value: HOUR,
    });
    // A longer censored observation makes a fit possible even if all complete durations are equal.
    expect(fitAndRecommend(observed([HOUR, HOUR, HOUR], [2 * HOUR]), OPTIONS).fits.length).toBe(4);
    expect(fitAndRecommend(observed([0, 0]), OPTIONS).verdict).toEqual({ kind: "all-equal", value: 0 });
    expect(failureModeYamlLines([fitAndRecommend(observed([0, 0]), OPTIONS)])[0]).toMatch(/^#/);
  });

  test("replaces a duration of 0 with half the shortest other duration, and adds a note", () => {
    const { data, notes } = fitAndRecommend(observed([0, 4, 6]), OPTIONS);
    expect([...(data?.ended ?? [])]).toEqual([2, 4, 6]);
    expect(notes.join()).toMatch(/The duration is 0 for 1 of 3 failures/);
  });

  test("notes when durations are rounded to a few distinct values", () => {
    const rounded = Array.from({ length: 30 }, (_, i) => (1 + (i % 5)) * HOUR);
    expect(fitAndRecommend(observed(rounded), OPTIONS).notes.join()).toMatch(
      /30 failures have only 5 distinct durations/,
    );
  });
});

test("gives the same p-values for the same seed, and different ones for another seed", () => {
  const data = drawn(weibull(1, HOUR), 40);
  const p = (seed: string) =>
    fitAndRecommend(data, { ...OPTIONS, seed }).fits.map(({ goodness }) => goodness.p);
  expect(p("1")).toEqual(p("1"));
  expect(p("1")).not.toEqual(p("2"));
});

describe("a fit to five years of data", () => {
  const YEAR = 365 * 86_400;
  const proposed = (years: number[], running: number) => {
    const observed: ObservedTimes = {
      key: "lifetime",
      title: "",
      ended: years.map((time) => time * YEAR),
      censored: Array.from({ length: running }, () => 5 * YEAR),
      unit: "h",
      words: { ended: ["failure", "failures"], censored: "still running" },
    };
    const analysis = fitAndRecommend(observed, { confidence: 0.95, seed: "1", simulations: 19 });
    return { analysis, lines: failureModeYamlLines([analysis]).filter((line) => !line.startsWith("#")) };
  };

  test("proposes an exponential when a decreasing hazard extrapolates to a mean of thousands of years", () => {
    const { analysis, lines } = proposed([0.001, 0.002, 0.01, 0.02, 0.05, 0.1, 0.2, 0.4, 0.8, 1.5, 3, 4], 48);
    expect(analysis.fits[0].mean.estimate).toBeGreaterThan(10_000 * YEAR);
    expect(fitVerdictText(analysis)).toMatch(/far longer than any observed/);
    // There are 12 failures in 250 years of operation.
    expect(lines[0]).toMatch(/^lifetime: \{exponential: \{unknown: 13\.\d+y\.\.34\.\d+y\}\}$/);
  });

  test("proposes an annual failure rate from the Poisson limits 0.355 and 6.296 when 2 of 400 components failed", () => {
    expect(proposed([2, 3], 399).lines).toEqual(["afr: {unknown: 0.0178%..0.314%}"]);
  });
});
