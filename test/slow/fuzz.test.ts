/**
 * Runs the commands on 100,000 mutated scenarios, CSV files and results folders (fuzz/). Each test has 1,000
 * cases, to stay within its time limit.
 */
import { expect, test } from "vitest";
import { runFuzzCases } from "../support/fuzz-cases.ts";
import { reportMeasurement } from "../support/measurements.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

const ENDS = Array.from({ length: 101 }, (_, i) => 1000 * i);

test.each(ENDS.slice(1).map((to, i) => [ENDS[i], to]))(
  "the fuzz cases %i to %i find no fault",
  async (from, to) => {
    const { finds, accepted, seconds } = await runFuzzCases(from, to, inFolder());
    reportMeasurement(
      `${to - from} mutated inputs, ${accepted} of them accepted, in ${Math.round(seconds)} s of CPU`,
    );
    expect(finds).toEqual([]);
  },
);
