/** Finds, for each component, the services whose downtime attribution can be affected by a change in it. */

import { domainServersOf } from "../../model/domains.ts";
import { backingVmOf } from "../../model/hosts.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import type { ComponentRef } from "../../model/services.ts";
import { namedVotersOf } from "../../model/sites.ts";

/**
 * Returns, for each component, the services that need it directly or through quorums and other services. The
 * instances of a group share one entry. An entry is undefined, meaning that any service may be affected, for
 * a host, a domain, a service in a call cycle, and whatever can keep other instances down. All entries are
 * undefined if any service has a primary or a backup (`model.data`).
 */
export function servicesDependingOnParts(
  model: Model,
  numbering: ComponentNumbering,
): (readonly number[] | undefined)[] {
  const { instances, quorums, services, data } = model;
  const { firstInstance, firstService } = numbering;
  const readers = new Array<number[] | undefined>(numbering.count).fill(undefined);
  if (data !== undefined) return readers;
  // The last instance of each group stands for all.
  const ofGroup = new Map(instances.map(({ group }, instance) => [group, firstInstance + instance]));
  const standInOf = (instance: number): number => ofGroup.get(instances[instance].group) as number;
  const ofService: number[][] = [];
  const under = (parts: readonly ComponentRef[]): number[] => [...new Set(parts.flatMap(withNeeds))];
  const withNeeds = (part: ComponentRef): number[] => {
    const { kind, index } = part;
    if (kind === "instance") return [standInOf(index)];
    if (kind === "quorum") return [numbering.of(part), ...under(quorums[index].members)];
    if (kind !== "service") return [];
    ofService[index] ??= [numbering.of(part), ...under(services[index].terms.flatMap(({ parts }) => parts))];
    return ofService[index];
  };
  for (const standIn of ofGroup.values()) readers[standIn] = [];
  for (let part = numbering.firstQuorum; part < numbering.count; part++) readers[part] = [];
  for (const [index, { cycleLead }] of services.entries()) {
    for (const part of withNeeds({ kind: "service", index })) readers[part]?.push(index);
    if (cycleLead !== undefined) readers[firstService + index] = undefined;
  }
  for (const part of under(gatesOf(model))) readers[part] = undefined;
  for (const instance of instances.keys()) readers[firstInstance + instance] = readers[standInOf(instance)];
  return readers;
}

/** Returns the components that can keep other instances down, such as a management plane or a nested host. */
function gatesOf({ clusters, hosts, groups, stores, domains }: Model): ComponentRef[] {
  return [
    ...clusters.flatMap(({ management }): ComponentRef[] =>
      management < 0 ? [] : [{ kind: "service", index: management }],
    ),
    ...hosts
      .flatMap((host) => backingVmOf(host) ?? [])
      .map((index): ComponentRef => ({ kind: "instance", index })),
    ...groups.flatMap(({ workload }) => workload?.startNeeds ?? []),
    ...stores.flatMap(namedVotersOf),
    ...domainServersOf(domains),
  ];
}
