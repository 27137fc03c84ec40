/** Tests how CI chooses the slow tests to run for a commit. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { isSampled, LONG, sampledFiles, sampleOf } from "../slow/rotation.ts";
import { provedTest } from "./cases.ts";

const range = (count: number) => Array.from({ length: count }, (_, i) => i);
const sampled = (turn: number, file: string, count: number) =>
  range(count).filter((index) => isSampled({ period: 12, turn }, file, index, count));
const LONG_FILES = [...new Set(LONG)];

test.each([1, 5, 12, 71])(
  "twelve turns run each of the %i tests of an ordinary file exactly once",
  (count) => {
    const turns = range(12).map((turn) => sampled(1000 + turn, "test/slow/volumes.test.ts", count));
    expect(turns.flat().sort((a, b) => a - b)).toEqual(range(count));
    expect(Math.max(...turns.map(({ length }) => length))).toBe(Math.ceil(count / 12));
  },
);

test("four turns run each file outside test/slow/ exactly once, with all its tests", () => {
  const files = range(10).map((i) => `test/unit/${i}.test.ts`);
  const turns = range(4).map((turn) => sampledFiles({ period: 12, turn: 1000 + turn }, files));
  expect(turns.flat().sort()).toEqual(files);
  expect(Math.max(...turns.map(({ length }) => length))).toBe(3);
  expect(sampled(5, files[0], 3)).toEqual([0, 1, 2]);
});

test("each turn runs exactly one long test", () => {
  const counts = range(200).map((turn) => LONG_FILES.flatMap((file) => sampled(turn, file, 7)).length);
  expect(new Set(counts)).toEqual(new Set([1]));
});

provedTest.each([1, 2, 17, 68])("each of the %i tests of each long file gets a turn", (count) => {
  for (const file of LONG_FILES) {
    const run = new Set(range(LONG.length * count).flatMap((turn) => sampled(turn, file, count)));
    expect(run.size, file).toBe(count);
  }
});

test.each([
  ["test/slow/package.test.ts", [3, 3, 3, 3]],
  ["test/slow/notebooks/notebooks.test.ts", [3, 0, 3, 0]],
])("of three tests in %s, successive turns run %j", (file, counts) => {
  expect(existsSync(file)).toBe(true);
  expect(range(4).map((turn) => sampled(turn, file, 3).length)).toEqual(counts);
});

test("every file that is listed as long exists", () => {
  expect(LONG_FILES.filter((file) => !existsSync(file))).toEqual([]);
});

test("the turn follows from the commit, and commits reach all twelfths", () => {
  expect(sampleOf({ SAMPLE: "12" }, () => "00000ffabcdef\n")).toEqual({ period: 12, turn: 255 });
  const hashes = range(100).map((i) => createHash("sha1").update(`${i}`).digest("hex"));
  const twelfths = hashes.map((hash) => sampleOf({ SAMPLE: "12" }, () => hash).turn % 12);
  expect(new Set(twelfths).size).toBe(12);
});

test("SAMPLE_TURN repeats a sample at any commit, and without SAMPLE all tests run", () => {
  expect(sampleOf({ SAMPLE: "12", SAMPLE_TURN: "7" }, () => "abcdef0")).toEqual({ period: 12, turn: 7 });
  expect(sampleOf({})).toBeUndefined();
});

test.each([{ SAMPLE: "" }, { SAMPLE: "0" }, { SAMPLE: "12", SAMPLE_TURN: "abc" }])(
  "%j is refused, because it would skip every test",
  (env) => {
    expect(() => sampleOf(env)).toThrow("must be");
  },
);
