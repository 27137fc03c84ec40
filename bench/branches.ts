/**
 * Benchmarks importance sampling. For each scenario, it reports the CPU time needed to estimate every
 * service's downtime to a target precision at 95 % confidence. Times include the pilot run and are scaled to
 * a baseline machine (see `REFERENCE_YEAR_CPU`). It also reports how many times more events plain Monte Carlo
 * would need. That ratio requires the variance of downtime under plain Monte Carlo. The variance is estimated
 * from the importance sampling run, because a plain run would miss the rare, long outages.
 *
 * Run: npm run bench -- branches, or node dist/bench/branches.js [SCENARIO ...]
 */
import { parse } from "yaml";
import { BranchingSimulation } from "../src/engine/rare-events/branching/branching-simulation.ts";
import { REPLICATIONS_MIN } from "../src/engine/rare-events/planning/plan-forecast.ts";
import { RunAccumulator, summarizeModel } from "../src/metrics/accumulators/run-accumulator.ts";
import type { ServiceAccumulator } from "../src/metrics/accumulators/service-accumulator.ts";
import type { Model } from "../src/model/model.ts";
import { parseVariants } from "../src/scenario/index.ts";
import { momentsOf, variance as varianceOf } from "../src/statistics/moments.ts";
import { learn } from "./learn.ts";
import { cpuSecondsOf, printTable } from "./measure.ts";
import { modelOf, REFERENCE, scenario, simulationOf } from "./sites.ts";

/**
 * The CPU time, in seconds, to simulate one year of the reference scenario on a baseline machine. Measured
 * times are scaled to that machine and then compared with the time limits in `CASES`. Those limits date from
 * when a year took 0.02 s, so they are easier to meet now.
 */
const REFERENCE_YEAR_CPU = 0.0075;
/** The number of events to simulate per scenario for estimating variances. */
const EVENTS = 4_000_000;

type BenchmarkCase = readonly [name: string, model: Model, precision: number, seconds: number];

/**
 * Extends the scenario `text` with guest crashes, software faults and releases for every service, and with
 * the reference scenario's on-call teams.
 */
function withAllCauses(text: string): string {
  const site = parse(text);
  const failures = "software-default";
  const clusters: { instances?: object }[] = Object.values(site.clusters);
  const groups = clusters.flatMap(({ instances = {} }) => Object.values(instances));
  for (const thing of [...groups, ...Object.values(site.services)]) thing.failures = failures;
  for (const to of Object.keys(site.services))
    site.changes[`${to}-change`] = { to, every: "14d", hours: "Tue 10:00..16:00", failures };
  return JSON.stringify({ ...site, people: parse(REFERENCE).people });
}

const workload = scenario("same-workload");
const CASES: readonly BenchmarkCase[] = [
  ["opencenter-vsphere", modelOf(scenario("opencenter-vsphere")), 0.05, 10],
  ["the same, only infrastructure", modelOf(REFERENCE), 0.05, 10],
  ["domains-three", modelOf(scenario("domains-three")), 0.1, 5],
  [
    "two of three at 1e-9",
    modelOf(scenario("textbook-two-of-three").replace("mtbf: 1000h", "mtbf: 547713h")),
    0.1,
    5,
  ],
  ...parseVariants(workload, "bench.yaml").map(
    ({ variant }): BenchmarkCase => [
      `workload on ${variant ?? "vsphere"}`,
      modelOf(workload, variant),
      0.1,
      20,
    ],
  ),
  ["two-hundred-servers-openstack", modelOf(scenario("two-hundred-servers-openstack")), 0.1, 60],
  ["the same, all causes", modelOf(withAllCauses(scenario("two-hundred-servers-openstack"))), 0.1, 60],
];

/**
 * Returns how many times slower this machine is than the reference machine, which needs `REFERENCE_YEAR_CPU`
 * CPU seconds to simulate a year of the reference scenario. It is measured after JIT warm-up.
 */
function slowness(): number {
  const simulation = simulationOf(REFERENCE);
  const years = () => {
    for (let replication = 0; replication < 200; replication++) simulation.run("bench", replication);
    simulation.take();
  };
  years();
  return cpuSecondsOf(years) / 200 / REFERENCE_YEAR_CPU;
}

/** Returns the variance of a service's downtime per replication, divided by its squared mean. */
function relativeVariance({ downtimeShares }: ServiceAccumulator): number {
  const moments = momentsOf(downtimeShares.values());
  return varianceOf(moments) / moments.mean ** 2;
}

/** Estimates what `relativeVariance` would be in plain Monte Carlo, assuming independent outages. */
function plainVariance({ outages, downtimeShares, observed, replications }: ServiceAccumulator): number {
  const weights = outages.weights.values();
  const squares = outages.durations.values().reduce((sum, seconds, i) => sum + weights[i] * seconds ** 2, 0);
  return squares / replications / (momentsOf(downtimeShares.values()).mean * observed) ** 2;
}

const slow = slowness();

const names = process.argv.slice(2);
const chosen = CASES.filter(([name]) => names.length === 0 || names.includes(name));
if (chosen.length < names.length)
  throw new Error(`Choose from these scenarios: ${CASES.map(([name]) => `"${name}"`).join(", ")}.`);

const rows = chosen.map(([name, model, precision, target], i) => {
  console.error(`${i + 1} of ${chosen.length}: ${name}`);
  const simulation = new BranchingSimulation(model);
  let plan: ReturnType<typeof learn> | undefined;
  const learning = cpuSecondsOf(() => {
    plan = learn(simulation, model);
  });
  const record = new RunAccumulator(summarizeModel(model));
  const running = cpuSecondsOf(() => {
    while (record.events < EVENTS) {
      simulation.run("bench", record.replications, plan);
      record.add(simulation.take());
    }
  });
  const { events, nominalEvents } = simulation.takePilotStatistics();
  const services = record.services.filter(({ outages }) => outages.length > 0);
  const variance = Math.max(...services.map(relativeVariance));
  const needed = Math.max(REPLICATIONS_MIN, variance * (1.96 / precision) ** 2);
  const seconds = (learning + (running / record.replications) * needed) / slow;
  const gain = (Math.max(...services.map(plainVariance)) * nominalEvents) / (variance * events);
  return [
    name,
    `±${100 * precision} %`,
    seconds.toFixed(1),
    String(target),
    gain.toFixed(0),
    seconds > target ? "missed" : "",
  ];
});
printTable(`all services, learning included; this machine takes ${slow.toFixed(1)} times as long`, [
  ["scenario", "precision", "CPU s", "target", "times fewer events", ""],
  ...rows,
]);
