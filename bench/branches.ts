/**
 * What it takes to know every service of a scenario (95 %) when rare failures are made to happen: CPU time, learning included, scaled to a
 * machine on which a plain year of the reference scenario takes 7.5 ms; and how many times more events plain histories would take, their
 * variance taken from the weighted outages, as plain runs miss their own tail.
 */
import { parse } from "yaml";
import { BranchingSimulation } from "../src/engine/rare-events/branching-simulation.ts";
import { ExperimentRecord, recordedModel } from "../src/metrics/accumulators/record.ts";
import type { Model } from "../src/model/model.ts";
import { plainVariance, relativeVariance } from "../src/runner/method.ts";
import { REPLICATIONS_MIN } from "../src/runner/pilot.ts";
import { parseVariants } from "../src/scenario/index.ts";
import { learn } from "./learn.ts";
import { cpuOf, printTable } from "./measure.ts";
import { modelOf, REFERENCE, scenario, simulationOf } from "./sites.ts";

/** Marks were set for a machine on which that year took 20 ms, before it became 2.7 times as fast; s. */
const YEAR = 0.0075;
/** From so many the variances are taken. */
const EVENTS = 4_000_000;

type Mark = readonly [name: string, model: Model, precision: number, seconds: number];

/** Every guest crashes, every service has faults and releases, and people sleep. */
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
const MARKS: readonly Mark[] = [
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
    ({ variant }): Mark => [`workload on ${variant ?? "vsphere"}`, modelOf(workload, variant), 0.1, 20],
  ),
  ["two-hundred-servers-openstack", modelOf(scenario("two-hundred-servers-openstack")), 0.1, 60],
  ["the same, all causes", modelOf(withAllCauses(scenario("two-hundred-servers-openstack"))), 0.1, 60],
];

/** How many times as long as `YEAR` a year takes here, once the compiler is done. */
function slowness(): number {
  const simulation = simulationOf(REFERENCE);
  const years = () => {
    for (let replication = 0; replication < 200; replication++) simulation.run("bench", replication);
    simulation.take();
  };
  years();
  return cpuOf(years) / 200 / YEAR;
}

const slow = slowness();

const rows = MARKS.map(([name, model, precision, mark]) => {
  const simulation = new BranchingSimulation(model);
  let plan: ReturnType<typeof learn> | undefined;
  const learning = cpuOf(() => {
    plan = learn(simulation, model);
  });
  const record = new ExperimentRecord(recordedModel(model));
  const running = cpuOf(() => {
    while (record.events < EVENTS) {
      simulation.run("bench", record.replications, plan);
      record.add(simulation.take());
    }
  });
  const { events, ordinaryEvents } = simulation.takeFindings();
  const services = record.services.filter(({ outages }) => outages.length > 0);
  const variance = Math.max(...services.map(relativeVariance));
  const needed = Math.max(REPLICATIONS_MIN, variance * (1.96 / precision) ** 2);
  const seconds = (learning + (running / record.replications) * needed) / slow;
  const gain = (Math.max(...services.map(plainVariance)) * ordinaryEvents) / (variance * events);
  return [
    name,
    `±${100 * precision} %`,
    seconds.toFixed(1),
    String(mark),
    gain.toFixed(0),
    seconds > mark ? "missed" : "",
  ];
});
printTable(`all services, learning included; this machine takes ${slow.toFixed(1)} times as long`, [
  ["scenario", "to", "CPU s", "mark", "times fewer events", ""],
  ...rows,
]);
