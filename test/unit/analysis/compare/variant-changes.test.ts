import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { modelDifferences } from "../../../../src/analysis/compare/design-changes.ts";
import { compile, parseVariants } from "../../../../src/scenario/index.ts";

const SITE = `
people: {team: {count: 2, response: 10m}}
domains: {rack: {count: 2}}
clusters:
  prod:
    platform: vsphere
    hosts: {host: {count: 6, cpu: 32, memory: 256GiB, in: rack}}
    instances:
      web: {count: 4, cpu: 2, memory: 4GiB, failures: software-default}
      db: {count: 1, cpu: 2, memory: 4GiB, failures: software-default}
changes:
  release: {to: shop, every: 14d, failures: software-default}
services:
  orders: {needs: db, failures: software-default}
  shop: {needs: [2 of web, orders]}
  reports: {needs: 1 of web, failures: software-default}
`;

const changesOf = (change: string) =>
  modelDifferences(parseVariants(`${SITE}variants: {other: {${change}}}`, "base.yaml").map(compile));

describe("the software of a service", () => {
  it.each([
    "clusters.prod.hosts.host.count: 9",
    "domains.rack.count: 3",
    "clusters.prod.platform: proxmox",
    "clusters.prod.platform: openstack, clusters.prod.management: none",
    "clusters.prod.rebalancing: none",
    "clusters.prod.instances.web.count: 8",
    "services.reports.failures: 2x software-default",
  ])("stays the same with %s", (change) => {
    expect(changesOf(change).hasSameSoftware("shop")).toBe(true);
  });

  it.each([
    "services.shop.failures: software-default",
    "services.orders.failures: 2x software-default",
    "services.shop.needs: [2 of web]",
    "services.shop.needs: [all of web, orders]",
    "clusters.prod.instances.db.failures: none",
    "clusters.prod.instances.web.failures: none",
    "clusters.prod.instances.web.failures: 3x software-default",
    "changes.release.every: 7d",
    "changes.release.failures: null",
    "people.team.response: 2h",
  ])("changes with %s", (change) => {
    expect(changesOf(change).hasSameSoftware("shop")).toBe(false);
  });

  it("is the same on all platforms of the bundled comparison", () => {
    const path = "scenarios/same-workload.yaml";
    const changes = modelDifferences(parseVariants(readFileSync(path, "utf8"), path).map(compile));
    for (const service of ["kubernetes-api", "worker-capacity", "management-plane"])
      expect(changes.hasSameSoftware(service), service).toBe(true);
  });
});

describe("rebalancing", () => {
  it.each(["none", "{drs: {threshold: 5}}"])("is all that %s changes", (setting) => {
    const changes = changesOf(`clusters.prod.rebalancing: ${setting}, title: Another`);
    expect([changes.changesRebalancing, changes.isSameSite("base", "other")]).toEqual([true, true]);
  });

  it("is not the only change if the hosts differ too", () => {
    const changes = changesOf("clusters.prod.rebalancing: none, clusters.prod.hosts.host.count: 8");
    expect([changes.changesRebalancing, changes.isSameSite("base", "other")]).toEqual([true, false]);
  });

  it.each(["clusters.prod.platform: proxmox", "clusters.prod.rebalancing: {drs: {threshold: 3}}"])(
    "is not the subject of a comparison with %s",
    (change) => expect(changesOf(change).changesRebalancing).toBe(false),
  );
});
