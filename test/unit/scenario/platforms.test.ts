/**
 * Tests what a platform adds to a scenario, the choices that it offers, and the settings that administrators
 * can tune.
 */
import { describe, expect, test } from "vitest";
import { MACHINE_PLATFORMS } from "../../../src/catalog/platforms/index.ts";
import { mean } from "../../../src/kernel/distributions.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { ciTest } from "../../support/cases.ts";

const site = (platform: string, more = "") => `
clusters:
  prod:
    platform: ${platform}
    hosts: {esx: {count: 5, cpu: 16, memory: 64GB}}
    instances: {worker: {count: 4, cpu: 2, memory: 8GB}}
    ${more}
changes:
  patches: {to: prod, every: 30d}
services:
  workers: {needs: 3 of worker}
`;
const model = (platform: string, more = "") => compile(parseScenario(site(platform, more), "s.yaml"));
const recovery = (platform: string, more = "") => model(platform, more).clusters[0].recovery;

describe("a platform adds its management plane", () => {
  test.each([
    ["vsphere", ["vcenter"]],
    ["openstack", ["galera", "rabbitmq"]],
    ["proxmox", ["corosync"]],
    ["kubevirt", ["platform-etcd"]],
  ])("on %s, where it consists of %j", (platform, parts) => {
    const { services, quorums, groups, clusters } = model(platform);
    expect(services.map(({ name }) => name)).toEqual(["workers", "management-plane"]);
    expect(services[clusters[0].management].name).toBe("management-plane");
    const names = [...quorums, ...groups].map(({ name }) => name).join(" ");
    for (const part of parts) expect(names).toContain(part);
  });

  test("unless the cluster names another service, or none", () => {
    expect(model("vsphere", "management: none").services).toHaveLength(1);
    expect(model("vsphere", "management: workers").clusters[0].management).toBe(0);
  });
});

describe("a choice of the platform", () => {
  test("is selected by name, with its settings nested under that name", () => {
    expect(recovery("openstack").by).not.toBe("automatic");
    expect(recovery("openstack", "recovery: masakari")).toMatchObject({
      by: "automatic",
      concurrencyPerLostHost: 3,
    });
    const tuned = recovery("openstack", "recovery: {masakari: {atOnce: 8}}");
    expect(tuned.concurrencyPerLostHost).toBe(8);
  });

  ciTest("compiles for every option of every platform", () => {
    for (const { name, recovery, rebalancing, storage } of MACHINE_PLATFORMS) {
      for (const [key, choices] of Object.entries({ recovery, rebalancing, storage })) {
        for (const choice of Object.keys(choices)) model(name, `${key}: ${choice}`);
      }
    }
  });

  test("is rejected with the available options if the platform lacks it", () => {
    expect(() => model("proxmox", "recovery: masakari")).toThrow(/expected one of: ha-manager, none, people/);
  });
});

test("a platform is tuned with the product's own option names", () => {
  const usual = recovery("openstack", "recovery: people");
  const slower = recovery("{openstack: {service_down_time: 120s}}", "recovery: people");
  expect(mean(slower.deadAfter) - mean(usual.deadAfter)).toBeCloseTo(60, 6);
  const paused = model("{openstack: {live_migration_timeout_action: force_complete}}").clusters[0];
  expect(paused.migration.timeoutAction).toBe("pause");
  expect(() => model("{openstack: {service_downtime: 120s}}")).toThrow(/did you mean "service_down_time"/);
});

test("identical services each get their own instances", () => {
  const text = site("plain", "management: none")
    .replace("worker: {", "tenant-etcd: {count: 3, cpu: 1, memory: 1GB, per: tenant}, worker: {")
    .concat("  tenant: {count: 2, quorum: {etcd: tenant-etcd}}\n  one: {needs: 1 of tenant}\n");
  const { services, quorums, instances } = compile(parseScenario(text, "s.yaml"));
  expect(services.map(({ name }) => name)).toEqual(["workers", "tenant-1", "tenant-2", "one"]);
  expect(quorums.map(({ members }) => members.map(({ index }) => instances[index].name))).toEqual([
    [1, 2, 3].map((i) => `prod/tenant-1-tenant-etcd-${i}`),
    [1, 2, 3].map((i) => `prod/tenant-2-tenant-etcd-${i}`),
  ]);
});

test("a script compiles to timed failures and maintenance, and is rejected if it names an unknown host", () => {
  const script = `only: script\nscript:\n  - {at: 10h, fail: prod/esx-01, for: 2h}\n  - {at: 20h, maintain: prod/esx-02}\n`;
  const {
    script: events,
    hosts,
    processes,
  } = compile(parseScenario(`${site("vsphere")}${script}`, "s.yaml"));
  expect(events.map(({ at }) => at)).toEqual([10 * 3600, 20 * 3600]);
  expect(processes[events[0].processes[0]]).toMatchObject({ owner: "host", subject: 0 });
  expect(hosts[events[1].maintenance[0]].name).toBe("prod/esx-02");
  const wrong = script.replace("esx-01", "esx-09");
  expect(() => compile(parseScenario(`${site("vsphere")}${wrong}`, "s.yaml"))).toThrow(/esx-09/);
});
