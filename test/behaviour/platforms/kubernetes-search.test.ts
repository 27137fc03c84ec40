/** Tests how many nodes the scheduler considers, with one large node that wins whenever it is scored. */
import { expect, test } from "vitest";
import { numberOfNodesToScore } from "../../../src/engine/mechanisms/kubernetes/node-search.ts";
import { Simulation } from "../../../src/engine/simulation.ts";
import { modelFor } from "../../support/simulate.ts";

const DRAWS = 400;

/** Returns, for each draw, whether the first and the second of two unrelated pods land on the large node. */
function onLargeNode(nodes: number, cpu = 2): boolean[][] {
  const model = modelFor(
    `
clusters:
  k8s:
    platform: kubernetes
    hosts:
      large: {count: 1, cpu: 1000, memory: 4000GiB}
      small: {count: ${nodes - 1}, cpu: 4, memory: 16GiB}
    instances: {a: {cpu: ${cpu}, memory: 8GiB}, b: {cpu: ${cpu}, memory: 8GiB}}
services: {work: {needs: a}}`,
    {},
  );
  const simulation = new Simulation(model);
  return Array.from({ length: DRAWS }, (_, replication) =>
    Array.from(simulation.place("search", replication), (host) => model.hosts[host].name.includes("large")),
  );
}

// The Kubernetes documentation gives 50 % for 100 nodes, 10 % for 5,000, and minimums of 100 nodes and 5 %.
test.each([
  [60, 60],
  [200, 100],
  [500, 230],
  [5000, 500],
  [10_000, 500],
])("of %i nodes, %i are scored", (nodes, scored) => {
  expect(numberOfNodesToScore(nodes)).toBe(scored);
});

test("every search covers all of 100 nodes", () => {
  expect(onLargeNode(100).flat()).not.toContain(false);
});

test("a search covers a random half of 200 nodes, and the next search covers the other half", () => {
  const draws = onLargeNode(200);
  expect(draws.filter(([a, b]) => a === b)).toEqual([]);
  const standardError = Math.sqrt(DRAWS) / 2;
  expect(Math.abs(draws.filter(([a]) => a).length - DRAWS / 2)).toBeLessThan(4 * standardError);
});

test("a search continues past nodes that lack room", () => {
  expect(onLargeNode(200, 8).flat()).not.toContain(false);
});
