/**
 * A run that goes on until it is precise ends by what it has seen. What that does to its intervals: runs are drawn from many
 * replications of a platform scenario, whose mean is the truth of such runs. They begin with the fewest that any does.
 */
import { expect, test } from "vitest";
import { REPLICATIONS_MIN, replan } from "../../src/runner/pilot.ts";
import { DEFAULT_PRECISION_GOAL, type Plan } from "../../src/runner/precision.ts";
import { compile, loadScenario, parseScenario } from "../../src/scenario/index.ts";
import { availabilityInterval } from "../../src/statistics/availability.ts";
import { found } from "../support/found.ts";
import { learned } from "../support/learned.ts";
import { mean } from "../support/simulate.ts";
import { uniforms } from "../unit/statistics/random.ts";

const FILE = "scenarios/same-workload.yaml";
const EVENTS = 6_000_000;
/** The share of intervals that hold is known to 0.3 points by so many. */
const RUNS = 10_000;

/** By service and replication: share of the time in which it is down. */
function sharesOf(variant: string): number[][] {
  const model = compile(parseScenario(loadScenario(FILE).source.text, FILE, {}, {}, variant));
  const { simulation, plan } = learned(model, "going on");
  const all: Float64Array[] = [];
  for (let events = 0; events < EVENTS; simulation.take()) {
    events += simulation.run("going on", all.length, plan);
    all.push(simulation.takePilotStatistics().figures);
  }
  return model.services.map((_, service) => all.map((figures) => figures[service] / model.horizon));
}

function runOf(all: readonly number[][], uniform: () => number): Float64Array[] {
  let plan: Plan = { goal: DEFAULT_PRECISION_GOAL, replications: REPLICATIONS_MIN, pilotReplications: 0, services: [] };
  const drawn: number[] = [];
  for (;;) {
    while (drawn.length < plan.replications) drawn.push(Math.floor(uniform() * all[0].length));
    const shares = all.map((own) => new Float64Array(drawn.map((replication) => own[replication])));
    plan = replan(
      plan,
      shares.map((own) => availabilityInterval(own, 0.95)),
    );
    if (plan.replications === drawn.length) return shares;
  }
}

function expectToHold(variant: string): void {
  const all = sharesOf(variant);
  const uniform = uniforms(variant);
  const runs = Array.from({ length: RUNS }, () =>
    runOf(all, uniform).map((own) => availabilityInterval(own, 0.95)),
  );
  const truths = all.map(mean);
  const held = truths.map(
    (truth, i) => runs.filter((run) => run[i].lower <= truth && truth <= run[i].upper).length / RUNS,
  );
  const off = truths.map((truth, i) => mean(runs.map((run) => run[i].estimate)) / truth - 1);
  const percents = (shares: number[]) => shares.map((share) => (100 * share).toFixed(1)).join(", ");
  found(`${percents(held)} % of intervals hold the truth; estimates are off by ${percents(off)} %`);
  expect(Math.min(...held)).toBeGreaterThan(0.92);
  expect(Math.max(...off.map(Math.abs))).toBeLessThan(0.01);
}

test.each(["openstack", "kubevirt", "harvester", "nutanix", "bare-metal"])("%s", (variant) =>
  expectToHold(variant),
);
