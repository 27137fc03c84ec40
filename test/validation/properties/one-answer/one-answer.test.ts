/**
 * Puts the same drain or failure to whatif and to a scripted run of the imported scenario. Wherever whatif is
 * certain, they must agree on whether the drain finishes, and on which VMs stay down.
 */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { whatif } from "../../../../src/api/whatif.ts";
import { Simulation } from "../../../../src/engine/simulation.ts";
import { HOST_IN_MAINTENANCE, INSTANCE_RUNNING } from "../../../../src/engine/state/phases.ts";
import { importEstate } from "../../../../src/import/import.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { useImport } from "../../../unit/import/imported.ts";
import { EXPORTERS } from "./exports.ts";
import { randomSite } from "./random-site.ts";

const { write } = useImport();
const CASES = Number(process.env.CASES ?? 100);
const REPLICATIONS = 3;
/** The gaps that excuse the VMs or the rule that they name. */
const EXCUSES = ["affinity-rules", "softened-rules", "merged-vm-settings"];

/** Returns whatif's outcome, or undefined if it is not certain. */
function certainOutcome({ drains, findings, unknowns }) {
  const lasting = findings.filter(({ kind, down_s }) => kind === "stranded" || down_s === null);
  const isUnsure = [...lasting, ...drains].some(({ sometimes, undecided }) => sometimes || undecided);
  // No unknown can unblock a drain that is certainly blocked.
  if (isUnsure || (unknowns.length > 0 && drains[0]?.finishes !== false)) return undefined;
  const down = lasting.map(({ subject }) => subject.replace("vms/", "")).filter((name) => /^vm\d/.test(name));
  return { finishes: drains[0]?.finishes, down: down.sort() };
}

/** Returns the estate with the question as its script. */
function scenarioOf(estate, { action }, platform) {
  const [[name, cluster]] = Object.entries(estate.clusters);
  // For whatif, a VM that only a person would start stays down. Fencing restarts the others.
  const isFenced = platform === "kubevirt";
  const settings = {
    ...(isFenced && { recovery: { "self-remediation": { minHealthy: "0%" } } }),
    // The import assumes a vCenter VM, and says so.
    ...(platform === "vsphere" && { management: "none" }),
    rebalancing: "none",
  };
  return {
    ...estate,
    clusters: { [name]: { ...cluster, ...settings } },
    ...{ only: "script", horizon: "6h", people: { ops: { response: isFenced ? "30d" : "10m" } } },
    script: [action === "fail" ? { at: "10m", fail: "h1" } : { at: "10m", maintain: "h1", for: "1d" }],
  };
}

function simulatedOutcomes(scenario, { vms, action }) {
  const model = compile(parseScenario(JSON.stringify(scenario), "scenario.yaml"));
  const simulation = new Simulation(model, { checked: true });
  const { state } = simulation.context;
  const shortName = (host) => model.hosts[host]?.name.split("/")[1];
  const real = [...model.instances.entries()].filter(([, { realName }]) => realName !== undefined);
  const first = model.hosts.findIndex((_, host) => shortName(host) === "h1");
  return Array.from({ length: REPLICATIONS }, (_, replication) => {
    const hostOf = simulation.place("one answer", replication);
    const misplaced = real.filter(
      ([i, { realName }]) => shortName(hostOf[i]) !== vms.find(({ name }) => name === realName).host.name,
    );
    simulation.run("one answer", replication);
    const down = real
      .filter(([i]) => state.phase[i] !== INSTANCE_RUNNING)
      .map(([, { realName }]) => realName);
    const finishes = action === "drain" ? state.hostPhase[first] === HOST_IN_MAINTENANCE : undefined;
    return { finishes, down: down.sort(), ...(misplaced.length > 0 && { misplaced: misplaced.length }) };
  });
}

async function caseOf(platform, number) {
  const site = randomSite(`${platform} ${number}`);
  const exported = Object.entries(EXPORTERS[platform](site));
  const files = write(Object.fromEntries(exported.map(([name, content]) => [`${number}/${name}`, content])));
  const estate = parse((await importEstate(files)).text);
  const answer = await whatif(files, { [site.action]: ["h1"] });
  const excuse = EXCUSES.find((gap) => estate.gaps[gap] !== undefined);
  return { number, site, estate, answer, excuse, expected: excuse ? undefined : certainOutcome(answer) };
}

/** Describes the cases in which a replication contradicts whatif, after `change` has edited each cluster. */
function disagreements(cases, platform, change = () => {}) {
  return cases.flatMap(({ number, site, estate, expected }) => {
    if (expected === undefined) return [];
    const changed = structuredClone(estate);
    for (const cluster of Object.values(changed.clusters)) change(cluster);
    const outcomes = simulatedOutcomes(scenarioOf(changed, site, platform), site).map((each) =>
      JSON.stringify(each),
    );
    const other = outcomes.find((outcome) => outcome !== JSON.stringify(expected));
    return other === undefined ? [] : `${number}: whatif ${JSON.stringify(expected)}, simulation ${other}`;
  });
}

const without =
  (key, part = "instances") =>
  (cluster) => {
    for (const entry of part === "cluster" ? [cluster] : Object.values(cluster[part])) delete entry[key];
  };

describe.each([
  ["vsphere", { migration: without("migration") }],
  ["openstack", { stopped: without("stopped", "cluster"), reserved: without("reserved", "hosts") }],
  [
    "kubevirt",
    { runStrategy: without("runStrategy"), together: without("together"), apart: without("apart") },
  ],
  ["proxmox", { together: without("together"), overcommit: without("overcommit", "cluster") }],
])("on %s", (platform, removals) => {
  const known = [];
  const allCases = async () => {
    while (known.length < CASES) known.push(await caseOf(platform, known.length));
    return known;
  };

  test("the simulation agrees with whatif", async () => {
    expect(disagreements(await allCases(), platform)).toEqual([]);
  });

  test("at most a tenth of the cases are undecided or excused", async () => {
    const open = (await allCases()).filter(({ expected }) => expected === undefined);
    const reasons = open.map(
      ({ number, answer, excuse }) =>
        `${number}: ${answer.unknowns[0] ?? excuse ?? answer.findings.find(({ sometimes }) => sometimes)?.text}`,
    );
    expect(open.length, reasons.join("\n")).toBeLessThanOrEqual(CASES / 10);
  });

  test.each(Object.keys(removals))("an import without %s would disagree", async (key) => {
    expect(disagreements(await allCases(), platform, removals[key])).not.toEqual([]);
  });
});
