/**
 * Guards against performance regressions with time ratios measured within one run. It compares the engine
 * with a hand-coded loop, large infrastructures with small ones, and the fitting of large logs with small
 * ones. It also measures the share of the engine's time spent on attributing outages and on copying state for
 * importance sampling. It takes two minutes, and exits with 1 if a ratio is more than a third above its
 * target (or above a separate limit, for a target that is not met).
 *
 * Run: npm run bench -- --quick
 */

import { BranchingSimulation } from "../src/engine/rare-events/branching/branching-simulation.ts";
import { ESTATE_LAYOUTS, type EstateLayout, roomLoss } from "./answers/full-estate.ts";
import { assumptionOverhead } from "./assumptions.ts";
import { siteLossAttributionRatio } from "./attribution.ts";
import { fitting, sorting } from "./fitting.ts";
import { fleetRatios } from "./fleet.ts";
import { learn } from "./learn.ts";
import { MACHINE_REPAIR, specializedLoop } from "./machine-repair.ts";
import { serviceCountRatios } from "./many-services.ts";
import { printTable, profileFractions, SLACK, timeRatio } from "./measure.ts";
import { modelOf, pods, REFERENCE, reference, scenario, simulationOf, site, zoneLoss } from "./sites.ts";

const rows: string[][] = [];

/**
 * Records a measured performance `ratio`, and fails the benchmark if the ratio exceeds `held` by more than
 * the factor `SLACK`. `held` is normally the `target`. For a target that the code does not meet yet, it is
 * a limit near the current ratio, so the miss is reported without failing.
 */
function check(what: string, ratio: number, target: number, held = target): void {
  const isTooSlow = !(ratio <= SLACK * held);
  if (isTooSlow) process.exitCode = 1;
  const miss = held > target ? `missed, limit ${held}` : "within noise";
  rows.push([what, ratio.toFixed(2), String(target), isTooSlow ? "TOO SLOW" : ratio > target ? miss : ""]);
}

/**
 * Returns a workload that simulates `replications` replications per call and returns their number of events.
 */
function perEvent(text: string, replications = 1): (turn: number) => number {
  const simulation = simulationOf(text);
  return (turn) => {
    let count = 0;
    for (let i = 0; i < replications; i++) count += simulation.run("bench", turn * replications + i);
    simulation.take();
    return count;
  };
}

/**
 * Returns a benchmark function that simulates one replication per call and reports 1 unit of work, so that
 * time is measured per replication and not per event.
 */
function perReplication(text: string): (turn: number) => number {
  const run = perEvent(text);
  return (turn) => Math.sign(run(turn));
}

function settingUp(hosts: number): () => number {
  return () =>
    simulationOf(site("vsphere", { hosts, vms: 12.5 * hosts, days: 1 })).context.model.hosts.length;
}

check(
  "machine repair vs. a special-purpose loop",
  timeRatio(9, perEvent(MACHINE_REPAIR), specializedLoop),
  4,
);

const spread = timeRatio(
  90,
  perReplication(reference(24, 40, ", spread: rack")),
  perReplication(reference(24, 40)),
);
check("40 workers, spread vs. unconstrained", spread, 1.1);

for (const [what, platform, hosts, more] of [
  ["on vsphere", "vsphere", 1024, {}],
  ["on openstack", "openstack", 4096, {}],
  ["on kubevirt", "kubevirt", 4096, {}],
  ["with anti-affinity", "openstack", 2048, { apart: 12 }],
  ["with all spread, openstack", "openstack", 1024, { spread: "rack" }],
  ["with all spread, kubevirt", "kubevirt", 1024, { spread: "rack" }],
  ["with Longhorn", "harvester", 1024, {}],
] as const) {
  const of = (hosts: number) => site(platform, { hosts, vms: 6 * hosts, days: 30, ...more });
  check(
    `an event ${what}, ${hosts} hosts vs. 16`,
    timeRatio(3, perEvent(of(hosts)), perEvent(of(16), 100)),
    3,
  );
}

for (const platform of ["kubevirt", "openstack"]) {
  const ratio = timeRatio(3, perEvent(zoneLoss(platform, 384)), perEvent(zoneLoss(platform, 24), 20));
  check(`event time, ${platform} zone failure, 384 vs. 24 hosts`, ratio, 3);
}

for (const layout of Object.keys(ESTATE_LAYOUTS) as EstateLayout[]) {
  const ratio = timeRatio(9, perEvent(roomLoss(layout, 960)), perEvent(roomLoss(layout, 96), 10));
  check(`event time, ${layout} room loss, 960 vs. 96 hosts`, ratio, 1.5);
}

check("an event with pods, 200 nodes vs. 20", timeRatio(5, perEvent(pods(200)), perEvent(pods(20), 10)), 3);

check("setup time per host, 4000 vs. 500 hosts", timeRatio(1, settingUp(4000), settingUp(500)), 1.5);

for (const [name, text] of [
  ["20 hosts", REFERENCE],
  ["200 hosts", scenario("two-hundred-servers-openstack")],
] as const) {
  const model = modelOf(text);
  const simulation = new BranchingSimulation(model);
  const [attribution, copying] = await profileFractions(
    () => learn(simulation, model),
    [/outage-attribution\.js/, /kernel.(arrays|journal|times|record-pool)\.js/],
  );
  check(`time share of attribution, ${name}`, attribution, 0.2);
  check(`time share of state copying, ${name}`, copying, 0.1);
}

const crowds = perEvent(scenario("google-cluster-year"), 20);
crowds(0);
const [attribution] = await profileFractions(() => crowds(1), [/outage-attribution\.js/]);
check("time share of attribution, 2000 hosts at once", attribution, 0.2);

check("attribution of a site's loss, 2000 vs. 200 hosts", await siteLossAttributionRatio(2000, 200), 15);

check("extra time for assumed values", assumptionOverhead(modelOf(scenario("opencenter-vsphere"))), 0.1);

check("fitting 5000 tickets vs. sorting a million numbers", timeRatio(3, fitting(5000), sorting(5000)), 6);
check("fit time per ticket, 50000 vs. 5000", timeRatio(3, fitting(50_000), fitting(5000)), 1);

const { contingencyTime, runMemory, resumeTime } = serviceCountRatios();
check("contingency, 1000 vs. 10 services", contingencyTime, 3);
check("peak memory of a run, 1000 vs. 10 services", runMemory, 1.5);
check("resume vs. its finished run", resumeTime, 0.15);

const fleet = fleetRatios();
check("a year of a fleet, 400 vs. 40 sites", fleet.time, 13);
check("memory of a fleet, 400 vs. 40 sites", fleet.memory, 13);

printTable("Regression thresholds", [["benchmark", "ratio", "target", ""], ...rows]);
