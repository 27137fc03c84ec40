/** Checks the entry points and calls that an import proposes. */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { list } from "../../../bench/inputs/site.ts";
import { targetServicesOf } from "../../../src/analysis/designs/targets.ts";
import { KUBECTL_EXPORT_COMMAND } from "../../../src/import/formats/workloads/export-command.ts";
import { hostNamesIn, servicesNamedBy } from "../../../src/import/formats/workloads/paths/addresses.ts";
import { machinesOffBeforeColdStart } from "../../../src/model/cold-starts.ts";
import { compile, loadScenario } from "../../../src/scenario/index.ts";
import { ciTest } from "../../support/cases.ts";
import { useImport } from "./imported.ts";
import { deployment, labeled, NODES, object, requesting, selecting, service, withEnv } from "./manifests.ts";

const { imported, write, inFolder } = useImport();

async function estateOf(items: readonly object[], isAnonymous = false) {
  const estate = await imported({ "cluster.json": list([...NODES, ...items]) }, isAnonymous);
  const { clusters, services } = parse(estate.text);
  return { ...estate, instances: clusters.metal?.instances, services, checks: estate.checks.join("\n") };
}

const ingress = (name: string, spec: object = {}) =>
  object("Ingress", name, {
    spec: { rules: [{ http: { paths: [{ backend: { service: { name: "web" } } }] } }], ...spec },
  });
const served = (name: string, template: object = {}) => [deployment(name, template), service(name)];
const image = (name: string, ...args: string[]) => ({ containers: [{ image: name, args }] });
const SHOP = [
  deployment("kube-system/coredns"),
  deployment("edge/proxy", image("example.org/ingress-nginx/controller:1")),
  ...served("shop/web", withEnv({ DATABASE: "postgres://ann:hunter2@db/orders", ADS: "ads:80" })),
  ...served("shop/ads", withEnv({ BACK: "http://web" })),
  ...served("shop/db"),
  ingress("shop/store", { ingressClassName: "nginx" }),
];
const callsOf = ({ calls = {} }) => Object.keys(calls).join(" ");

test.each([
  ["X", "db", true],
  ["X", "db:5432", true],
  ["X", "a:1, db:2", true],
  ["X", "jdbc:postgresql://db.shop.svc.cluster.local.:5432/x", true],
  ["X", "mongodb://u:p@x:1,db-0.db:2/y", true],
  ["X", "u:p@tcp(db:3306)/x", true],
  ["X", "host=db user=x", true],
  ["X", "dns:///db.shop", true],
  ["X", "dnssrv+_sql._tcp.db.shop.svc", true],
  ["app.json", '{"host": "db"}', true],
  ["nginx.conf", "upstream x { server db; }", true],
  ["app.yaml", "hosts:\n  - a\n  - db", true],
  ["app.yaml", "hosts: [a, db]", true],
  ["app.yaml", "cors: http://a\nstore: http://db", true],
  ["app.yaml", "allowed_origins: [http://a:1, http://db:3000]", false],
  ["run.sh", "psql -h a db", false],
  ["X", "db-replica:5432", false],
  ["X", "my_db:5432", false],
  ["X", "db.example.org", false],
  ["X", "db.other.svc", false],
  ["X", "http://other/db", false],
  ["X", "db://db:1@other", false],
  ["X", "the db is slow", false],
  ["POSTGRES_DB", "db", false],
  ["NO_PROXY", "db.shop.svc", false],
  ["app.yaml", "db:\n  name: db\n  image: db:7\n# host: db", false],
])("%s=%j calls the Service shop/db: %s", (name, value, calls) => {
  const readings = hostNamesIn(name, value).flatMap(servicesNamedBy);
  expect(readings.some(({ name: host, namespace = "shop" }) => host === "db" && namespace === "shop")).toBe(
    calls,
  );
});

test.each<[string, object, string]>([
  ["the same namespace", withEnv({ X: "db" }), "a-db"],
  ["another namespace", withEnv({ NS: "b", X: "db.$(NS):1" }), "b-db"],
  ["an alias", withEnv({ X: "alias" }), "b-db"],
  ["its own Service", withEnv({ X: "web:80" }), ""],
  ["a flag", image("x", "--store", "db"), "a-db"],
  ["a subcommand", image("x", "db", "upgrade"), ""],
  ["a whole ConfigMap", withEnv({}, { envFrom: [{ configMapRef: { name: "settings" } }] }), "a-db b-db"],
  [
    "one key",
    {
      containers: [
        { env: [{ name: "X", valueFrom: { configMapKeyRef: { name: "settings", key: "far" } } }] },
      ],
    },
    "b-db",
  ],
  ["a mounted file", { volumes: [{ configMap: { name: "settings", items: [{ key: "near" }] } }] }, "a-db"],
])("a workload that names %s", async (_, template, calls) => {
  const settings = object("ConfigMap", "a/settings", { data: { near: "db:1", far: "db.b:1" } });
  const alias = object("Service", "a/alias", { spec: { externalName: "db.b.svc.cluster.local" } });
  const { services } = await estateOf([
    ...served("a/web", template),
    ...served("a/db"),
    ...served("b/db"),
    settings,
    alias,
  ]);
  expect(callsOf(services.web)).toBe(calls);
});

describe("an entry point", () => {
  const route = object("HTTPRoute", "shop/x", {
    spec: {
      parentRefs: [{ name: "gate", namespace: "edge" }],
      rules: [{ backendRefs: [{ name: "web" }, { name: "db", weight: 0 }] }],
    },
  });

  test.each<[string, object[], string]>([
    [
      "x-ingress",
      [
        ingress("shop/x", { ingressClassName: "traefik" }),
        deployment("traefik"),
        deployment("svclb-traefik-1a"),
      ],
      "traefik coredns web",
    ],
    [
      "x-lb",
      [
        service("x", { type: "LoadBalancer", ports: [{ targetPort: "http" }] }),
        deployment("x", { containers: [{ ports: [{ name: "http" }] }] }),
        deployment("jobs", {}, labeled({ app: "x" })),
      ],
      "coredns x",
    ],
    ["store-ingress", [], "proxy coredns web"],
    ["x-ingress", [ingress("shop/x")], "proxy coredns web"],
    [
      "x-ingress",
      [
        ingress("shop/x", { ingressClassName: "lan" }),
        deployment("inner", image("ingress-nginx/controller", "--ingress-class=lan")),
      ],
      "inner coredns web",
    ],
    [
      "x-route",
      [route, deployment("edge/envoy", {}, labeled({ "gateway.networking.k8s.io/gateway-name": "gate" }))],
      "envoy coredns web",
    ],
    [
      "x-route",
      [
        object("Route", "shop/x", { spec: { to: { name: "web" } } }),
        deployment("openshift-ingress/router-default"),
      ],
      "router-default coredns web",
    ],
    ["x-lb", [service("shop/x", { type: "LoadBalancer", selector: { app: "web" } })], "coredns web"],
    [
      "x-nodeport",
      [service("shop/x", { type: "NodePort", selector: { app: "db", role: "primary" } })],
      "coredns db",
    ],
  ])("%s needs its controller, DNS and backend (case %#)", async (name, items, calls) => {
    const { services } = await estateOf([...SHOP, ...items]);
    expect([services[name].role, callsOf(services[name])]).toEqual(["entry", calls]);
  });

  test("names what the export lacks, and where a call may be missing", async () => {
    const secret = object("Secret", "shop/s", { stringData: { X: "db:1" } });
    const web = served("shop/web", withEnv({}, { envFrom: [{ secretRef: { name: "s" } }] }));
    const { checks, services } = await estateOf([
      ...web,
      ...served("shop/db"),
      ...served("shop/ads"),
      route,
      secret,
    ]);
    for (const part of [
      "(Gateway gate)",
      "cluster DNS",
      "(shop/web) may be missing",
      "Assumed calls from 1 entry point (x-route)",
    ])
      expect(checks).toContain(part);
    expect(services.web.calls).toBeUndefined();
    expect(services["x-route"].calls).toEqual({ db: "assumed", ads: "assumed", web: "required" });
  });
});

test("workloads behind one Service are alternatives", async () => {
  const versions = [1, 2].map((v) => deployment(`api-v${v}`, {}, labeled({ app: "api", v })));
  const { model, services, text } = await estateOf([
    deployment("api-huge", {}, labeled({ app: "api" }, { containers: [requesting(99)] })),
    ...versions,
    service("api"),
    deployment("web", withEnv({ X: "api" })),
  ]);
  expect(model.services.find(({ name }) => name === "api")?.terms).toMatchObject([
    { need: 1, parts: { length: 2 } },
  ]);
  expect([callsOf(services.web), services["api-v1"].role]).toEqual(["api", "internal"]);
  const gone = "{api-v1: none, api-v2: none}";
  write({
    "estate.yaml": text,
    "mine.yaml": `include: estate.yaml\nservices: ${gone}\nclusters: {metal: {instances: ${gone}}}`,
  });
  expect(compile(loadScenario(inFolder("mine.yaml"))).services.map(({ name }) => name)).toEqual([
    "web",
    "kubernetes-workers",
  ]);
});

test("a call is written with its variable but not its value, and with neither if anonymous", async () => {
  const [named, anonymous] = [await estateOf(SHOP), await estateOf(SHOP, true)];
  expect(named.text).toMatch(/db: required +# DATABASE/);
  expect(JSON.stringify([named.text, named.graph, named.realNames])).not.toMatch(/hunter2|orders|ann:/);
  expect(JSON.stringify([anonymous.text, anonymous.graph])).not.toMatch(
    /DATABASE|(?<!runs: ephemeral-)store|web|proxy|coredns|shop/,
  );
});

test.each([
  ["services: {coredns: none}", "ads db proxy web"],
  ["", "ads coredns db proxy web"],
  ["services: {web: {calls: {ads: optional}}}", "coredns db proxy web"],
  ["services: {web: {calls: {mail: required}}}", "ads coredns db mail proxy web"],
  ["services: {db: none}\nclusters: {metal: {instances: {db: none}}}", "ads coredns proxy web"],
])("with the overlay %j, the application needs %s", async (overlay, needed) => {
  write({
    "estate.yaml": (await estateOf([...SHOP, deployment("mail")])).text,
    "mine.yaml": `include: estate.yaml\n${overlay}`,
  });
  const model = compile(loadScenario(inFolder("mine.yaml")));
  const [target, ...others] = targetServicesOf(model).services;
  const groups = machinesOffBeforeColdStart(model, target).map(({ index }) =>
    model.groups[model.instances[index].group].name.slice(6),
  );
  expect([model.services[target].name, others, [...new Set(groups)].sort().join(" ")]).toEqual([
    "store-ingress",
    [],
    needed,
  ]);
});

ciTest("a chain that is too long for a scenario is cut with a warning", async () => {
  const chain = Array.from({ length: 120 }, (_, i) => served(`s${i}`, withEnv({ NEXT: `s${i + 1}` })));
  expect((await estateOf(chain.flat())).checks).toContain("The calls of 1 service (s29) are optional");
});

test.each<[object, string]>([
  [{}, "dns web policy"],
  [{ failurePolicy: "Ignore" }, ""],
  [{ rules: [{ apiGroups: ["apps"], operations: ["*"], resources: ["*"] }] }, ""],
  [{ namespaceSelector: { matchLabels: { checked: "yes" } } }, "web"],
  [{ objectSelector: selecting("dns") }, "dns"],
])("a webhook with %j is needed to create the pods of %j", async (fields, names) => {
  const hook = {
    clientConfig: { service: { name: "policy", namespace: "system" } },
    rules: [{ apiGroups: [""], operations: ["CREATE"], resources: ["pods"] }],
    ...fields,
  };
  const { instances, checks } = await estateOf([
    ...served("system/policy"),
    deployment("shop/web"),
    deployment("core/dns"),
    { kind: "Namespace", metadata: { name: "shop", labels: { checked: "yes" } } },
    object("ValidatingWebhookConfiguration", "guard", { webhooks: [hook] }),
  ]);
  expect(
    Object.keys(instances)
      .filter((name) => instances[name].needsToStart?.newPods === "policy")
      .join(" "),
  ).toBe(names);
  expect(checks.includes("need their own admission")).toBe(names.includes("policy"));
});

test("the guide gives the export command", () => {
  const guide = readFileSync("docs/guides/whatif.md", "utf8");
  const [, first, more, command] = /kinds=(.*)\nkinds=\$kinds(.*)\n(.*)/.exec(guide);
  expect(command.replace('"$kinds"', first + more)).toContain(KUBECTL_EXPORT_COMMAND);
});
