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
import { nightlyTest } from "../../../support/cases.ts";
import { useImport } from "../../../unit/import/imported.ts";
import { EXPORTERS } from "./exports.ts";
import { randomSite } from "./random-site.ts";
import { TIGHT_CASES } from "./tight-sites.ts";

const { write } = useImport();
const PLATFORMS = Object.keys(EXPORTERS);
const REPLICATIONS = 3;
/** The gaps that excuse the VMs or the rule that they name. */
const EXCUSES = ["affinity-rules", "softened-rules", "merged-vm-settings"];

/** Returns whatif's outcome, and the reason for doubt if it is not certain. */
function readAnswer({ drains, findings, unknowns }) {
  const lasting = findings.filter(({ kind, down_s }) => kind === "stranded" || down_s === null);
  const unsure = [...lasting, ...drains].find(({ sometimes, undecided }) => sometimes || undecided);
  const finishes = drains[0]?.finishes;
  // No unknown can unblock a drain that is certainly blocked.
  const unknown = finishes === false ? undefined : unknowns[0];
  const down = lasting.map(({ subject }) => subject.replace("vms/", "")).filter((name) => /^vm\d/.test(name));
  return { outcome: { finishes, down: down.sort() }, doubt: unsure ? JSON.stringify(unsure) : unknown };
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

/** Exports `site` to `folder`, and returns the outcomes of both commands, and any reason for doubt. */
async function outcomesOf(site, platform, folder) {
  const exported = Object.entries(EXPORTERS[platform](site));
  const files = write(Object.fromEntries(exported.map(([name, content]) => [`${folder}/${name}`, content])));
  const estate = parse((await importEstate(files)).text);
  const { outcome, doubt } = readAnswer(await whatif(files, { [site.action]: ["h1"] }));
  const excuse = EXCUSES.find((gap) => estate.gaps[gap] !== undefined);
  const simulated = simulatedOutcomes(scenarioOf(estate, site, platform), site);
  return { whatif: outcome, simulated, doubt: doubt ?? excuse };
}

const agreementOn = (outcome, doubt?) => ({
  whatif: outcome,
  simulated: Array(REPLICATIONS).fill(outcome),
  doubt,
});

/** Expects agreement on `count` random sites of each platform. A tenth may be undecided or excused. */
async function expectAgreementOnRandomSites(platforms, count) {
  const seeds = platforms.flatMap((platform) =>
    Array.from({ length: count }, (_, i) => [platform, `${platform} ${i}`]),
  );
  const doubts = [];
  for (const [platform, seed] of seeds) {
    const outcomes = await outcomesOf(randomSite(seed), platform, seed);
    if (outcomes.doubt === undefined) expect(outcomes, seed).toEqual(agreementOn(outcomes.whatif));
    else doubts.push(`${seed}: ${outcomes.doubt}`);
  }
  expect(doubts.length, doubts.join("\n")).toBeLessThanOrEqual(seeds.length / 10);
}

const HARMLESS = { drain: { finishes: true, down: [] }, fail: { down: [] } };

describe.each(PLATFORMS)("on %s", (platform) => {
  for (const { rule, platforms, undecidedDrainOn, outcomes, site, control } of TIGHT_CASES) {
    if (!platforms.includes(platform)) continue;
    test.each(Object.keys(outcomes))(
      `whatif --%s and the simulation both account for ${rule}`,
      async (action) => {
        const isUndecided = action === "drain" && platform === undecidedDrainOn;
        const doubt = isUndecided ? expect.stringContaining('"undecided":true') : undefined;
        const withRule = await outcomesOf({ ...site, action }, platform, "site");
        expect(withRule).toEqual(agreementOn(outcomes[action], doubt));
        const withoutRule = await outcomesOf({ ...control, action }, platform, "control");
        expect(withoutRule).toEqual(agreementOn(HARMLESS[action]));
      },
    );
  }

  nightlyTest("the simulation agrees with whatif on 100 random sites", () =>
    expectAgreementOnRandomSites([platform], 100),
  );
});

test("the simulation agrees with whatif on ten random sites of each platform", () =>
  expectAgreementOnRandomSites(PLATFORMS, 10));
