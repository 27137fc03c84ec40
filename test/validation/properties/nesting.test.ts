/**
 * Runs nested clusters on several platforms with frequent failures. All invariants must hold after every
 * event; for example, a nested host is up only while its instance runs. The outer cluster must also behave
 * exactly as it does without the inner clusters, provided that those have their own responders. The exception
 * is a VM that is a nested host: the two are one machine, so a crash or a reset of that host stops the VM.
 */
import { describe, expect } from "vitest";
import { fixed } from "../../../src/kernel/distributions.ts";
import type { Model } from "../../../src/model/model.ts";
import { causeNames } from "../../../src/model/parts.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { nightlyTest } from "../../support/cases.ts";
import { simulate } from "../../support/simulate.ts";

const PLATFORMS = ["vsphere", "openshift", "harvester", "proxmox", "openstack", "nutanix"] as const;
const REPLICATIONS = 1;

function site(outer: string, inner?: string): string {
  const inside = (text: string) => (inner === undefined ? "" : text);
  return `
horizon: 40d
domains:
  rack: {count: 2, failures: {outage: {mtbf: 20d, mttr: 2h}}}
  switch: {count: 2, failures: {outage: {mtbf: 8d, mttr: 30m}}}
  array: {failures: {outage: {mtbf: 15d, mttr: 20m}}}
clusters:
  bottom:
    platform: ${outer}
    management: bottom
    spare: 0
    storage: ${outer === "harvester" ? "{longhorn: {copies: 2}}" : "shared"}
    hosts:
      host:
        count: 6
        cpu: 16
        memory: 64GiB
        start: 5m
        in: [rack, switch]
        needs: array
        failures: {from: none, crash: {mtbf: 6d, mttr: 1h, effect: {80%: down, 20%: destroyed}}}
    instances:
      node: {count: 4, cpu: 4, memory: 8GiB, start: 60s, disk: 10GB}
      local: {count: 2, cpu: 4, memory: 8GiB, start: 60s, storage: local}
      other: {count: 5, cpu: 2, memory: 4GiB, start: 60s, storage: empty}
${inside(`
  middle:
    platform: ${inner}
    management: middle
    spare: 0
    hosts:
      node:
        instances: [bottom/node, local]
        reserved: {cpu: 0, memory: 0B}
        failures: {kernel: {mtbf: 5d, mttr: 2m}}
    instances:
      member: {count: 3, cpu: 1, memory: 2GiB, start: 30s, storage: empty, apart: host}
      vm: {count: 4, cpu: 1, memory: 2GiB, start: 30s, storage: shared}
  top:
    platform: plain
    hosts: {node: {instances: vm}}
    instances: {pod: {count: 6, cpu: 0.25, memory: 128MiB}}`)}
changes:
  patches: {to: bottom, every: 5d, first: 2d, takes: 20m}
  ${inside("inner-patches: {to: middle, every: 4d, first: 1d, takes: 10m}")}
services:
  bottom: {quorum: {machines: bottom}}
  nodes: {needs: 3 of bottom/node}
  others: {needs: 4 of other}
  ${inside("middle: {quorum: {members: member}}")}
  ${inside("app: {needs: 4 of pod}")}
`;
}

/** Gives the nested clusters their own responders. By default, all clusters compete for the same team. */
const withOwnResponders = (model: Model): Model => ({
  ...model,
  clusters: model.clusters.map((cluster, index) =>
    index === 0 ? cluster : { ...cluster, isResponseMeasured: true, assumedResponse: fixed(600) },
  ),
});

/** Returns the start and the end of each outage of `service`. */
function outagesOf({ outages }, service) {
  return Array.from(outages.start_s, (start, row) => [start, start + outages.duration_s[row]]).filter(
    (_, row) => outages.service[row] === service,
  );
}

describe.each(PLATFORMS)("in an outer cluster on %s", (outer) => {
  const alone = simulate(site(outer), REPLICATIONS, { checked: true });

  nightlyTest.each(["vsphere", "openshift", "proxmox"])(
    "a nested %s cluster keeps all invariants and stops only its own VMs in the outer cluster",
    (inner) => {
      const both = simulate(site(outer, inner), REPLICATIONS, { checked: true, change: withOwnResponders });
      const [BOTTOM, NODES, OTHERS] = [0, 1, 2];
      for (const service of [BOTTOM, OTHERS])
        expect(outagesOf(both, service)).toEqual(outagesOf(alone, service));
      const uncovered = outagesOf(alone, NODES).filter(
        ([start, end]) => !outagesOf(both, NODES).some(([from, to]) => from <= start && end <= to + 1e-6),
      );
      expect(uncovered).toEqual([]);
      // Proxmox VE also resets a host that loses its quorum, whatever the root cause is.
      const causes = causeNames(compile(parseScenario(site(outer, inner), "site.yaml")));
      const known = new Set(alone.outages.start_s);
      const added = [...both.outages.cause].filter(
        (_, row) => both.outages.service[row] === NODES && !known.has(both.outages.start_s[row]),
      );
      if (inner !== "proxmox") expect(added.filter((cause) => causes[cause] !== "host kernel")).toEqual([]);
      const inside = [...both.outages.service].filter((service) => service >= 3).length;
      expect(alone.outages.service.length).toBeGreaterThan(10);
      expect(inside).toBeGreaterThan(10);
    },
  );
});
