import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { omittedCauses } from "../../../src/model/causes/omitted-causes.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { scenarioWarnings } from "../../../src/warnings/warnings.ts";

const TEXT = `domains: {room: 3, rack: {count: 6, in: room}}
clusters:
  prod:
    platform: vsphere
    hosts: {host: {count: 12, in: rack}}
    instances: {vm: {count: 3, spread: room}}
services: {api: {quorum: {etcd: vm}}, hosts: {needs: 1 of host}}`;

function findingsWith(changes, text = TEXT) {
  const resolved = parseScenario(text, "site.yaml", changes);
  const model = compile(resolved);
  return {
    warning: scenarioWarnings(resolved, model).find(({ code }) => code === "undescribed-storage"),
    omitting: omittedCauses(model)
      .filter(({ service }) => service !== "management-plane")
      .flatMap(({ service, causes }) => (causes.includes("storage") ? service : [])),
  };
}

test.each([
  ["no storage key", {}],
  ["storage: shared", { "clusters.prod.storage": "shared" }],
  ["faults of the platform's software", { platformSoftware: true }],
  ["one group on local disks", { "clusters.prod.instances.cache": { count: 1, storage: "local" } }],
  ["an array that nothing uses", { "domains.array": { in: "room-1" } }],
])("three rooms with %s get the warning, and the services on instances omit storage", (_, changes) => {
  const { warning, omitting } = findingsWith(changes);
  expect(warning.figures).toEqual({ domain_kind: "room", domains: 3, example: "room-1" });
  expect(omitting).toEqual(["api"]);
});

test.each([
  ["an array as storage", { "domains.array": {}, "clusters.prod.storage": "array" }],
  ["an array that the hosts need", { "domains.array": {}, "clusters.prod.hosts.host.needs": "array" }],
  ["an array that the rooms need", { "domains.array": {}, "domains.room.needs": "array" }],
  ["an array for the group", { "domains.array": {}, "clusters.prod.instances.vm.storage": "array" }],
  ["vSAN", { "clusters.prod.storage": "vsan" }],
  ["local disks", { "clusters.prod.storage": "local" }],
])("%s is described storage", (_, changes) => {
  expect(findingsWith(changes)).toEqual({ warning: undefined, omitting: [] });
});

test("storage in one room is omitted, but gets no warning", () => {
  expect(findingsWith({ "domains.room": 1 })).toEqual({ warning: undefined, omitting: ["api"] });
});

test.each(["zone", "site"])("storage across %ss gets the warning", (kind) => {
  expect(findingsWith({}, TEXT.replaceAll("room", kind)).warning.figures.domain_kind).toBe(kind);
});

describe.each(["vsphere", "openstack", "kubevirt"])("on %s", (platform) => {
  test.each([2, 3])("both remedies for %i rooms are valid, and end the warning", (rooms) => {
    const site = { "domains.room": rooms, "clusters.prod.platform": platform };
    const remedies = [
      ...findingsWith(site).warning.message.matchAll(
        /write (?:domains: (.*?) and )?storage: (.*?)\.(?: |$)/g,
      ),
    ];
    expect(remedies).toHaveLength(2);
    for (const [, domains = "{}", storage] of remedies) {
      const added = Object.entries(parse(domains)).map(([name, domain]) => [`domains.${name}`, domain]);
      const changes = { ...site, ...Object.fromEntries(added), "clusters.prod.storage": parse(storage) };
      expect(findingsWith(changes)).toEqual({ warning: undefined, omitting: [] });
    }
  });
});
