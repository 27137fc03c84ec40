/** Tests that a drain makes no host swap, in the engine, in an import and in whatif alike. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { whatif } from "../../../src/api/whatif.ts";
import { useImport } from "../../unit/import/imported.ts";
import { runScripted } from "../platforms/scripted-run.ts";
import { expectAnswer } from "../whatif/support.ts";
import { DRAIN, FAIL, hostsAtEnd, replayOf, site } from "./support.ts";

const { textOf, write } = useImport();
const GIB = 2 ** 30;

/** The target has 128 GiB, of which another VM uses 64. */
const cluster = (usedMemory, overcommit = { used: 1 }) => ({
  overcommit,
  overload: "none",
  hosts: { a: {}, b: { reserved: { memory: "0B" } } },
  instances: { app: { memory: "100GiB", usedMemory }, other: { on: "b", memory: "64GiB" } },
});

test("a drain needs room for the used memory, but only under the limit, and a restart never does", () => {
  const hostAfter = (script, ...settings) =>
    hostsAtEnd(site("vsphere", cluster(...settings), script))["app-1"];
  expect(hostAfter(DRAIN, "64%")).toBe("b");
  expect(hostAfter(DRAIN, "65%")).toBe("a");
  expect(hostAfter(DRAIN, "65%", { used: 1.1 })).toBe("b");
  expect(hostAfter(DRAIN, "65%", {})).toBe("b");
  expect(hostAfter(FAIL, "65%")).toBe("b");
  expect(replayOf(site("vsphere", cluster("65%"), DRAIN))).toContain("the memory that the VM uses");
});

test("such a drain first moves the VM that has only one target", () => {
  const size = { memory: "100GiB" };
  const instances = { bound: { ...size, in: ["a", "b", { a: 1 }] }, free: size };
  const scenario = site(
    "proxmox",
    { ...cluster(), hosts: { a: { memory: "256GiB" }, b: {}, d: {} }, instances },
    DRAIN,
  );
  expect(hostsAtEnd(scenario)).toEqual({ "bound-1": "b", "free-1": "d" });
});

/** Three nodes of 256 GiB run four guests of 100 GiB, of which 101 and 102 are on pve1. */
function exportOf({ isMeasured = "guests", isPair = true }) {
  const measured = (what, gib) => (isMeasured === what ? gib * GIB : undefined);
  const guest = (vmid, node) => ({
    ...{ type: "qemu", vmid, name: `vm${vmid}`, node: `pve${node}`, status: "running", hastate: "started" },
    ...{ maxcpu: 4, maxmem: 100 * GIB, memhost: measured("guests", 100) },
  });
  const node = (i) => ({
    ...{ type: "node", node: `pve${i}`, maxcpu: 32, maxmem: 256 * GIB },
    mem: measured("nodes", i === 1 ? 200 : 100),
  });
  const rule = { rule: "pair", type: "resource-affinity", affinity: "positive", resources: "vm:101,vm:102" };
  return {
    "resources.json": [...[1, 2, 3].map(node), ...[1, 1, 2, 3].map((host, i) => guest(101 + i, host))],
    "rules.json": [{ ...rule, disable: !isPair }],
  };
}

test.each([
  ["a pair", {}, 0],
  ["a pair on measured nodes", { isMeasured: "nodes" }, 0],
  ["separate guests", { isPair: false }, 2],
])("whatif and the imported scenario agree on the drain of %s", async (_, parts, migrations) => {
  const scenario = {
    ...parse(await textOf(exportOf(parts))),
    ...{ only: "script", horizon: "2h", script: [{ at: "1h", maintain: "pve1", for: "1d" }] },
  };
  expect(runScripted(scenario).all("migration")).toHaveLength(migrations);
  const { drains } = await whatif(write(exportOf(parts)), { drain: ["pve1"] });
  expect([drains[0].finishes, drains[0].undecided]).toEqual([migrations > 0, undefined]);
});

test("whatif is not certain that HA leaves a VM down for lack of memory", async () => {
  const answer = await whatif(write(exportOf({})), { fail: ["pve1"], tolerate: 600 });
  expectAnswer(answer, "unknown", "unless HA overcommits the memory of a host");
});
