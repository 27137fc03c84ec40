import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { impossiblePreferenceWarnings } from "../../../src/warnings/preferences.ts";

test.each([
  ["db: {count: 3, apart: host, prefer: esx-01}", { reason: "rule", instances: 3, most: 1 }],
  ["db: {count: 3, apart: host, prefer: rack-1}", { reason: "rule", most: 2 }],
  ["db: {count: 2, apart: host, prefer: rack-1}", undefined],
  ["db: {count: 2, apart: rack, prefer: rack-1}", { reason: "rule", most: 1 }],
  ["db: {count: 3, spread: host, prefer: esx-01}", undefined],
  ["db: {count: 3, memory: 30GiB, prefer: esx-01}", { reason: "memory", most: 2 }],
  ["db: {count: 3, memory: 40GiB, prefer: rack-1}", { reason: "memory", most: 2 }],
  ["db: {count: 2, memory: 30GiB, prefer: esx-01}", undefined],
  ["a: {memory: 40GiB, prefer: esx-01}, b: {memory: 40GiB, prefer: esx-01}", { reason: "memory", most: 1 }],
  ["db: {count: 3, cpu: 8, reserved: {cpu: 8}, prefer: esx-01}", { reason: "cpu", most: 2 }],
  ["db: {count: 2, cpu: 8, reserved: {cpu: 8}, prefer: esx-01}", undefined],
  ["a: {together: x, prefer: rack-1}, b: {together: x, prefer: rack-2}", { reason: "rule", most: 1 }],
  ["a: {together: x, prefer: rack-1}, b: {together: x, prefer: esx-01}", undefined],
  [
    "a: {count: 2, apart: rack, prefer: rack-1}, b: {count: 3, apart: host, prefer: rack-1}",
    [{ most: 1 }, { most: 2 }],
  ],
])("%s gives the warning %o", (instances, figures) => {
  const text = `domains: {rack: 2}
clusters:
  site:
    platform: vsphere
    management: none
    overcommit: {memory: 1}
    hosts: {esx: {count: 4, cpu: 16, memory: 64GiB, in: rack}}
    instances: {${instances}}`;
  const resolved = parseScenario(text, "site.yaml");
  const found = impossiblePreferenceWarnings(resolved.scenario, compile(resolved));
  expect(found).toMatchObject([figures ?? []].flat().map((figures) => ({ figures })));
});
