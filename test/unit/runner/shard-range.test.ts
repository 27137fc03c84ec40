import { expect, test } from "vitest";
import { shardRange } from "../../../src/runner/checkpoints/job.ts";

test.each([
  [10, 3],
  [16, 16],
  [2, 5],
  [1000, 7],
])("%i replications in %i shards are each simulated exactly once, in nearly equal shares", (total, of) => {
  const ranges = Array.from({ length: of }, (_, i) => shardRange({ number: i + 1, of }, total));
  const covered = ranges.flatMap(({ first, count }) => Array.from({ length: count }, (_, i) => first + i));
  expect(covered).toEqual(Array.from({ length: total }, (_, i) => i));
  expect(Math.max(...ranges.map(({ count }) => count))).toBe(Math.ceil(total / of));
});
