/**
 * Fits data drawn from known parameters, and checks the coverage of the intervals and the bias of the
 * estimates.
 */
import { describe, expect } from "vitest";
import {
  type Distribution,
  exponential,
  gamma,
  lognormal,
  weibull,
} from "../../../../src/kernel/distributions.ts";
import type { DistributionFamilyName } from "../../../../src/statistics/fit/family.ts";
import { DISTRIBUTION_FAMILIES, fitFamily } from "../../../../src/statistics/fit/fit.ts";
import type { Interval } from "../../../../src/statistics/interval.ts";
import { nightlyTest } from "../../../support/cases.ts";
import { reportMeasurement } from "../../../support/measurements.ts";
import { Draws } from "./data.ts";

const SETS = 300;
/** Four standard errors of a proportion of 95 % among 300 data sets. */
const BAND = 4 * Math.sqrt((0.95 * 0.05) / SETS);

interface Case {
  readonly family: DistributionFamilyName;
  readonly distribution: Distribution;
  readonly spread: number;
  readonly location: number;
  readonly mean: number;
}

const CASES: readonly Case[] = [
  { family: "exponential", distribution: exponential(100), spread: 1, location: 100, mean: 100 },
  // The mean is the scale times gamma(1 + 1 / 0.7) = 1.26582...
  { family: "weibull", distribution: weibull(0.7, 100), spread: 0.7, location: 100, mean: 126.5823509 },
  { family: "lognormal", distribution: lognormal(50, 1), spread: 1, location: 50, mean: 50 * Math.exp(0.5) },
  { family: "gamma", distribution: gamma(2.5, 40), spread: 2.5, location: 40, mean: 100 },
];

describe.each([
  { name: "all ended", n: 50, censoring: undefined },
  // About 7 in 10 lifetimes are censored.
  { name: "most cut off", n: 150, censoring: exponential(40) },
])("a fit to lifetimes ($name)", ({ name, n, censoring }) => {
  nightlyTest.each(CASES)(
    "of the $family family has 95 % coverage in 300 data sets, and little bias",
    (truth) => {
      const draws = new Draws();
      const covered = { spread: 0, location: 0, mean: 0 };
      let logSpread = 0;
      let logMean = 0;
      let ended = 0;
      for (let set = 0; set < SETS; set++) {
        draws.seed(`${name} ${truth.family}`, set);
        const data = draws.sample(n, truth.distribution, censoring);
        ended += data.ended.length;
        const family = DISTRIBUTION_FAMILIES.find(({ name: familyName }) => familyName === truth.family);
        const fit = family && fitFamily(family, data, 0.95);
        if (fit === undefined) throw new Error("no estimate");
        const covers = ({ lower, upper }: Interval, value: number) =>
          lower <= value && value <= upper ? 1 : 0;
        if (fit.spread !== undefined) {
          covered.spread += covers(fit.spread, truth.spread);
          logSpread += Math.log(fit.spread.estimate / truth.spread) / SETS;
        }
        covered.location += covers(fit.location, truth.location);
        covered.mean += covers(fit.mean, truth.mean);
        logMean += Math.log(fit.mean.estimate / truth.mean) / SETS;
      }
      if (censoring === undefined) expect(ended).toBe(n * SETS);
      else expect(ended).toBeLessThan(0.5 * n * SETS);
      const least = Math.min(
        covered.location,
        covered.mean,
        truth.family === "exponential" ? SETS : covered.spread,
      );
      reportMeasurement(
        `${truth.family}, ${name}: ${((100 * least) / SETS).toFixed(1)} % of the intervals at 95 % hold the truth`,
      );
      if (truth.family !== "exponential") expect(Math.abs(covered.spread / SETS - 0.95)).toBeLessThan(BAND);
      expect(Math.abs(covered.location / SETS - 0.95)).toBeLessThan(BAND);
      expect(Math.abs(covered.mean / SETS - 0.95)).toBeLessThan(BAND);
      // In samples of this size, maximum likelihood is biased by a few percent, which is less than half a
      // standard error.
      expect(Math.abs(logSpread)).toBeLessThan(0.07);
      expect(Math.abs(logMean)).toBeLessThan(0.05);
    },
  );
});
