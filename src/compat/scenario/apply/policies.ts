/**
 * Applies the cluster policies of a 0.1.0 scenario, and the instance settings for which the current scenario
 * format has no keys.
 */
import type { Cluster } from "../../../model/clusters.ts";
import type { InstanceGroup } from "../../../model/instances.ts";
import { POLICY_SETTINGS } from "../../../scenario/schema/policies.ts";
import { lowestClockRate, oldRebalancingDefaults } from "../defaults.ts";
import type { OldCluster } from "../grammar/clusters.ts";
import type { LegacyClusterEntry, LegacyCompileContext } from "./context.ts";

const POLICIES = [
  "recovery",
  "admission",
  "placement",
  "migration",
  "rebalancing",
  "maintenance",
  "proactive",
] as const;
export type PolicyName = (typeof POLICIES)[number];

/**
 * The clock rate, in hertz, that the default HA slot size assumes. vSphere's default is 32 MHz, which
 * `slotCpu` stores as 0.0128 cores of 2.5 GHz. For hosts with another clock rate, that number of cores is
 * rescaled so that it still equals 32 MHz.
 */
const CLOCK = 2.5e9;

/** The CPU shares per vCPU for each named share level. */
const SHARES = { low: 500, normal: 1000, high: 2000 } as const;

/**
 * Returns the settings of a 0.1.0 cluster that can be copied directly into an engine policy. A setting
 * qualifies if the policy has a field of the same name.
 */
export function directlyCopyablePolicyValues(
  spec: OldCluster,
): { policy: PolicyName; key: string; value: unknown }[] {
  const rebalancing = {
    ...oldRebalancingDefaults(spec.platform, spec.rebalancing?.strategy),
    ...spec.rebalancing,
  };
  return POLICIES.flatMap((policy) =>
    Object.entries({ ...spec, rebalancing }[policy] ?? {})
      .filter(([key]) => Object.hasOwn(POLICY_SETTINGS[policy], key))
      .map(([key, value]) => ({ policy, key, value })),
  );
}

/**
 * Converts a 0.1.0 CPU amount, given in cores or in hertz, to cores at the lowest clock rate of the cluster's
 * hosts.
 */
export function coresOf({ cores, hertz }: { cores: number; hertz: number }, { hosts }: OldCluster): number {
  return cores + hertz / lowestClockRate(hosts);
}

export function applyPolicies(context: LegacyCompileContext): void {
  const { clusters, groups } = context.compilation;
  for (const entry of context.clusters)
    clusters[entry.index] = withPolicies(context, clusters[entry.index], entry);
  groups.forEach((group, i) => {
    groups[i] = withSettings(group, context.clusters[group.cluster]);
  });
}

function withPolicies(
  context: LegacyCompileContext,
  compiled: Cluster,
  { spec, path }: LegacyClusterEntry,
): Cluster {
  let cluster = compiled;
  for (const { policy, key, value } of directlyCopyablePolicyValues(spec))
    cluster = { ...cluster, [policy]: { ...cluster[policy], [key]: value } };
  // A fencing time that the scenario sets is the total time, so turn off the extra time that depends on the
  // number of peers.
  if (spec.recovery?.fencing !== undefined)
    cluster = { ...cluster, recovery: { ...cluster.recovery, fencingPerPeerBatch: 0 } };
  // In 0.1.0, `recovery.operator` is the whole time until the instance is powered on. It covers both the
  // responder's reaction time and the work of restarting.
  if (spec.recovery?.operator !== undefined) cluster = { ...cluster, isResponseMeasured: true };
  const { slotCpu } = spec.admission ?? {};
  const slot = slotCpu
    ? coresOf(slotCpu, spec)
    : compiled.admission.slotCpu * (CLOCK / lowestClockRate(spec.hosts));
  const { enabled, whenNotConverging, timeoutPerByte } = cluster.migration;
  if (enabled && whenNotConverging === "go-on" && timeoutPerByte === Infinity)
    context.report(
      [...path, "migration", "whenNotConverging"],
      'with "go-on", a migration that does not converge never ends; specify "timeoutPerByte"',
    );
  return { ...cluster, admission: { ...cluster.admission, slotCpu: slot } };
}

function withSettings(group: InstanceGroup, { name, spec }: LegacyClusterEntry): InstanceGroup {
  const { shares, demand } = spec.instances?.[group.name.slice(name.length + 1)] ?? {};
  const { cpu } = group;
  return {
    ...group,
    ...(shares !== undefined && { shares: cpu * (typeof shares === "number" ? shares : SHARES[shares]) }),
    demand: { ...group.demand, ...demand },
  };
}
