/**
 * Records what tests measured, so that the reporter of `npm run prove` (test/slow/findings.ts) can print it.
 */
import { TestRunner } from "vitest";

declare module "vitest" {
  interface TaskMeta {
    /** The test's measurements, each as a line of text. */
    figures?: string[];
    /** The distances between the test's estimates and their exact values, in standard errors. */
    distances?: number[];
  }
}

/** Records a measurement of the current test for printing. Word it so that the documentation can quote it. */
export function reportMeasurement(measurement: string): void {
  const meta = TestRunner.getCurrentTest()?.meta;
  if (meta !== undefined) meta.figures = [...(meta.figures ?? []), measurement];
}

/**
 * Records that an estimate was `z` standard errors from its exact value. The reporter prints the largest
 * distance.
 */
export function recordZScore(z: number): void {
  const meta = TestRunner.getCurrentTest()?.meta;
  if (meta !== undefined) meta.distances = [...(meta.distances ?? []), Math.abs(z)];
}
