/** Tests the warning about a change that can never drain a host. */
import { expect, test } from "vitest";
import { blockedRolloutFindings } from "../../../src/warnings/blocked-rollouts.ts";
import { toWarning } from "../../../src/warnings/warning.ts";
import { modelFor } from "../../support/simulate.ts";

const messagesFor = (a, to = "[b, a]", pos = "") =>
  blockedRolloutFindings(
    modelFor(
      `clusters:
  a: {management: none, instances: {pos: {${pos}}}, ${a}}
  b: {platform: vsphere, management: none, hosts: {esx: 4}, instances: {erp: {}}}
changes: {upgrade: {to: ${to}, every: 90d}}
services: {store: {needs: pos}}`,
      {},
    ),
  ).map((finding) => toWarning(finding).message);

test("admission control that blocks every drain is named with its cluster and the remedy", () => {
  expect(messagesFor("platform: vsphere, hosts: {host: 2}")).toEqual([
    expect.stringContaining(
      "the admission control of a lets no host be drained. Add a host, or set spare: 0 on a.",
    ),
  ]);
});

test("storage with one copy is named", () => {
  expect(messagesFor("platform: proxmox, hosts: {host: 3}, storage: {replicated: {copies: 1}}")).toEqual([
    expect.stringContaining("the storage of a cannot spare a host"),
  ]);
});

test.each([
  ["anti-affinity", "count: 3, apart: host", 1],
  ["host affinity", "in: host-01", 1],
  ["anti-affinity with a free host", "count: 2, apart: host", 0],
  ["a soft rule", "count: 3, spread: host", 0],
])("hard rules are named only if they hold a VM: %s", (_, pos, count) => {
  const message = expect.stringContaining("the hard rules of a/pos allow no other host of a");
  expect(messagesFor("platform: vsphere, hosts: {host: 3}", "a", pos)).toEqual(Array(count).fill(message));
});

test.each([
  [
    "a drain that powers VMs off",
    "platform: vsphere, hosts: {host: 3}",
    "a, blocked: power-off",
    "count: 3, apart: host",
  ],
  ["spare: 0", "platform: vsphere, spare: 0, hosts: {host: 2}", undefined],
  ["a third host", "platform: vsphere, hosts: {host: 3}", undefined],
  ["a host that joins later", "platform: vsphere, hosts: {host: 2, new: {joins: 10d}}", undefined],
  ["a change of another cluster", "platform: vsphere, hosts: {host: 2}", "b"],
])("there is no warning with %s", (_, cluster, to, pos) => expect(messagesFor(cluster, to, pos)).toEqual([]));
