/** 100,000 mutated scenarios, CSV files and folders of runs, through the commands (fuzz/). Each test is short enough for a sample. */
import { expect, test } from "vitest";
import { found } from "../support/found.ts";
import { tried } from "../support/fuzzed.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

const ENDS = Array.from({ length: 101 }, (_, i) => 1000 * i);

test.each(ENDS.slice(1).map((to, i) => [ENDS[i], to]))("cases %i to %i", async (from, to) => {
  const { finds, accepted, seconds } = await tried(from, to, inFolder());
  found(`${to - from} mutated inputs, ${accepted} of them accepted, in ${Math.round(seconds)} s of CPU`);
  expect(finds).toEqual([]);
});
