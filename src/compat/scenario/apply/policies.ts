/** The policies of clusters, and the settings of instances that the current language has no keys for. */
import type { Cluster } from "../../../model/clusters.ts";
import type { InstanceGroup } from "../../../model/instances.ts";
import { POLICY_SETTINGS } from "../../../scenario/schema/policies.ts";
import { clockOf, strategyDefaults } from "../defaults.ts";
import type { OldCluster } from "../grammar/clusters.ts";
import type { ClusterEntry, Context } from "./context.ts";

const POLICIES = [
  "recovery",
  "admission",
  "placement",
  "migration",
  "rebalancing",
  "maintenance",
  "proactive",
] as const;
export type Policy = (typeof POLICIES)[number];

/** The default clock rate, for which the current default of `slotCpu` is stated in cores. */
const CLOCK = 2.5e9;

/** CPU shares per vCPU. */
const SHARES = { low: 500, normal: 1000, high: 2000 } as const;

/** The values of a cluster that are fields of the engine's policies under the same name. */
export function policyValuesOf(given: OldCluster): { policy: Policy; key: string; value: unknown }[] {
  const rebalancing = {
    ...strategyDefaults(given.platform, given.rebalancing?.strategy),
    ...given.rebalancing,
  };
  return POLICIES.flatMap((policy) =>
    Object.entries({ ...given, rebalancing }[policy] ?? {})
      .filter(([key]) => Object.hasOwn(POLICY_SETTINGS[policy], key))
      .map(([key, value]) => ({ policy, key, value })),
  );
}

export function coresOf({ cores, hertz }: { cores: number; hertz: number }, { hosts }: OldCluster): number {
  return cores + hertz / clockOf(hosts);
}

export function applyPolicies(context: Context): void {
  const { clusters, groups } = context.compilation;
  for (const entry of context.clusters)
    clusters[entry.index] = withPolicies(context, clusters[entry.index], entry);
  groups.forEach((group, i) => {
    groups[i] = withSettings(group, context.clusters[group.cluster]);
  });
}

function withPolicies(context: Context, compiled: Cluster, { given, path }: ClusterEntry): Cluster {
  let cluster = compiled;
  for (const { policy, key, value } of policyValuesOf(given))
    cluster = { ...cluster, [policy]: { ...cluster[policy], [key]: value } };
  const { slotCpu } = given.admission ?? {};
  const slot = slotCpu
    ? coresOf(slotCpu, given)
    : compiled.admission.slotCpu * (CLOCK / clockOf(given.hosts));
  const { enabled, whenNotConverging, timeoutPerByte } = cluster.migration;
  if (enabled && whenNotConverging === "go-on" && timeoutPerByte === Infinity)
    context.report(
      [...path, "migration", "whenNotConverging"],
      'with "go-on", a migration that does not converge never ends; specify "timeoutPerByte"',
    );
  return { ...cluster, admission: { ...cluster.admission, slotCpu: slot } };
}

function withSettings(group: InstanceGroup, { name, given }: ClusterEntry): InstanceGroup {
  const { shares, workingSet, demand } = given.instances?.[group.name.slice(name.length + 1)] ?? {};
  const { cpu, memory } = group;
  return {
    ...group,
    ...(shares !== undefined && { shares: cpu * (typeof shares === "number" ? shares : SHARES[shares]) }),
    ...(workingSet && { workingSet: Math.min(memory, workingSet.value * (workingSet.isShare ? memory : 1)) }),
    demand: { ...group.demand, ...demand },
  };
}
