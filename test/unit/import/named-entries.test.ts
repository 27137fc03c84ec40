/** Checks what an import assumes for named entry points, gateways, workers, quorums and managed workloads. */
import { expect, test } from "vitest";
import { workloadChangeInstructions } from "../../../src/analysis/advise/catalog/commands/kubectl.ts";
import { managingToolOf } from "../../../src/import/formats/workloads/sources.ts";
import { app, DB, front, SECRET, useApplications } from "./applications.ts";
import { service, statefulSet } from "./manifests.ts";

const estateOf = useApplications();

function assumedCallsOf({ services }, name) {
  const { calls = [] } = services.find((each) => each.name === name);
  return calls.flatMap((call) => (call.isAssumed ? services[call.service].name : [])).sort();
}

test.each([
  ["its namespace", {}, [DB, app("shop/cart"), app("wiki/pages"), app("shop/grafana")], ["cart", "db"]],
  [
    "its release",
    { release: "a" },
    [app("shop/cart", { release: "a" }), app("shop/ads", { release: "b" })],
    ["cart"],
  ],
  ["what has no release", { release: "a" }, [app("shop/cart"), app("shop/ads", { release: "b" })], ["cart"]],
  [
    "a store that a Secret can name",
    { release: "a", ...SECRET },
    [app("shop/db", { image: "postgres", release: "pg" })],
    ["db"],
  ],
  ["nothing that it requires", { env: { DB_HOST: "db" } }, [DB, app("shop/cart")], ["cart"]],
])(
  "a named entry point is assumed to call %s, as an imported one is",
  async (_, options, others, callees) => {
    const named = await estateOf([app("shop/web", options), ...others]);
    expect(assumedCallsOf(named.overlaid().model, "web")).toEqual([]);
    expect(assumedCallsOf(named.overlaid("services: {web: {role: entry}}").model, "web")).toEqual(callees);
    const own = named.overlaid("services: {site: {role: entry, calls: {web: required}}}");
    expect(assumedCallsOf(own.model, "site")).toEqual(callees);
    const imported = await estateOf([front(options), ...others]);
    expect(assumedCallsOf(imported.overlaid().model, "web-lb")).toEqual(callees);
  },
);

test("a stated call replaces the assumed one of a named entry point", async () => {
  const { overlaid } = await estateOf([app("shop/web"), DB, app("shop/ads")]);
  const { model } = overlaid("services: {web: {role: entry, calls: {ads: optional}}}");
  expect(assumedCallsOf(model, "web")).toEqual(["db"]);
});

test.each([
  ["a", ["focus"]],
  ["b", undefined],
])("a workload of the release %s without a Service is in the gap as %j", async (release, callees) => {
  const [worker] = app("shop/focus", { release });
  const { gaps } = await estateOf([front({ release: "a" }), worker]);
  expect(gaps["workers-without-services"]?.callees).toEqual(callees);
});

test.each([
  ["kong:3.9", { A: "http://rest", B: "http://studio" }, { rest: "assumed", studio: "assumed" }],
  ["kong:3.9", { A: "http://rest", DB_HOST: "db" }, { rest: "required", db: "required" }],
  ["example.org/app", { A: "http://rest", B: "http://studio" }, { rest: "required", studio: "required" }],
])("%s with the settings %j has the calls %j", async (image, env, calls) => {
  const { services } = await estateOf([
    app("shop/edge", { image, env }),
    app("shop/rest"),
    app("shop/studio"),
    DB,
  ]);
  expect(services.edge.calls).toEqual(calls);
});

test.each([
  [2, { command: ["/usr/local/bin/etcd"] }],
  [2, { command: ["sh", "-c"], args: ["bin/apply-config.py conf/zk.conf; exec bin/pulsar zookeeper"] }],
  [2, { command: ["java", "org.apache.zookeeper.server.quorum.QuorumPeerMain"] }],
  [2, { ports: [{ containerPort: 2888 }, { containerPort: 3888 }] }],
  [2, { command: ["/bin/sh", "-ec", "exec /usr/local/bin/etcd --name a"] }],
  [2, { ports: [{ containerPort: 2380 }] }],
  [1, { command: ["etcd", "grpc-proxy", "start"] }],
  [1, { image: "quay.io/coreos/etcd", args: ["gateway", "start"] }],
  [1, { command: ["server", "--registry", "zookeeper"], ports: [{ containerPort: 2181 }] }],
  [1, { command: ["sh", "-c", "until nc -z etcd 2379; do sleep 1; done; server"] }],
])("%s of three replicas are needed with %j", async (need, container) => {
  const pod = { containers: [{ image: "example.org/suite:1", ...container }] };
  const { services } = await estateOf([statefulSet("coordinator", pod, { replicas: 3 })]);
  expect(services.coordinator.needs).toBe(`${need} of metal/coordinator`);
});

test.each(["externalTrafficPolicy", "internalTrafficPolicy"])(
  "%s: Local marks a single replica",
  async (key) => {
    const [workload] = app("shop/relay");
    const { clusters } = await estateOf([workload, service("shop/relay", { [key]: "Local" })]);
    expect(clusters.metal.instances.relay.runs).toBe("addressed");
  },
);

test.each([
  [{ annotations: { "meta.helm.sh/release-name": "shop" } }, "Helm (release shop)"],
  [{ labels: { "app.kubernetes.io/managed-by": "Helm" } }, "Helm"],
  [
    { labels: { "helm.toolkit.fluxcd.io/name": "shop", "helm.sh/chart": "shop-1" } },
    "Flux (HelmRelease shop)",
  ],
  [
    { annotations: { "argocd.argoproj.io/tracking-id": "shop:apps/Deployment:shop/web" } },
    "Argo CD (application shop)",
  ],
  [{ ownerReferences: [{ kind: "Grafana", name: "main" }] }, "an operator (Grafana main)"],
  [{ labels: { "app.kubernetes.io/managed-by": "kustomize" } }, undefined],
])("a workload with %j is managed by %s", (metadata, source) => {
  expect(managingToolOf({ metadata }, {})).toBe(source);
});

test("the advice names what manages a workload before any command, in comments", () => {
  const group = { imported: { source: "Helm (release a\nrm -r b)" } };
  const { summary, text } = workloadChangeInstructions(group, "kubectl scale", ["kubectl scale x"], "");
  expect(summary).toMatch(/^change it where it is managed, such as in Helm/);
  expect(text.split("\n").map((line) => line[0])).toEqual(["#", "#", "k"]);
});
