/** A sweep compares more than downtime, and says what a choice among tied designs trades. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parseScenario, sweep } from "../../src/index.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const BUSY = `
horizon: 14d
only: infrastructure
clusters:
  prod:
    platform: vsphere
    management: none
    demand: 25%..65%
    hosts: {host: {count: 6, cpu: 32, memory: 512GiB, failures: none}}
    instances: {worker: {count: 12, per: tenant, cpu: 8, memory: 32GiB}}
services: {tenant: {count: 3, needs: all of worker}}`;

const PATCHED = `
clusters:
  prod:
    platform: vsphere
    management: none
    rebalancing: none
    hosts: {host: {count: 4, failures: none}}
    instances: {vm: {count: 3, apart: host, failures: none}}
changes: {patching: {to: prod, every: 73d}}
services: {app: {needs: 2 of vm}}`;

test("the differences of side effects are those of the designs' own estimates", async () => {
  const set = { "clusters.prod.rebalancing": ["none", { drs: { threshold: 5 } }] };
  const result = await sweep(parseScenario(BUSY, "busy.yaml"), { set, replications: 20, method: "plain" });
  const verdicts = {};
  for (const { metric, service, estimate, verdict } of result.differences) {
    const [before, after] = ["design-0", "design-1"].map(
      (name) =>
        result.metrics.find(
          (row) => row.variant === name && row.metric === metric && [service, name].includes(row.subject),
        )?.estimate ?? 0,
    );
    expect(estimate).toBeCloseTo(after - before, 4);
    verdicts[metric] = verdict;
  }
  expect(verdicts).toMatchObject({
    degraded_per_year: "better",
    unmet_cpu_share: "better",
    migrations_per_year: "worse",
    migration_interruption_per_year: "worse",
  });
  expect(verdicts).not.toHaveProperty("elections_per_year");
  expect(
    Object.fromEntries(result.tradeOffs[0].figures.map(({ metric, lowest }) => [metric, lowest])),
  ).toEqual({
    degraded_per_year: [1],
    unmet_cpu_share: [1],
    migrations_per_year: [0],
    migration_interruption_per_year: [0],
  });
});

test("the screen names the setting to choose, and the report plots what decides", async () => {
  writeScenario(inFolder("busy.yaml"), BUSY.replace("count: 6", "count: 8"));
  const line = "sweep busy.yaml --set clusters.prod.rebalancing=none,drs -n 20 --method plain -o out -q";
  const { stdout } = await quorate(line.split(" "), inFolder());
  expect(stdout.replace(/\s+/g, " ")).toContain(
    "Build rebalancing=drs (design 1), because it has the gentlest rebalancing beyond which degraded time and unmet CPU do not improve materially.",
  );
  expect(stdout.match(/none seen/g) ?? []).toEqual([]);
  expect(readFileSync(inFolder("out", "report.html"), "utf8")).toContain(
    "Degraded time of tenant-1 per year against live migrations",
  );
});

test("patching trades its interval against migrations, unless the difference is slight", async () => {
  const figuresOf = async (intervals) => {
    const options = { set: { "changes.patching.every": intervals }, replications: 30, method: "plain" };
    const { tradeOffs } = await sweep(parseScenario(PATCHED, "patched.yaml"), options);
    return tradeOffs.flatMap(({ figures }) =>
      figures.slice(0, 2).map(({ metric, lowest }) => [metric, lowest]),
    );
  };
  expect(await figuresOf(["20d", "73d"])).toEqual([
    ["update_interval", [0]],
    ["migrations_per_year", [1]],
  ]);
  expect(await figuresOf(["20d", "20.5d"])).toEqual([]);
});
