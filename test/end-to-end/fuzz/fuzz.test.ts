/** A sample of the fuzzer's cases (test/slow/fuzz.test.ts has all), and that it would notice. */
import { expect, test } from "vitest";
import { violationOf } from "../../../fuzz/violations.ts";
import { tried } from "../../support/fuzzed.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

test("mutated files are accepted or refused, and nothing else happens", async () => {
  const { finds, accepted } = await tried(0, 100, inFolder());
  expect(finds).toEqual([]);
  // Or it would try the parser alone.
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
])("fault %# is one", (fault) => {
  expect(violationOf("validate --json", REFUSED)).toBeUndefined();
  expect(violationOf("validate --json", { ...REFUSED, ...fault })).toBeDefined();
});
