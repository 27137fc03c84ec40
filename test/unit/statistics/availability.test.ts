import { describe, expect, test } from "vitest";
import { unavailabilityInterval } from "../../../src/statistics/availability.ts";
import type { Interval } from "../../../src/statistics/interval.ts";
import { hallMeanInterval } from "../../../src/statistics/mean-interval.ts";
import { momentsOf } from "../../../src/statistics/moments.ts";
import { studentMeanInterval } from "./classical-intervals.ts";
import { downtimeFraction, meanDowntimeFraction, uniforms } from "./random.ts";

test("bounds the unavailability by 1 - alpha^(1/n), not zero, when there is no downtime", () => {
  const interval = unavailabilityInterval(new Float64Array(59), 0.95);
  // 0.95^59 = 0.0485 < 0.05 < 0.95^58 = 0.0510, so 59 successes demonstrate 95 % reliability, as in
  // acceptance sampling.
  expect(interval.upper).toBeLessThan(0.05);
  expect(unavailabilityInterval(new Float64Array(58), 0.95).upper).toBeGreaterThan(0.05);
  expect(interval.upper).toBeCloseTo(1 - Math.exp(Math.log(0.05) / 59), 14);
  expect(interval).toMatchObject({ estimate: 0, lower: 0, observations: 59 });
  expect(interval.method).toMatch(/one-sided/);
});

test("gives an interval of positive width when all replications have the same downtime", () => {
  const interval = unavailabilityInterval(new Float64Array(60).fill(0.2), 0.95);
  const other = 1 - Math.exp(Math.log(0.05) / 59);
  expect(interval.lower).toBeCloseTo(0.2 * (1 - other), 12);
  expect(interval.upper).toBeCloseTo(0.2 * (1 - other) + other, 12);
  expect(unavailabilityInterval(new Float64Array([0.2]), 0.95)).toMatchObject({ lower: 0, upper: 1 });
});

test("uses Hall's interval, clamped to [0, 1], when downtimes vary", () => {
  const few = Float64Array.from([0, 0, 0, 0.9, 0, 0]);
  expect(unavailabilityInterval(few, 0.95).upper).toBe(1);
  expect(unavailabilityInterval(few, 0.95).lower).toBeGreaterThanOrEqual(0);
  const mild = Float64Array.from([0.01, 0.02, 0.013, 0.017]);
  expect(unavailabilityInterval(mild, 0.9)).toEqual(hallMeanInterval(momentsOf(mild), 0.9));
});

test("accepts weighted shares above 1, but clamps the estimate and its bounds to 1", () => {
  expect(unavailabilityInterval(Float64Array.from([0.2, 1.4, 0.9, 1.2]), 0.95)).toMatchObject({
    estimate: expect.closeTo(0.925, 12),
    upper: 1,
  });
  expect(unavailabilityInterval(Float64Array.from([1.2]), 0.95)).toMatchObject({ estimate: 1, upper: 1 });
  expect(unavailabilityInterval(Float64Array.from([1.2, 1.3]), 0.95).estimate).toBe(1);
});

test("rejects an empty sample and negative or NaN shares", () => {
  expect(() => unavailabilityInterval(new Float64Array(0), 0.95)).toThrow(RangeError);
  expect(() => unavailabilityInterval(Float64Array.from([-0.01]), 0.95)).toThrow(/negative, got -0.01/);
  expect(() => unavailabilityInterval(Float64Array.from([Number.NaN, 0]), 0.95)).toThrow(RangeError);
});

const runs = 400;

/** Counts the intervals that lie entirely above, and entirely below, the true value. */
function misses(intervals: Interval[], truth: number): { above: number; below: number } {
  return {
    above: intervals.filter((interval) => interval.lower > truth).length,
    below: intervals.filter((interval) => interval.upper < truth).length,
  };
}

describe("in 400 seeded runs of a unit with exponential up and down times", () => {
  // Four standard errors of a proportion of 0.95 in 400 runs.
  const band = 4 * Math.sqrt((0.95 * 0.05) / runs);
  const cases = [
    { mtbfH: 1000, mttrH: 10, replications: 50 },
    { mtbfH: 1000, mttrH: 10, replications: 200 },
    { mtbfH: 8760, mttrH: 10, replications: 50 },
    { mtbfH: 87_600, mttrH: 10, replications: 200 },
  ];
  for (const { mtbfH, mttrH, replications } of cases) {
    test(`the interval covers the true unavailability in 95 % of runs with MTBF ${mtbfH} h, MTTR ${mttrH} h and ${replications} replications`, () => {
      const uniform = uniforms(`coverage ${mtbfH} ${replications}`);
      const truth = meanDowntimeFraction(mtbfH, mttrH);
      const hall: Interval[] = [];
      const student: Interval[] = [];
      for (let run = 0; run < runs; run++) {
        const fractions = new Float64Array(replications);
        for (let i = 0; i < replications; i++) fractions[i] = downtimeFraction(uniform, mtbfH, mttrH);
        hall.push(unavailabilityInterval(fractions, 0.95));
        student.push(studentMeanInterval(momentsOf(fractions), 0.95));
      }
      const hallMisses = misses(hall, truth);
      const studentMisses = misses(student, truth);
      const coverage = 1 - (hallMisses.above + hallMisses.below) / runs;
      expect(Math.abs(coverage - 0.95)).toBeLessThan(band);
      // The miss that matters is an upper bound that is too low. Allow the nominal 2.5 % plus four standard
      // errors.
      expect(hallMisses.below / runs).toBeLessThan(0.025 + 4 * Math.sqrt((0.025 * 0.975) / runs));
      expect(hallMisses.below).toBeLessThanOrEqual(studentMisses.below);
    });
  }

  test("Student's t interval is too low too often when outages are rare, and Hall's is not", () => {
    const uniform = uniforms("t fails");
    const truth = meanDowntimeFraction(87_600, 10);
    let student = 0;
    let hall = 0;
    for (let run = 0; run < runs; run++) {
      const fractions = Float64Array.from({ length: 100 }, () => downtimeFraction(uniform, 87_600, 10));
      if (studentMeanInterval(momentsOf(fractions), 0.95).upper < truth) student++;
      if (unavailabilityInterval(fractions, 0.95).upper < truth) hall++;
    }
    expect(student / runs).toBeGreaterThan(0.08);
    expect(hall / runs).toBeLessThan(0.06);
  });
});
