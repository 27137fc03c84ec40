/** Checks that the commands give the long run of a placement that drifts, with no option. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { compare, loadScenario, parseScenario, run, sweep } from "../../src/index.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, REPOSITORY, writeScenario } from "./quorate.ts";

// After a rack fails, its member restarts in another rack and stays there. The budget is 32 s.
const SPREAD = `
domains: {rack: {count: 3, failures: {from: none, power: {mtbf: 5y, repair: 30h}}}}
clusters:
  prod:
    platform: proxmox
    management: none
    hosts: {pve: {count: 6, cpu: 32, memory: 256GiB, in: rack, failures: none}}
    instances: {etcd: {count: 3, cpu: 4, memory: 16GiB, spread: rack, apart: host, failures: none}}
services: {api: {quorum: {etcd: etcd}, objective: 99.9999%}}
variants: {pinned: {clusters.prod.instances.etcd.spread: {over: rack, pinned: true}}}
`;

// Restarts bring the two VMs together. A plain run of 5,000 years gave 4.1 s (3.5 to 4.6).
const UNRULED = `
clusters:
  prod:
    platform: vsphere
    management: none
    rebalancing: drs
    hosts: {esx: {count: 4, cpu: 32, memory: 256GiB, failures: {from: none, crash: {mtbf: 5y, repair: 2h}}}}
    instances:
      web: {count: 2, cpu: 4, memory: 16GiB, in: {esx-01: 1, esx-02: 1}, failures: none}
      other: {count: 20, cpu: 4, memory: 16GiB, failures: none}
services: {shop: {needs: 1 of web, objective: 99.99999%}}
variants: {apart: {clusters.prod.instances.web.apart: host}}
`;

const inFolder = useTemporaryFolder();
const OPTIONS = { workers: 2 };
const downtimeOf = ({ services }) => services[0].metrics.downtime_per_year;

test("a run gives the downtime of the second decade, and misses the SLO", async () => {
  const settled = await run(parseScenario(SPREAD, "spread.yaml"), OPTIONS);
  const long = await run(parseScenario(`${SPREAD}warmUp: 10y\nhorizon: 20y`, "long.yaml"), OPTIONS);
  expect(downtimeOf(settled).estimate / downtimeOf(long).estimate).toBeCloseTo(1, 1);
  expect(settled.services[0].thresholds[0].verdict).toBe("missed");
  expect(settled.run.diagnostics.map(({ code }) => code)).not.toContain("drift");
});

test("a comparison finds that pinning leaves a third of the downtime", async () => {
  const { runs } = await compare(parseScenario(SPREAD, "spread.yaml"), OPTIONS);
  const [spread, pinned] = runs.map(downtimeOf);
  expect(pinned.estimate / spread.estimate).toBeCloseTo(13 / 37.7, 1);
});

test("a sweep prefers the rule, and covers the long run of the pair without one", async () => {
  const scenario = parseScenario(UNRULED, "unruled.yaml");
  const { points, recommendation } = await sweep([scenario, scenario.variant("apart")], OPTIONS);
  expect(recommendation.cases[0].best).toBe(1);
  expect(points[0].downtime_per_year_s_lower).toBeGreaterThan(points[1].downtime_per_year_s_upper);
  expect(points[0].downtime_per_year_s_lower).toBeLessThan(4.1);
  expect(points[0].downtime_per_year_s_upper).toBeGreaterThan(4.1);
  expect(points[0].verdict).not.toBe("met");
});

test("30 replications of the Magnum scenario cover the 577 s that a long run gave its workload after ten years", async () => {
  const path = join(REPOSITORY, "scenarios", "management-plane-magnum.yaml");
  const scenario = loadScenario(path, { placementAge: "10y" });
  const { services } = await run(scenario, { ...OPTIONS, seed: "2", replications: 30 });
  const { lower, upper } = services.find(({ name }) => name === "a-workload").metrics.downtime_per_year;
  expect(lower).toBeLessThan(577);
  expect(upper).toBeGreaterThan(577);
  expect(upper / lower).toBeLessThan(1.5);
});

test("a scripted outage adds its downtime once", async () => {
  const text = `${SPREAD}script: [{at: 20d, fail: api, for: 1h}]`;
  const result = await run(parseScenario(text, "dated.yaml"), { ...OPTIONS, replications: 30 });
  expect(downtimeOf(result).estimate).toBeGreaterThan(3600 + 30);
  expect(downtimeOf(result).estimate).toBeLessThan(3600 + 45);
});

test("a replay repeats an outage of a settled replication", async () => {
  writeScenario(inFolder("spread.yaml"), SPREAD);
  await quorate("run spread.yaml -n 10 -o results --no-report".split(" "), inFolder());
  const { code, stdout } = await quorate("replay results --worst api".split(" "), inFolder());
  expect(code).toBe(0);
  expect(stdout).toContain("api goes down");
  expect(stdout).toMatch(/joined .* in one domain/);
});
