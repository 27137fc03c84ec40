import { expect, onTestFinished, test, vi } from "vitest";
import { Simulation } from "../../src/engine/simulation.ts";
import { ReplicationPool } from "../../src/runner/pool/replication-pool.ts";
import { twoOfThree } from "../end-to-end/quorate.ts";
import { setRealThreads } from "./in-process-pool.ts";
import { modelFor } from "./simulate.ts";

/** Simulates one replication, and tells whether that happened in this thread. */
async function replicate(workers, model = modelFor(twoOfThree(), {})) {
  const run = vi.spyOn(Simulation.prototype, "run").mockClear();
  vi.spyOn(ReplicationPool.prototype, "threadsWanted").mockReturnValue(workers);
  onTestFinished(() => vi.restoreAllMocks());
  const pool = new ReplicationPool({ models: [model], migrations: false }, { workers });
  onTestFinished(() => pool.close());
  const { batches } = await pool.runner().run({ seed: "1", from: 0, to: 1 });
  return { batches, isInThisThread: run.mock.calls.length > 0 };
}

test("a value that cannot be sent to a thread is refused", async () => {
  const model = { ...modelFor(twoOfThree(), {}), method: () => {} };
  await expect(replicate(1, model)).rejects.toThrow("could not be cloned");
});

test("one worker runs in this thread unless a test asks for real threads, and the rows are the same", async () => {
  const { batches, isInThisThread } = await replicate(1);
  expect(isInThisThread).toBe(true);
  expect(await replicate(2)).toEqual({ batches, isInThisThread: false });
  setRealThreads(true);
  onTestFinished(() => setRealThreads(false));
  expect(await replicate(1)).toEqual({ batches, isInThisThread: false });
});
