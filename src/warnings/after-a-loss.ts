/** What is all right as long as nothing fails: memory and places that are just enough, management that needs itself. */
import { neededByOwnManagement } from "../engine/mechanisms/recovery/management-needs.ts";
import type { Cluster } from "../model/clusters.ts";
import type { InstanceGroup } from "../model/instances.ts";
import type { Model } from "../model/model.ts";
import type { Scenario } from "../scenario/index.ts";
import { capacityOf, hostsForInstances } from "./capacity.ts";
import { pathsOfGroups } from "./room.ts";
import type { ScenarioFinding } from "./scenario-finding.ts";
import { SinglePoints } from "./single-points.ts";

/** Once for a cluster, with the smallest host or place that it cannot do without; one that takes all hosts is no matter of memory. */
export function memoryAfterALoss({ clusters }: Scenario, model: Model): ScenarioFinding[] {
  const points = new SinglePoints(model);
  return model.clusters.flatMap((cluster): ScenarioFinding[] => {
    const { memory_bytes: there, asked_memory_bytes: asked } = capacityOf(model, cluster);
    const { memory: allowed } = clusters[cluster.name].overcommit;
    const needed = allowed < Infinity ? asked / Math.max(1, allowed) : asked;
    const moves = cluster.instances.some((one) =>
      startsElsewhere(model.groups[model.instances[one].group], cluster),
    );
    if (needed > there || !moves) return [];
    const lost = new Map<number, number>();
    for (const index of hostsForInstances(model, cluster))
      for (const point of points.of({ kind: "host", index }, false))
        lost.set(point, (lost.get(point) ?? 0) + model.hosts[index].memory);
    const [least] = [...lost]
      .filter(([point, memory]) => points.isPlace(point) && memory < there && there - memory < needed)
      .sort(([, a], [, b]) => a - b);
    if (least === undefined) return [];
    return [
      {
        code: "no-failover-memory",
        parts: [cluster.name, points.nameOf(least[0])],
        figures: { requested_bytes: asked, capacity_bytes: there - least[1] },
        path: ["clusters", cluster.name, "instances"],
        atKey: true,
      },
    ];
  });
}

/** As many instances as places: one that is lost has nowhere to go. */
export function rulesAfterALoss(scenario: Scenario, model: Model): ScenarioFinding[] {
  const paths = pathsOfGroups(scenario, model);
  const pins = new Map(
    model.rules.filter(({ kind }) => kind === "pin").map(({ instances, allowed }) => [instances[0], allowed]),
  );
  return model.rules.flatMap(({ name, kind, must, instances, placeOfHost }): ScenarioFinding[] => {
    if (kind !== "separate" || !must || instances.length < 2) return [];
    const { group } = model.instances[instances[0]];
    const allowed = pins.get(instances[0]);
    const places = new Set(placeOfHost.filter((place, host) => place >= 0 && allowed?.[host] !== 0));
    const own = model.groups[group];
    if (places.size !== instances.length || !startsElsewhere(own, model.clusters[own.cluster])) return [];
    const path = [...paths[group], name.endsWith("-apart") ? "apart" : "spread"];
    return [
      {
        code: "no-failover-domain",
        parts: [String(paths[group].at(-1))],
        figures: { instances: instances.length },
        path,
      },
    ];
  });
}

/** Instances that only management restarts, and that it runs on. */
export function managementOnItself(model: Model): ScenarioFinding[] {
  const isNeeded = neededByOwnManagement(model);
  return model.clusters.flatMap(({ name, instances, management, recovery }): ScenarioFinding[] => {
    if (!recovery.needsManagement && recovery.detection !== "management") return [];
    const carrier = instances.find((instance) => isNeeded[instance] === 1);
    if (carrier === undefined) return [];
    const parts = [model.services[management].name, model.instances[carrier].name];
    return [{ code: "self-hosted-management", parts, path: ["clusters", name, "management"] }];
  });
}

function startsElsewhere({ restartsElsewhere, recovery }: InstanceGroup, cluster: Cluster): boolean {
  return restartsElsewhere && (recovery ?? cluster.recovery).by !== "nobody";
}
