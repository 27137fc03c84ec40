import { expect, test } from "vitest";
import {
  DesignAccumulator,
  REPLICATION_GROUP_COUNT,
} from "../../../../src/analysis/sweep/simulation/design-accumulator.ts";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../../../src/metrics/estimates/estimate.ts";
import { runReplicationTask } from "../../../../workers/task.ts";
import { STUB_MODEL, StubSimulator, YEAR } from "../../../support/simulator.ts";
import { uniforms } from "../../statistics/random.ts";

/**
 * Returns the outages of two services. The second service fails in every eighth replication if
 * `withRareOutages` is set, and otherwise never.
 */
function outagesOf(replication: number, withRareOutages: boolean) {
  const uniform = uniforms(`outages ${replication}`);
  const outages = [{ service: 0, duration: 1e5 * uniform(), cause: 0 }];
  if (replication % 3 === 0) outages.push({ service: 0, duration: 1e6 * uniform(), cause: 0 });
  if (withRareOutages && replication % 8 === 0) outages.push({ service: 1, duration: 500, cause: 0 });
  return outages;
}

const MODEL = { services: [{}, {}], instances: 0, causes: [], warmUp: 0, horizon: YEAR };

function resultOf(withRareOutages: boolean, sizes: readonly number[], confidence = 0.95) {
  const simulator = new StubSimulator((replication) => outagesOf(replication, withRareOutages), 2);
  const services = [
    { name: "second", index: 1, objective: 0.999 },
    { name: "first", index: 0, objective: Number.NaN },
  ];
  const record = new DesignAccumulator({ watched: services, model: MODEL });
  let from = 0;
  for (const size of sizes) {
    const result = runReplicationTask(() => simulator, { seed: "1", from, to: from + size });
    if (!result.ok) throw new Error(result.message);
    record.add(result.value.batches);
    from += size;
    expect([0, 1].map((service) => record.unavailabilities(service).length)).toEqual([from, from]);
  }
  return record.result(confidence);
}

test.each([true, false])(
  "a sweep point has the same estimates as a full run (rare outages: %s)",
  (withRareOutages) => {
    const simulator = new StubSimulator((replication) => outagesOf(replication, withRareOutages), 2);
    for (let replication = 0; replication < 100; replication++) simulator.run("1", replication);
    const services = [
      { name: "first", objective: Number.NaN },
      { name: "second", objective: 0.999 },
    ];
    const record = new RunAccumulator({ ...MODEL, services, causes: [], ...STUB_MODEL, instances: 0 });
    record.add(simulator.take());
    const [first, second] = estimateRun(record, 0.95).services;
    const point = resultOf(withRareOutages, [64, 36]);
    expect(point).toMatchObject({ replications: 100 });
    for (const [i, { name, metrics, objective }] of [second, first].entries()) {
      expect(point.services[i]).toMatchObject({ name, metrics, objective });
    }
  },
);

test("group means average the replications with the same number modulo GROUPS, whatever the batch sizes", () => {
  const [whole, batched] = [resultOf(true, [100]), resultOf(true, [7, 1, 50, 42])];
  expect(batched).toEqual(whole);
  expect([...whole.groupCounts]).toEqual(
    Array.from({ length: REPLICATION_GROUP_COUNT }, (_, g) => (g < 10 ? 4 : 3)),
  );
  const groupOutages = [12, 42, 72].map((r) => outagesOf(r, true).filter(({ service }) => service === 0));
  const sum = groupOutages.flat().reduce((total, { duration }) => total + duration, 0);
  expect(whole.services[1].groupMeans[12]).toBeCloseTo(sum / 3, 6);
});

test("omits empty groups when there are fewer replications than groups", () => {
  const { services, groupCounts } = resultOf(true, [12]);
  expect([...groupCounts]).toEqual(new Array(12).fill(1));
  expect(services[0].groupMeans).toHaveLength(12);
});
