/** Finds the services that the loss of some components can harm, under any placement and in any overlap. */
import { entryIn } from "../../../kernel/entry-in.ts";
import { NONE } from "../../../kernel/none.ts";
import type { PlannedChange } from "../../changes.ts";
import type { Model } from "../../model.ts";
import { ComponentNumbering } from "../../parts.ts";
import type { Dependency } from "./dependency.ts";
import { type DependencyGraph, dependencyGraphOf } from "./graph.ts";
import { isIndirect } from "./placement.ts";

const known = new WeakMap<Model, readonly (readonly number[])[]>();

/** Returns the components `parts`, and all nodes of the graph that depend on any of them. */
export function nodesReachedFrom(model: Model, parts: readonly number[]): Set<number> {
  const dependents = entryIn(known, model, () => dependentsByNode(dependencyGraphOf(model)));
  const reached = new Set(parts);
  for (const node of reached) for (const dependent of dependents[node]) reached.add(dependent);
  return reached;
}

/** Returns the indexes of the services that depend on any of the components `parts`, or are among them. */
export function servicesReachedFrom(model: Model, parts: readonly number[]): number[] {
  if (parts.length === 0) return [];
  const reached = nodesReachedFrom(model, parts);
  const { firstService } = dependencyGraphOf(model).nodes;
  return [...model.services.keys()].filter((service) => reached.has(firstService + service));
}

/** Returns the services that a change can harm, by its work or by a failure that it causes. */
export function servicesHarmedBy(model: Model, change: PlannedChange): number[] {
  const parts = new ComponentNumbering(model);
  const errors = model.operatorErrors.filter((error) => model.changes[error.change] === change);
  return servicesReachedFrom(model, [
    ...change.stages.flatMap(({ kind, subjects }) => subjects.map((index) => parts.of({ kind, index }))),
    ...errors.flatMap(({ processes }) => processes.map((each) => parts.ownerOf(model.processes[each]))),
  ]);
}

/** The node of a cluster stands for any of its hosts. */
function dependentsByNode(graph: DependencyGraph): number[][] {
  const { model, nodes, dependencies } = graph;
  const dependents = Array.from({ length: nodes.length }, (): number[] => []);
  for (const [host, { cluster }] of model.hosts.entries())
    for (const node of [host, nodes.firstStorageAccess + host])
      dependents[node].push(nodes.firstCluster + cluster);
  for (const dependency of dependencies)
    for (const node of possibleMembersOf(graph, dependency)) dependents[node]?.push(dependency.owner);
  return dependents;
}

function possibleMembersOf(
  { model, nodes, sets }: DependencyGraph,
  dependency: Dependency,
): readonly number[] {
  if (!isIndirect(dependency)) return dependency.members;
  switch (dependency.kind) {
    case "host":
    case "host-with-storage":
      return [nodes.firstCluster + model.groups[model.instances[dependency.members[0]].group].cluster];
    case "node-agent":
      return [...dependency.agents.values()];
    case "nearest-disk":
      return model.stores.map((_, store) => nodes.firstDatastore + store);
    case "replicas": {
      const witness = dependency.witness === NONE ? [] : [dependency.witness];
      return [nodes.firstCluster + sets.store[dependency.set].cluster, ...witness];
    }
  }
}
