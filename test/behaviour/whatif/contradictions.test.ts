/** Tests exports that show more than the model would believe, or less than the cluster has. */
import { describe, expect, test } from "vitest";
import { CONTROL, list, node } from "../../../bench/inputs/site.ts";
import { whatif } from "../../../src/api/whatif.ts";
import { useImport } from "../../unit/import/imported.ts";
import { NODES, pod, service, withEnv } from "../../unit/import/manifests.ts";
import { editing, expectAnswer, running } from "./support.ts";

const { write } = useImport();
const ask = (items, question) => whatif(write({ "cluster.json": list(structuredClone(items)) }), question);
const ready = (status) => ({ conditions: [{ type: "Ready", status }] });
const withStatus = (pattern, status, items) =>
  editing(pattern, (item) => Object.assign(item.status, status))(structuredClone(items));

describe("a control plane on two NotReady nodes", () => {
  const names = ["cp1", "cp2", "cp3"];
  const staticPod = (program, name) =>
    pod(
      `kube-system/${program}-${name}`,
      name,
      { ownerReferences: [{ kind: "Node", name }] },
      { status: { phase: "Running", ...ready("True") } },
    );
  const items = withStatus(/Node cp[23]/, ready("False"), [
    ...NODES,
    ...names.flatMap((name) => [
      node(name, CONTROL),
      staticPod("etcd", name),
      staticPod("kube-apiserver", name),
    ]),
    ...running("web", ["n1", "n2"]),
  ]);

  test.each([
    ["unsafe", "The quorum of etcd stays down", { fail: names }],
    ["unsafe", "The quorum of etcd stays down", { fail: ["cp2", "cp3"] }],
    ["safe", "", { drain: ["n1"] }],
    ["unknown", "cp2 is NotReady, but its control plane pods are ready", { drain: ["cp2"] }],
  ])("with ready pods gives %s (%s)", async (verdict, text, question) => {
    expectAnswer(await ask(items, question), verdict, text);
  });

  test("without ready pods there still cannot lose its last node safely", async () => {
    const answer = await ask(withStatus(/Pod .*cp[23]/, ready("False"), items), { fail: ["cp1"] });
    expectAnswer(answer, "unknown", "kubernetes-api counts as down already");
    expect(answer.safe_with).toBeUndefined();
  });
});

describe("a service whose only pod is on a NotReady node", () => {
  const items = withStatus(/Node n1/, ready("False"), [...NODES, ...running("web", ["n1"]), service("web")]);

  test.each([
    ["unknown", "True", { fail: ["n1"] }],
    ["unknown", "True", { fail: ["east"] }],
    ["safe", "True", { fail: ["n1"], ignore: ["web"] }],
    ["safe", "True", { fail: ["n3"], ignore: ["missing-control-plane"] }],
    ["safe", "False", { fail: ["n1"] }],
  ])("is %s if its readiness is %s, for %j", async (verdict, status, question) => {
    expectAnswer(await ask(withStatus(/Pod/, ready(status), items), question), verdict);
  });
});

test.each([
  ["safe", ["n1"]],
  ["unsafe", ["n1", "n2"]],
])("a ready service whose callee is down is %s without %s", async (verdict, fail) => {
  const items = [
    ...NODES,
    ...running("web", ["n1", "n2"], withEnv({ API_URL: "http://api" })),
    ...running("api", ["n3"]),
    service("api"),
  ];
  expectAnswer(await ask(withStatus(/Pod api/, ready("False"), items), { fail }), verdict);
});

describe("volumes in use", () => {
  const volumes = [
    { name: "share", iscsi: {} },
    { name: "config", configMap: {} },
  ];
  const agent = running("agent", ["n1"], { volumes }, "DaemonSet");
  const items = [...NODES, ...agent, ...running("web", ["n2", "n3"])];
  const using = (count, more) => ({ volumesInUse: Array.from({ length: count }, String), ...more });

  test.each([
    ["without pods", "unknown", /Node n4/, using(1), "n4"],
    ["on another node without pods", "unknown", /Node n4/, using(1), "n2"],
    ["on a NotReady node", "safe", /Node n4/, using(1, ready("Unknown")), "n2"],
    ["that its pods explain", "safe", /Node n1/, using(1), "n1"],
    ["beyond those of its pods", "unknown", /Node n1/, using(2), "n1"],
    ["beyond those of another node's pods", "safe", /Node n1/, using(2), "n2"],
  ])("%s make a drain %s", async (_, verdict, pattern, status, name) => {
    const answer = await ask(withStatus(pattern, status, items), { drain: [name] });
    expectAnswer(answer, verdict, verdict === "safe" ? "" : "Export again with -A.");
    expect(answer.next_steps).toBeUndefined();
  });
});

test("a server that is listed as active on a host that is down is not lost safely", async () => {
  const files = write({
    "hypervisors.json": ["down", "up"].map((State, i) => ({
      ...{ "Hypervisor Hostname": `cmp-${i + 1}`, State, vCPUs: 32, "Memory MB": 65_536 },
    })),
    "flavors.json": [{ ID: "m", Name: "m", VCPUs: 2, RAM: 4096 }],
    "servers.json": [
      { ID: "a", Name: "app", Status: "ACTIVE", Networks: {}, Host: "cmp-1", "Flavor ID": "m" },
    ],
  });
  expectAnswer(await whatif(files, { fail: ["cmp-1"] }), "unknown", "app is listed as running on cmp-1");
});
