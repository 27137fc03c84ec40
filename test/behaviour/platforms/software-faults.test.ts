/**
 * Tests that every management plane and storage layer has the same software faults, if a scenario has any.
 */
import { describe, expect, it } from "vitest";
import { mean } from "../../../src/kernel/distributions.ts";
import { nonInfrastructureCauses } from "../../../src/model/causes/infrastructure.ts";
import type { Model } from "../../../src/model/model.ts";
import { YEAR } from "../../../src/text/units.ts";
import { modelFor, simulate, totals } from "../../support/simulate.ts";

const site = (cluster: string, rest = "", failures = "software-default") => `
clusters:
  prod: {${cluster}, hosts: {node: 6}, instances: {vm: {count: 2, failures: ${failures}}}}
${rest || "services: {app: {needs: 1 of vm}}"}
`;

/** Returns the yearly rate of the random faults of the components of `owner` whose names contain `name`. */
function faultsPerYear({ processes }: Model, owner: string, name: string): number {
  return processes
    .filter((process) => process.owner === owner && process.name.includes(name))
    .reduce((sum, { lifetime }) => sum + YEAR / mean(lifetime), 0);
}

const planeFaults = (text: string, name = "management-plane") =>
  faultsPerYear(modelFor(text, {}), "service", name);
const storageFaults = (text: string) => faultsPerYear(modelFor(text, {}), "domain", "");

/** software-default has a fault every 16 months, and a certificate and a mistake every 6 years each. */
const SERVICE_FAULTS = 12 / 16 + 2 / 6;

describe("in a scenario with software faults", () => {
  it.each(["vsphere", "openstack", "kubevirt", "openshift", "kubermatic", "harvester", "proxmox", "nutanix"])(
    "the management plane and the default storage of %s fail at the common rates",
    (platform) => {
      expect(planeFaults(site(`platform: ${platform}`))).toBeCloseTo(SERVICE_FAULTS, 1);
      expect(storageFaults(site(`platform: ${platform}`))).toBeCloseTo(0.1, 6);
    },
  );

  it.each([
    ["platform: vsphere, storage: vsan", ""],
    ["platform: openstack, storage: {ceph: {copies: 3}}", ""],
    ["platform: kubevirt, storage: longhorn", ""],
    ["platform: vsphere, storage: array", "domains: {array: {}}"],
    ["platform: vsphere, storage: fast", "domains: {fast: {kind: array}}"],
  ])("the storage of {%s} fails once in ten years", (cluster, domains) => {
    expect(storageFaults(`${site(cluster)}${domains}`)).toBeCloseTo(0.1, 6);
  });

  it("hosts that already depend on storage software get no second layer", () => {
    const text = site("platform: harvester").replace("node: 6", "node: {count: 6, needs: longhorn}");
    expect(storageFaults(`${text}domains: {longhorn: {kind: array}}`)).toBeCloseTo(0.1, 6);
  });

  it("local disks have no storage layer", () => {
    expect(storageFaults(site("platform: vsphere, storage: local"))).toBe(0);
  });

  it("a management plane that the scenario defines has the faults, unless it or a dependency has its own", () => {
    const plane = (keystone: string) =>
      site(
        "platform: openstack, management: api",
        `services: {api: {needs: keystone}, keystone: {needs: 1 of node${keystone}}}`,
      );
    expect(planeFaults(plane(""), "api")).toBeCloseTo(SERVICE_FAULTS, 1);
    expect(planeFaults(plane(", failures: software-default"), "api")).toBe(0);
  });

  it("the scenario can remove or scale them", () => {
    const text = site("platform: kubevirt", "services: {management-plane: {failures: none}}");
    expect(planeFaults(text)).toBe(0);
    expect(storageFaults(`${text}domains: {prod-datastore-software: none}`)).toBe(0);
    expect(storageFaults(`${text}domains: {prod-datastore-software: {failures: 3x}}`)).toBeCloseTo(0.3, 6);
  });

  it.each([
    ["{fault: {mtbf: 4 months}}", 12 / 4 + 2 / 6],
    ["{fault: {mtbf: 4 months, repair: 1h}}", 12 / 4 + 2 / 6],
    ["{certificate: none}", 12 / 16 + 1 / 6],
    ["3x", 3 * SERVICE_FAULTS],
    ["{outage: {mtbf: 2y, repair: 1h}}", 1 / 2],
  ])("a management plane with `failures: %s` has the expected rate of faults", (failures, perYear) => {
    const text = site("platform: openstack", `services: {management-plane: {failures: ${failures}}}`);
    expect(planeFaults(text) / perYear).toBeCloseTo(1, 1);
  });

  it("they do not count as infrastructure", () => {
    const model = modelFor(site("platform: harvester"), {});
    expect(nonInfrastructureCauses(model).map((cause) => model.causes[cause])).toEqual(
      expect.arrayContaining(["prod-datastore-software fault", "management-plane fault"]),
    );
    expect(storageFaults(`${site("platform: harvester")}only: infrastructure`)).toBe(0);
  });

  it("a fault of the storage software stalls every guest for its duration", () => {
    const text = `${site("platform: openstack, storage: ceph, diskTimeout: never")}
horizon: 3h
only: script
domains: {prod-datastore-software: {}}
script: [{at: 1h, fail: prod-datastore-software, for: 10m}]`;
    expect(totals(simulate(text, 1), "downtime_s")).toEqual([600]);
  });

  it("a software fault of the Proxmox VE management plane fences no host, because the quorum remains", () => {
    const text = `horizon: 10d
initialState: new
clusters:
  prod: {platform: proxmox, hosts: {node: {count: 3, failures: none}}, instances: {vm: {failures: none}}}
services:
  app: {needs: vm}
  management-plane: {failures: {fault: {lifetime: 1d, repair: 1h}}}`;
    const simulated = simulate(text, 1);
    expect(totals(simulated, "downtime_s", 1)).toEqual([9 * 3600]);
    expect(totals(simulated, "downtime_s", 0)).toEqual([0]);
  });
});

it("a scenario without software faults gets none for its platform", () => {
  const text = site("platform: harvester", "", "none");
  expect([planeFaults(text), storageFaults(text)]).toEqual([0, 0]);
});
