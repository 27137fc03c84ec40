import { onTestFinished, vi } from "vitest";
import { DEFAULT_PRECISION_GOAL } from "../../src/runner/precision.ts";

/** Limits the default runs of a test that only needs to see whether they continue. No flag does this. */
export function limitDefaultRuns(replications: number): void {
  const maximum = vi.spyOn(DEFAULT_PRECISION_GOAL, "maximum", "get").mockReturnValue(replications);
  onTestFinished(() => maximum.mockRestore());
}
