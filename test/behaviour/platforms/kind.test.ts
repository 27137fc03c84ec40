/** Timelines of Kind, where all nodes run on one machine and stop and restart with it (kind issue 3463). */
import { describe, expect, it } from "vitest";
import { type Fragment, failure, withDefaults } from "../timelines/scenario-builders.ts";
import { DAY } from "../timelines/test-timeline.ts";
import { expectTimeline, runOn } from "./platform-timeline.ts";

const run = (host: Fragment, domains = {}) =>
  runOn("kind", {
    hosts: { host },
    domains,
    instances: withDefaults({ cpu: 2, memory: "4GiB", start: "30s" }, { control: {}, worker: { count: 2 } }),
    management: "api",
    services: { api: { quorum: { etcd: "control" } }, workers: { needs: "worker" } },
  });

describe("a Kind cluster", () => {
  it("loses all nodes in a reboot and restarts them with the machine, with the API up after an election", () => {
    const timeline = run({ failures: { reboot: failure("10d", "5m") } });
    expectTimeline(timeline, /control-1 (lost|starts|runs)|api (up|down)/, [
      [0, 0, "api down"],
      [0, 0, "control-1 lost"],
      [300, 300, "control-1 starts on host-01"],
      [330, 330, "control-1 runs"],
      [330, 333, "api up"],
    ]);
    expectTimeline(timeline, /worker-\d (lost|runs)|workers/, [
      [0, 0, "workers down"],
      [0, 0, "worker-2 lost"],
      [0, 0, "worker-1 lost"],
      [330, 330, "worker-2 runs"],
      [330, 330, "worker-1 runs"],
      [330, 330, "workers up"],
    ]);
  });

  it("keeps running and restarts nothing when the machine has no network for an hour", () => {
    const domains = { wifi: { kind: "network", failures: { outage: failure("10d", "1h") } } };
    const timeline = run({ in: "wifi" }, domains);
    expect(timeline.since(10 * DAY, /lost|starts/)).toEqual([]);
  });

  it("starts its nodes again if the machine fails while they are starting", () => {
    const timeline = run({ failures: { reboot: failure("10d", "5m"), power: failure("864310s", "10m") } });
    expectTimeline(timeline, /worker-1 (lost|starts|runs)/, [
      [0, 0, "worker-1 lost"],
      [300, 300, "worker-1 starts on host-01"],
      [310, 310, "worker-1 lost"],
      [910, 910, "worker-1 starts on host-01"],
      [940, 940, "worker-1 runs"],
    ]);
  });
});
