/** Tests the timing, metrics and replay lines of waiting rollouts and blocked drains. */
import { describe, expect, it } from "vitest";
import { selectForReplay, TEXT_INCIDENT_LIMITS } from "../../../src/analysis/replay/selection.ts";
import { mergedEventLines } from "../../../src/report/narrative/event-text.ts";
import { simulateReplayOverview } from "../../../src/runner/replay/replay.ts";
import { ciTest } from "../../support/cases.ts";
import { type Fragment, modelOf } from "./scenario-builders.ts";
import { TestTimeline } from "./test-timeline.ts";

const HOUR = 3600;

/** Returns the lines that `quorate replay` prints without options. */
function replayed(scenario: Fragment): string[] {
  const model = modelOf(scenario);
  const path = { seed: "story", replication: 0 };
  const { events } = selectForReplay(
    model,
    path,
    simulateReplayOverview(model, path),
    { all: false },
    TEXT_INCIDENT_LIMITS,
  );
  return mergedEventLines(events, 0).map(({ text }) => text);
}

describe("a rollout", () => {
  const farm = (script: Fragment): Fragment => ({
    horizon: "20h",
    only: "script",
    script: [script],
    clusters: { farm: { platform: "plain", hosts: { box: { count: 4 } } } },
    changes: { kernel: { to: "farm", every: "9d", first: "4h", takes: "10m" } },
    services: { batch: { needs: "3 of farm" } },
  });

  it("waits on the plain platform until a failed host is back", () => {
    const { outages, activity } = new TestTimeline(farm({ at: "3h", fail: "farm/box-04", for: "6h" }))
      .run()
      .tables();
    expect(outages).toEqual([]);
    expect(activity).toMatchObject({ maintenance_hosts: 4, rollout_waiting_s: 5 * HOUR });
  });

  it("names the host that it waits for until the horizon", () => {
    const scenario = farm({ at: "3h", fail: "farm/box-04", effect: "destroyed" });
    const { activity } = new TestTimeline(scenario).run().tables();
    expect(activity).toMatchObject({ maintenance_hosts: 0, rollout_waiting_s: 16 * HOUR });
    expect(replayed(scenario)).toEqual(["farm pauses its rollout: farm/box-04 is out of service"]);
  });

  it("waits for a redundant peer that is in another stage", () => {
    const { outages, activity } = new TestTimeline({
      ...farm({ at: "3h", fail: "switch-2", for: "3h" }),
      domains: { switch: { count: 2 } },
      changes: { os: { to: ["switch-1", "switch-2"], every: "9d", first: "4h", takes: "10m" } },
      services: { fabric: { needs: "1 of switch" } },
    })
      .run()
      .tables();
    expect(outages).toEqual([]);
    expect(activity.rollout_waiting_s).toBe(2 * HOUR);
  });

  ciTest("takes the hosts of a stage by rank, and the entries of `to` in order", () => {
    const changes = { kernel: { to: ["farm/box-03", "farm"], every: "9d", first: "4h", takes: "10m" } };
    const scenario = { ...farm({ at: "1h", fail: "farm/box-04", for: "1m" }), changes };
    const orders = Array.from({ length: 40 }, (_, seed) =>
      new TestTimeline(scenario, "random")
        .run(`${seed}`)
        .since(0, /^maintenance of/)
        .map((line) => line.at(-1))
        .join(""),
    );
    expect([...new Set(orders)].sort()).toEqual(["3124", "3142", "3214", "3241", "3412", "3421"]);
  });
});

describe("a blocked drain", () => {
  const pinned = (blocked: string): Fragment => ({
    horizon: "1d",
    only: "script",
    clusters: {
      virt: {
        platform: "kubevirt",
        management: "none",
        hosts: { node: { count: 2 } },
        instances: { gpu: { eviction: "migrate", migration: "none", in: { "node-01": 1 } } },
        policies: { maintenance: { retryAfter: "5m", retries: 2 } },
      },
    },
    changes: { update: { to: "virt/node-01", every: "9d", first: "1h", blocked } },
    services: { render: { needs: "gpu" } },
  });

  // The backoff is that of KubeVirt 1.8.0, pkg/virt-controller/watch/migration/migration.go.
  it("is retried after 20, 40, 80 and 160 s on KubeVirt, and given up no earlier for that", () => {
    const model = modelOf(pinned("wait"));
    const path = { seed: "story", replication: 0 };
    const { events } = selectForReplay(
      model,
      path,
      simulateReplayOverview(model, path),
      { all: true },
      TEXT_INCIDENT_LIMITS,
    );
    const times = events.filter(({ event }) => event.startsWith("drain")).map(({ time }) => time - HOUR);
    expect(times).toEqual([0, 20, 60, 140, 300, 600, 900]);
  });

  it("is counted and replayed with the instance that blocks it", () => {
    const { activity } = new TestTimeline(pinned("wait")).run().tables();
    expect(activity).toMatchObject({ drains_blocked: 1, drains_abandoned: 1, drain_blocked_s: 900 });
    expect(replayed(pinned("wait")).at(-1)).toBe(
      "virt/node-01 abandons its drain and skips maintenance: virt/gpu-1 cannot be live-migrated",
    );
  });

  it("is not abandoned if the instance is powered off", () => {
    const { activity } = new TestTimeline(pinned("power-off")).run().tables();
    expect(activity).toMatchObject({ drains_blocked: 1, drains_abandoned: 0, drain_blocked_s: 900 });
  });
});
