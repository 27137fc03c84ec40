/**
 * Reads the output of `govc object.collect -json /DC/host/CLUSTER configurationEx`: the rules and the HA and
 * DRS settings of a cluster that an RVTools export lists.
 */
import { basename } from "node:path";
import { z } from "zod";
import { isMap, type RawMap } from "../../scenario/paths.ts";
import { UsageError } from "../../usage-error.ts";
import { itemsOf } from "../files/listing.ts";
import { normalizeHeading } from "../files/table.ts";
import { type InventoryCluster, type InventoryRule, maxOf } from "../inventory.ts";
import type { Format } from "./format.ts";
import { clusterSettings, restartSettings } from "./vsphere.ts";

const text = z.string().optional();
const flag = z.boolean().optional();
const id = z.object({ value: z.string() }).transform(({ value }) => value);
const ids = z.array(id).optional();

const CONFIG = z.object({
  dasConfig: z.object({
    enabled: flag,
    hostMonitoring: text,
    vmMonitoring: text,
    vmComponentProtecting: text,
    admissionControlEnabled: flag,
    admissionControlPolicy: z
      .object({
        failoverLevel: z.number().optional(),
        failoverHosts: ids,
        memoryFailoverResourcesPercent: z.number().optional(),
        autoComputePercentages: flag,
      })
      .optional(),
    defaultVmSettings: z
      .object({
        isolationResponse: text,
        vmComponentProtectionSettings: z.object({ vmStorageProtectionForAPD: text }).optional(),
      })
      .optional(),
  }),
  dasVmConfig: z
    .array(z.object({ key: id, dasSettings: z.object({ restartPriority: text }).optional() }))
    .default([]),
  drsConfig: z.object({ enabled: flag, defaultVmBehavior: text, vmotionRate: z.number().optional() }),
  rule: z
    .array(
      z.object({
        _typeName: text,
        name: z.string(),
        enabled: flag,
        mandatory: flag,
        vm: ids,
        vmGroupName: text,
        affineHostGroupName: text,
        antiAffineHostGroupName: text,
      }),
    )
    .default([]),
  group: z.array(z.object({ name: z.string(), vm: ids, host: ids })).default([]),
});

type Config = z.infer<typeof CONFIG>;

const isConfig = (item: RawMap) => (item.name ?? item.Name) === "configurationEx";

export const govc: Format = {
  title: "govc",
  knowsListing: ({ items }) => items.some(isConfig),
  read({ listings }, { clusters }) {
    for (const listing of listings) {
      const [{ val: config }] = itemsOf(
        [listing],
        isConfig,
        z.preprocess(inCamelCase, z.object({ val: CONFIG })),
      );
      const cluster = clusterOf(config, listing.file, clusters);
      cluster.settings = settingsOf(config, cluster);
      cluster.rules = rulesOf(config, cluster);
      const priorities = new Map(
        config.dasVmConfig.map(({ key, dasSettings }) => [key, dasSettings?.restartPriority]),
      );
      for (const { ids, settings } of cluster.vms)
        Object.assign(settings, restartSettings(priorities.get(ids[0])));
    }
  },
};

/**
 * Normalizes the output of govc before version 0.32, which capitalized keys and wrote unset values as null or
 * "".
 */
function inCamelCase(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(inCamelCase);
  if (!isMap(value)) return value;
  const set = Object.entries(value).filter(([, inner]) => inner !== null && inner !== "");
  return Object.fromEntries(
    set.map(([key, inner]) => [key.replace(/^./, (first) => first.toLowerCase()), inCamelCase(inner)]),
  );
}

/**
 * Finds the cluster that a govc file describes, because the file's content does not name one. The search uses
 * the file name, then the most matching VM and host IDs, and otherwise accepts the only cluster.
 */
function clusterOf(
  { rule, group, dasVmConfig }: Config,
  file: string,
  clusters: readonly InventoryCluster[],
): InventoryCluster {
  const ids = new Set([
    ...rule.flatMap(({ vm = [] }) => vm),
    ...group.flatMap(({ vm = [], host = [] }) => [...vm, ...host]),
    ...dasVmConfig.map(({ key }) => key),
  ]);
  const shared = ({ vms, hosts }: InventoryCluster) =>
    [...vms.map((vm) => vm.ids[0]), ...hosts.map((host) => host.id ?? "")].filter((objectId) =>
      ids.has(objectId),
    ).length;
  const named = clusters.filter(
    ({ name }) => normalizeHeading(`${name}json`) === normalizeHeading(basename(file)),
  );
  const among = named.length > 0 ? named : clusters;
  const best = maxOf(among, shared);
  const found = among.filter((cluster) => shared(cluster) === best);
  if (found.length === 1 && (best > 0 || ids.size === 0)) return found[0];
  if (clusters.length === 0)
    throw new UsageError(
      `${file}: govc output contains a cluster's rules but not its hosts and VMs; add the RVTools export`,
    );
  if (ids.size > 0 && best === 0)
    throw new UsageError(
      `${file}: none of the VMs and hosts in this file is in the RVTools export; check that the export is from the same vCenter and has the columns "VM ID" and "Object ID"`,
    );
  throw new UsageError(
    `${file}: cannot determine which cluster this file describes; rename it to CLUSTER.json`,
  );
}

function settingsOf({ dasConfig: das, drsConfig: drs }: Config, cluster: InventoryCluster): RawMap {
  const { isolationResponse, vmComponentProtectionSettings: protection } = das.defaultVmSettings ?? {};
  return clusterSettings({
    ha: das.enabled,
    hostMonitoring: das.hostMonitoring,
    isolation: isolationResponse,
    vmMonitoring: das.vmMonitoring,
    storageLoss: das.vmComponentProtecting === "enabled" ? protection?.vmStorageProtectionForAPD : undefined,
    admission: das.admissionControlEnabled,
    spare: spareOf(das.admissionControlPolicy, cluster.hosts.length),
    drs: drs.enabled,
    behavior: drs.defaultVmBehavior,
    rate: drs.vmotionRate,
  });
}

/**
 * Converts a vSphere admission control policy to the scenario key `spare` (failover capacity). vSphere's
 * three policies are distinguished by their keys, because older govc output has no type names.
 */
function spareOf(
  policy: Config["dasConfig"]["admissionControlPolicy"],
  hosts: number,
): number | RawMap | undefined {
  if (policy === undefined) return undefined;
  const {
    failoverLevel,
    failoverHosts = [],
    memoryFailoverResourcesPercent: percent,
    autoComputePercentages,
  } = policy;
  if (failoverHosts.length > 0) return { dedicated: failoverHosts.length };
  if (percent === undefined) return { slots: failoverLevel || 1 };
  return autoComputePercentages && failoverLevel ? failoverLevel : Math.round((percent / 100) * hosts);
}

function rulesOf({ rule, group }: Config, cluster: InventoryCluster): InventoryRule[] {
  const groupCalled = (name?: string) => group.find((candidate) => candidate.name === name);
  return rule
    .filter(({ enabled }) => enabled !== false)
    .map(
      ({
        _typeName: type,
        name,
        mandatory: must = false,
        vm,
        vmGroupName,
        affineHostGroupName: on,
        antiAffineHostGroupName: off,
      }) => {
        const ids = new Set(vm ?? groupCalled(vmGroupName)?.vm);
        const vms = cluster.vms.filter((clusterVm) => ids.has(clusterVm.ids[0]));
        if (vmGroupName === undefined) {
          // Older govc output has no type names, so affinity and anti-affinity rules look the same. In that
          // case, take the kind from the RVTools export.
          const isApart =
            type?.includes("AntiAffinity") ??
            cluster.rules.find((exported) => exported.name === name)?.kind === "apart";
          return { name, kind: isApart ? "apart" : "together", must, vms };
        }
        const named = new Set(groupCalled(on ?? off)?.host);
        const isKnown = cluster.hosts.some(({ id = "" }) => named.has(id));
        return {
          name,
          kind: "on",
          must,
          vms,
          hosts: cluster.hosts.filter(({ id = "" }) => isKnown && named.has(id) === (on !== undefined)),
        };
      },
    );
}
