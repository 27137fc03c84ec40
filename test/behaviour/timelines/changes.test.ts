/** What a change works on: clusters, groups of hosts, single ones. */
import { expect, it } from "vitest";
import { History } from "./history.ts";
import { vsphere } from "./story.ts";

/** Hosts that are worked on in one round. */
function workedOn(to: string | readonly string[]): string[] {
  const hosts = { old: { count: 2 }, new: { count: 2 } };
  const history = new History({
    horizon: "5d",
    clusters: { prod: vsphere({ hosts }), test: vsphere({ hosts: { lab: { count: 1 } } }) },
    changes: { patches: { to, every: "3d", first: "3d", takes: "1h" } },
    services: { all: { needs: "prod" } },
  }).run();
  return history.since(0, /maintenance of/).map((line) => line.slice(line.lastIndexOf(" ") + 1));
}

it("is all hosts of a cluster, some groups, or one host", () => {
  expect(workedOn("prod")).toEqual(["old-01", "old-02", "new-01", "new-02"]);
  expect(workedOn("new")).toEqual(["new-01", "new-02"]);
  expect(workedOn(["lab", "prod/old-02"]).sort()).toEqual(["lab-01", "old-02"]);
  expect(workedOn(["prod", "old"])).toEqual(["old-01", "old-02", "new-01", "new-02"]);
});

it("is told to be missing where nothing has the name", () => {
  expect(() => workedOn("prdo")).toThrow(
    /changes.patches.to.*no cluster, host, instance, domain or service "prdo"; did you mean "prod"/,
  );
});
