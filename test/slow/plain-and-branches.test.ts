/**
 * Histories with branches against plain ones, of models that nobody has a formula for: with failures so frequent that plain
 * histories know them well.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { type Distribution, EXPONENTIAL, WEIBULL } from "../../src/kernel/distributions.ts";
import type { Model } from "../../src/model/model.ts";
import { compile, loadScenario, parseScenario } from "../../src/scenario/index.ts";
import { compared } from "../support/found.ts";
import { mean, type Simulated, simulate, standardError, totals } from "../support/simulate.ts";
import { simulateBranches } from "../support/simulate-branches.ts";
import { simulationOf, withAllCauses } from "../validation/properties/scenarios.ts";

/** Standard errors between the means of two runs; undefined if nothing ever differs. */
function distance(ours: readonly number[], theirs: readonly number[]): number | undefined {
  const error = Math.hypot(standardError(ours), standardError(theirs));
  return error > 0 ? (mean(ours) - mean(theirs)) / error : undefined;
}

/** By replication: time for which parts were failed, s, and incidents. */
function failedTime({ count, parts }: Simulated): number[] {
  const sums = new Array<number>(count).fill(0);
  parts.failed_s.forEach((seconds, row) => {
    if (parts.service[row] < 0) sums[parts.replication[row]] += seconds;
  });
  return sums;
}

function incidents({ count, incidents }: Simulated): number[] {
  const sums = new Array<number>(count).fill(0);
  incidents.weight.forEach((weight, row) => {
    sums[incidents.replication[row]] += weight;
  });
  return sums;
}

/** All that fails by itself does so so many times as often. */
function hurried(model: Model, times: number): Model {
  const sooner = (lifetime: Distribution): Distribution =>
    lifetime.kind === EXPONENTIAL || lifetime.kind === WEIBULL
      ? { ...lifetime, a: lifetime.a / times }
      : lifetime;
  return {
    ...model,
    processes: model.processes.map((process) => ({ ...process, lifetime: sooner(process.lifetime) })),
    commonCauses: model.commonCauses.map((cause) => ({ ...cause, interval: sooner(cause.interval) })),
  };
}

const FILE = "scenarios/same-workload.yaml";

function expectAlike(what: string, ours: readonly number[], theirs: readonly number[]): void {
  const z = distance(ours, theirs) ?? 0;
  compared(z);
  expect(Math.abs(z), what).toBeLessThan(4);
}

const COLUMNS = ["downtime_s", "outages"] as const;

test.each(["kubevirt-fenced", "openstack", "harvester"])(
  "the same workload on %s, much of which fails",
  (variant) => {
    const { text } = loadScenario(FILE).source;
    const model = hurried(compile(parseScenario(text, FILE, {}, {}, variant)), 10);
    const ours = simulateBranches(model, 60);
    const theirs = simulate(model, 400, { seed: "another" });
    model.services.forEach(({ name }, service) => {
      for (const column of COLUMNS)
        expectAlike(`${name} ${column}`, totals(ours, column, service), totals(theirs, column, service));
    });
    for (const of of [incidents, failedTime]) expectAlike(of.name, of(ours), of(theirs));
  },
);

// As they come, something is broken in them most of the time.
const SITES = fc
  .sample(withAllCauses, { seed: 20261225, numRuns: 12 })
  .map((site, i) => [i % 4 === 1 ? 1 : 0.05, site] as const);

test.each(SITES)("random small scenario %#, failures %f times as often", (times, site) => {
  const given = simulationOf(site)?.context.model;
  if (given === undefined) return;
  const model = { ...hurried(given, times), horizon: Math.min(given.horizon, 10 * 86_400) };
  const ours = simulateBranches(model, 60);
  const theirs = simulate(model, 500, { seed: "another" });
  model.services.forEach(({ name }, service) => {
    // Of less, plain histories do not know their own error.
    if (totals(theirs, "outages", service).filter((outages) => outages > 0).length < 100) return;
    for (const column of COLUMNS)
      expectAlike(`${name} ${column}`, totals(ours, column, service), totals(theirs, column, service));
  });
});
