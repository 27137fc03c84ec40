/** Finds the instance groups whose downtime can matter to a service. */
import type { Model } from "../../model/model.ts";
import type { ComponentRef } from "../../model/services.ts";
import {
  directlyNeededComponents,
  serviceOrQuorumRequirements,
  singlePointsOfFailureOf,
  transitiveDependencies,
} from "../../model/structure/terms.ts";

function groupsIn({ instances }: Model, parts: Iterable<ComponentRef>): Set<number> {
  return new Set(
    [...parts].flatMap(({ kind, index }) => (kind === "instance" ? instances[index].group : [])),
  );
}

/** Returns the groups that `service` depends on, directly or through the services that it calls. */
export function groupsServing(model: Model, service: number): Set<number> {
  return groupsIn(model, transitiveDependencies(model, { kind: "service", index: service }));
}

/**
 * Returns the groups without which `service` is down. A group that has a redundant alternative is left out.
 */
export function groupsVitalTo(model: Model, service: number): Set<number> {
  const known = new Map<string, number[]>();
  const vitalTo = (part: ComponentRef): number[] => {
    if (part.kind === "instance") return [model.instances[part.index].group];
    const key = `${part.kind} ${part.index}`;
    return known.getOrInsertComputed(key, () =>
      singlePointsOfFailureOf(serviceOrQuorumRequirements(model, part), vitalTo),
    );
  };
  return new Set(vitalTo({ kind: "service", index: service }));
}

/**
 * Returns the groups that `services` need in order to be up, to start pods, to fail over or to be repaired.
 */
export function groupsAffecting(model: Model, services: readonly number[]): Set<number> {
  const { clusters, crews, data = [], groups, instances } = model;
  const shared = [
    ...clusters.map(({ management }) => management),
    ...crews.flatMap(({ alarms }) => alarms?.service ?? []),
  ];
  const locks = new Map(data.map(({ service, failover }) => [service, failover.needs]));
  const found = new Map<string, ComponentRef>();
  const add = (parts: readonly ComponentRef[] = []): void => {
    for (const part of parts) found.set(`${part.kind} ${part.index}`, part);
  };
  add([...services, ...shared].filter((index) => index >= 0).map((index) => ({ kind: "service", index })));
  for (const part of found.values()) {
    add(directlyNeededComponents(model, part));
    if (part.kind === "service") add(locks.get(part.index));
    if (part.kind === "instance") add(groups[instances[part.index].group].workload?.startNeeds);
  }
  return groupsIn(model, found.values());
}
