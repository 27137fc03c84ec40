/** Checks both readings of control planes, seals and shards, and that an import merges no unlike VMs. */
import { describe, expect, test } from "vitest";
import { CONTROL } from "../../../bench/inputs/site.ts";
import { HOUR, MINUTE } from "../../support/drill.ts";
import { budget, CLAIM_TEMPLATE, object } from "../../unit/import/manifests.ts";
import { cluster, etcdPod, FAILURE_HOURS, numberedNode, useSites } from "./storage-sites.ts";
import { editing, expectAnswer, running } from "./support.ts";
import { datastore, rvtools, vm } from "./vsphere-export.ts";

const { ask, drill, imported } = useSites();
const WHOLE = FAILURE_HOURS * HOUR;
const nodesWith = (count, labels) => Array.from({ length: count }, (_, i) => numberedNode(i + 1, labels));
const withWeb = (nodes) => cluster(running("web", ["n8"]), [...nodes, numberedNode(8)]);

describe("MicroK8s", () => {
  const site = (count) =>
    withWeb(nodesWith(count, { "node.kubernetes.io/microk8s-controlplane": "microk8s-controlplane" }));

  test.each([
    [3, ["n1"], "safe"],
    [3, ["n2", "n3"], "unsafe"],
    [2, ["n2"], "unknown"],
    [5, ["n1"], "safe"],
    [5, ["n1", "n2"], "unknown"],
    [5, ["n4", "n5"], "unknown"],
  ])("with %i servers, a reboot of %j is %s", async (count, reboot, verdict) => {
    expectAnswer(
      await ask(site(count), { reboot, strict: true }),
      verdict,
      verdict === "safe" ? "" : "dqlite",
    );
  });

  test("has an API that needs two of three voters", async () => {
    expect((await drill(site(3), "n1"))["kubernetes-api"]).toBeLessThan(MINUTE);
    expect((await drill(site(3), ["n1", "n2"]))["kubernetes-api"]).toBeGreaterThanOrEqual(WHOLE);
  });
});

describe("K3s with two servers", () => {
  const site = (annotations, labels = {}) =>
    withWeb(
      nodesWith(2, { ...CONTROL, ...labels }).map((node) => ({
        ...node,
        metadata: { ...node.metadata, annotations },
      })),
    );
  const plain = { "k3s.io/node-args": '["server"]' };

  test.each([
    [
      "a database in its arguments",
      site({ "k3s.io/node-args": '["server","--datastore-endpoint","***"]' }),
      "safe",
    ],
    [
      "a database in its environment",
      site({ "k3s.io/node-env": '{"K3S_DATASTORE_ENDPOINT":"***"}' }),
      "safe",
    ],
    ["the etcd role", site(plain, { "node-role.kubernetes.io/etcd": "true" }), "unsafe"],
    ["neither", site(plain), "unknown"],
  ])("and %s can lose one: %#", async (_, files, verdict) => {
    expectAnswer(await ask(files, { fail: ["n2"] }), verdict);
    expectAnswer(await ask(files, { fail: ["n1", "n2"] }), "unsafe");
    expect((await drill(files, "n2"))["kubernetes-api"] > 10 * MINUTE).toBe(verdict !== "safe");
  });
});

describe("a control plane without labels", () => {
  const two = { fail: ["n1", "n2"] };

  test("may be on any two nodes", async () => {
    expectAnswer(await ask(withWeb(nodesWith(3)), { fail: ["n1"] }), "safe");
    expectAnswer(await ask(withWeb(nodesWith(3)), { drain: ["n1", "n2"] }), "safe");
    expectAnswer(await ask(withWeb(nodesWith(3)), two), "unknown", "--ignore missing-control-plane");
    expectAnswer(await ask(withWeb(nodesWith(3)), { ...two, ignore: ["missing-control-plane"] }), "safe");
  });

  test("is elsewhere if a provider runs it", async () => {
    expectAnswer(await ask(withWeb(nodesWith(3, { "eks.amazonaws.com/nodegroup": "a" })), two), "safe");
  });

  test("is on the nodes with its taint", async () => {
    const taints = [{ key: Object.keys(CONTROL)[0], effect: "NoSchedule" }];
    const nodes = nodesWith(3).map((node) => ({ ...node, spec: { taints } }));
    expectAnswer(await ask(withWeb(nodes), two), "unsafe", "etcd");
  });

  test("is in doubt on a node with a pod of etcd", async () => {
    const files = cluster([...running("web", ["n4"]), etcdPod("n1"), etcdPod("n2")]);
    expectAnswer(await ask(files, two), "unknown", "a node with a pod of etcd lacks the role");
  });
});

describe("Vault", () => {
  const site = (config, container = {}, sidecars = []) => {
    const containers = [{ name: "vault", image: "openbao/openbao:2.1", ...container }, ...sidecars];
    const volumes = [{ name: "config", configMap: { name: "config" } }];
    const items = [
      ...running("vault", ["n1", "n2", "n3"], { containers, volumes }, "StatefulSet"),
      object("ConfigMap", "config", { data: { "server.hcl": config } }),
    ];
    return cluster(editing(/StatefulSet/, ({ spec }) => Object.assign(spec, CLAIM_TEMPLATE))(items));
  };
  const RAFT = 'storage "raft" {}\n';

  test.each([
    ["no seal", site(RAFT), true],
    ["Shamir's seal", site(`${RAFT}seal "shamir" {}`), true],
    ["a seal in a comment", site(`${RAFT}# seal "awskms" {}`), true],
    ["a seal in a block comment", site(`${RAFT}/*\nseal "awskms" {}\n*/`), true],
    ["a disabled seal", site(`${RAFT}seal "awskms" {\n  disabled = "true"\n}`), true],
    ["a seal in HCL", site(`${RAFT}seal "transit" {}`), false],
    ["a seal in JSON", site('{"seal": [{"awskms": {}}]}'), false],
    ["a seal in its environment", site(RAFT, { env: [{ name: "VAULT_SEAL_TYPE", value: "awskms" }] }), false],
    ["an unsealer", site(RAFT, {}, [{ name: "helper", image: "bank-vaults/bank-vaults" }]), false],
    ["no data", site(RAFT, { args: ["server", "-dev"] }), false],
  ])("with %s waits for a person: %#", async (_, files, waits) => {
    const { unknowns } = await ask(files, { roll: ["n1", "n2"] });
    expect(unknowns.join().includes("--ignore sealed-vaults")).toBe(waits);
    const { at } = await imported(files);
    expect(at("clusters.metal.instances.vault.start")).toEqual(
      waits ? { median: "1h", p95: "8h" } : undefined,
    );
  });
});

test("two unrecognized replicas with their own volumes may be shards, unless they have a budget", async () => {
  const template = { metadata: { name: "data" }, spec: { accessModes: ["ReadWriteMany"] } };
  const own = editing(/StatefulSet/, ({ spec }) => Object.assign(spec, { volumeClaimTemplates: [template] }));
  const items = own(running("index", ["n1", "n2"], {}, "StatefulSet"));
  const question = { reboot: ["n1"] };
  expectAnswer(await ask(cluster(items), question), "unknown", "--ignore unknown-replication");
  expectAnswer(await ask(cluster(items), { ...question, ignore: ["unknown-replication"] }), "safe");
  expectAnswer(await ask(cluster([...items, budget("index", { maxUnavailable: 1 })]), question), "safe");
});

describe("VMs with one rule or role", () => {
  const rule = { "Cluster rule(s)": "Anti Affinity", "Cluster rule name(s)": "db" };
  const unlike = [
    ["a local disk", { Path: "[disk1] db/db.vmx" }, { storage: "local" }],
    ["HA disabled", { "HA Restart Priority": "disabled" }, { recovery: "people" }],
  ];
  const site = (first, common) =>
    rvtools({
      vms: [vm("db1", 1, { ...common, ...first }), vm("db2", 2, common), vm("db3", 3, common)],
      datastores: [datastore("disk1", [1])],
    });

  test.each(unlike)("keep their rule if only one has %s", async (_, first, settings) => {
    const { at, model } = await imported(site(first, rule));
    const groups = Object.entries(at("clusters.prod.instances"));
    expect(groups.find(([, { count }]) => count === 2)[0]).toBe("db");
    expect(groups.find(([, { count }]) => count === 1)[1]).toMatchObject(settings);
    expect(model.rules.map(({ instances }) => instances.length)).toEqual([3]);
    expect((await drill(site(first, rule), "esx-2"))["prod-vms"]).toBeLessThan(10 * MINUTE);
  });

  test("wait for the host of a local disk", async () => {
    expect((await drill(site(unlike[0][1], rule), "esx-1"))["prod-vms"]).toBeGreaterThanOrEqual(WHOLE);
  });

  test.each(unlike)("form one quorum if only one has %s", async (_, first) => {
    const nodes = nodesWith(3, CONTROL).map((node, i) => ({
      ...node,
      metadata: { ...node.metadata, name: `db${i + 1}` },
    }));
    const { model } = await imported({ ...site(first, {}), "nodes.json": { kind: "List", items: nodes } });
    const [{ members }, ...others] = model.quorums;
    expect([members.length, others.length]).toEqual([3, 0]);
    expect(new Set(members.map(({ index }) => model.instances[index].group)).size).toBe(2);
  });
});

test.each([
  [4, "safe"],
  [20, "unknown"],
])("a host that reports %i vCPUs, but has a VM with 4, has a drain that is %s", async (vcpus, verdict) => {
  expectAnswer(await ask(rvtools({ hosts: [{ "# vCPUs": vcpus }, {}, {}] }), { drain: ["esx-1"] }), verdict);
});

describe("a file", () => {
  test("can hold the pages of a list in a JSON array", async () => {
    const pages = nodesWith(3).map(({ kind: _, ...item }) => ({ kind: "NodeList", items: [item] }));
    expect((await imported({ "nodes.json": pages })).summary).toContain("3 Kubernetes nodes");
  });

  test.each([
    ["yes", true],
    ["On", true],
    ["no", false],
  ])("can say that a node is unschedulable with %s, and keep such a label", async (word, isCordoned) => {
    const status = "status: {capacity: {cpu: 4, memory: 8Gi}}";
    const text = `apiVersion: v1\nkind: Node\nmetadata: {name: n, labels: {ssd: ${word}}}\nspec: {unschedulable: ${word}}\n${status}\n`;
    expect((await imported({ "node.yaml": text })).comments.includes("cordoned")).toBe(isCordoned);
  });
});
