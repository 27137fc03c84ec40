/** Checks reboots and rolls, on nodes, on hypervisors and across both layers. */
import { describe, expect, test } from "vitest";
import { CONTROL, list, node } from "../../../bench/inputs/site.ts";
import { whatif } from "../../../src/api/whatif.ts";
import { ciTest } from "../../support/cases.ts";
import { useImport } from "../../unit/import/imported.ts";
import { budget, HOST, NODES, object, pod, REQUIRED, selecting, ZONE } from "../../unit/import/manifests.ts";
import { useExports } from "../../validation/kubernetes/exports.ts";
import { editing, expectAnswer, running, textsOf } from "./support.ts";
import { rvtools, vm } from "./vsphere-export.ts";

const { write } = useImport();
const filesOf = useExports("live-exports.json.gz");
const ask = (items, options, nodes = NODES) =>
  whatif(write({ "cluster.json": list([...nodes, ...items]) }), options);
const ALL = ["n1", "n2", "n3", "n4"];
const APART = {
  affinity: { podAntiAffinity: { [REQUIRED]: [{ topologyKey: HOST, labelSelector: selecting("web") }] } },
};
const MINUTE = 60;

describe("a reboot", () => {
  test.each([
    ["safe", "singleton-controller", "worker-1", "is down for about 20 s"],
    ["safe", "one-per-node", "worker-1", "waits until the reboot is over"],
    ["safe", "rook-healthy", "worker-1", "waits until the reboot is over"],
    ["unsafe", "etcd-member-crashing", "cp-1", "The quorum of etcd is down"],
    ["unsafe", "cp-not-ready-drain", "cp-1", "The quorum of etcd is down"],
    ["unsafe", "claim-being-deleted", "worker-1", "loses the data"],
    ["unsafe", "node-name", "worker-1", "shop/tunnel is down for about 2"],
    ["unsafe", "quota-lowered", "worker-1", "gets no successor"],
    ["unknown", "longhorn-one-copy", "worker-1", "has one copy"],
  ])("that tolerates 60 s is %s in %s", async (verdict, name, target, text) => {
    expectAnswer(await whatif(filesOf(name), { reboot: [`node/${target}`], tolerate: 60 }), verdict, text);
  });

  test.each([
    [{ machine: 20 * MINUTE }, undefined],
    [{ vm: 5 * MINUTE }, "vsphere://1"],
  ])("interrupts a single replica that waits, for the assumed %j", async (times, providerID) => {
    const nodes = ALL.map((name) => node(name, {}, providerID));
    const answer = await ask(
      running("web", ["n1"], { nodeSelector: { [HOST]: "n1" } }),
      { reboot: ["n1"] },
      nodes,
    );
    const [time] = Object.values(times);
    expect(answer).toMatchObject({ verdict: "unsafe", reboot_s: times });
    // The pod stops for 2 s before the reboot, and starts for 20 s after it.
    const { down_s } = answer.findings.find(({ kind }) => kind === "interrupted");
    expect(down_s).toBeGreaterThanOrEqual(time + 22);
    expect(down_s).toBeLessThan(time + MINUTE);
  });

  test.each([
    ["safe", { unschedulable: true }],
    ["unsafe", { taints: [{ key: "node.kubernetes.io/disk-pressure", effect: "NoSchedule" }] }],
  ])("is %s for a waiting replica if its node has %j", async (verdict, spec) => {
    const nodes = [{ ...NODES[0], spec }, ...NODES.slice(1)];
    expect((await ask(running("web", ALL, APART), { reboot: ["n1"] }, nodes)).verdict).toBe(verdict);
  });

  test("meets a failure while the node is off", async () => {
    const healed = editing(/etcd-cp-3/, ({ status }) =>
      Object.assign(status.conditions[0], { status: "True" }),
    );
    const asked = (fail) => whatif(filesOf("etcd-member-crashing", healed), { reboot: ["cp-1"], fail });
    expectAnswer(await asked([]), "safe", "etcd has 2 of 3 members during the reboot");
    expectAnswer(await asked(["cp-2"]), "unsafe", "The quorum of etcd is down");
  });

  test("of a Ceph node stops the OSDs' service if another Ceph node fails meanwhile", async () => {
    const answer = await whatif(filesOf("rook-healthy"), { reboot: ["worker-1"], fail: ["worker-2"] });
    expectAnswer(answer, "unsafe", "rook-ceph/rook-ceph-osd is down");
  });

  test("is safe for one of three monitors of Rook", async () => {
    const monitors = ["n1", "n2", "n3"].flatMap((name) =>
      running(`rook-ceph-mon-${name}`, [name], { nodeSelector: { [HOST]: name } }),
    );
    const all = budget("rook-ceph-mon-pdb", { maxUnavailable: 1, selector: {} });
    expectAnswer(await ask([...monitors, all], { reboot: ["n1"] }), "safe");
    expectAnswer(await ask(monitors, { reboot: ["n1"] }), "unsafe", "rook-ceph-mon-n1 is down");
  });
});

describe("a roll", () => {
  const web = (spare) => [...running("web", ALL, APART), budget("web", { maxUnavailable: spare })];

  test.each([1, 2, 3])("is safe for as many nodes at once as the budget allows: %i", async (spare) => {
    const { verdict, roll } = await ask(web(spare), { roll: "n*", ignore: ["missing-control-plane"] });
    expect([verdict, roll.largest_parallel, roll.tested_all]).toEqual(["safe", spare, true]);
  });

  test.each([
    [1, 4],
    [2, 2],
    [3, 2],
  ])("of %i at once takes %i steps, each a little longer than a reboot", async (parallel, steps) => {
    const { roll } = await ask(web(3), { roll: ALL, parallel });
    expect(roll.steps).toHaveLength(steps);
    expect(roll.duration_s / steps).toBeGreaterThan(20 * MINUTE);
    expect(roll.duration_s / steps).toBeLessThan(21 * MINUTE);
  });

  test("ends with a blocked step", async () => {
    const { roll, findings } = await ask([...running("gate", ["n2"]), budget("gate", { minAvailable: 1 })], {
      roll: ALL,
    });
    expect(roll).toMatchObject({ unreached: ["n3", "n4"], duration_s: null, largest_parallel: null });
    expect([roll.steps.map(({ verdict }) => verdict), findings[0].step]).toEqual([["safe", "unsafe"], 2]);
  });

  ciTest("tests only some sizes of a long order, and says so", async () => {
    const nodes = Array.from({ length: 30 }, (_, i) => node(`n${i + 1}`));
    const { roll } = await ask(
      web(1),
      { roll: "*" },
      nodes
        .slice(0, 4)
        .concat(
          nodes.slice(4).map((each) => ({ ...each, spec: { taints: [{ key: "a", effect: "NoSchedule" }] } })),
        ),
    );
    expect([roll.largest_parallel, roll.tested_all, roll.tested_parallel.slice(-4)]).toEqual([
      1,
      false,
      [16, 20, 25, 30],
    ]);
  });

  test("counts the pods that a Job loses in all steps", async () => {
    const spec = { nodeName: "n1", containers: [{}] };
    const job = pod(
      "train-a",
      "n1",
      { ownerReferences: [{ kind: "Job", name: "train" }] },
      { spec, status: { conditions: [{ type: "Ready", status: "True" }] } },
    );
    const items = [
      ...running("web", ["n1", "n2"]),
      job,
      object("Job", "train", { spec: { backoffLimit: 1 } }),
    ];
    const { roll } = await ask(items, { roll: ["n1", "n2"], ignore: ["web"] }, NODES.slice(0, 2));
    expect(roll.steps.map(({ verdict }) => verdict)).toEqual(["safe", "unsafe"]);
  });

  test("keeps its doubt about the successor of an unready pod", async () => {
    const items = editing(/web-abc-0/, ({ status }) =>
      Object.assign(status.conditions[0], { status: "False" }),
    )(running("web", ["n1", "n2"]));
    const { roll } = await ask(items, { roll: ["n1", "n2"] });
    expect(roll.steps.map(({ verdict }) => verdict)).toEqual(["safe", "unknown"]);
  });

  test("reports its progress", async () => {
    const shares = [];
    await ask(web(1), { roll: ALL, onProgress: (done, of) => shares.push(done / of) });
    expect([shares.length > 4, shares]).toEqual([true, shares.toSorted((a, b) => a - b)]);
  });

  test.each([
    [
      ["n3", "node/n1"],
      ["n3", "n1"],
    ],
    ["n3,n1,n3", ["n3", "n1"]],
    ["node/n2\nnode/n1", ["n2", "n1"]],
    ["N*", ALL],
    ["west", ["n3", "n4"]],
    [`${ZONE}=east`, ["n1", "n2"]],
    [`${ZONE} in (west, north),example.com/chassis!=c1`, ["n4"]],
    ["example.com/chassis", ALL],
    ["!node-role.kubernetes.io/control-plane", ALL],
  ])("selects %j", async (roll, names) => {
    expect((await ask(web(1), { roll })).reboots).toEqual(names);
  });

  test.each([
    [{ roll: "x*" }, 'no node or host matches "x*"'],
    [{ roll: "pool=none" }, "no node has the labels"],
    [{ roll: "a in (b" }, "no valid label selector"],
    [{ roll: "" }, "is empty"],
    [{ roll: "n9" }, "did you mean"],
    [{ roll: "n1", drain: ["n2"] }, "cannot be combined"],
    [{ drain: ["n2"], parallel: 2 }, "applies only to a roll"],
    [{ roll: "n1", parallel: 0 }, "at least 1"],
  ])("refuses %j", async (options, message) => {
    await expect(ask(web(1), options)).rejects.toThrow(message);
  });
});

describe("a roll of ESXi hosts", () => {
  const members = [1, 2, 3].map((n) => `cp-${n}`);
  const files = () =>
    write({
      ...rvtools({ vms: members.map((name, i) => vm(name, i + 1)) }),
      "nodes.json": list([...members.map((name) => node(name, CONTROL)), ...running("web", members)]),
    });

  test("gathers etcd members on one host, without an outage", async () => {
    const answer = await whatif(files(), { roll: "esx-*" });
    expect([answer.verdict, answer.roll.steps.length]).toEqual(["safe", 3]);
    expect(textsOf(answer.roll.steps[2], "exposed")).toContainEqual(
      expect.stringMatching(/^etcd has 3 of 3 members afterward, but several share a host/),
    );
  });

  test("needs each host back before the next", async () => {
    const vms = [1, 2, 3].map((n) => vm(`app${n}`, n, { Memory: 100 * 1024 }));
    const { verdict, roll } = await whatif(
      write(rvtools({ hosts: [1, 2, 3].map(() => ({ "# Memory": 256 * 1024 })), vms })),
      { roll: "esx-*" },
    );
    expect([verdict, roll.largest_parallel]).toEqual(["safe", 1]);
  });

  test("is not a roll of their nodes, whose VMs are switched off one by one", async () => {
    const answer = await whatif(files(), { roll: "cp-*", ignore: ["web"] });
    expect([answer.verdict, answer.roll.largest_parallel, answer.reboot_s]).toEqual([
      "safe",
      1,
      { vm: 5 * MINUTE },
    ]);
  });
});

test("the answer has the newest time of the objects, but not a deletion that is due later", async () => {
  const conditions = [{ type: "Ready", status: "True", lastHeartbeatTime: "2026-03-01T10:00:00Z" }];
  const nodes = NODES.map((each) => ({ ...each, status: { ...each.status, conditions } }));
  const times = { creationTimestamp: "2026-02-01T00:00:00Z", deletionTimestamp: "2027-01-01T00:00:00Z" };
  const items = [...running("web", ["n1", "n2"]), { kind: "ConfigMap", metadata: { name: "a", ...times } }];
  expect((await ask(items, { drain: ["n1"] }, nodes)).exported_at).toBe("2026-03-01T10:00:00Z");
});

test("the output of kubectl cluster-info dump is read without its logs", async () => {
  const log =
    '==== START logs for container a of pod default/web ====\n{"level":\n==== END logs for container a of pod default/web ====';
  const dump = [JSON.stringify(list(NODES)), log, JSON.stringify(list(running("web", ["n1", "n2"])))].join(
    "\n",
  );
  expectAnswer(await whatif(write({ "dump.txt": dump }), { drain: ["n1"] }), "safe");
});

test.each([
  ["reboot", true],
  ["drain", false],
])("after a %s, the wait for a volume is named: %s", async (action, isNamed) => {
  const items = running("wiki", ["n1"], { volumes: [{ persistentVolumeClaim: { claimName: "data" } }] });
  const { findings } = await ask(items, { [action]: ["n1"] });
  const { text } = findings.find(({ kind }) => kind === "interrupted");
  expect(text.includes("n1 goes off before it releases a volume"), text).toBe(isNamed);
});

test("an unknown asks for Longhorn's replicas if the files lack them", async () => {
  const claim = object("PersistentVolumeClaim", "data", {
    spec: { storageClassName: "longhorn", accessModes: ["ReadWriteOnce"] },
  });
  const items = running("wiki", ["n4"], { volumes: [{ persistentVolumeClaim: { claimName: "data" } }] });
  const { next_steps } = await ask([claim, ...items], { fail: ["n1", "n2", "n3"], strict: true });
  expect(next_steps).toEqual([expect.stringContaining("replicas.longhorn.io")]);
});

test("a volume on a failed node is named, and so is a missing export of pods", async () => {
  const items = running("wiki", ["n1"], { volumes: [{ persistentVolumeClaim: { claimName: "data" } }] });
  expectAnswer(await ask(items, { fail: ["n1"] }), "unsafe", "its volume stays attached until n1 returns");
  const { unknowns } = await ask([items[0]], { drain: ["n1"] });
  expect(unknowns.join()).toContain('run. Add the output of "kubectl get po -A');
});
