/** What tests found, for `npm run prove` to print (prove/findings.ts). */
import { TestRunner } from "vitest";

declare module "vitest" {
  interface TaskMeta {
    /** Figures in words. */
    figures?: string[];
    /** Distances from exact values, in standard errors. */
    distances?: number[];
  }
}

/** Has a figure printed, in words that the documentation can repeat. */
export function found(figure: string): void {
  const meta = TestRunner.getCurrentTest()?.meta;
  if (meta !== undefined) meta.figures = [...(meta.figures ?? []), figure];
}

/** Counts a comparison with an exact value; the largest distance is printed. `z`: standard errors between the two. */
export function compared(z: number): void {
  const meta = TestRunner.getCurrentTest()?.meta;
  if (meta !== undefined) meta.distances = [...(meta.distances ?? []), Math.abs(z)];
}
