/**
 * What must not become slow again, as ratios within one run: the engine against a loop written by hand, large sites against small ones,
 * what is on by default against all. Takes a minute; exits 1 when one is more than a third over its mark. Run: npm run bench -- --quick
 */
import { BranchingSimulation } from "../src/engine/rare-events/branching-simulation.ts";
import { learn } from "./learn.ts";
import { byHand, MACHINE_REPAIR } from "./machine-repair.ts";
import { printTable, sharesOf, timesAsLong } from "./measure.ts";
import { modelOf, REFERENCE, reference, scenario, simulationOf, site, zoneLoss } from "./sites.ts";

const SLACK = 4 / 3;
const rows: string[][] = [];

/** Where a mark has not been reached yet, `held` is what has: the miss is shown, and only a step back from there is a failure. */
function check(what: string, ratio: number, mark: number, held = mark): void {
  const isTooSlow = !(ratio <= SLACK * held);
  if (isTooSlow) process.exitCode = 1;
  const miss = held > mark ? `missed, held at ${held}` : "missed";
  rows.push([what, ratio.toFixed(2), String(mark), isTooSlow ? "TOO SLOW" : ratio > mark ? miss : ""]);
}

/** Simulates so many replications in a turn, and says how many events they had. */
function events(text: string, replications = 1): (turn: number) => number {
  const simulation = simulationOf(text);
  return (turn) => {
    let count = 0;
    for (let i = 0; i < replications; i++) count += simulation.run("bench", turn * replications + i);
    simulation.take();
    return count;
  };
}

/** Simulates one replication in a turn, whatever its events. */
function whole(text: string): (turn: number) => number {
  const run = events(text);
  return (turn) => Math.sign(run(turn));
}

function settingUp(hosts: number): () => number {
  return () =>
    simulationOf(site("vsphere", { hosts, vms: 12.5 * hosts, days: 1 })).context.model.hosts.length;
}

check("machine repair against a loop by hand", timesAsLong(9, events(MACHINE_REPAIR), byHand), 2.2, 5);

const spread = timesAsLong(90, whole(reference(24, 40, ", spread: rack")), whole(reference(24, 40)));
check("40 workers spread against left alone", spread, 1.1);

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
    `an event ${what}, ${hosts} hosts against 16`,
    timesAsLong(3, events(of(hosts)), events(of(16), 100)),
    3,
  );
}

for (const platform of ["kubevirt", "openstack"]) {
  const ratio = timesAsLong(3, events(zoneLoss(platform, 384)), events(zoneLoss(platform, 24), 20));
  check(`an event as ${platform} loses a zone, 384 hosts against 24`, ratio, 3);
}

check("setting up a host, of 4000 against 500", timesAsLong(1, settingUp(4000), settingUp(500)), 1.5);

for (const [name, text] of [
  ["20 hosts", REFERENCE],
  ["200 hosts", scenario("two-hundred-servers-openstack")],
]) {
  const model = modelOf(text);
  const simulation = new BranchingSimulation(model);
  const [explaining, copying] = await sharesOf(
    () => learn(simulation, model),
    [/blame\.js/, /kernel.(arrays|journal|times)\.js/],
  );
  check(`share of explaining outages, ${name}`, explaining, 0.2);
  check(`share of copies for branches, ${name}`, copying, 0.1);
}

const crowds = events(scenario("google-cluster-year"), 20);
crowds(0);
const [explaining] = await sharesOf(() => crowds(1), [/blame\.js/]);
check("share of explaining outages, 2000 hosts at once", explaining, 0.2);

printTable("what must not become slow again", [["what", "ratio", "mark", ""], ...rows]);
