/** The checks of a cluster that follow from its totals, without a simulation. */

import { atPeak } from "../../engine/trials/peak-trial.ts";
import { NONE } from "../../kernel/none.ts";
import type { Cluster } from "../../model/clusters.ts";
import { hostsForInstances } from "../../model/host-roles.ts";
import type { InstanceGroup } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import type { Part } from "../../model/services.ts";
import { majority } from "../../model/terms.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { formatCount, pluralize } from "../../text/format/format.ts";
import { designFailures } from "../../warnings/overload/design-failures.ts";
import { confinements } from "../../warnings/overload/overload.ts";
import { terabytes } from "../../warnings/overload-catalog.ts";
import { diskNeedOf } from "../../warnings/platform-needs.ts";
import { type HostDesign, indexIn, type SizedCluster } from "./family.ts";
import type { FailedCheck } from "./sizing.ts";

/** The relative excess of demand over capacity that is put down to rounding. */
const ROUNDING = 1e-9;

/** Returns the first check that `design` fails in `cluster`. */
export function failedTotals(
  design: HostDesign | ScenarioError,
  sized: SizedCluster,
): FailedCheck | undefined {
  if (design instanceof ScenarioError) return invalidDesign(design);
  const { model } = design;
  const cluster = model.clusters[indexIn(model, sized)];
  return (
    failedResources(design, cluster, sized.failures) ??
    failedRules(model, cluster, sized.separated) ??
    failedStorage(model, cluster, sized.failures) ??
    failedQuorum(model, cluster, sized.failures)
  );
}

export function invalidDesign({ problems }: ScenarioError): FailedCheck {
  const { path, message } = problems.find((problem) => /\.(cpu|memory)$/.test(problem.path)) ?? problems[0];
  const checks = { storage: "replicas", apart: "anti-affinity", memory: "memory", cpu: "CPU" } as const;
  const [, check = "scenario"] = Object.entries(checks).find(([key]) => path.endsWith(`.${key}`)) ?? [];
  return { check, reason: `The scenario is invalid at ${path}: ${message.replace(/(?<![.?])$/, ".")}` };
}

/** Returns the locations over which VMs are spread, and the sides of stretched storage, with their hosts. */
function lostLocations(model: Model, cluster: Cluster): { name: string; hosts: ReadonlySet<number> }[] {
  const needed = { instances: new Set(cluster.instances), clusters: [model.clusters.indexOf(cluster)] };
  const unplaced = new Int32Array(model.instances.length).fill(NONE);
  const sides = model.stores.flatMap((store) =>
    store.kind !== "external" && model.clusters[store.cluster] === cluster
      ? (store.arbitration?.sides ?? [])
      : [],
  );
  return [
    ...designFailures(model, needed, unplaced).filter(({ basis }) => basis === "domain"),
    ...sides.map(({ hosts }) => ({ name: "one side of the storage", hosts: new Set(hosts) })),
  ];
}

function failedResources(design: HostDesign, cluster: Cluster, failures: number): FailedCheck | undefined {
  const model = atPeak(design.model);
  const open = hostsForInstances(model, cluster);
  const isLimited = design.resolved.scenario.clusters[cluster.name].overcommit.memory < Infinity;
  const total = (vms: readonly number[], amount: (group: InstanceGroup) => number): number =>
    vms.reduce((sum, vm) => sum + amount(model.groups[model.instances[vm].group]), 0);
  const resources = [
    {
      check: "memory",
      key: "memory",
      needOf: (vms: readonly number[]) =>
        total(vms, ({ memory, reservedMemory }) => Math.max(reservedMemory, isLimited ? 0 : memory)),
      format: (bytes: number) => `${formatCount(Math.round(bytes / 2 ** 30))} GiB`,
    },
    {
      check: "CPU",
      key: "cores",
      needOf: (vms: readonly number[]) =>
        Math.max(
          total(vms, (group) => group.reservedCpu),
          total(vms, ({ cpu, demand }) => cpu * demand.mean),
        ),
      format: (cores: number) => `${Number(cores.toFixed(1))} cores`,
    },
  ] as const;
  const locations = lostLocations(model, cluster);
  const subsets = confinements(model, open, cluster.instances);
  for (const { check, key, needOf, format } of resources)
    for (const { hosts, instances } of subsets) {
      // VMs that are tied to a few hosts cannot outlive them, however many others there are.
      if (hosts.length < open.length && hosts.length <= failures) continue;
      const largest = hosts.toSorted((a, b) => model.hosts[b][key] - model.hosts[a][key]).slice(0, failures);
      const partial = locations.filter((lost) => hosts.some((host) => !lost.hosts.has(host)));
      for (const lost of [{ name: pluralize(failures, "host"), hosts: new Set(largest) }, ...partial]) {
        const tied = subsets.filter(
          (each) => each.hosts.length < open.length && each.hosts.every((host) => lost.hosts.has(host)),
        );
        const stranded = new Set(tied.flatMap((each) => each.instances));
        const need = needOf(instances.filter((vm) => !stranded.has(vm)));
        const left = hosts.reduce(
          (sum, host) => sum + (lost.hosts.has(host) ? 0 : model.hosts[host][key]),
          0,
        );
        if (need > left * (1 + ROUNDING))
          return {
            check,
            reason: `The VMs ${hosts.length < open.length ? `that are tied to ${hosts.length} hosts ` : ""}need ${format(need)}, but the loss of ${lost.name} leaves ${format(left)}.`,
          };
      }
    }
  return undefined;
}

/** A rule over hosts needs one for each VM. If it is hard, a drain needs another. */
function failedRules(model: Model, cluster: Cluster, separated: readonly string[]): FailedCheck | undefined {
  const open = hostsForInstances(model, cluster);
  for (const { kind, must, instances, placeOfHost } of model.rules) {
    const group = model.groups[model.instances[instances[0]]?.group];
    if (kind === "pin" || !separated.includes(group?.name) || model.clusters[group?.cluster] !== cluster)
      continue;
    const isOverHosts = new Set(open.map((host) => placeOfHost[host])).size === open.length;
    const needsSpare = must && group.migratable;
    if (isOverHosts && open.length < instances.length + Number(needsSpare))
      return {
        check: "anti-affinity",
        reason: `The ${instances.length} VMs of ${group.name} need separate hosts${needsSpare ? ", and a drain needs one more" : ""}.`,
      };
  }
  return undefined;
}

function failedStorage(model: Model, cluster: Cluster, failures: number): FailedCheck | undefined {
  const { holders, needed, left = Infinity } = diskNeedOf(model, cluster, failures);
  if (needed > left * (1 + ROUNDING))
    return {
      check: "disk",
      reason: `The copies and free space need ${terabytes(needed)}, but a rebuild has only ${terabytes(left)}.`,
    };
  for (const store of model.stores) {
    if (store.kind !== "replicated" || model.clusters[store.cluster] !== cluster || holders.length === 0)
      continue;
    const parts = store.replicas + (store.witnessAt ? 0 : store.witnesses);
    const spare = store.witnessAt ? 0 : failures;
    if (holders.length < parts + spare)
      return {
        check: "replicas",
        reason: `The datastore keeps each volume on ${parts} hosts, and needs ${spare} more to rebuild.`,
      };
  }
  return undefined;
}

/** Checks the quorums whose members are this cluster's hosts, or VMs that are spread evenly over them. */
function failedQuorum(model: Model, cluster: Cluster, failures: number): FailedCheck | undefined {
  const open = hostsForInstances(model, cluster).length;
  for (const { name, members } of model.quorums) {
    const areAll = (wanted: Part["kind"], own: readonly number[]): boolean =>
      members.every(({ kind, index }) => kind === wanted && own.includes(index));
    const tolerated = members.length - majority(members.length);
    const isShort = areAll("host", cluster.hosts)
      ? members.length === cluster.hosts.length && tolerated < failures
      : areAll("instance", cluster.instances) &&
        tolerated > 0 &&
        Math.ceil(members.length / open) > tolerated;
    if (isShort)
      return {
        check: "quorum",
        reason: `The loss of ${pluralize(failures, "host")} would leave ${name} without a majority.`,
      };
  }
  return undefined;
}
