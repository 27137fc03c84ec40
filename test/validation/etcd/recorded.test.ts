/** Compares the quorum model with the recordings of a real etcd. */

import { describe, expect, test } from "vitest";
import { QUORUM_EVENT_KINDS } from "../../../src/tables/schemas/quorum-events.ts";
import { cases } from "../../support/cases.ts";
import { mean, type Simulated, simulate, totals } from "../../support/simulate.ts";
import { DEFRAGMENTATIONS, DISTURBANCES, KEYS_KEPT, SURVIVES_NEXT_LOSS } from "./recordings.ts";

/** Three VMs, of which cp-1 is the leader. */
function disturb(isStacked: boolean, events: string, replications = 1000): Simulated {
  const text = `
horizon: 2h
only: script
clusters: {prod: {platform: vsphere, hosts: {esx: 3}, instances: {cp: {count: 3, apart: host}}}}
services: {api: {quorum: {etcd: cp}, stacked: ${isStacked}}}
${events}
`;
  return simulate(text, cases(replications));
}

function expectLostSeconds(result: Simulated, recorded: number): void {
  const difference = Math.abs(mean(totals(result, "downtime_s")) - recorded);
  expect(difference).toBeLessThanOrEqual(Math.max(0.45 * recorded, 0.8));
}

function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return mean(sorted.slice((sorted.length - 1) >> 1, (sorted.length >> 1) + 1));
}

describe.each(Object.entries(DISTURBANCES))("%s", (name, { seconds, elections, writes, reads }) => {
  const isStacked = !name.startsWith("external");
  const member = name.includes("leader") ? "cp-1" : "cp-2";
  // External API servers lose far more reads than writes, and the model has one figure for both.
  const lost = median(isStacked ? writes : writes.map((each, trial) => (each + reads[trial]) / 2));
  const script = (effect: string) => `script: [{at: 1h, fail: prod/${member}, ${effect} for: ${seconds}s}]`;

  if (name.includes("-term-"))
    test("a graceful restart loses the recorded time", () => {
      const changes = `changes: {restart: {to: ${member}, every: 1d, first: 1h, takes: ${seconds}s}}`;
      expectLostSeconds(disturb(isStacked, changes, 10), lost);
    });
  else if (name.includes("-kill-"))
    test("a crash loses the recorded time", () => {
      expectLostSeconds(disturb(isStacked, script(""), 10), lost);
    });
  else
    test.each(["hanging", `{slow: {pause: ${seconds}s}}`])("%s loses the recorded time", (effect) => {
      // The mean for 25 s is 5 s, which is 0.4 s inside the tolerance, so it needs a smaller standard error.
      const result = disturb(
        isStacked,
        script(`effect: ${effect},`),
        name === "stacked-follower-25" ? 4000 : 500,
      );
      expectLostSeconds(result, lost);
      expect(Math.round(mean([...result.activity.elections]))).toBe(elections);
      const kinds = [...result.quorumEvents.kind].map((kind) => QUORUM_EVENT_KINDS[kind]);
      expect(Math.round(kinds.length / result.count)).toBe(elections);
      expect(kinds).not.toContain("majority loss");
    });
});

test.each(DEFRAGMENTATIONS)(
  "a defragmentation of $seconds s loses the recorded time",
  ({ seconds, writes }) => {
    const script = `script: [{at: 1h, fail: prod/cp-1, effect: defragmenting, for: ${seconds}s}]`;
    const result = disturb(true, script);
    expectLostSeconds(result, writes);
    expect(Math.max(...result.activity.elections)).toBe(0);
  },
);

function members(script: string, service = "", count = 3): Simulated {
  const text = `
horizon: 2d
only: script
people: {admins: {response: 10m}}
clusters: {prod: {platform: kubernetes, hosts: {cp: ${count}}}}
services: {api: {quorum: {etcd: cp}, ${service}}}
script: [${script}]
`;
  return simulate(text, cases(30));
}

describe("the next loss, which lasts 600 s,", () => {
  const wiped = (time: string) => `{at: 1h, fail: cp-01, effect: destroyed, for: ${time}},`;
  const loss = "{at: 25h, fail: cp-02, for: 10m}";
  // A voter that never starts is a host that stays down. A learner has no vote, so it is left out.
  const stories: Record<keyof typeof SURVIVES_NEXT_LOSS, () => Simulated> = {
    "empty-disk": () => members(wiped("15m") + loss, "replacement: never"),
    replaced: () => members(wiped("15m") + loss, "replacement: 30m"),
    "down-remove-add": () => members(wiped("2d") + loss),
    "healthy-add-remove": () => members(`{at: 1h, fail: cp-01, for: 2d}, ${loss}`),
    "healthy-add-then-loss": () => members(`{at: 1h, fail: cp-04, for: 2d}, ${loss}`, "", 4),
    "healthy-learner-then-loss": () => members(loss),
  };

  test.each(Object.entries(SURVIVES_NEXT_LOSS))("has the recorded outcome after %s", (story, survives) => {
    const result = stories[story as keyof typeof stories]();
    const longest = totals(result, "longest_outage_s");
    if (survives) expect(Math.max(...longest)).toBeLessThan(10);
    else for (const seconds of longest) expect(Math.abs(seconds - 605)).toBeLessThanOrEqual(5);
    const { kind } = result.quorumEvents;
    const losses = kind.filter((each) => QUORUM_EVENT_KINDS[each] === "majority loss");
    expect(losses.length).toBe(survives ? 0 : result.count);
  });
});

test.each([
  ["force-current", "[cp-01, cp-02]"],
  ["restore", "[cp-01, cp-02, cp-03]"],
] as const)("%s loses writes only if the recording did", (story, hosts) => {
  const script = `{at: 25h, fail: ${hosts}, effect: destroyed, for: 15m}`;
  const { losses, count } = members(script, "backup: {every: 1d, restore: 1m}, rebuild: 1m");
  expect(losses.replication).toHaveLength(KEYS_KEPT[story] < 100 ? count : 0);
});
