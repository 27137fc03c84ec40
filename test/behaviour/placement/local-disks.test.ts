/** Tests that local disks take room. The right answers follow from Nova's recording local-disk-full. */
import { expect, test } from "vitest";
import { useImport } from "../../unit/import/imported.ts";
import { DRAIN, FAIL, hostsAtEnd, replayOf, site, unplacedWarningOf } from "./support.ts";

const { imported } = useImport();

const cloud = (base, more) => ({
  storage: "empty",
  hosts: { a: { disk: "1000GiB" }, b: { disk: "1000GiB" } },
  instances: {
    local: { disk: "400GiB" },
    volume: { disk: "400GiB", storage: "shared" },
    base: { on: "b", disk: base },
  },
  ...more,
});

test.each([
  ["601GiB", undefined],
  ["600GiB", "b"],
])("beside a disk of %s, a server with a local disk restarts on %s", (base, host) => {
  expect(hostsAtEnd(site("openstack", cloud(base), FAIL))).toEqual({
    "local-1": host,
    "volume-1": "b",
    "base-1": "b",
  });
});

test("a disk that is being copied already takes its room", () => {
  const scenario = site("openstack", cloud("", { instances: { vm: { count: 2, disk: "400GiB" } } }), DRAIN);
  scenario.clusters.c.hosts.b.disk = "700GiB";
  expect(Object.values(hostsAtEnd(scenario)).sort()).toEqual(["a", "b"]);
  expect(replayOf(scenario)).toContain("lack free space on local disks");
});

test("a host that states no disk, and a platform that does not count disks, take any disk", () => {
  expect(hostsAtEnd(site("openstack", cloud("900GiB", { hosts: { a: {}, b: {} } }), FAIL))["local-1"]).toBe(
    "b",
  );
  expect(hostsAtEnd(site("vsphere", cloud("900GiB"), FAIL))["local-1"]).toBe("b");
});

test("a scenario whose disk fits no host opens, with a warning that names the rule", () => {
  expect(unplacedWarningOf(site("openstack", cloud("2000GiB"))).message).toContain("local disks");
});

test("an import has the disks of the servers that boot from images, and says that they may be local", async () => {
  const estateWith = (image) =>
    imported({
      "hypervisors.json": [1, 2].map((i) => ({
        "Hypervisor Hostname": `h${i}`,
        vCPUs: 8,
        "Memory MB": 65_536,
      })),
      "flavors.json": [{ ID: "f", Name: "f", VCPUs: 2, RAM: 8192, Disk: 40, Ephemeral: 20 }],
      "servers.json": [
        { ID: "s", Status: "ACTIVE", Networks: {}, Host: "h1", Flavor: "f", "Image Name": image },
      ],
    });
  const fromImage = await estateWith("ubuntu");
  expect(fromImage.at("clusters.cloud.instances.vm-2x8.disk")).toBe("60GiB");
  expect(fromImage.at("gaps.assumed-shared-disks")).toBeDefined();
  const fromVolume = await estateWith("N/A (booted from volume)");
  expect(fromVolume.at("clusters.cloud.instances.vm-2x8.disk")).toBeUndefined();
  expect(fromVolume.at("gaps.assumed-shared-disks")).toBeUndefined();
});
