/**
 * The one description of what needs what. With recovery turned off, a node stays down if it has failed, or if
 * a dependency that it needs for serving is unmet. Where the graph simplifies, it errs toward "down".
 */
import { entryIn } from "../../../kernel/entry-in.ts";
import type { Model } from "../../model.ts";
import { type ReplicatedDataSets, replicatedDataSetsOf } from "../data-sets.ts";
import { SiteConnections } from "./connections.ts";
import { allOf, type Dependency } from "./dependency.ts";
import { hostAndDomainDependencies, instanceDependencies } from "./machines.ts";
import { NodeNumbering } from "./nodes.ts";
import { serviceDependencies } from "./services.ts";
import { storageDependencies } from "./storage.ts";

export interface DependencyGraph {
  readonly model: Model;
  readonly nodes: NodeNumbering;
  readonly sets: ReplicatedDataSets;
  readonly dependencies: readonly Dependency[];
  /** For each node, the dependencies that it owns. */
  readonly owned: readonly (readonly Dependency[])[];
}

const known = new WeakMap<Model, DependencyGraph>();

/** Returns the graph of `model`, which is computed once per model and cached. */
export function dependencyGraphOf(model: Model): DependencyGraph {
  return entryIn(known, model, () => buildGraph(model));
}

function buildGraph(model: Model): DependencyGraph {
  const nodes = new NodeNumbering(model);
  const connections = new SiteConnections(model, nodes);
  const dependencies = [
    ...serviceDependencies(model, nodes, connections),
    ...hostAndDomainDependencies(model, nodes, connections),
    ...instanceDependencies(model, nodes),
    ...storageDependencies(model, nodes, connections),
    ...connections.links,
    ...commonCauseDependencies(model, nodes),
  ];
  const owned = Array.from({ length: nodes.length }, (): Dependency[] => []);
  for (const dependency of dependencies) owned[dependency.owner].push(dependency);
  return { model, nodes, sets: replicatedDataSetsOf(model), dependencies, owned };
}

function commonCauseDependencies(model: Model, nodes: NodeNumbering): Dependency[] {
  return model.commonCauses.flatMap(({ processes }, cause) => {
    const members = [nodes.firstCommonCause + cause];
    return processes.map(
      (process): Dependency => ({
        kind: "common-cause",
        ...allOf(nodes.ownerOf(model.processes[process]), members),
      }),
    );
  });
}
