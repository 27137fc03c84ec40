/**
 * Warns about capacity problems that exist before any failure:
 * - Instances that fit on no host.
 * - Overcommitted memory.
 * - Hosts that the platform reserves for its control plane, which leaves fewer for workloads.
 * - Admission control that has no effect.
 */

import {
  createPlacementFailureExplainer,
  type SampledPlacement,
  SMALL_PLACEMENT_SAMPLE_SIZE,
  sampledPlacements,
} from "../engine/failure-tests/sampled-placements.ts";
import type { Cluster } from "../model/clusters.ts";
import type { Model } from "../model/model.ts";
import { hostsAllowedByAffinity } from "../model/structure/host-roles.ts";
import { controllerGroupNames } from "../scenario/compile/controllers.ts";
import { instanceGroupsOf } from "../scenario/compile/groups.ts";
import type { ResolvedScenario, Scenario } from "../scenario/index.ts";
import { formatKeyPath, type KeyPath, parseKeyPath } from "../scenario/paths.ts";
import { sumBy } from "../statistics/sum.ts";
import { groupByKey } from "../text/format/grouped.ts";
import { clusterCapacityAndDemand } from "./capacity.ts";
import type { ScenarioFinding } from "./warning.ts";

/**
 * Finds the hosts that a platform reserves for its control plane because the scenario names no controllers.
 */
export function controlPlaneHostWarnings({ clusters }: Scenario, model: Model): ScenarioFinding[] {
  return model.clusters.flatMap((cluster): ScenarioFinding[] => {
    const spec = clusters[cluster.name];
    if (!spec.isSelfManaged || controllerGroupNames(spec).length > 0) return [];
    // Witness hosts are not reported. They run no instances because the scenario says so, not because the
    // control plane reserves them.
    const open = new Set([...hostsAllowedByAffinity(model, cluster), ...(cluster.witnesses ?? [])]);
    const quorumHosts = new Set(managementQuorumHosts(model, cluster));
    const taken = cluster.hosts.filter((host) => !open.has(host) && quorumHosts.has(host));
    if (taken.length === 0) return [];
    return [
      {
        code: "control-plane-hosts",
        parts: taken.map((host) => model.hosts[host].name),
        figures: { platform: spec.on.name },
        path: ["clusters", cluster.name, "hosts"],
      },
    ];
  });
}

/** Returns the hosts that are quorum members of the service that manages a cluster. */
function managementQuorumHosts({ services, quorums }: Model, { management }: Cluster): number[] {
  return (services[management]?.terms ?? [])
    .flatMap(({ parts }) =>
      parts.flatMap(({ kind, index }) => (kind === "quorum" ? quorums[index].members : [])),
    )
    .flatMap(({ kind, index }) => (kind === "host" ? [index] : []));
}

/** Returns the scenario path of each instance group, indexed like the model's groups. */
export function instanceGroupPaths(scenario: Scenario, { clusters }: Model): KeyPath[] {
  return clusters.flatMap(({ name }) =>
    instanceGroupsOf(scenario, name).map(({ key }) => ["clusters", name, "instances", key]),
  );
}

/**
 * Finds the instance groups that have instances without a host in the initial placement. If the number of
 * such instances varies between placements, the warning reports the maximum and the probability that at least
 * one is unplaced.
 */
export function unplacedGroupWarnings(scenario: Scenario, model: Model): ScenarioFinding[] {
  if (!sampledPlacements(model, SMALL_PLACEMENT_SAMPLE_SIZE).some((placement) => placement.includes(-1)))
    return [];
  const keys = instanceGroupPaths(scenario, model).map(formatKeyPath);
  const placements = sampledPlacements(model);
  const affected = groupByKey(
    [...model.instances.keys()],
    (instance) => keys[model.instances[instance].group],
  ).filter(([, instances]) =>
    placements.some((hostOf) => instances.some((instance) => hostOf[instance] < 0)),
  );
  const groupOf = ([instance]: readonly number[]) => model.groups[model.instances[instance].group];
  // The workloads of a Kubernetes cluster share one warning, because there can be hundreds of them.
  const merged = groupByKey(affected, ([key, instances]) =>
    groupOf(instances).workload === undefined ? key : groupOf(instances).cluster,
  );
  const reasonOf = createPlacementFailureExplainer(model, placements);
  return merged.map(([, groups]): ScenarioFinding => {
    const instances = groups.flatMap(([, members]) => members);
    const unplacedIn = (hostOf: SampledPlacement) =>
      instances.filter((instance) => hostOf[instance] < 0).length;
    const counts = placements.map(unplacedIn);
    const unplaced = Math.max(...counts);
    const share = counts.some((count) => count < unplaced) && {
      probability: counts.filter((count) => count > 0).length / counts.length,
      placements: counts.length,
    };
    const paths = groups.map(([key]) => parseKeyPath(key));
    const pods = groupOf(instances).workload && { member_kind: "pod" as const };
    const first = instances.find((instance) => placements.some((hostOf) => hostOf[instance] < 0)) as number;
    const refusal = pods ? undefined : reasonOf(first);
    const figures = { unplaced, instances: instances.length, ...share, ...pods, ...(refusal && { refusal }) };
    const parts = paths.map((path) => String(path.at(-1)));
    return { code: "unplaced-instances", parts, figures, path: paths[0], atKey: true };
  });
}

/**
 * Finds the clusters whose instances request more memory than the hosts have, without an overcommit limit.
 */
export function overcommittedMemoryWarnings({ clusters }: Scenario, model: Model): ScenarioFinding[] {
  return model.clusters.flatMap((cluster): ScenarioFinding[] => {
    const { memory_bytes: capacity, asked_memory_bytes: requested } = clusterCapacityAndDemand(
      model,
      cluster,
    );
    if (requested <= capacity || clusters[cluster.name].overcommit.memory < Number.POSITIVE_INFINITY)
      return [];
    // Suggest a memory overcommit factor that is high enough for the instances' reservations to fit in the
    // cluster's memory. It is rounded up to one decimal:
    // factor = requested / (capacity − reserved)
    const reserved = sumBy(cluster.instances, (i) => model.groups[model.instances[i].group].reservedMemory);
    const overcommit =
      capacity > reserved ? Math.ceil((10 * requested) / (capacity - reserved)) / 10 : undefined;
    return [
      {
        code: "memory-overcommitted",
        parts: [cluster.name],
        figures: { requested_bytes: requested, capacity_bytes: capacity, overcommit },
        path: ["clusters", cluster.name, "instances"],
        atKey: true,
      },
    ];
  });
}

/**
 * Finds the clusters in which the failover reserve (scenario key `spare`) has no effect, because admission
 * control counts only resource reservations and no instance has any.
 */
export function ineffectiveSpareWarnings({ values }: ResolvedScenario, model: Model): ScenarioFinding[] {
  return model.clusters.flatMap((cluster): ScenarioFinding[] => {
    const { name, admission, instances } = cluster;
    const path = ["clusters", name, "spare"];
    const isSetByUser = values.some(
      (value) => value.path === formatKeyPath(path) && value.origin === "set by you",
    );
    const groups = new Set(instances.map((instance) => model.groups[model.instances[instance].group]));
    const isReserved = [...groups].some(
      ({ reservedCpu, reservedMemory }) => reservedCpu + reservedMemory > 0,
    );
    if (!isSetByUser || isReserved || admission.policy !== "percentage") return [];
    const { memory_bytes: capacity, asked_memory_bytes: requested } = clusterCapacityAndDemand(
      model,
      cluster,
    );
    const figures = { requested_bytes: requested, capacity_bytes: capacity };
    return [{ code: "spare-without-reservations", parts: [name], figures, path }];
  });
}
