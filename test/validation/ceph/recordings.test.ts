/** Compares the simulation with recordings of a real Ceph cluster, and with mappings of crushtool. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { expectedGroupsOn } from "../../../src/engine/mechanisms/storage/data-loss.ts";
import { modelFor, simulate } from "../../support/simulate.ts";

const RECORDINGS = parse(readFileSync(new URL("recordings.yaml", import.meta.url), "utf8"));
const START = 3600;
const REPLICATIONS = 3;

function scenarioOf({ site: { domains, hosts }, ceph, disk, script }) {
  const instances = { client: { in: "compute", disk } };
  const cloud = {
    platform: "openstack",
    management: "none",
    diskTimeout: "never",
    storage: { ceph },
    hosts,
    instances,
  };
  const services = { writes: { needs: "client" } };
  // The recorded client wrote to every placement group, like a volume whose size is only assumed.
  const gaps = { "missing-disk-sizes": "accepted" };
  const clusters = { cloud };
  return JSON.stringify({ horizon: "2h", only: "script", gaps, domains, clusters, services, script });
}

function differenceOf(recording) {
  const { seconds, stalledAtEnd, accepted } = recording.recorded;
  const { outages } = simulate(scenarioOf(recording), REPLICATIONS);
  const spans = Array.from(outages.start_s, (start, row) => [
    start - START,
    start - START + outages.duration_s[row],
  ]);
  const total = spans.reduce(
    (sum, [from, to]) => sum + Math.max(0, Math.min(to, seconds) - Math.max(from, 0)),
    0,
  );
  const ongoing = spans.filter(([from, to]) => from < seconds && seconds < to).length;
  if (total / REPLICATIONS < accepted[0] || (stalledAtEnd && ongoing < REPLICATIONS)) return "hopeful";
  return total / REPLICATIONS > accepted[1] || (!stalledAtEnd && ongoing > 0) ? "cautious" : undefined;
}

test.each(Object.entries(RECORDINGS))("%s agrees, unless it is a stated limit", (_, recording) => {
  expect(differenceOf(recording)).toBe(recording.differs);
});

test("stretch mode with two racks in each room only pauses for the loss of a rack", () => {
  const byHost = RECORDINGS["stretch-rack"];
  const recorded = { seconds: 110, stalled: 24, stalledAtEnd: false, accepted: [14, 34] };
  expect(
    differenceOf({ ...byHost, ceph: { ...byHost.ceph, within: { apart: "rack" } }, recorded }),
  ).toBeUndefined();
});

const RULES = ["copies: 3", "apart: rack", "apart: room, witness: witness", "erasure: 4+2"];

// Each row has, for each of the rules, the share of host triples with a common placement group at ten OSDs a
// host.
test.each([
  [18, 6, [1.0, 1.0, 1.0, 1.0]],
  [48, 6, [0.613, 0.795, 0.994, 1.0]],
  [100, 10, [0.183, 0.238, 0.657, 0.869]],
  [200, 10, [0.049, 0.066, 0.233, 0.393]],
])(
  "on %i hosts in %i racks, three share a group at least as often as under CRUSH",
  (hosts, racks, shares) => {
    for (const [i, rule] of RULES.entries()) {
      const { stores } = modelFor(
        `
domains: {room: 2, rack: {count: ${racks}, in: room}, witness: {}}
clusters:
  c: {platform: openstack, management: none, storage: {ceph: {${rule}}}, hosts: {h: {count: ${hosts}, in: rack}}, instances: {vm: 1}}`,
        {},
      );
      const chance = 1 - Math.exp(-expectedGroupsOn(stores[0], [0, hosts / 2, hosts - 1], 3));
      expect(Number(chance.toFixed(3))).toBeGreaterThanOrEqual(shares[i]);
      expect(chance).toBeLessThan(3 * shares[i]);
    }
  },
);
