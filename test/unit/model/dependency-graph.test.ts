/** Tests the parts of the dependency graph that the comparison with the engine does not reach. */
import { expect, test } from "vitest";
import { allComponentNames } from "../../../src/model/parts.ts";
import { dependencyGraphOf } from "../../../src/model/structure/graph/graph.ts";
import { SinglePointSearch } from "../../../src/model/structure/graph/single-points.ts";
import { modelFor } from "../../support/simulate.ts";

/** Returns a function that names the single points of a component, with the instances on `hosts`. */
function singlePoints(scenario: string, hosts: number[]) {
  const model = modelFor(scenario, {});
  const names = allComponentNames(model).map((name) => name.replace("prod/", ""));
  const pointsOf = new SinglePointSearch(dependencyGraphOf(model), {
    isFollowed: () => true,
    isPoint: (node) => node < names.length,
  }).under({ hostOf: Int32Array.from(hosts) });
  return (name: string) =>
    pointsOf(names.indexOf(name))
      .map((point) => names[point])
      .sort();
}

test("a cycle gives each of its nodes the single points of all the others", () => {
  const pointsOf = singlePoints(
    `
only: infrastructure
clusters:
  prod: {platform: proxmox, management: control, hosts: {host: 3}, instances: {a: 1, b: 1}}
services: {control: {needs: [a, b]}}`,
    [0, 1],
  );
  for (const name of ["a-1", "b-1", "control"])
    expect(pointsOf(name)).toEqual(["a-1", "b-1", "control", "host-01", "host-02"]);
});

test("the functions for two placements keep their own answers when they are called in turn", () => {
  const model = modelFor(
    `
only: infrastructure
clusters:
  prod: {platform: proxmox, management: none, hosts: {host: 3}, instances: {a: 1}}
services: {app: {needs: a}}`,
    {},
  );
  const search = new SinglePointSearch(dependencyGraphOf(model), {
    isFollowed: () => true,
    isPoint: (node) => node < model.hosts.length,
  });
  const [first, second] = [0, 2].map((host) => search.under({ hostOf: Int32Array.of(host) }));
  const app = allComponentNames(model).indexOf("app");
  expect([first(app), second(app), first(app)]).toEqual([[0], [2], [0]]);
});

test("a common cause is a single point of a group if it strikes enough members", () => {
  const scenario = `
only: infrastructure
clusters:
  prod:
    platform: plain
    hosts:
      old: {count: 2, failures: {from: none, surge: {mtbf: 9y, mttr: 1h, hits: {shocks: {mtbf: 2y, chance: 50%}}}}}
      new: 1
    instances: {vm: 2}
services: {app: {needs: 1 of vm}}`;
  expect(singlePoints(scenario, [0, 1])("app")).toEqual(["app", expect.stringContaining("surge")]);
  expect(singlePoints(scenario, [0, 2])("app")).toEqual(["app"]);
});
