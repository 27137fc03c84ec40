import { describe, expect, test } from "vitest";
import { BatchSizer } from "../../../../src/runner/pool/batch-size.ts";

describe("BatchSizer", () => {
  test("starts at one replication and grows stepwise to a quarter of a second of work", () => {
    const size = new BatchSizer();
    const taken: number[] = [];
    for (let task = 0; task < 5; task++) {
      const next = size.next(1_000_000, 2);
      taken.push(next);
      size.observe(next, next * 0.001);
    }
    expect(taken).toEqual([1, 8, 64, 250, 250]);
  });

  test("shrinks at once when replications turn out slower", () => {
    const size = new BatchSizer();
    size.observe(1, 0.03);
    expect(size.next(1000, 2)).toBe(8);
    size.observe(8, 8);
    expect(size.next(1000, 2)).toBe(1);
  });

  test("divides the remaining replications among the workers", () => {
    const size = new BatchSizer();
    for (let task = 0; task < 5; task++) size.observe(1000, 0.25);
    expect(size.next(10_000, 2)).toBe(1000);
    expect(size.next(100, 2)).toBe(25);
    expect(size.next(1, 2)).toBe(1);
  });

  test("stays constant if a size is specified", () => {
    const size = new BatchSizer(7);
    size.observe(7, 100);
    expect(size.next(100, 2)).toBe(7);
    expect(size.next(3, 2)).toBe(3);
  });
});

test("limits a batch to 1 MiB when replications are fast and produce many rows", () => {
  const size = new BatchSizer();
  for (let task = 0; task < 5; task++) {
    const replications = size.next(1e6, 1);
    size.observe(replications, replications * 1e-6, replications * 2 ** 17);
  }
  expect(size.next(1e6, 1)).toBe(8);
});
