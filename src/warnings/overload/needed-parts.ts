/** Finds the instances and clusters on which services run. */
import type { Model } from "../../model/model.ts";
import type { ComponentRef } from "../../model/services.ts";
import { directlyNeededComponents } from "../../model/structure/terms.ts";

export interface NeededInstancesAndClusters {
  readonly instances: ReadonlySet<number>;
  /** The clusters of those instances. A nested cluster is listed after the cluster that it runs on. */
  readonly clusters: readonly number[];
}

/** Returns what `services` need, directly or through quorums, other services and nested hosts. */
export function neededInstancesAndClusters(
  model: Model,
  services: readonly number[],
): NeededInstancesAndClusters {
  const instances = new Set<number>();
  const clusters = new Set<number>();
  const seen = new Set<string>();
  const visitCluster = (cluster: number): void => {
    if (clusters.has(cluster)) return;
    for (const index of model.clusters[cluster].hosts) visit({ kind: "host", index });
    clusters.add(cluster);
  };
  const visit = ({ kind, index }: ComponentRef): void => {
    if (seen.has(`${kind} ${index}`)) return;
    seen.add(`${kind} ${index}`);
    directlyNeededComponents(model, { kind, index }).forEach(visit);
    if (kind === "host") {
      const { nestedIn } = model.hosts[index];
      if (nestedIn !== undefined) visit({ kind: "instance", index: nestedIn });
    }
    if (kind !== "instance") return;
    instances.add(index);
    visitCluster(model.groups[model.instances[index].group].cluster);
  };
  for (const index of services) visit({ kind: "service", index });
  return { instances, clusters: [...clusters] };
}
