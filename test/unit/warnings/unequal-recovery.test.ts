import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { automaticRecoveryOf, unequalRecoveryWarnings } from "../../../src/warnings/unequal-recovery.ts";

test.each([
  ["vsphere", { prod: true }],
  ["openstack", { prod: false }],
  ["openstack, recovery: masakari", { prod: true }],
  ["kubevirt", { prod: false }],
  ["kubernetes", {}],
])("the automatic recovery of %s is %j", (platform, expected) => {
  const text = `clusters: {prod: {platform: ${platform}, hosts: {host: 6}, instances: {vm: 3}}}`;
  expect(automaticRecoveryOf(compile(parseScenario(text, "site.yaml")))).toEqual(expected);
});

test.each([
  [{ a: true }, { b: false }, ["b"]],
  [{ a: true, lab: false }, { a: false, lab: false }, ["a"]],
  [{ a: true, lab: false }, { a: true, lab: false }, undefined],
  [{}, { a: false }, undefined],
  [undefined, { a: false }, undefined],
])("beside %j, the design %j gets a warning about %j", (other, design, parts) => {
  expect(unequalRecoveryWarnings([other, design]).map((each) => each?.parts)).toEqual([undefined, parts]);
});
