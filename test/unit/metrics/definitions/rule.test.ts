/** Tests the estimates of how often placement rules are violated. */
import { describe, expect, it } from "vitest";
import { Simulation } from "../../../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../../../src/metrics/estimates/estimate.ts";
import { metricRows } from "../../../../src/metrics/estimates/metric-rows.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { mean, simulate } from "../../../support/simulate.ts";

const DAYS = 60;
const WARM_UP = 10;
const REPLICATIONS = 40;

const TEXT = `
horizon: ${DAYS}d
warmUp: ${WARM_UP}d
clusters:
  prod:
    platform: vsphere
    management: none
    spare: 0
    hosts: {host: {count: 3, cpu: 16, memory: 64GiB, failures: {from: none, crash: {mtbf: 100d, mttr: 6h}}}}
    instances:
      etcd: {count: 3, cpu: 1, memory: 1GiB, spread: host}
      web: {count: 2, cpu: 1, memory: 1GiB, spread: {over: host, skew: 9}}
`;

function recordOf(batches: number) {
  const model = compile(parseScenario(TEXT, "rules.yaml"));
  const record = new RunAccumulator(summarizeModel(model));
  const simulation = new Simulation(model);
  for (let replication = 0; replication < REPLICATIONS; replication++) {
    simulation.run("test", replication);
    if ((replication + 1) % (REPLICATIONS / batches) === 0) record.add(simulation.take());
  }
  return record;
}

describe("placement rule metrics", () => {
  const { violations } = simulate(TEXT, REPLICATIONS, { hostOrder: "random" });
  const observed = (DAYS - WARM_UP) * 86400;
  const share = new Array<number>(REPLICATIONS).fill(0);
  const times = new Array<number>(REPLICATIONS).fill(0);
  violations.replication.forEach((replication, row) => {
    share[replication] += violations.duration_s[row] / observed;
    times[replication]++;
  });
  const record = recordOf(4);
  const { rules } = estimateRun(record, 0.95);

  it("match the violations table, when only some replications have violations", () => {
    expect(times.filter((count) => count === 0).length).toBeGreaterThan(3);
    expect(times.filter((count) => count > 0).length).toBeGreaterThan(10);
    const { metrics } = rules[0];
    expect(metrics.rule_violated_share.estimate / mean(share)).toBeCloseTo(1, 9);
    expect(metrics.rule_violations_per_year.estimate).toBeCloseTo((mean(times) * 365 * 86400) / observed, 9);
    expect(metrics.rule_violation_mean?.estimate).toBeCloseTo((mean(share) * observed) / mean(times), 3);
    expect(record.rules[0].violations.values()).toEqual(Float64Array.from(times));
  });

  it("have bounds but no mean duration for a rule that was never violated", () => {
    const { rule_violated_share: share, rule_violations_per_year: times, ...others } = rules[1].metrics;
    expect([share.estimate, times.estimate, others.rule_violation_mean]).toEqual([0, 0, undefined]);
    expect(share.upper).toBeCloseTo(1 - 0.05 ** (1 / REPLICATIONS), 9);
  });

  it("do not depend on how the replications were batched", () => {
    expect(estimateRun(recordOf(1), 0.95).rules).toEqual(rules);
  });

  it("appear as rows of the metrics table", () => {
    const rows = metricRows(estimateRun(record, 0.95), { name: "rules" });
    const ruleRows = rows.filter(({ metric }) => metric.startsWith("rule_"));
    expect(ruleRows.map(({ metric, unit }) => [metric, unit])).toEqual([
      ["rule_violated_share/prod/etcd-spread", "1"],
      ["rule_violations_per_year/prod/etcd-spread", "1/year"],
      ["rule_violation_mean/prod/etcd-spread", "s"],
      ["rule_violated_share/prod/web-spread", "1"],
      ["rule_violations_per_year/prod/web-spread", "1/year"],
    ]);
  });
});
