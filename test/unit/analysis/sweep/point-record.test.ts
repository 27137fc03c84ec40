import { expect, test } from "vitest";
import { GROUPS, PointRecord } from "../../../../src/analysis/sweep/point-record.ts";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimate } from "../../../../src/metrics/estimates/estimate.ts";
import { runTask } from "../../../../workers/task.ts";
import { GivenSimulator, NAMELESS, YEAR } from "../../../support/simulator.ts";
import { uniforms } from "../../statistics/random.ts";

/** Outages of two services; the second one fails in every eighth replication only, if at all. */
function outagesOf(replication: number, everything: boolean) {
  const uniform = uniforms(`outages ${replication}`);
  const outages = [{ service: 0, duration: 1e5 * uniform(), cause: 0 }];
  if (replication % 3 === 0) outages.push({ service: 0, duration: 1e6 * uniform(), cause: 0 });
  if (everything && replication % 8 === 0) outages.push({ service: 1, duration: 500, cause: 0 });
  return outages;
}

const MODEL = { services: [{}, {}], warmUp: 0, horizon: YEAR };

function resultOf(everything: boolean, sizes: readonly number[], confidence = 0.95) {
  const simulator = new GivenSimulator((replication) => outagesOf(replication, everything), 2);
  const services = [
    { name: "second", index: 1, objective: 0.999 },
    { name: "first", index: 0, objective: Number.NaN },
  ];
  const record = new PointRecord(services, MODEL);
  let from = 0;
  for (const size of sizes) {
    const result = runTask(() => simulator, { seed: "1", from, to: from + size });
    if (!result.ok) throw new Error(result.message);
    const shares = record.add(result.value);
    expect(shares.map(({ length }) => length)).toEqual([size, size]);
    from += size;
  }
  return record.result(confidence);
}

test.each([true, false])("estimates are those of a run (rare outages: %s)", (everything) => {
  const simulator = new GivenSimulator((replication) => outagesOf(replication, everything), 2);
  for (let replication = 0; replication < 100; replication++) simulator.run("1", replication);
  const services = [
    { name: "first", objective: Number.NaN },
    { name: "second", objective: 0.999 },
  ];
  const record = new RunAccumulator({ ...MODEL, services, causes: [], ...NAMELESS, instances: 0 });
  record.add(simulator.take());
  const [first, second] = estimate(record, 0.95).services;
  const point = resultOf(everything, [64, 36]);
  expect(point).toMatchObject({ replications: 100, events: 1000 });
  for (const [i, { name, metrics, objective }] of [second, first].entries()) {
    expect(point.services[i]).toMatchObject({ name, metrics, objective });
  }
});

test("group means are means over the replications of equal number modulo the groups, however they came", () => {
  const [whole, pieces] = [resultOf(true, [100]), resultOf(true, [7, 1, 50, 42])];
  expect(pieces).toEqual(whole);
  expect([...whole.groupCounts]).toEqual(Array.from({ length: GROUPS }, (_, g) => (g < 10 ? 4 : 3)));
  const own = [12, 42, 72].map((r) => outagesOf(r, true).filter(({ service }) => service === 0));
  const sum = own.flat().reduce((total, { duration }) => total + duration, 0);
  expect(whole.services[1].groupMeans[12]).toBeCloseTo(sum / 3, 6);
});

test("with fewer replications than groups, those without any are left out", () => {
  const { services, groupCounts } = resultOf(true, [12]);
  expect([...groupCounts]).toEqual(new Array(12).fill(1));
  expect(services[0].groupMeans).toHaveLength(12);
});
