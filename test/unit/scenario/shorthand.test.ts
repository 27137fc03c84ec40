/** Shorthand forms mean the same as their long forms, and surprising defaults are reported in notes. */
import { expect, test } from "vitest";
import { compile, notesOnDefaults, parseScenario, parseVariants } from "../../../src/scenario/index.ts";

const model = (text: string, changes = {}) => compile(parseScenario(text, "s.yaml", changes));

const SHORT = `people: {admins: 2, technician: }
domains:
  rack: 2
  room-a:
clusters:
  prod:
    platform: vsphere
    hosts: {esx: 6, old: }
    instances: {worker: 5, single: }
services:
  tenant: {count: 2, needs: worker}
`;

const LONG = `people: {admins: {count: 2}, technician: {count: 1}}
domains:
  rack: {count: 2}
  room-a: {kind: room}
clusters:
  prod:
    platform: vsphere
    hosts: {esx: {count: 6}, old: {count: 1}}
    instances: {worker: {count: 5, cpu: 4, memory: 16GB}, single: {cpu: 4, memory: 16GB}}
services:
  tenant: {count: 2, needs: worker}
`;

test("a bare number is a count, and an empty entry is a single component with defaults", () => {
  const short = model(SHORT);
  expect(short.hosts.map(({ name }) => name)).toContain("prod/esx-06");
  expect(short.domains.map(({ name }) => name)).toEqual(["rack-1", "rack-2", "room-a"]);
  expect({ ...short, hosts: [] }).toEqual({ ...model(LONG), hosts: [] });
});

test("an override can change an entry that is written in shorthand", () => {
  const changes = { "domains.rack.count": 3, "domains.room-a.start": "1m", "clusters.prod.hosts.esx.cpu": 8 };
  const { domains, hosts } = model(SHORT, changes);
  expect(domains.map(({ name }) => name)).toEqual(["rack-1", "rack-2", "rack-3", "room-a"]);
  expect(hosts.filter(({ cores }) => cores === 8)).toHaveLength(6);
});

const notes = (text: string) => {
  const [base, ...variants] = parseVariants(text, "s.yaml");
  return notesOnDefaults(base, variants);
};

test("a note lists the instance groups that use the default size, because capacity depends on it", () => {
  expect(notes(SHORT.replace("worker: 5", "worker: {count: 5, cpu: 2}"))).toEqual([
    "these instance groups use the default size: worker (16GB), single (4 vCPUs, 16GB)",
  ]);
  expect(notes(LONG)).toEqual([]);
});

test("a note flags a variant whose platform has no HA, unless the variant sets the recovery itself", () => {
  const openstack = `${LONG}variants: {other: {clusters.prod.platform: openstack}}\n`;
  expect(notes(openstack)).toEqual([
    expect.stringMatching(/^variant other: openstack does not restart.*masakari/),
  ]);
  expect(notes(openstack.replace("openstack}", "openstack, clusters.prod.recovery: none}"))).toEqual([]);
  expect(notes(openstack.replace("openstack}", "nutanix}"))).toEqual([]);
});
