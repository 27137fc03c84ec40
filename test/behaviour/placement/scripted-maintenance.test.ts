/** Tests that a scripted `maintain` waits for admission control, as the rollout of a change does. */
import { expect, test } from "vitest";
import { runScripted } from "../platforms/scripted-run.ts";
import { TestTimeline } from "../timelines/test-timeline.ts";
import { replayOf } from "./support.ts";

const HOUR = 3600;

/** Each host holds eight VMs. With `spare: 1`, three hosts in service may thus hold sixteen. */
const scenario = (count, ...script) => ({
  only: "script",
  horizon: "1d",
  clusters: {
    prod: {
      ...{ platform: "vsphere", spare: 1, management: "none", rebalancing: "none" },
      hosts: { esx: { count: 4, memory: "260GiB", reserved: { memory: "4GiB" }, start: "0s" } },
      instances: {
        vm: { count, memory: "32GiB", reserved: { memory: "32GiB" }, failures: { from: "none" } },
      },
    },
  },
  services: { app: { needs: "all of vm" } },
  script,
});
const MAINTAIN = { at: "2h", maintain: "esx-01", for: "4h" };
const migrationTimes = (written) =>
  runScripted(written)
    .all("migration")
    .map(({ time }) => time);

test("a drain starts if the other hosts keep the reserve, and waits if they do not", () => {
  expect(migrationTimes(scenario(16, MAINTAIN))).toHaveLength(4);
  expect(migrationTimes(scenario(17, MAINTAIN))).toEqual([]);
  expect(replayOf(scenario(17, MAINTAIN))).toContain("admission control cannot spare prod/esx-01");
});

test("a waiting drain starts once a failed host is back, and its wait counts as blocked", () => {
  const written = scenario(16, { at: "1h", fail: "esx-02", for: "4h" }, MAINTAIN, { ...MAINTAIN, at: "3h" });
  expect(migrationTimes(written)[0]).toBe(5 * HOUR);
  const { activity } = new TestTimeline(written).run().tables();
  expect(activity).toMatchObject({ maintenance_hosts: 1, drains_blocked: 1, drain_blocked_s: 3 * HOUR });
});

test("of two hosts in one entry, the second waits until the first is back", () => {
  const times = migrationTimes(scenario(16, { ...MAINTAIN, maintain: ["esx-01", "esx-02"] }));
  expect(times.filter((time) => time < 6 * HOUR)).toHaveLength(4);
  expect(times.length).toBeGreaterThan(4);
});

test("a request ends if its host fails while it waits", () => {
  const written = scenario(17, MAINTAIN, { at: "3h", fail: "esx-01", for: "1h" });
  const { activity } = new TestTimeline(written).run().tables();
  expect(activity).toMatchObject({ maintenance_hosts: 0, drain_blocked_s: HOUR });
});
