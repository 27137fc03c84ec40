/** Tests how the values, the recovery settings and the rows of a vSphere export are read. */
import { describe, expect, test } from "vitest";
import { list, node } from "../../../bench/inputs/site.ts";
import { whatif, whatifTable } from "../../../src/api/whatif.ts";
import { useImport } from "../../unit/import/imported.ts";
import { expectAnswer, reportOf } from "./support.ts";
import { rvtools, vm } from "./vsphere-export.ts";

const { write, imported } = useImport();
const DRAIN = { drain: ["esx-1"] };
const FAILURE = { fail: ["esx-1"], tolerate: "10m" };
const ask = (parts, question = DRAIN, more = {}) => whatif(write({ ...rvtools(parts), ...more }), question);
const disk = (more) => ({ vDisk: [{ VM: "app", Disk: "Hard disk 1", Path: "[san] app/app.vmdk", ...more }] });
const govc = (val) => ({
  "prod.json": [{ name: "configurationEx", val: { dasConfig: {}, drsConfig: {}, ...val } }],
});

describe("an enumerated column", () => {
  // The positions are those in govmomi's vim25/types/enum.go.
  test.each([
    ["safe", "", disk({ "Shared Bus": 0 })],
    ["unsafe", "virtual bus sharing", disk({ "Shared Bus": 1 })],
    ["safe", "", disk({ "Shared Bus": 2 })],
    ["unknown", 'The value "3" in "Shared Bus"', disk({ "Shared Bus": 3 })],
    ["unknown", 'The value "geteilt"', disk({ "Shared Bus": "geteilt" })],
    ["safe", "DRS is manual", { cluster: { "DRS default VM behavior": 0 } }],
    ["safe", "DRS is only partially automated", { cluster: { "DRS default VM behavior": 1 } }],
    ["safe", "", { app: { Powerstate: 1, "Connection state": 0, "FT State": 0 } }],
    ["unknown", "Fault Tolerance", { app: { "FT State": 5 } }],
    ["unknown", "--ignore ignored-latency-sensitivity", { app: { "Latency Sensitivity": "hoch" } }],
    ["unknown", '"VMotion support"', { hosts: [{}, { "VMotion support": "nee" }, {}] }],
    ["unknown", '"Cluster rule(s)"', { app: { "Cluster rule(s)": "Trennen", "Cluster rule name(s)": "r" } }],
  ])("makes a drain %s (%s)", async (verdict, text, parts) => {
    expectAnswer(await ask(parts), verdict, text);
  });

  test.each([
    ["unknown", { app: { "HA Restart Priority": 0 } }, {}],
    ["unknown", { cluster: { "Host monitoring": "aus" } }, {}],
    ["unknown", {}, govc({ dasConfig: { hostMonitoring: "paused" } })],
    ["safe", { app: { "HA Restart Priority": "Medium" } }, {}],
  ])("makes a failure %s with %j", async (verdict, parts, more) => {
    expectAnswer(await ask(parts, FAILURE, more), verdict);
  });

  test.each([
    [1, []],
    [3, [/Ignored the latency sensitivity/]],
    [9, [/The value "9" in "Latency Sensitivity" of 1 VM \(app\)/, /Ignored the latency/]],
  ])("gives the right warnings for a latency sensitivity of %i", async (value, patterns) => {
    const { checks } = await imported(rvtools({ app: { "Latency Sensitivity": value } }));
    const warnings = checks.filter((text) => /latency/i.test(text));
    expect(warnings).toEqual(expect.arrayContaining(patterns.map((each) => expect.stringMatching(each))));
    expect(warnings).toHaveLength(patterns.length);
  });
});

describe("a restart that must violate an anti-affinity rule", () => {
  const rule = { "Cluster rule(s)": "Anti Affinity", "Cluster rule name(s)": "db" };
  const vms = [1, 2, 3].map((host) => vm(`db${host}`, host, rule));
  const members = vms.map(({ VM }) => ({ value: VM }));
  const withOption = (key, value) =>
    govc({
      dasConfig: { option: [{ key, value }] },
      rule: [{ _typeName: "ClusterAntiAffinityRuleSpec", name: "db", vm: members }],
    });
  const KEY = "das.respectVmVmAntiAffinityRules";

  test.each([
    ["unsafe", "excluded by the rule db", withOption(KEY, { _value: "true" })],
    ["unsafe", "excluded by the rule db", withOption(KEY.toLowerCase(), "True")],
    ["safe", "", withOption(KEY, false)],
    ["unknown", KEY, withOption(KEY, "maybe")],
    ["unknown", KEY, withOption("das.isolationaddress0", "10.0.0.1")],
    ["unknown", KEY, {}],
  ])("is %s (%s)", async (verdict, text, more) => {
    expectAnswer(await ask({ vms }, FAILURE, more), verdict, text);
  });

  test("is not needed beside a free host", async () => {
    expectAnswer(await ask({ vms, hosts: [{}, {}, {}, {}] }, FAILURE), "safe");
  });

  test("leaves in doubt whether DRS keeps the rule during a drain", async () => {
    expectAnswer(await ask({ vms }, DRAIN, withOption(KEY, "true")), "unknown", "unless DRS");
  });

  test("is refused in the imported scenario too", async () => {
    const { model } = await imported({ ...rvtools({ vms }), ...withOption(KEY, "true") });
    expect(model.clusters[0].recovery.respectSeparation).toBe(true);
    expect(model.rules).toMatchObject([{ kind: "separate", must: true }]);
  });
});

describe("recovery", () => {
  test.each([
    ["unsafe", "HA does not protect it", { "DAS protection": "False" }],
    ["safe", "", { "DAS protection": "True" }],
    ["unknown", "BIOS setup", { "Boot BIOS setup": "True" }],
    ["unknown", "is being failed over", { "Vm Failover In Progress": "True" }],
  ])("after a failure is %s (%s)", async (verdict, text, app) => {
    expectAnswer(await ask({ app }, FAILURE), verdict, text);
  });

  test.each([
    ["the column", { app: { "DAS protection": "False", "HA Restart Priority": "disabled" } }, {}],
    [
      "the older field of govc",
      {},
      govc({ dasVmConfig: [{ key: { value: "app" }, restartPriority: "disabled" }] }),
    ],
  ])("waits for responders if %s turns HA off", async (_, parts, more) => {
    expectAnswer(await ask(parts, FAILURE, more), "unsafe", "someone must restart it");
  });

  const agents = (...states) => ({
    vms: [vm("app", 1), ...states.map((Powerstate, i) => vm(`vCLS-${i}`, i + 1, { Powerstate }))],
  });
  const OFF = agents("poweredOff", "poweredOff");
  test.each([
    ["all vCLS VMs are off", true, OFF, {}],
    ["they are off, and govc has DRS enabled", true, OFF, govc({ drsConfig: { enabled: true } })],
    [
      "the cluster is in retreat mode",
      true,
      agents(),
      govc({ systemVMsConfig: { deploymentMode: "ABSENT" } }),
    ],
    ["one runs", false, agents("poweredOff", "poweredOn"), {}],
    ["none is listed", false, agents(), {}],
    [
      "ESXi 9 needs none",
      false,
      { ...OFF, hosts: Array(3).fill({ "ESX Version": "VMware ESXi 9.0.0" }) },
      {},
    ],
  ])("if %s, the lack of DRS is %s", async (_, isManual, parts, more) => {
    const { drains } = await ask(parts, DRAIN, more);
    const { model } = await imported({ ...rvtools(parts), ...more });
    expect([drains[0].manual ?? false, !model.clusters[0].rebalancing.enabled]).toEqual([isManual, isManual]);
  });
});

describe("a row of another sheet", () => {
  const SHARED = { "Shared Bus": "virtualSharing" };
  test.each([
    ["unsafe", "app has a SCSI controller", { VM: "renamed", "VM ID": "app" }],
    ["unsafe", "app has a SCSI controller", { VM: "web", "VM ID": "app" }],
    ["safe", "", { VM: "app", "VM ID": "web" }],
    ["unknown", "rows for ghost", { VM: "ghost" }],
    ["unknown", "rows for ghost", { VM: "ghost", Host: "esx-1" }],
    ["safe", "", { VM: "ghost", Host: "esx-2" }],
    ["safe", "", { VM: "ghost", Cluster: "other" }],
    ["safe", "", { VM: "ghost", Powerstate: "poweredOff" }],
    ["safe", "", { VM: "Total" }],
  ])("makes a drain %s (%s) with %j", async (verdict, text, row) => {
    expectAnswer(await ask(disk({ ...SHARED, ...row })), verdict, text);
  });

  test("is reported by the import if it matches nothing", async () => {
    const { checks } = await imported(rvtools(disk({ VM: "ghost" })));
    expect(checks).toContainEqual(expect.stringContaining("Ignored the rows of 1 VM (ghost)"));
  });

  test("that sums up the hosts or the datastores is neither", async () => {
    const total = { Host: "Total", Datacenter: "", Cluster: "", "# Cores": 64 };
    const parts = { hosts: [{}, {}, total], cluster: { NumHosts: 2 }, datastores: [{ Name: "Summe" }] };
    const files = write(rvtools(parts));
    expect((await whatifTable(files)).rows.map(({ name }) => name).sort()).toEqual(["esx-1", "esx-2"]);
    await expect(whatif(files, { fail: ["Summe"] })).rejects.toThrow("have no node, host");
  });
});

test.each([
  ["the label of its hypervisor", {}, { "node.cluster.x-k8s.io/esxi-host": "esx-1" }],
  ["an export of its VM", rvtools({}), {}],
])("a question about a node with %s asks for the missing pods", async (_, exports, labels) => {
  const files = write({ ...exports, "nodes.json": list([node("app", labels)]) });
  await expect(whatif(files, { drain: ["node/app"] })).rejects.toThrow('have no pods for the node "app"');
  await expect(whatif(files, { drain: ["other"] })).rejects.toThrow("have no node, host");
});

test("an unknown does not ask for the sheet that revealed it", async () => {
  const answer = await ask(disk({ Raw: "True" }));
  expect([answer.verdict, answer.next_steps], reportOf(answer)).toEqual(["unknown", undefined]);
});

test("a roll takes the name of a cluster", async () => {
  const hosts = [{}, {}, {}, { Cluster: "test lab" }, { Cluster: "test lab" }];
  const rolled = async (name) => (await ask({ hosts, cluster: { NumHosts: 3 } }, { roll: [name] })).reboots;
  expect(await rolled("PROD")).toEqual(["esx-1", "esx-2", "esx-3"]);
  expect(await rolled("test lab")).toEqual(["esx-4", "esx-5"]);
  expect(await rolled("esx-5,prod")).toEqual(["esx-5", "esx-1", "esx-2", "esx-3"]);
});
