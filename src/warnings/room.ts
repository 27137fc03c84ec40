/** Instances that have no room, and hosts that give none. */
import type { Cluster } from "../model/clusters.ts";
import type { Model } from "../model/model.ts";
import { calledControllers } from "../scenario/compile/controllers.ts";
import { groupsOf } from "../scenario/compile/groups.ts";
import type { Resolved, Scenario } from "../scenario/index.ts";
import { type Path, parsePath, pathText } from "../scenario/paths.ts";
import { capacityOf, homelessIn, hostsForInstances } from "./capacity.ts";
import type { ScenarioFinding } from "./scenario-finding.ts";

/** Hosts that a platform takes for its control plane though nobody said which. */
export function takenHosts({ clusters }: Scenario, model: Model): ScenarioFinding[] {
  return model.clusters.flatMap((cluster): ScenarioFinding[] => {
    const given = clusters[cluster.name];
    if (!given.isSelfManaged || calledControllers(given).length > 0) return [];
    const open = new Set(hostsForInstances(model, cluster));
    const voters = new Set(votersOf(model, cluster));
    const taken = cluster.hosts.filter((host) => !open.has(host) && voters.has(host));
    if (taken.length === 0) return [];
    return [
      {
        code: "control-plane-hosts",
        parts: taken.map((host) => model.hosts[host].name),
        figures: { platform: given.on.name },
        path: ["clusters", cluster.name, "hosts"],
      },
    ];
  });
}

/** Hosts that vote for the service which manages a cluster. */
function votersOf({ services, quorums }: Model, { management }: Cluster): number[] {
  return (services[management]?.terms ?? [])
    .flatMap(({ parts }) =>
      parts.flatMap(({ kind, index }) => (kind === "quorum" ? quorums[index].members : [])),
    )
    .flatMap(({ kind, index }) => (kind === "host" ? [index] : []));
}

/** By group of the model: where it is written. */
export function pathsOfGroups(scenario: Scenario, { clusters }: Model): Path[] {
  return clusters.flatMap(({ name }) =>
    groupsOf(scenario, name).map(({ key }) => ["clusters", name, "instances", key]),
  );
}

/** By what was written: how many instances find no host before anything has failed. */
export function missingRoom(scenario: Scenario, model: Model): ScenarioFinding[] {
  const keys = pathsOfGroups(scenario, model).map(pathText);
  const homeless = new Set(homelessIn(model));
  const counts = new Map<string, { all: number; homeless: number }>();
  for (const [instance, { group }] of model.instances.entries()) {
    const count = counts.get(keys[group]) ?? { all: 0, homeless: 0 };
    count.all++;
    if (homeless.has(instance)) count.homeless++;
    counts.set(keys[group], count);
  }
  return [...counts]
    .filter(([, count]) => count.homeless > 0)
    .map(([key, count]) => ({
      code: "unplaced-instances",
      parts: [String(parsePath(key).at(-1))],
      figures: { unplaced: count.homeless, instances: count.all },
      path: parsePath(key),
      atKey: true,
    }));
}

/** Memory that instances are promised and hosts do not have. */
export function missingMemory({ clusters }: Scenario, model: Model): ScenarioFinding[] {
  return model.clusters.flatMap((cluster): ScenarioFinding[] => {
    const { memory_bytes: there, asked_memory_bytes: asked } = capacityOf(model, cluster);
    if (asked <= there || clusters[cluster.name].overcommit.memory < Number.POSITIVE_INFINITY) return [];
    // A lower factor would reserve more memory than there is, which is an error.
    const reserved = cluster.instances.reduce(
      (sum, i) => sum + model.groups[model.instances[i].group].reservedMemory,
      0,
    );
    const overcommit = there > reserved ? Math.ceil((10 * asked) / (there - reserved)) / 10 : undefined;
    return [
      {
        code: "memory-overcommitted",
        parts: [cluster.name],
        figures: { requested_bytes: asked, capacity_bytes: there, overcommit },
        path: ["clusters", cluster.name, "instances"],
        atKey: true,
      },
    ];
  });
}

/** Room that a person keeps free for lost hosts, where only reservations count and there are none. */
export function uselessSpare({ values }: Resolved, model: Model): ScenarioFinding[] {
  return model.clusters.flatMap((cluster): ScenarioFinding[] => {
    const { name, admission, instances } = cluster;
    const path = ["clusters", name, "spare"];
    const isSaid = values.some((value) => value.path === pathText(path) && value.origin === "set by you");
    const groups = new Set(instances.map((instance) => model.groups[model.instances[instance].group]));
    const isReserved = [...groups].some(
      ({ reservedCpu, reservedMemory }) => reservedCpu + reservedMemory > 0,
    );
    if (!isSaid || isReserved || admission.policy !== "percentage") return [];
    const { memory_bytes: there, asked_memory_bytes: asked } = capacityOf(model, cluster);
    const figures = { requested_bytes: asked, capacity_bytes: there };
    return [{ code: "spare-without-reservations", parts: [name], figures, path }];
  });
}
