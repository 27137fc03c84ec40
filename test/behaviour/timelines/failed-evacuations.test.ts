/** Tests that a default replay says why a server waits for responders. */
import { expect, test } from "vitest";
import { selectForReplay, TEXT_INCIDENT_LIMITS } from "../../../src/analysis/replay/selection.ts";
import { simulateReplayOverview } from "../../../src/runner/replay/replay.ts";
import { modelOf } from "./scenario-builders.ts";

test("a replay shows an evacuation that fails during another incident's outage", () => {
  const model = modelOf({
    only: "script",
    horizon: "2d",
    domains: { array: {} },
    clusters: {
      cloud: {
        platform: "openstack",
        recovery: "masakari",
        storage: "array",
        hosts: { controllers: { count: 3 }, cmp: { count: 5 } },
        instances: { web: { count: 8, cpu: 2, memory: "8GiB" } },
      },
    },
    services: { site: { needs: "web" } },
    script: [
      { at: "1h", fail: "array", for: "20m" },
      { at: "61m", fail: "cmp-01" },
    ],
  });
  const path = { seed: "1", replication: 0 };
  const { events } = selectForReplay(
    model,
    path,
    simulateReplayOverview(model, path),
    { all: false },
    TEXT_INCIDENT_LIMITS,
  );
  const ofHost = events.filter(({ incident }) => incident === 1).map(({ event }) => event);
  expect([...new Set(ofHost)]).toEqual(["evacuation failed by storage"]);
});
