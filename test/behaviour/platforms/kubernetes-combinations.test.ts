/**
 * Tests rules of Kubernetes that act together. The expected times are sums of the default timers, in the
 * order that the upstream controllers impose.
 */
import { expect, it } from "vitest";
import { parse } from "yaml";
import { durations, modelFor, simulate } from "../../support/simulate.ts";
import { modelOf, type Series, simulatedSeries } from "../../validation/kubernetes/recordings.ts";

const ONE = "in: {a1: 1}, count: 1";
const THREE = "in: {a1: 1, a2: 1, a3: 1}, count: 3";

/** Returns the running pods of the workload `app` on four nodes, in each of 20 replications. */
function seriesOf(workload: string, script: string, zones = "{a: a1..a4}"): Series[] {
  const experiment = parse(
    `{zones: ${zones}, workloads: {app: {${workload}}}, script: [${script}], seconds: 3600}`,
  );
  return simulatedSeries(modelOf(experiment), 20).map((series) => series.get("app") as Series);
}

/** Expects every replication to reach `pods` for good between the times `least` and `most`, in seconds. */
function expectRecovery(all: Series[], pods: number, least: number, most: number): void {
  for (const series of all) {
    const [time, running] = series[series.length - 1];
    expect(running).toBe(pods);
    expect(time).toBeGreaterThanOrEqual(least);
    expect(time).toBeLessThanOrEqual(most);
  }
}

it.each(["delete: app, force: true", "delete: a1", "outOfService: a1"])(
  "a pod on a node that is only cut off from the API keeps running after {%s}",
  (action) => {
    const script = `{at: 10s, fail: a1, effect: isolated}, {at: 120s, ${action}}`;
    expectRecovery(seriesOf(`${ONE}, kind: StatefulSet, storage: shared`, script), 1, 0, 0);
  },
);

it("such a pod stops when its node reconnects, and its successor then gets the volume", () => {
  const script = "{at: 10s, fail: a1, effect: isolated, for: 190s}, {at: 120s, delete: app, force: true}";
  expectRecovery(seriesOf(`${ONE}, kind: StatefulSet, storage: shared`, script), 1, 230, 231);
});

it("pods with zonal volumes satisfy a strict spread in whatever order they are queued", () => {
  const workload = `kind: StatefulSet, podManagementPolicy: Parallel, count: 6, storage: shared, zonal: true,
    spread: {over: zone, strict: true}, in: {a1: 2, b1: 2, c1: 2}`;
  expectRecovery(seriesOf(workload, "{at: 10s, delete: app}", "{a: a1, b: b1, c: c1}"), 6, 32, 43);
});

it("an update continues when its surge pod is evicted from a dead node", () => {
  const script = "{at: 10s, fail: a4}, {at: 15s, update: app}, {at: 30s, unready: app}";
  expectRecovery(seriesOf(`${THREE}, maxSurge: 1, maxUnavailable: 0`, script), 3, 350 + 60, 365 + 60);
});

it("an update replaces an unready pod first", () => {
  const script = "{at: 5s, unready: app-4}, {at: 100s, update: app}";
  expectRecovery(seriesOf("count: 8, maxSurge: 1, maxUnavailable: 0", script), 8, 120, 120);
});

it("an update may remove any of the pods that it believes to be ready", () => {
  const script = "{at: 10s, fail: a3}, {at: 20s, update: app, broken: true}";
  const lowest = seriesOf("count: 4", script).map((series) =>
    Math.min(...series.slice(5).map(([, pods]) => pods)),
  );
  expect(new Set(lowest)).toEqual(new Set([2, 3]));
});

it("a failed probe outlasts a reboot of the node", () => {
  const script = "{at: 5s, unready: app-1}, {at: 60s, fail: a1, for: 100s}";
  expectRecovery(seriesOf(THREE, script), 2, 5, 5);
});

it("AlwaysAllow releases a blocked drain when the pod turns unready", () => {
  const workload = `${ONE}, disruptionBudget: {minAvailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow}`;
  expectRecovery(seriesOf(workload, "{at: 10s, drain: a1}, {at: 60s, unready: app}"), 1, 80, 85);
});

it("a budget protects the only pod while it is unready", () => {
  const workload = `${ONE}, disruptionBudget: {maxUnavailable: 1}`;
  expectRecovery(seriesOf(workload, "{at: 5s, unready: app}, {at: 10s, drain: a1}"), 0, 5, 5);
});

it("a budget does not protect a pod that was bound to a dead node and never started", () => {
  const workload = "count: 2, in: {a1: 1, a2: 1}, disruptionBudget: {minAvailable: 2}";
  const script = `{at: 5s, drain: a3}, {at: 10s, fail: a4}, {at: 15s, outOfService: a1, for: 1m}, {at: 100s, drain: a4}`;
  expectRecovery(seriesOf(workload, script), 2, 120, 120);
});

it("the quarantine of a deleted Node starts again after an outage of the API", () => {
  const script = "{at: 0s, fail: a1}, {at: 120s, delete: a1}, {at: 125s, fail: api, for: 120s}";
  expectRecovery(seriesOf(`${ONE}, kind: StatefulSet`, script), 1, 245 + 2 + 40 + 20, 245 + 17 + 80 + 20);
});

const outagesOf = (cluster: string, script: string): number[] =>
  durations(
    simulate(
      modelFor(
        `horizon: 3h
only: script
clusters: {k8s: {platform: kubernetes, hosts: {node: 3}, ${cluster}}}
services: {api: {needs: app}}
script: [${script}]`,
        {},
      ),
      1,
      { checked: true },
    ),
  );

it("a health check continues once the taint has evicted a pod that its budget protected", () => {
  const workload = "{storage: shared, disruptionBudget: {minAvailable: 1}, in: {node-01: 1}}";
  const [outage] = outagesOf(
    `recovery: {health-check: {after: 2m}}, instances: {app: ${workload}}`,
    "{at: 1s, fail: node-01}",
  );
  expect(outage).toBeGreaterThan(340 + 40 + 390);
  expect(outage).toBeLessThan(355 + 80 + 391);
});

it("a health check ignores the cordon of a dead node", () => {
  const cluster = "recovery: health-check, instances: {app: {kind: StatefulSet, in: {node-01: 1}}}";
  const [outage] = outagesOf(cluster, "{at: 10s, fail: node-01}, {at: 20s, drain: node-01, for: 2m}");
  expect(outage).toBeGreaterThan(40 + 300 + 40 + 20);
  expect(outage).toBeLessThan(55 + 300 + 80 + 20);
});

it("the pods that the API itself needs are neither drained nor recreated through the API", () => {
  const cluster = "management: api, instances: {app: {in: {node-01: 1}}}";
  expect(outagesOf(cluster, "{at: 1m, drain: node-01}")).toEqual([]);
  expect(outagesOf(cluster, "{at: 1m, update: app}")).toEqual([20]);
  const [outage] = outagesOf(cluster, "{at: 1m, maintain: node-01}");
  expect(outage).toBeGreaterThan(13 * 60 + 20);
  expect(outage).toBeLessThan(25 * 60 + 20);
});
