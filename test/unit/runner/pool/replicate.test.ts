import { describe, expect, test } from "vitest";
import { deliverReplicationsInOrder } from "../../../../src/runner/pool/replicate.ts";
import { taskRowsForTable } from "../../../../src/tables/batch-rows.ts";
import { REPLICATIONS_TABLE } from "../../../../src/tables/tables.ts";
import type { ReplicationBatch } from "../../../../workers/task.ts";
import { LocalRunner, StubSimulator } from "../../../support/simulator.ts";

const withoutOutages = () => new StubSimulator(() => []);

function replicationsOf(batch: ReplicationBatch): number[] {
  return [...taskRowsForTable(batch.batches, REPLICATIONS_TABLE).columns.replication];
}

const range = (first: number, end: number) => Array.from({ length: end - first }, (_, i) => first + i);

describe("deliverReplicationsInOrder", () => {
  test.each([undefined, 1, 3, 100])(
    "delivers each replication once and in order (batch size %s)",
    async (batchSize) => {
      const seen: number[] = [];
      const deliver = (batch: ReplicationBatch) => seen.push(...replicationsOf(batch));
      const runner = new LocalRunner(withoutOutages, 3);
      const count = await deliverReplicationsInOrder(runner, { seed: "s", first: 5, count: 40 }, deliver, {
        batchSize,
      });
      expect(count).toBe(40);
      expect(seen).toEqual(range(5, 45));
    },
  );

  test("delivers a prefix of the replications without gaps when it is aborted", async () => {
    const stop = new AbortController();
    // The fourth task never finishes, and rejects when its thread is stopped.
    const delay = (task: { from: number }) =>
      task.from === 3
        ? new Promise<void>((_, reject) =>
            stop.signal.addEventListener("abort", () => reject(new Error("closed"))),
          )
        : Promise.resolve();
    const runner = new LocalRunner(withoutOutages, 2, delay);
    const seen: number[] = [];
    const deliver = (batch: ReplicationBatch) => {
      seen.push(...replicationsOf(batch));
      if (seen.length === 3) setTimeout(() => stop.abort(), 5);
    };
    const options = { batchSize: 1, signal: stop.signal };
    const count = await deliverReplicationsInOrder(
      runner,
      { seed: "s", first: 0, count: 1000 },
      deliver,
      options,
    );
    expect(seen).toEqual([0, 1, 2]);
    expect(count).toBe(3);
    expect(runner.tasks.length).toBeLessThan(1000);
  });

  test("rejects if a replication throws", async () => {
    const failing = () =>
      new StubSimulator((replication) => {
        if (replication === 11) throw new Error("broken");
        return [];
      });
    const run = deliverReplicationsInOrder(
      new LocalRunner(failing),
      { seed: "s", first: 0, count: 20 },
      () => {},
      {
        batchSize: 4,
      },
    );
    await expect(run).rejects.toThrow("broken");
  });
});
