/** Questions about small sites, whose answers follow from their exports. */
import { describe, expect, test } from "vitest";
import { CONTROL, list, node, siteNodes, siteSheets, siteVms } from "../../../bench/inputs/site.ts";
import { workbook } from "../../../bench/inputs/workbook.ts";
import { whatif, whatifTable } from "../../../src/api/whatif.ts";
import { ciTest } from "../../support/cases.ts";
import { useImport } from "../../unit/import/imported.ts";
import { deployment, NODES, object, requesting, service, withEnv } from "../../unit/import/manifests.ts";
import { running, textsOf } from "./support.ts";

const { write } = useImport();

describe("a Kubernetes node", () => {
  const ask = (items, question = { drain: ["n1"] }) =>
    whatif(write({ "cluster.json": list([...NODES, ...items]) }), question);
  const web = running("web", ["n1", "n2"]);
  const configured = (optional) =>
    running("web", ["n1", "n2"], {
      containers: [{ envFrom: [{ configMapRef: { name: "settings", optional } }] }],
    });
  const quota = (pods) =>
    object("ResourceQuota", "small", { spec: { hard: { pods } }, status: { used: { pods: "2" } } });

  test("exposes a workload whose pods all end up on the only other node", async () => {
    const files = write({ "cluster.json": list([...NODES.slice(0, 2), ...web]) });
    expect(textsOf(await whatif(files, { drain: ["n1"] }), "exposed")).toEqual([
      "default/web has 2 of 2 pods afterward, but several share a host, so the loss of n2 would stop it.",
    ]);
  });

  test.each([
    ["6Gi", "safe"],
    ["6145Mi", "unsafe"],
  ])("with a pod of %s is %s to drain if the others have 6Gi free", async (memory, verdict) => {
    const sized = (size) => ({ containers: [requesting("100m", size)] });
    const answer = await ask([
      ...running("web", ["n1", "n2"], sized(memory)),
      ...running("large", ["n3", "n4"], sized("10Gi")),
      ...running("other", ["n2"], sized("9Gi")),
    ]);
    expect(answer.verdict).toBe(verdict);
  });

  test("takes down the callers of its store, and erases a store without a volume", async () => {
    const answer = await ask([
      ...running("db", ["n1"], {
        containers: [{ image: "postgres:16" }],
        volumes: [{ name: "data", emptyDir: {} }],
      }),
      service("db"),
      ...running("web", ["n2", "n3"], withEnv({ DB_HOST: "db" })),
    ]);
    expect(textsOf(answer, "interrupted")).toContainEqual(
      expect.stringMatching(/^default\/web is down .* through default\/db/),
    );
    expect(textsOf(answer, "erased")).toHaveLength(1);
  });

  test.each([
    ["Service default/leader", [...web, service("leader", { selector: { app: "web", role: "leader" } })]],
    [
      "ReadWriteOnce claim default/data",
      [
        ...running("web", ["n1", "n2"], { volumes: [{ persistentVolumeClaim: { claimName: "data" } }] }),
        object("PersistentVolumeClaim", "data", { spec: { accessModes: ["ReadWriteOnce"] } }),
      ],
    ],
    ["ConfigMap settings", [...configured(false), object("ConfigMap", "other")]],
    [
      "webhook policy",
      [
        ...web,
        object("ValidatingWebhookConfiguration", "policy", {
          webhooks: [
            {
              clientConfig: { service: { name: "gone", namespace: "default" } },
              rules: [{ apiGroups: [""], operations: ["CREATE"], resources: ["pods"] }],
            },
          ],
        }),
      ],
    ],
  ])("is unknown because of the %s, unless it has none of the pods", async (reason, items) => {
    expect(await ask(items)).toMatchObject({
      verdict: "unknown",
      unknowns: expect.arrayContaining([expect.stringContaining(reason)]),
    });
    expect((await ask(items, { drain: ["n4"] })).verdict).toBe("safe");
  });

  test("is safe despite a missing optional ConfigMap and a quota that is only full", async () => {
    expect((await ask([...configured(true), object("ConfigMap", "other"), quota("2")])).verdict).toBe("safe");
  });

  test("is unknown if the export has no pods", async () => {
    for (const items of [[], [deployment("web")]]) expect((await ask(items)).verdict).toBe("unknown");
  });

  test("passes no check of pods if the export has only nodes", async () => {
    const { checks } = await ask([]);
    expect(checks.filter(({ result }) => result === "passed").map(({ name }) => name)).toEqual(["fields"]);
  });

  test("must be named without ambiguity", async () => {
    const items = [node("edge.a.example"), node("edge.b.example"), ...web];
    await expect(ask(items, { drain: ["edge"] })).rejects.toThrow(
      /"edge" is ambiguous; expected one of: .+, .+/,
    );
  });
});

describe("a vSphere host", () => {
  const site = () =>
    write({
      "RVTools_tabvCluster.csv": "Name,NumHosts,HA enabled,DRS enabled\nprod,4,True,True\n",
      "RVTools_tabvDatastore.csv": "Name,Type,# Hosts\nsan,VMFS,4\ndisk,VMFS,1\n",
      "RVTools_tabvHost.csv": `Host,Cluster,# Cores,# Memory,in Maintenance Mode\n${[1, 2, 3, 4].map((n) => `esx-${n},prod,32,262144,${n === 4}\n`).join("")}`,
      "RVTools_tabvInfo.csv": `VM,Powerstate,CPUs,Memory,Fixed Passthru HotPlug,Path,Cluster,Host
archive,poweredOn,2,8192,False,[disk] a/a.vmx,prod,esx-1
render,poweredOn,2,8192,True,[san] r/r.vmx,prod,esx-2
crm,poweredOn,2,8192,False,[san] c/c.vmx,prod,esx-3
`,
    });

  test("is held by a local disk, and takes down only its own VMs", async () => {
    const { rows, already } = await whatifTable(site());
    expect(
      rows.map(({ name, drain, failure }) => [
        name,
        textsOf(drain, "blocked"),
        failure.findings.map(({ subject }) => subject),
      ]),
    ).toEqual([
      ["esx-1", ["archive has a local disk."], ["archive"]],
      ["esx-2", [], ["render"]],
      ["esx-3", [], ["crm"]],
      ["esx-4", [], []],
    ]);
    expect(already).toEqual(["esx-4 is in maintenance."]);
  });

  test("takes no VM while it is in maintenance", async () => {
    const answer = await whatif(site(), { drain: ["esx-3", "esx-1", "esx-2"] });
    expect(textsOf(answer, "blocked")).toContain(
      "crm has nowhere to run: 2 other hosts are out of service, 1 is in maintenance.",
    );
  });

  ciTest("stops etcd if it fails with a second host of the control plane", async () => {
    const files = write({ "site.xlsx": workbook(siteSheets(siteVms([1, 3, 5]))), "nodes.json": siteNodes() });
    const stops = async (...fail) =>
      textsOf(await whatif(files, { fail }), "interrupted").some((text) => text.includes("etcd"));
    expect([await stops("esx01", "esx03"), await stops("esx01", "esx02")]).toEqual([true, false]);
  });
});

describe("a constraint that the import leaves out", () => {
  const avoidsWeb = { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { app: "web" } } };
  const required = { requiredDuringSchedulingIgnoredDuringExecution: [avoidsWeb] };
  const preferred = {
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: avoidsWeb }],
  };
  const vmi = (name, nodeName, spec = {}) => ({
    kind: "VirtualMachineInstance",
    metadata: { name, namespace: "a", labels: { app: name } },
    spec: {
      domain: { cpu: { cores: 2 }, memory: { guest: "4Gi" } },
      evictionStrategy: "LiveMigrate",
      ...spec,
    },
    status: { phase: "Running", nodeName, conditions: [{ type: "LiveMigratable", status: "True" }] },
  });

  test.each([
    ["a toleration", "safe", { tolerations: [{ key: "gpu" }] }, "amd64"],
    ["a wish to avoid an unlisted pod", "safe", { affinity: { podAntiAffinity: preferred } }, "amd64"],
    ["a rule to avoid an unlisted pod", "unknown", { affinity: { podAntiAffinity: required } }, "amd64"],
    ["a rule to join an unlisted pod", "unknown", { affinity: { podAffinity: required } }, "amd64"],
    ["a node selector that no node meets", "unknown", { nodeSelector: { disk: "ssd" } }, "amd64"],
    ["a custom scheduler", "unknown", { schedulerName: "stork" }, "amd64"],
    ["only a host of another architecture to go to", "unsafe", {}, "arm64"],
  ])("makes the drain of a KubeVirt VM with %s %s", async (_, verdict, spec, other) => {
    const hosts = ["amd64", other].map((arch, i) =>
      node(`h${i + 1}`, { "kubernetes.io/arch": arch }, undefined, ["32", "256Gi"]),
    );
    const control = ["c1", "c2", "c3"].map((name) =>
      node(name, { ...CONTROL, "kubernetes.io/arch": other }, undefined, ["8", "32Gi"]),
    );
    const files = write({ "all.json": list([...control, ...hosts, vmi("db", "h1", spec)]) });
    expect((await whatif(files, { drain: ["h1"] })).verdict).toBe(verdict);
  });

  test.each([
    ["connected", "notConfigured", "safe"],
    ["orphaned", "notConfigured", "unknown"],
    ["connected", "running", "unknown"],
  ])(
    "makes the drain of a vSphere VM that is %s, with Fault Tolerance %s, %s",
    async (connection, state, verdict) => {
      const files = write({
        "vCluster.csv": "Name,NumHosts,HA enabled,DRS enabled\nprod,2,True,True\n",
        "vDatastore.csv": "Name,Type,# Hosts\nsan,VMFS,2\n",
        "vHost.csv": "Host,Cluster,# Cores,# Memory\nesx-1,prod,32,262144\nesx-2,prod,32,262144\n",
        "vInfo.csv": `VM,Powerstate,Connection state,FT State,CPUs,Memory,Path,Cluster,Host
crm,poweredOn,${connection},${state},2,8192,[san] c/c.vmx,prod,esx-1
`,
      });
      expect((await whatif(files, { drain: ["esx-1"] })).verdict).toBe(verdict);
    },
  );
});
