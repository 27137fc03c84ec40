/** Tests which hosts a change targets: whole clusters, host groups or single hosts. */
import { expect, it } from "vitest";
import { vsphere } from "./scenario-builders.ts";
import { TestTimeline } from "./test-timeline.ts";

/** Returns the hosts that one rollout patches, in order, if the change targets `to`. */
function workedOn(to: string | readonly string[]): string[] {
  const hosts = { old: { count: 2 }, new: { count: 2 } };
  const timeline = new TestTimeline({
    horizon: "5d",
    clusters: { prod: vsphere({ hosts }), test: vsphere({ hosts: { lab: { count: 1 } } }) },
    changes: { patches: { to, every: "3d", first: "3d", takes: "1h" } },
    services: { all: { needs: "prod" } },
  }).run();
  return timeline.since(0, /maintenance of/).map((line) => line.slice(line.lastIndexOf(" ") + 1));
}

it("a change can target all hosts of a cluster, some host groups, or one host", () => {
  expect(workedOn("prod")).toEqual(["old-01", "old-02", "new-01", "new-02"]);
  expect(workedOn("new")).toEqual(["new-01", "new-02"]);
  expect(workedOn(["lab", "prod/old-02"]).sort()).toEqual(["lab-01", "old-02"]);
  expect(workedOn(["prod", "old"])).toEqual(["old-01", "old-02", "new-01", "new-02"]);
});

it("a change with an unknown target is rejected with a suggestion", () => {
  expect(() => workedOn("prdo")).toThrow(
    /changes.patches.to.*no cluster, host, instance, domain or service "prdo"; did you mean "prod"/,
  );
});
