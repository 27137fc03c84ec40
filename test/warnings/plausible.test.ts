/** One site that nothing is said of, and what each change of it brings up. */
import { expect, test } from "vitest";
import { compile, parseScenario } from "../../src/scenario/index.ts";
import { sharedFates } from "../../src/warnings/shared-fates.ts";
import { warningsOn } from "../../src/warnings/warnings.ts";

const SITE = `domains: {room: 3, rack: {count: 6, in: room}}
clusters:
  c:
    platform: vsphere
    management: none
    hosts: {h: {count: 12, cpu: 64, memory: 100GB, reserved: {cpu: 0, memory: 0B}, in: rack}}
    instances:
      voter: {count: 3, cpu: 1, memory: 10GB, spread: room}
      vm: {count: 77, cpu: 1, memory: 10GB}
services: {api: {quorum: {etcd: voter}}}
`;
const [VM, VOTER, HOSTS] = ["clusters.c.instances.vm", "clusters.c.instances.voter", "clusters.c.hosts.h"];

type Case = [changes: Record<string, unknown>, ...said: string[]];

test.each<Case>([
  [{}],
  [{ [`${VM}.count`]: 78 }, "7: they ask for 810 GB of memory, and without room-1 there are 800 GB"],
  [{ [`${VM}.count`]: 98 }, "without rack-1 there are 1000 GB"],
  [{ [`${VM}.count`]: 108 }, "without c/h-01 there are 1100 GB"],
  [{ [`${VM}.count`]: 237 }, "2.0 times the memory"],
  [{ [`${VM}.count`]: 108, "clusters.c.overcommit.memory": 1.5 }],
  [
    { [`${HOSTS}.failures.hardware`]: { mtbf: "6m", repair: "4h" } },
    "6: it fails after 6 min and is repaired in 4 h",
  ],
  [{ services: null }, "no service"],
  [{ [`${VOTER}.apart`]: "room" }, "8: 3 in 3 places cannot be kept apart"],
  [{ [`${VOTER}.apart`]: "rack" }],
  [{ [`${VOTER}.apart`]: "room", [`${VOTER}.storage`]: "local" }],
  [
    { "clusters.c.platform": "kubevirt", "clusters.c.management": "api" },
    "5: api runs on the cluster that it manages",
  ],
  [{ "clusters.c.management": "api" }],
  [{ domains: null, [`${HOSTS}.in`]: null, [`${VOTER}.spread`]: null }, "2: there are no domains"],
])("warnings with %j", (changes, ...said) => {
  const resolved = parseScenario(SITE, "s.yaml", changes);
  const warnings = warningsOn(resolved, compile(resolved)).map(({ line, message }) => `${line}: ${message}`);
  expect(warnings).toEqual(said.map((text) => expect.stringContaining(text)));
});

const IN_ONE_ROOM = {
  [`${VOTER}.in`]: "room-1",
  [`${VOTER}.spread`]: null,
  [`${VOTER}.apart`]: "rack",
  "domains.rack.count": 12,
};
const ON_ARRAY = { "clusters.c.storage": "array" };

test.each<Case>([
  [{}],
  [{ "domains.room": 2 }, "rack-1 holds 2 of 3 voters of etcd."],
  [{ "domains.room": 2, [`${VOTER}.apart`]: "rack" }, "room-1 holds 2 of 3 voters of etcd."],
  [
    { ...IN_ONE_ROOM, ...ON_ARRAY, "domains.array": { in: "room-1" } },
    "room-1 holds 3 of 3 voters of etcd and the only array.",
  ],
  [{ ...ON_ARRAY, "domains.array": {} }, "Nothing stands in for array."],
  [{ "domains.feed": {}, "domains.rack.needs": "feed" }, "feed is needed by 3 of 3 voters of etcd."],
  [{ "domains.feed": 2, "domains.rack.needs": "1 of feed" }],
  [{ "services.most": { needs: "9 of h" } }, "room-1 … -3 each hold 4 of 12 hosts for most."],
])("shared fates with %j", (changes, ...said) => {
  expect(sharedFates(compile(parseScenario(SITE, "s.yaml", changes)))).toEqual(said);
});
