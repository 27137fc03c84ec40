/** Tests that no command calls a design "met" whose rare harm exceeds the error budget. */
import { describe, expect, test } from "vitest";
import { advise, batch, compare, parseScenario, size, sweep } from "../../../src/index.ts";
import { nightlyTest } from "../../support/cases.ts";
import { groupAmongHosts } from "./large-clusters.ts";

/** The VMs share a rack in 1 placement of 99, which raises the downtime from 31 s to 176 s a year. */
const PAIR = `
domains: {rack: {count: 50, failures: {outage: {mtbf: 2y, mttr: 8h}}}}
clusters:
  site:
    platform: plain
    hosts: {host: {count: 100, in: rack, cost: 1 kUSD/y, failures: none}}
    instances: {vm: {count: 2, apart: host}}
services:
  pair: {needs: 1 of vm, objective: 99.9998%, failures: {glitch: {mtbf: 30d, mttr: 2s}}}
`;
const QUORUM = groupAmongHosts({ need: 2, members: 3, hosts: 200, hasGlitches: true });
const OPTIONS = { seed: "5", workers: 1 };

describe.each([
  ["a pair that rarely shares a rack", PAIR, 176],
  ["a quorum among 200 hosts", QUORUM.text.replace("99.999%", "99.9998%"), QUORUM.exact],
])("%s, with an error budget of 63 s", (_, text, exact) => {
  const check = text === PAIR ? test : nightlyTest;
  const twice = () => ["a", "b"].map((name) => parseScenario(text, `${name}.yaml`));
  const expectHonest = (verdict, upper) => {
    expect(["missed", "undecided"]).toContain(verdict);
    expect(upper).toBeGreaterThan(0.9 * exact);
  };

  check.each([
    ["compare", compare],
    ["batch", batch],
  ])("is not met in a short %s", async (_, command) => {
    const { runs } = await command(twice(), { ...OPTIONS, replications: 30 });
    const [{ objective, metrics }] = runs[1].services;
    expectHonest(objective.verdict, metrics.downtime_per_year.upper);
  });

  check("is not met in a sample of designs that share a pilot", async () => {
    const set = { "clusters.site.instances.vm.start": "50s..80s" };
    const site = parseScenario(text.replace("prod:", "site:"));
    const { points } = await sweep(site, { ...OPTIONS, set, latin: 2 });
    for (const point of [0, 1]) expectHonest(points[point].verdict, points[point].downtime_per_year_s_upper);
  });

  nightlyTest("is not met in advise", async () => {
    const { objectives, downtime_s_per_year } = await advise(twice()[0], OPTIONS);
    expectHonest(objectives[0].verdict, downtime_s_per_year.upper);
  });

  nightlyTest("is not met in size", async () => {
    const { today } = await size(twice()[0], { ...OPTIONS, platforms: ["proxmox"] });
    expectHonest(today.verdict, today.downtime_s_per_year.upper);
  });

  check("is not selected", async () => {
    const { points, conclusion } = await sweep(twice(), { ...OPTIONS, select: true, replications: 200 });
    expectHonest(points[0].verdict, points[0].downtime_per_year_s_upper);
    expect(conclusion.decided && conclusion.design !== null).toBe(false);
  });
});
