/** Tests erasure coding, Ceph's limits on rebuilds, and vSAN's durability components and local protection. */
import { expect, test } from "vitest";
import { rawSpaceFactorOf } from "../../../src/model/datastores.ts";
import { replayEvents } from "../../../src/runner/replay/replay.ts";
import { SinglePointFinder } from "../../../src/warnings/single-points/single-points.ts";
import { stalledPoolWarnings } from "../../../src/warnings/single-points/stalled-pools.ts";
import { mean, simulate, totals } from "../../support/simulate.ts";
import { destroyed, down, site } from "../../support/storage-site.ts";

const STRETCHED = "apart: room, witness: witness";

function outcomeOf(model) {
  const result = simulate(model, 1, { checked: true });
  if (result.activity.volumes_lost[0] > 0) return "lost";
  return totals(result, "downtime_s")[0] > 120 ? "blocked" : "paused";
}

test.each([
  ["ceph: {erasure: 4+2}", 12, [destroyed("1h", "h-1")], "paused"],
  ["ceph: {erasure: 4+2}", 12, [destroyed("1h", "h-1", "h-4")], "blocked"],
  ["ceph: {erasure: 4+2, minSize: 4}", 12, [destroyed("1h", "h-1", "h-4")], "paused"],
  ["ceph: {erasure: 4+2}", 12, [destroyed("1h", "h-1", "h-4", "h-7")], "lost"],
  ["ceph: {erasure: 5+3, apart: rack, within: {apart: host}}", 12, [down("1h", "rack-1")], "paused"],
  ["ceph: {pause: 5m}", 12, [down("1h", "h-1")], "blocked"],
  ["ceph: {apart: rack}", 8, [down("1h", "rack-1"), down("2h", "h-3")], "blocked"],
  ["ceph: {apart: rack, crushLocations: false}", 8, [down("1h", "rack-1"), down("2h", "h-3")], "paused"],
  ["ceph: {apart: rack}", 8, [down("1h", "rack-1"), destroyed("1h", "h-1"), down("4h", "h-3")], "paused"],
  [`ceph: {${STRETCHED}}`, 8, [down("1h", "room-1")], "paused"],
  [`ceph: {${STRETCHED}}`, 8, [down("1h", "room-1"), down("2h", "rack-1")], "paused"],
  [`ceph: {${STRETCHED}, within: {apart: rack}}`, 8, [down("1h", "h-1", "h-3")], "blocked"],
  ["vsan: {erasure: 3+1}", 4, [destroyed("1h", "h-1", "h-2")], "lost"],
  ["vsan: {erasure: 4+2}", 6, [destroyed("1h", "h-1", "h-2")], "paused"],
  [`vsan: {${STRETCHED}}`, 8, [down("1h", "room-1"), destroyed("2h", "h-5")], "lost"],
  ...["copies: 2", "erasure: 3+1"].flatMap((local) => {
    const storage = `vsan: {${STRETCHED}, within: {${local}}}`;
    return [
      [storage, 8, [down("1h", "room-1"), destroyed("2h", "h-5")], "paused"],
      [storage, 8, [down("1h", "room-1"), down("2h", "h-5", "h-6", "h-7")], "blocked"],
      [storage, 12, [down("1h", "room-1"), destroyed("70m", "h-7"), destroyed("160m", "h-8")], "paused"],
    ];
  }),
])("%s on %i hosts after %j is %s", (storage, hosts, script, outcome) => {
  expect(outcomeOf(site(storage, hosts, script, { vms: 20 }))).toBe(outcome);
});

const DURING_WORK = [{ at: "1h", maintain: "h-1", for: "40m" }, destroyed("80m", "h-2")];

test.each([
  ["", 4, DURING_WORK, "blocked"],
  ["", 4, [down("1h", "h-1"), destroyed("80m", "h-2")], "blocked"],
  ["erasure: 3+1", 5, DURING_WORK, "blocked"],
  ["", 3, DURING_WORK, "lost"],
  ["erasure: 3+1", 4, DURING_WORK, "lost"],
  ["durability: false", 4, DURING_WORK, "lost"],
  ["", 4, [...DURING_WORK, destroyed("90m", "h-1")], "lost"],
  ["erasure: 3+1", 5, [...DURING_WORK, destroyed("90m", "h-5")], "lost"],
])("vSAN {%s} on %i hosts after %j is %s", (settings, hosts, script, outcome) => {
  expect(outcomeOf(site(`vsan: {${settings}}`, hosts, script, { vms: 40 }))).toBe(outcome);
});

test("a volume with a durability component resumes when the first host has caught up", () => {
  const [downtime] = totals(simulate(site("vsan: {}", 4, DURING_WORK, { vms: 40 }), 1), "downtime_s");
  expect(downtime / 60).toBeGreaterThan(20 + 1);
  expect(downtime / 60).toBeLessThan(20 + 11);
});

test.each([
  ["ceph: {}", 3, 3e12 / 12 / (11 * 200e6)],
  ["ceph: {erasure: 4+2}", 1.5, (4 * (1.5e12 / 12)) / (11 * 200e6)],
])("%s uses %d times the space, and rebuilds a host in %d s", (storage, factor, seconds) => {
  const model = site(storage, 12, [down("1h", "h-1")], { disk: "1TB" });
  const { events } = replayEvents(model, { seed: "1", replication: 0 }, () => true, Infinity, 1000);
  expect(events.find(({ event }) => event === "piece rebuilt").time).toBeCloseTo(3600 + 600 + seconds);
  expect(rawSpaceFactorOf(model.stores[0])).toBe(factor);
});

test.each([
  ["890GB", "paused"],
  ["910GB", "blocked"],
])("four hosts of 1 TB with three copies of %s lose two in turn, and writes are %s", (disk, outcome) => {
  const script = [down("1h", "h-1"), down("2h", "h-2")];
  expect(outcomeOf(site("ceph: {crushLocations: false}", 4, script, { disk, host: "disk: 1TB" }))).toBe(
    outcome,
  );
});

test.each([
  ["20m", "paused"],
  ["40m", "blocked"],
])("a second loss just after an absence of %s leaves writes %s", (absence, outcome) => {
  const script = [{ at: "1h", maintain: "h-1", for: absence }, down("101m", "h-2")];
  expect(outcomeOf(site("ceph: {}", 3, script, { disk: "1TB" }))).toBe(outcome);
});

test.each([
  [3, 1],
  [4, 4],
])("%i destroyed hosts of 200 lose data as often as %i triples share a group", (count, triples) => {
  const hosts = ["h-1", "h-2", "h-3", "h-4"].slice(0, count);
  const result = simulate(site("ceph: {}", 200, [destroyed("1h", ...hosts)], { disk: "undescribed" }), 400);
  const exact = 1 - Math.exp((-triples * ((200 * 2500) / 3)) / ((200 * 199 * 198) / 6));
  expect(Math.abs(mean([...result.activity.volumes_lost]) - exact)).toBeLessThan(4 * Math.sqrt(exact / 400));
  const stalls = totals(result, "downtime_s").filter((_, i) => result.activity.volumes_lost[i] === 0);
  expect(Math.min(...stalls)).toBeCloseTo(600, -1);
});

test.each([
  [STRETCHED, "rack"],
  [`${STRETCHED}, within: {apart: rack}`, undefined],
  ["erasure: 4+2", "rack"],
  ["apart: rack", "room"],
  ["copies: 4, apart: rack", undefined],
])("the single points of failure of Ceph with %s are of the kind %s", (settings, kind) => {
  const model = site(`ceph: {${settings}}`, 8);
  expect(stalledPoolWarnings(model, new SinglePointFinder(model))[0]?.figures.domain_kind).toBe(kind);
});

test.each([
  ["ceph: {erasure: 4+2}", 5, "4+2 needs 6 separate hosts, but the cluster has only 5"],
  ["ceph: {erasure: 4+2, apart: rack}", 12, "4+2 needs 6 separate racks"],
  ["ceph: {erasure: 6}", 8, "as in 4+2"],
  ["ceph: {erasure: 4+2, copies: 3}", 8, 'either "erasure" or "copies"'],
  ["ceph: {erasure: 4+2, minSize: 3}", 8, "specify 4 or more"],
  [`ceph: {erasure: 2+2, ${STRETCHED}}`, 8, "stretch mode does not support"],
  [`ceph: {copies: 3, ${STRETCHED}}`, 8, "a multiple of 2"],
  [`ceph: {copies: 6, ${STRETCHED}, within: {apart: rack}}`, 8, "each room needs 3 racks"],
  ["vsan: {erasure: 5+2}", 8, "one of 2+1, 3+1, 4+1, 4+2"],
  ["vsan: {within: {copies: 2}}", 8, '"within" needs larger domains'],
  [`vsan: {${STRETCHED}, within: {copies: 2}}`, 4, "each room needs 3 hosts"],
])("%s on %i hosts is refused", (storage, hosts, message) => {
  expect(() => site(storage, hosts)).toThrow(message);
});

test.each([
  ["", "blocked"],
  ["durability: false", "lost"],
])("local protection {%s} in the last room is %s after a loss during maintenance", (settings, outcome) => {
  const script = [down("1h", "room-2"), { at: "90m", maintain: "h-1", for: "40m" }, destroyed("2h", "h-2")];
  const storage = `vsan: {${STRETCHED}, within: {erasure: 3+1}, ${settings}}`;
  expect(outcomeOf(site(storage, 12, script, { vms: 40 }))).toBe(outcome);
});
