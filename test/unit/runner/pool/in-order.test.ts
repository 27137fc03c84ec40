import { describe, expect, test } from "vitest";
import { runConcurrentlyInOrder } from "../../../../src/runner/pool/in-order.ts";

function counter(end: number): () => number | undefined {
  let task = 0;
  return () => (task < end ? task++ : undefined);
}

const sleep = (milliseconds: number) => new Promise<void>((resolve) => setTimeout(resolve, milliseconds));

describe("runConcurrentlyInOrder", () => {
  test("yields results in the order of the tasks, whichever finishes first", async () => {
    const finished: number[] = [];
    const run = async (task: number) => {
      await sleep((7 * task) % 5);
      finished.push(task);
      return task;
    };
    const yielded: number[] = [];
    for await (const result of runConcurrentlyInOrder(counter(20), run, 6)) yielded.push(result);
    expect(yielded).toEqual(Array.from({ length: 20 }, (_, i) => i));
    expect(finished).not.toEqual(yielded);
  });

  test("limits the number of tasks that have started but not been yielded", async () => {
    let started = 0;
    let yielded = 0;
    let peak = 0;
    const run = async (task: number) => {
      peak = Math.max(peak, ++started - yielded);
      await sleep(task === 0 ? 20 : 0);
      return task;
    };
    for await (const _ of runConcurrentlyInOrder(counter(30), run, 4)) {
      yielded++;
      await sleep(1);
    }
    expect(yielded).toBe(30);
    // The bound of 5 allows for the task that is being awaited, which has already left the window of 4.
    expect(peak).toBeLessThanOrEqual(5);
  });

  test("yields the results before a failing task, and then throws its error", async () => {
    const run = async (task: number) => {
      if (task === 3) throw new Error("three");
      await sleep(5 - task);
      return task;
    };
    const yielded: number[] = [];
    const consume = async () => {
      for await (const result of runConcurrentlyInOrder(counter(10), run, 8)) yielded.push(result);
    };
    await expect(consume()).rejects.toThrow("three");
    expect(yielded).toEqual([0, 1, 2]);
  });
});
