/**
 * Tests the capacity that running VMs cannot use. The right answers follow from Nova's recordings
 * import-reserved-memory and stopped-holds-room.
 */
import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { useImport } from "../../unit/import/imported.ts";
import { runScripted } from "../platforms/scripted-run.ts";
import { FAIL, hostsAtEnd, site } from "./support.ts";

const { textOf } = useImport();

test.each([
  [{ memory: "95GiB" }, {}, "b"],
  [{ memory: "96GiB" }, {}, undefined],
  [[{ memory: "48GiB" }, { memory: "48GiB" }], {}, undefined],
  [{ memory: "96GiB" }, { overcommit: { memory: 1.5 } }, "b"],
  [{ cpu: 46 }, {}, "b"],
  [{ cpu: 47 }, {}, undefined],
  [{ memory: "1000GiB" }, {}, undefined],
])("beside the stopped VMs %j and with %j, a VM restarts on %s", (stopped, more, host) => {
  // The host has 127.5 GiB for instances, and 48 vCPUs at the default ratio.
  const cluster = { instances: { app: { memory: "32GiB" } }, stopped: { b: stopped }, ...more };
  expect(hostsAtEnd(site("openstack", cluster, FAIL))["app-1"]).toBe(host);
});

test("a stopped VM on an unknown host is an error", () => {
  const cluster = { instances: { app: {} }, stopped: { x: { cpu: 1 } } };
  expect(() => hostsAtEnd(site("openstack", cluster))).toThrow(/clusters\.c\.stopped\.x/);
});

/** Imports two hosts of 128 GiB. The server app has 32 GiB on h1, and `other` is on h2. */
function estateOf(other, reserves) {
  const sizes = [32, other.gib];
  const server = (ID, Host, Status = "ACTIVE") => ({ ID, Name: ID, Status, Networks: {}, Host, Flavor: ID });
  return textOf({
    "hypervisors.json": sizes.map((gib, i) => ({
      ...{ "Hypervisor Hostname": `h${i + 1}`, vCPUs: 32, "Memory MB": 131_072 },
      "Memory MB Used": 1024 * (gib + reserves[i]),
    })),
    "flavors.json": ["app", "other"].map((Name, i) => ({ ID: Name, Name, VCPUs: 4, RAM: 1024 * sizes[i] })),
    "servers.json": [server("app", "h1"), server("other", "h2", other.status)],
  });
}

test.each([
  ["the default reserve", { gib: 88 }, [0.5, 0.5], 2],
  ["a reserve of 16 GiB", { gib: 88 }, [16, 16], 1],
  ["a reserve on the target alone", { gib: 88 }, [0.5, 16], 1],
  ["a small stopped server", { gib: 88, status: "SHUTOFF" }, [0.5, 0.5], 1],
  ["a large stopped server", { gib: 110, status: "SHUTOFF" }, [0.5, 0.5], 0],
  ["a large shelved server", { gib: 110, status: "SHELVED_OFFLOADED" }, [0.5, -109.5], 1],
])("an import with %s keeps the right servers running without h1", async (_, other, reserves, running) => {
  const script = "only: script\nhorizon: 30d\nscript: [{at: 1h, fail: h1}]\n";
  expect(Object.keys(runScripted((await estateOf(other, reserves)) + script).running)).toHaveLength(running);
});

test("the stopped servers of a host go with it, if an override removes the host", async () => {
  const estate = await estateOf({ gib: 64, status: "SHUTOFF" }, [0.5, 0.5]);
  const withHosts = (count) =>
    compile(parseScenario(estate, "estate.yaml", { "clusters.cloud.hosts.host-32x128.count": count })).hosts;
  expect(withHosts(3).filter(({ stopped }) => stopped)).toHaveLength(1);
  expect(withHosts(1).filter(({ stopped }) => stopped)).toHaveLength(0);
});
