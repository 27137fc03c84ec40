/**
 * Runs a sample of the fuzzer's cases, and checks that the fuzzer detects faults. test/slow/fuzz.test.ts runs
 * all cases.
 */
import { expect, test } from "vitest";
import { violationOf } from "../../../fuzz/violations.ts";
import { runFuzzCases } from "../../support/fuzz-cases.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

test("mutated files are either accepted or cleanly rejected", async () => {
  const { finds, accepted } = await runFuzzCases(0, 100, inFolder());
  expect(finds).toEqual([]);
  // If too few inputs were accepted, the fuzzer would test only the parser.
  expect(accepted).toBeGreaterThan(15);
});

const REFUSED = { code: 2, stdout: "", stderr: "no\r\n", seconds: 1, megabytes: 100, isUntouched: true };

test.each([
  { code: 1 },
  { stderr: "" },
  { stderr: "€".repeat(1400) },
  { stderr: "Error\n    at read (file:///a.js:1:2)" },
  { stderr: "\u001b[2J" },
  { stderr: "a\rb" },
  { stderr: "\u202e" },
  { stderr: "it has hunter2" },
  { stdout: "{" },
  { seconds: 31 },
  { megabytes: 1600 },
  { isUntouched: false },
])("the fuzzer detects fault %#", (fault) => {
  expect(violationOf("validate --json", REFUSED)).toBeUndefined();
  expect(violationOf("validate --json", { ...REFUSED, ...fault })).toBeDefined();
});
