/** Compiles the settings of a Kubernetes cluster and of its workloads. */
import { managementDependencyFlags } from "../../../engine/mechanisms/recovery/management-needs.ts";
import type { Distribution } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { InstanceGroup } from "../../../model/instances.ts";
import {
  type CountOrShare,
  type KubernetesSettings,
  resolveCountOrShare,
  type Workload,
} from "../../../model/kubernetes.ts";
import type { Model } from "../../../model/model.ts";
import type { KeyPath } from "../../paths.ts";
import type { ClusterSpec } from "../../schema/clusters.ts";
import type { AnyInstanceGroupSpec, WorkloadSpec } from "../../schema/workloads.ts";
import type { Compilation } from "../compilation.ts";
import { instanceGroupsOf } from "../groups.ts";
import { placementRuleName } from "../rules.ts";
import { TopologyCollector } from "./node-labels.ts";
import { PodRuleCompiler } from "./pod-rules.ts";

/** The default of both `maxSurge` and `maxUnavailable` in a Deployment. */
const QUARTER: CountOrShare = { share: 0.25 };
/**
 * The workload settings of static pods. They are updated one at a time, and no taint or preemption removes
 * them from their nodes.
 */
const STATIC_POD: Partial<Workload> = {
  isStatic: true,
  isDirect: true,
  kind: "StatefulSet",
  toleration: Infinity,
  priority: 2 ** 31,
};

/**
 * Adds the node controller to `cluster` if its platform uses one for evictions, and adds the workloads if the
 * platform is Kubernetes. Call this after the placement rules of all clusters have been compiled.
 */
export function addWorkloads(compilation: Compilation, cluster: number): void {
  const { scenario, clusters, groups, instances, rules } = compilation;
  const { name, hosts, recovery } = clusters[cluster];
  const spec = scenario.clusters[name];
  const hasPods = spec.on.name === "kubernetes";
  if (!hasPods && (recovery.nodeGrace === Infinity || recovery.whenSilent !== "evict")) return;
  const topologies = new TopologyCollector(compilation, cluster);
  const zone = spec.zone === undefined ? topologies.find("zone") : topologies.require(spec.zone);
  const nodes = { gracePeriod: recovery.nodeGrace, topologies: topologies.all, zone };
  clusters[cluster] = { ...clusters[cluster], nodes, ...(hasPods && { kubernetes: settingsOf(spec) }) };
  if (!hasPods) return;
  const offered = addNodeResources(compilation, name, spec);
  const pins = new Map(rules.map((rule) => [rule.name, rule.allowed]));
  const podRules = new PodRuleCompiler(compilation, cluster, topologies, zone);
  const first = instances[clusters[cluster].instances[0]]?.group ?? 0;
  instanceGroupsOf(scenario, name).forEach(({ key, spec: groupSpec }, i) => {
    const written = (groupSpec as AnyInstanceGroupSpec).workload as WorkloadSpec;
    const group = groups[first + i];
    const path = ["clusters", name, "instances", key];
    // The scheduler keeps a count for each workload on each node, so those counts are charged against the
    // model's size limit.
    compilation.limits.take("ties", hosts.length / 10, path);
    const allowed = pins.get(placementRuleName(group.name, "in"));
    const policy = String(spec.platform.values["node-down-pod-deletion-policy"]);
    const isOnLonghorn = (groupSpec.storage ?? spec.storage).name === "longhorn";
    const isReleased = isOnLonghorn && policy.includes(written.kind.toLowerCase());
    const workload: Workload = {
      ...workloadOf(compilation, group, written, path),
      ...podRules.of(first + i, written),
      ...(allowed && { allowed }),
      ...(isReleased && { isReleased }),
      ...(isOnLonghorn &&
        written.accessMode === "ReadWriteMany" &&
        shareManagerOf(compilation, name, written)),
    };
    for (const resource of workload.resources?.keys() ?? [])
      if (!offered.includes(resource))
        compilation.reportUnknown([...path, "resources", resource], "node resource", resource, offered);
    if (workload.isDaemon) {
      const own = hosts.filter((host) => allowed?.[host] !== 0);
      for (const [n, pod] of compilation.names.indicesOf(group.name, ["instance"]).entries())
        instances[pod] = { ...instances[pod], beginsOn: [own[n]] };
    }
    if (workload.boundTo === "zone" && zone === NONE)
      compilation.report(
        [...path, "zonal"],
        'the nodes have no zones; set the cluster\'s "zone", or remove "zonal"',
      );
    const waitsForNode =
      spec.recovery.name === "none" &&
      !isReleased &&
      (workload.kind === "StatefulSet" || workload.attachesVolume);
    const restartsElsewhere = group.restartsElsewhere && !waitsForNode && workload.toleration < Infinity;
    groups[first + i] = { ...group, restartsElsewhere, workload };
  });
  podRules.share();
}

function shareManagerOf(
  compilation: Compilation,
  cluster: string,
  { shareManager }: WorkloadSpec,
): Pick<Workload, "hasShareManager" | "shareManagerNode"> {
  if (shareManager === undefined) return { hasShareManager: true };
  const { name, path } = shareManager;
  const nodes = compilation.names.find({ name: `${cluster}/${name}`, path }, ["host"], "node")?.indices ?? [];
  if (nodes.length > 1)
    compilation.report(path, `${JSON.stringify(name)} covers ${nodes.length} nodes; name one`);
  return { hasShareManager: true, shareManagerNode: nodes[0] };
}

/**
 * Assigns the countable resources under the scenario key `resources` to the nodes of `cluster`, and returns
 * the resource names.
 */
function addNodeResources({ hosts, names }: Compilation, cluster: string, spec: ClusterSpec): string[] {
  return Object.entries(spec.hosts).flatMap(([group, { resources = {} }]) =>
    Object.entries(resources).map(([resource, amounts]) => {
      const path = ["clusters", cluster, "hosts", group, "resources", resource];
      for (const [name, amount] of Object.entries(
        typeof amounts === "number" ? { [group]: amounts } : amounts,
      ))
        for (const node of names.find({ name: `${cluster}/${name}`, path }, ["host"], "node")?.indices ?? [])
          hosts[node] = { ...hosts[node], resources: new Map(hosts[node].resources).set(resource, amount) };
      return resource;
    }),
  );
}

/**
 * Returns a copy of `model` in which the workloads that their own cluster's API depends on run as static
 * pods.
 */
export function withStaticPods(model: Model): Model {
  if (!model.groups.some(({ workload }) => workload !== undefined)) return model;
  const isNeeded = managementDependencyFlags(model);
  const needed = new Set(
    model.instances.flatMap(({ group }, instance) => (isNeeded[instance] === 1 ? group : [])),
  );
  const groups = model.groups.map((group, index): InstanceGroup => {
    if (group.workload === undefined || !needed.has(index)) return group;
    return { ...group, restartsElsewhere: false, workload: { ...group.workload, ...STATIC_POD } };
  });
  return { ...model, groups };
}

/**
 * Converts a Kubernetes timeout of 0, which means no limit, to Infinity. Other values are returned unchanged.
 */
function limitOf(seconds: unknown): number {
  return seconds === 0 ? Infinity : (seconds as number);
}

function settingsOf({ platform, recovery }: ClusterSpec): KubernetesSettings {
  const { attach, detach, drainTimeout, nfsGracePeriod } = platform.values as Readonly<
    Record<string, number>
  >;
  const { after, maxUnhealthy, nodeDrainTimeout, provisioning } = recovery.values;
  const healthCheck = {
    timeout: after as number,
    maxUnhealthy: maxUnhealthy as CountOrShare,
    drainTimeout: limitOf(nodeDrainTimeout),
    provisioning: provisioning as Distribution,
    skipsPlannedWork: recovery.values["skip-remediation"] as boolean,
  };
  return {
    attach,
    detach,
    nfsGracePeriod,
    deadlockRepair: platform.values.deadlockRepair as Distribution,
    drainTimeout: limitOf(drainTimeout),
    ...(recovery.name === "health-check" && { healthCheck }),
  };
}

function workloadOf(
  compilation: Compilation,
  { storage }: InstanceGroup,
  spec: WorkloadSpec,
  path: KeyPath,
): Omit<Workload, "constraints"> {
  const { kind, count, zonal, maxSurge = QUARTER, maxUnavailable = QUARTER } = spec;
  const hasVolume = storage === "shared" || storage === "store";
  if (zonal && !hasVolume)
    compilation.report(
      [...path, "zonal"],
      '"zonal" applies only to a volume on shared storage; remove it',
      true,
    );
  const isZero = (amount: CountOrShare): boolean => resolveCountOrShare(amount, count, "up") === 0;
  if (isZero(maxSurge) && isZero(maxUnavailable))
    compilation.report(
      [...path, "maxUnavailable"],
      '"maxSurge" and "maxUnavailable" cannot both be 0; raise one',
    );
  const surge = resolveCountOrShare(maxSurge, count, "up");
  return {
    kind: kind === "Deployment" ? kind : "StatefulSet",
    isOrdered: kind === "StatefulSet" && spec.podManagementPolicy !== "Parallel",
    isStatic: false,
    ...(spec.direct && { isDirect: true }),
    priority: spec.priority,
    preempts: spec.preemptionPolicy !== "Never",
    toleration: spec.tolerationSeconds,
    stop: spec.stop,
    ...(spec.resources && { resources: new Map(Object.entries(spec.resources)) }),
    attachesVolume: hasVolume && spec.accessMode === "ReadWriteOnce",
    ...(storage === "local" && { boundTo: "node" }),
    ...(zonal && hasVolume && { boundTo: "zone" }),
    recreates: spec.strategy === "Recreate",
    maxSurge: surge,
    // If both limits round to zero, Kubernetes allows one unavailable replica so that the update can proceed.
    maxUnavailable: Math.max(resolveCountOrShare(maxUnavailable, count, "down"), surge === 0 ? 1 : 0),
    ...(kind === "DaemonSet" && { isDaemon: true, boundTo: "node", toleration: Infinity }),
  };
}
