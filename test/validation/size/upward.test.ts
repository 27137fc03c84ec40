/** Compares the hosts that `size` adds with a binomial law: each host is down for 5 % of the time. */

import { expect, test } from "vitest";
import { parseScenario, size } from "../../../src/index.ts";
import { nightlyTest } from "../../support/cases.ts";

const SITE = `
people: {team: 20}
clusters:
  site:
    platform: plain
    hosts: {host: {count: 3, failures: {from: none, crash: {mtbf: 95h, mttr: 5h}}}}
    instances: {vm: {}}
services: {app: {needs: 1 of host}}`;

const sized = async (changes) =>
  (await size(parseScenario(SITE, "site.yaml", changes), { workers: 1 })).designs[0];

test("an SLO of 99.95 % needs three hosts, because two are down together for 0.25 %", async () => {
  const design = await sized({ "services.app.objective": "99.95%" });
  expect(design).toMatchObject({ hosts: 3, verdict: "met", clusters: [{ limit: { check: "SLO" } }] });
  expect(design.downtime_s_per_year.estimate / (0.05 ** 3 * 8760 * 3600)).toBeCloseTo(1, 0.6);
});

nightlyTest(
  "without an SLO, a fourth host saves 95 % of today's downtime, and a fifth only 4.75 %",
  async () => {
    expect(await sized({})).toMatchObject({
      hosts: 4,
      verdict: null,
      clusters: [{ limit: { check: "downtime" } }],
    });
  },
);

test("if no number of hosts meets the SLO, the design has its capacity minimum and the cause", async () => {
  const design = await sized({
    "services.app.objective": "99%",
    "services.app.failures.bug": { mtbf: "100h", mttr: "5h" },
  });
  expect(design).toMatchObject({ hosts: 2, verdict: "missed" });
  expect(design.dominant[0].cause).toBe("app bug");
});

test("an average VM is down for 5 % on any number of hosts, whereas all VMs gain from fewer", async () => {
  const { average_vm, services } = await sized({
    "clusters.site.recovery": "none",
    "clusters.site.instances.vm": { count: 6, failures: "none", start: "0s" },
    "services.app.needs": "all of vm",
  });
  expect(average_vm.downtime_s_per_year.estimate / (0.05 * 8760 * 3600)).toBeCloseTo(1, 0.7);
  expect(services).toMatchObject([{ name: "app", main_cause: { cause: "host crash" } }]);
});
