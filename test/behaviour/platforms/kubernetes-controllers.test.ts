/** Tests rules of the Kubernetes controllers and scheduler that apply only when events coincide. */
import { expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { durations, modelFor, simulate } from "../../support/simulate.ts";
import { eventsOf } from "../storage/events.ts";

const cluster = (workload, script, { nodes = "3", needs = "all" } = {}) => `
horizon: 4h
only: script
clusters: {k8s: {platform: kubernetes, hosts: {node: ${nodes}}, instances: {app: {${workload}}}}}
services: {shop: {needs: ${needs} of app}}
script: [${script}]`;

test("a second update drops the surge pod of the first, which never serves", () => {
  const text = cluster("start: 10m", "{at: 60m, update: app}, {at: 65m, update: app}");
  const simulation = new Simulation(modelFor(text, {}));
  simulation.begin("updates", 0);
  const { pods } = simulation.mechanisms.kubernetes;
  const versions = [72, 76].map((minutes) => {
    simulation.advance(60 * minutes);
    return pods.version[pods.current[0]];
  });
  expect(versions).toEqual([0, 2]);
});

test("an update replaces a pending pod before one that is starting", () => {
  const workload = "count: 4, apart: host, start: 10m, maxSurge: 0, maxUnavailable: 1";
  const script = "{at: 1h, fail: node-01, for: 2m}, {at: 65m, update: app}";
  const outages = durations(simulate(cluster(workload, script, { needs: "3" }), 10, { hostOrder: "random" }));
  expect(outages.map(Math.round)).toEqual(Array(10).fill(120 + 600));
});

test("a required spread with room to spare does not add to the score of preferred anti-affinity", () => {
  const workload = "count: 2, preferApart: host, spread: {over: zone, skew: 2, strict: true}";
  const nodes = "{count: 3, labels: {zone: {a: 2, b: 1}}}";
  const simulation = new Simulation(modelFor(cluster(workload, "", { nodes }), {}));
  const counts = [0, 0, 0];
  for (let replication = 0; replication < 900; replication++)
    for (const node of simulation.place("scores", replication)) counts[node]++;
  // Each node is in two of the three pairs.
  for (const count of counts) expect(Math.abs(count - 600)).toBeLessThan(4 * Math.sqrt((900 * 2) / 9));
});

test.each([
  ["ReadWriteOnce", 1],
  ["ReadWriteMany", 0],
])("a Deployment with a %s volume waits for %i pods on a dead node to terminate", (mode, waits) => {
  const text = cluster(
    `storage: shared, accessMode: ${mode}, in: {node-01: 1}`,
    "{at: 1h, fail: node-01, for: 2h}",
  );
  expect(eventsOf(text, "termination awaited")).toHaveLength(waits);
});

test("the timeline shows limited evictions when a zone becomes unhealthy, and not when it recovers", () => {
  const script = "{at: 1h, fail: [node-01, node-02, node-03], for: 1h}, {at: 70m, fail: [node-04, node-05]}";
  const times = eventsOf(cluster("", script, { nodes: "6" }), "evictions limited", 10).map(
    ({ time }) => time,
  );
  expect(times).not.toEqual([]);
  expect(Math.max(...times)).toBeLessThan(71 * 60);
});
