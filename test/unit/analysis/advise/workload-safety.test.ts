/** Checks which workloads the catalog duplicates or restarts. */
import { describe, expect, test } from "vitest";
import { advisedScenarioFileTexts } from "../../../../src/analysis/advise/advised-scenario.ts";
import { candidateChangesTo } from "../../../../src/analysis/advise/candidates.ts";
import { CHANGE_CATALOG } from "../../../../src/analysis/advise/catalog/index.ts";
import { PatchedDesign } from "../../../../src/analysis/advise/design.ts";
import { AdviceSearchState } from "../../../../src/analysis/advise/findings.ts";
import { unreplicatedWorkloadsIn } from "../../../../src/analysis/advise/unreplicated.ts";
import { changesBetweenImports } from "../../../../src/import/changes.ts";
import { outdatedAdviceWarning } from "../../../../src/report/views/advise/unreplicated.ts";
import { parseScenario } from "../../../../src/scenario/index.ts";
import { NODES } from "../../../slow/advice-commands/objects.ts";
import { useImport } from "../../import/imported.ts";

const { textOf } = useImport();

function estateOf(
  { name = "app", kind = "Deployment", container = {}, pod = {}, ports = [{ port: 80 }], ...spec } = {},
  isAnonymous = false,
) {
  const [metadata, labels] = [{ name, namespace: "shop" }, { app: name }];
  const containers = [{ name: "main", image: "example.com/shop:1", ...container }];
  const template = { metadata: { labels }, spec: { containers, ...pod } };
  const items = [
    ...NODES,
    { apiVersion: "apps/v1", kind, metadata, spec: { selector: { matchLabels: labels }, template, ...spec } },
    ...(ports ? [{ apiVersion: "v1", kind: "Service", metadata, spec: { selector: labels, ports } }] : []),
    { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata, spec: { accessModes: ["ReadWriteMany"] } },
  ];
  return textOf({ "cluster.json": { kind: "List", items } }, isAnonymous);
}

/** Adds bad releases of each workload, so that the entries for updates apply. */
function designOf(text, overrides = {}, files = {}) {
  const design = PatchedDesign.baseline(parseScenario(text, "site.yaml", overrides, files));
  const to = design.model.groups.filter(({ workload }) => workload).map(({ name }) => name);
  const failures = { bad: { chance: "5%", repair: "2h" } };
  return design.with({ changes: { releases: { to, every: "7d", failures } } });
}

const overlaid = (estate, overlay = "") =>
  designOf(`include: estate.yaml\n${overlay}`, {}, { "estate.yaml": estate });
const overlay = (keys, name = "app") => `clusters: {metal: {instances: {${name}: {${keys}}}}}`;
const byHand = (keys, name = "app") =>
  designOf(`clusters: {k: {platform: kubernetes, hosts: {node: 5}, instances: {${name}: {${keys}}}}}
services: {site: {needs: 1 of ${name}}}`);

const candidatesOf = (design) => candidateChangesTo(design, CHANGE_CATALOG).map(({ candidate }) => candidate);
/** Returns the entries whose commands change a Deployment or StatefulSet. */
const touching = (design) => [
  ...new Set(
    candidatesOf(design).flatMap(({ entry, setting }) =>
      /(deployment|statefulset)\//.test(setting.text) ? entry.id : [],
    ),
  ),
];
const reasonOf = (design) => unreplicatedWorkloadsIn(design)[0]?.reason;

const CLAIM = { persistentVolumeClaim: { claimName: "app" } };
const mounting = (source, mount = {}, container = {}) => ({
  container: { volumeMounts: [{ name: "v", mountPath: "/data", ...mount }], ...container },
  pod: { volumes: [{ name: "v", ...source }] },
});

describe("an imported workload", () => {
  test.each([
    ["store", { container: { image: "registry:5000/bitnami/redis:7@sha256:00" } }],
    ["store", { container: { image: "mcr.microsoft.com/mssql/server:2022" } }],
    ["store", { container: { image: "memcached" }, replicas: 4 }],
    ["store", { name: "client-portal-ui", container: { image: "mongo:7" } }],
    ["store", { name: "api-db" }],
    ["store", { container: { ports: [{ containerPort: 3306 }] } }],
    ["store", { ports: [{ port: 5672 }] }],
    ["store", { ports: [{ port: 80, targetPort: 9200 }] }],
    ["store", { container: { command: ["sh", "-c", "umask 0 && exec /usr/bin/postgres -D /x"] } }],
    ["store", { container: { args: ["numactl", "--all", "mongod"] } }],
    ["store", { pod: { initContainers: [{ image: "valkey", restartPolicy: "Always" }] } }],
    ["store", mounting(CLAIM, {}, { image: "postgres:16" })],
    ["singleton", { container: { args: ["celery", "-A", "shop", "beat"] } }],
    ["singleton", { container: { command: ["sh", "-c", "celery worker -B"] } }],
    ["singleton", { container: { args: ["php", "artisan", "schedule:work"] } }],
    ["store", { container: { args: ["mlflow", "server", "--backend-store-uri", "sqlite:///runs.db"] } }],
    ["store", { container: { env: [{ name: "DB_TYPE", value: "sqlite3" }] } }],
    ["store", { container: { image: "jaegertracing/all-in-one" } }],
    ["singleton", { container: { args: ["ray", "start", "--head"] } }],
    ["volume", mounting(CLAIM)],
    ["volume", { ...mounting(CLAIM), replicas: 4 }],
    ["volume", mounting({ hostPath: { path: "/srv" } })],
    ["volume", mounting({ nfs: { server: "nas", path: "/srv" } })],
    ["strategy", { strategy: { type: "Recreate" } }],
    ["strategy", { strategy: { type: "Recreate" }, replicas: 2 }],
    ["strategy", { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } }],
    ["no-service", { ports: null }],
    ["no-service", { ports: [{ name: "http-metrics", port: 8080 }] }],
    ["stateful-set", { kind: "StatefulSet" }],
    ["addressed", { ports: [{ port: 10_000, protocol: "UDP" }] }],
    ["addressed", { container: { ports: [{ containerPort: 3478, protocol: "UDP" }] } }],
    ["addressed", { container: { ports: [{ containerPort: 8080, hostPort: 8080 }] } }],
    ["addressed", { pod: { hostNetwork: true } }],
  ])("is left alone for the reason %s: %j", async (reason, manifest) => {
    const design = overlaid(await estateOf(manifest));
    expect([reasonOf(design), touching(design)]).toEqual([reason, []]);
  });

  test.each([
    {},
    { replicas: 2, ports: null },
    { replicas: 2, ports: [{ port: 10_000, protocol: "UDP" }] },
    { container: { image: "coredns/coredns" }, ports: [{ port: 53, protocol: "UDP" }] },
    { name: "db-api", container: { image: "postgrest/postgrest" } },
    { container: { image: "mongo-express" } },
    { container: { image: "pgbouncer", ports: [{ containerPort: 5432 }] }, ports: [{ port: 5432 }] },
    { container: { args: ["--backend", "redis", "--scheduler=jobs:80"] } },
    { container: { command: ["sh", "-c", "./wait-for-postgres.sh db && rails db:migrate && puma"] } },
    { pod: { initContainers: [{ image: "postgres", command: ["pg_isready"] }] } },
    mounting(CLAIM, { readOnly: true }),
    mounting({ hostPath: { path: "/etc/localtime" } }, { readOnly: true }),
    mounting({ emptyDir: {} }, { mountPath: "/tmp" }),
  ])("gets a replica and shorter tolerations: %j", async (manifest) => {
    const design = overlaid(await estateOf(manifest));
    expect(reasonOf(design)).toBeUndefined();
    expect(touching(design)).toEqual(expect.arrayContaining(["pod-replicas", "tolerations"]));
  });

  test.each([
    [CLAIM, "/data", ["pod-spread", "fast-rollback"]],
    [CLAIM, "/backup", []],
    [{ emptyDir: {} }, "/data", []],
    [{ hostPath: { path: "/srv" } }, "/data", []],
  ])("that is a store with %j at %s is restarted by %j", async (source, mountPath, entries) => {
    const manifest = {
      kind: "StatefulSet",
      replicas: 3,
      ...mounting(source, { mountPath }, { image: "redis" }),
    };
    expect(touching(overlaid(await estateOf(manifest)))).toEqual(entries);
  });

  test("needs a confirmation only while it has one replica and no override", async () => {
    const checkOf = (design) =>
      candidatesOf(design).find(({ entry }) => entry.id === "pod-replicas").precondition;
    expect(checkOf(overlaid(await estateOf()))).toContain("confirm that app keeps no local state");
    expect(checkOf(overlaid(await estateOf(), overlay("replicable: true")))).toBeUndefined();
    expect(checkOf(overlaid(await estateOf({ replicas: 2 })))).toBeUndefined();
  });

  test("follows the overlay either way, but a store without a volume is never restarted", async () => {
    expect(touching(overlaid(await estateOf(), overlay("replicable: false")))).toEqual([]);
    const cache = await estateOf({ container: { image: "memcached" } });
    expect(touching(overlaid(cache, overlay("replicable: true")))).toEqual(["pod-replicas"]);
  });

  test("keeps its evidence in an anonymous estate and in advised.yaml", async () => {
    const { baseline } = overlaid(await estateOf({ container: { image: "redis" } }, true));
    const advised = designOf(advisedScenarioFileTexts(new AdviceSearchState(), baseline).get("advised.yaml"));
    expect([baseline, advised].map(reasonOf)).toEqual(["store", "store"]);
  });
});

describe("an estate of 0.4.0", () => {
  const old = async () => (await estateOf({ replicas: 2 })).replace(/,\s+runs: server/, "");

  test("gets a request for a new import instead of commands", async () => {
    const design = overlaid(await old());
    expect(touching(design)).toEqual([]);
    expect(outdatedAdviceWarning({ unreplicated: unreplicatedWorkloadsIn(design) }).text).toMatch(
      /for app\. Run quorate import again/,
    );
  });

  test("does not hold back a workload that the overlay adds", async () => {
    const design = overlaid(await old(), `${overlay("count: 1", "own")}\nservices: {site: {needs: own}}`);
    expect(candidatesOf(design).map(({ id }) => id)).toContain("pod-replicas:own");
  });

  test("does not differ from a new import of the same export", async () => {
    expect(changesBetweenImports(overlaid(await old()), overlaid(await estateOf({ replicas: 2 })))).toEqual(
      [],
    );
  });
});

test("stored replica advice of 0.4.0 is shown with a warning", () => {
  const lineFor = (entry) => outdatedAdviceWarning({ plan: [{ entry }], alternatives: [], rejected: [] });
  expect(lineFor("pod-replicas").text).toContain("can damage the data");
  expect(lineFor("on-call")).toBe(false);
});

test.each([
  ["count: 1", "app", undefined],
  ["count: 2, strategy: Recreate", "app", undefined],
  ["count: 2, storage: shared, accessMode: ReadWriteMany", "app", undefined],
  ["storage: shared, accessMode: ReadWriteMany", "app", "volume"],
  ["storage: local", "app", "volume"],
  ["strategy: Recreate", "app", "strategy"],
  ["runs: store", "app", "store"],
  ["count: 1", "redis", "store"],
])("a hand-written workload with {%s}, named %s, has the obstacle %s", (keys, name, reason) => {
  const design = byHand(keys, name);
  expect(reasonOf(design)).toBe(reason);
  expect(touching(design).includes("pod-replicas")).toBe(reason === undefined);
});

test("replica advice for a replicable workload warns about its ReadWriteOnce claim", () => {
  const replica = candidatesOf(byHand("storage: shared, replicable: true")).find(
    ({ id }) => id === "pod-replicas:app",
  );
  expect(replica.precondition).toContain("The claim of app is tied to one node");
});

test("no Cluster API health check is advised if a node has the only copy of a volume", () => {
  const entriesFor = (storage) =>
    candidatesOf(
      designOf(`clusters:
  prod: {platform: vsphere, hosts: {host: 3}, instances: {worker: {count: 3}}}
  k: {platform: kubernetes, hosts: {node: {instances: prod/worker}}, instances: {app: {storage: ${storage}}}}
services: {site: {needs: app}}`),
    ).map(({ entry }) => entry.id);
  expect(entriesFor("shared")).toContain("machine-health-check");
  expect(entriesFor("local")).not.toContain("machine-health-check");
});
