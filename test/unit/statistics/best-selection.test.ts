import { expect, test } from "vitest";
import { BestSelectionProcedure, type BestSelectionResult } from "../../../src/statistics/best-selection.ts";
import { chiSquareQuantile } from "../../../src/statistics/distributions.ts";
import { decisionMargin } from "../../../src/statistics/selection.ts";
import { cases, ciTest } from "../../support/cases.ts";
import { clopperPearsonInterval } from "./classical-intervals.ts";
import { drive } from "./drive.ts";
import { compoundPoisson, normal } from "./outages.ts";
import { uniforms } from "./random.ts";

type Draw = (design: number, replication: number) => number;

/**
 * Runs `count` selections among twenty designs, of which the first is the best, and returns their results.
 */
function runSelections(count: number, indifference: number, draws: () => Draw): BestSelectionResult[] {
  return Array.from({ length: count }, () => {
    const selection = new BestSelectionProcedure({ designs: 20, confidence: 0.95, indifference });
    drive(selection, draws());
    return selection.result();
  });
}

/** Asserts that the results are consistent, at the 99.9 % level, with at least 95 % correct selections. */
function expectCorrectSelectionRate(results: readonly BestSelectionResult[]): void {
  const right = results.filter(({ selected, decided }) => selected === 0 && decided).length;
  expect(clopperPearsonInterval(right, results.length, 0.998).upper).toBeGreaterThan(0.95);
}

function meanObservations(results: readonly BestSelectionResult[]): number {
  return results.reduce((total, { observations }) => total + observations, 0) / results.length / 20;
}

ciTest(
  "selects the best of twenty at the stated rate when the others are worse by exactly the indifference zone, with normal data",
  () => {
    const uniform = uniforms("best normal");
    // The variance is 4, so that the first decision does not end the selection.
    const results = runSelections(
      cases(20),
      0.3,
      () => (design) => (design === 0 ? 0 : 0.3) + 2 * normal(uniform),
    );
    expectCorrectSelectionRate(results);
    expect(meanObservations(results)).toBeLessThan(1500);
  },
);

ciTest(
  "selects the best of twenty at the stated rate when the others are worse by exactly the indifference zone, with compound Poisson data",
  () => {
    const uniform = uniforms("best slippage");
    expectCorrectSelectionRate(
      runSelections(cases(15), 0.3, () => (design) => compoundPoisson(uniform, design === 0 ? 1 : 1.3, 1)),
    );
  },
);

ciTest("selects the best of twenty when the others have rare, long outages", () => {
  const uniform = uniforms("best rare");
  // The best design has a mean of 1. The others have a mean of 1.5: one outage in 20 years, lasting 30 hours
  // on average.
  const draw: Draw = (design) =>
    design === 0 ? compoundPoisson(uniform, 1, 1) : compoundPoisson(uniform, 0.05, 30);
  expectCorrectSelectionRate(runSelections(cases(5), 0.5, () => draw));
});

ciTest("selects the best of twenty with few replications when the designs share outages", () => {
  const uniform = uniforms("best common");
  const results = runSelections(cases(6), 0.05, () => {
    const common: number[] = [];
    return (design, j) => {
      common[j] ??= compoundPoisson(uniform, 1, 1);
      return common[j] + compoundPoisson(uniform, design === 0 ? 0.02 : 0.07, 1);
    };
  });
  expectCorrectSelectionRate(results);
  // The variance of a difference is 2 (0.02 + 0.07) with common outages, 2 (1.02 + 1.07) without.
  expect(meanObservations(results)).toBeLessThan(1500);
});

ciTest(
  "needs under a sixth of the replications of equal allocation when designs are progressively worse",
  () => {
    const uniform = uniforms("best easy");
    const results = runSelections(
      cases(6),
      0.1,
      () => (design) => compoundPoisson(uniform, 1 + 0.3 * design, 1),
    );
    expectCorrectSelectionRate(results);
    // To separate two designs of variance about 2, equal allocation needs n = (z sqrt(2 + 2.2) / 0.1)^2
    // replications each. z is the Bonferroni quantile for 19 comparisons, so z^2 is the chi-square quantile at
    // 1 - 2 (0.05 / 19).
    const equal = (chiSquareQuantile(1 - (2 * 0.05) / 19, 1) * 4.2) / 0.01;
    expect(meanObservations(results)).toBeLessThan(equal / 6);
  },
);

test("makes the same decisions however the observations are batched", () => {
  const uniform = uniforms("best chunks");
  const values = Array.from({ length: 5 }, (_, design) =>
    Float64Array.from({ length: 20_000 }, () => compoundPoisson(uniform, 1 + 0.1 * design, 1)),
  );
  const options = { designs: 5, confidence: 0.95, indifference: 0.1 };
  const asked = new BestSelectionProcedure(options);
  drive(asked, (design, j) => (values[design] as Float64Array)[j] as number);
  const atOnce = new BestSelectionProcedure(options);
  for (const design of [3, 1, 4, 0, 2]) atOnce.add(design, values[design] as Float64Array);
  const bitByBit = new BestSelectionProcedure(options);
  for (let j = 0; bitByBit.wanted().length > 0; j += 7) {
    for (let design = 4; design >= 0; design--) {
      bitByBit.add(design, (values[design] as Float64Array).slice(j, j + 7));
    }
  }
  expect(asked.result().decided).toBe(true);
  expect(atOnce.result()).toEqual(asked.result());
  expect(bitByBit.result()).toEqual(asked.result());
  expect(atOnce.wanted()).toEqual([]);
});

test("drops one of two designs that never differ as identical, and selects the other", () => {
  const uniform = uniforms("best alike");
  const same: number[] = [];
  const selection = new BestSelectionProcedure({ designs: 3, confidence: 0.95, indifference: 0.1 });
  drive(selection, (design, j) => {
    same[j] ??= compoundPoisson(uniform, 0.5, 1);
    return design === 0 ? 2 + compoundPoisson(uniform, 1, 1) : same[j];
  });
  const { selected, decided, designs } = selection.result();
  expect({ selected, decided }).toEqual({ selected: 1, decided: true });
  expect(designs.map(({ status }) => status)).toEqual(["eliminated", "standing", "alike"]);
});

test("stays undecided up to the replication limit if no design has any downtime", () => {
  const selection = new BestSelectionProcedure({
    designs: 2,
    confidence: 0.95,
    indifference: 1,
    maximum: 5000,
  });
  drive(selection, () => 0);
  expect(selection.result()).toMatchObject({ selected: 0, decided: false, observations: 10_000 });
  expect(selection.wanted()).toEqual([]);
});

test("picks the remaining design with the lowest mean at the replication limit, without deciding", () => {
  const uniform = uniforms("best cap");
  const selection = new BestSelectionProcedure({
    designs: 3,
    confidence: 0.95,
    indifference: 0.02,
    maximum: 300,
  });
  expect(selection.result()).toMatchObject({ decided: false, observations: 0 });
  expect(selection.wanted()).toEqual([0, 1, 2].map((design) => ({ design, count: 100 })));
  drive(selection, (design) => ([1, 0.95, 4][design] as number) + 0.3 * normal(uniform));
  const { selected, decided, designs } = selection.result();
  expect({ selected, decided }).toEqual({ selected: 1, decided: false });
  expect(designs.map(({ status }) => status)).toEqual(["standing", "standing", "eliminated"]);
  expect(designs.map(({ observations }) => observations)).toEqual([300, 300, 100]);
});

test("the decision margin is Kim and Nelson's with half the error probability, and shrinks to 0", () => {
  // h^2 = 99 (0.01^(-2/99) - 1). S^2 is 4 plus three extra observations of size 5 in 100, or 4.75. The margin
  // is W = (h^2 S^2 / (delta n) - delta) / 2.
  const h2 = 99 * (Math.exp((2 / 99) * Math.log(100)) - 1);
  const margin = decisionMargin({ observations: 100, variance: 4, largest: 5 }, 0.5, 0.01);
  expect(margin).toBeCloseTo((h2 * 4.75) / (0.5 * 100) / 2 - 0.25, 10);
  expect(decisionMargin({ observations: 1000, variance: 4, largest: 5 }, 0.5, 0.01)).toBe(0);
});

test("rejects invalid options and observations", () => {
  const good = { designs: 2, confidence: 0.95, indifference: 1 };
  expect(() => new BestSelectionProcedure({ ...good, designs: 0 })).toThrow(RangeError);
  expect(() => new BestSelectionProcedure({ ...good, confidence: 1 })).toThrow(RangeError);
  expect(() => new BestSelectionProcedure({ ...good, indifference: 0 })).toThrow(
    /indifference must be positive, got 0/,
  );
  expect(() => new BestSelectionProcedure({ ...good, maximum: 1 })).toThrow(RangeError);
  const selection = new BestSelectionProcedure(good);
  expect(() => selection.add(2, new Float64Array(1))).toThrow(/from 0 to 1, got 2/);
  expect(() => selection.add(0, Float64Array.of(Number.NaN))).toThrow(/finite/);
  expect(new BestSelectionProcedure({ ...good, designs: 1 }).result()).toMatchObject({
    selected: 0,
    decided: true,
  });
});
