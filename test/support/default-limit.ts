import { onTestFinished, vi } from "vitest";
import { DEFAULT_PRECISION_GOAL } from "../../src/runner/precision.ts";

/**
 * Lowers the maximum number of replications of default runs in the current test. The pilot of a plain run may
 * use only a quarter of that number.
 */
export function limitDefaultRuns(replications: number): void {
  const maximum = vi.spyOn(DEFAULT_PRECISION_GOAL, "maximum", "get").mockReturnValue(replications);
  onTestFinished(() => maximum.mockRestore());
}
