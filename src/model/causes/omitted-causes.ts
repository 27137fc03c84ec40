/** Finds the frequent causes of real outages that a model omits. */

import { isNever } from "../../kernel/distributions.ts";
import { isSoftwareFault } from "../failures.ts";
import type { Model } from "../model.ts";
import { ComponentNumbering } from "../parts.ts";
import { locksNeededByPrimary } from "../service-data.ts";
import { hostsOnUndescribedStorage } from "../structure/undescribed-storage.ts";
import { criticalityByDependency } from "./software.ts";

export const COMMON_OUTAGE_CAUSES = ["software", "changes", "site", "uplink", "storage"] as const;
export type CommonOutageCause = (typeof COMMON_OUTAGE_CAUSES)[number];

const CAUSE_OF_KIND: Readonly<Record<string, CommonOutageCause>> = {
  site: "site",
  zone: "site",
  room: "site",
  network: "uplink",
  router: "uplink",
  software: "software",
};

export interface OmittedCauses {
  readonly service: string;
  readonly causes: CommonOutageCause[];
}

/**
 * Lists the services for which a frequent cause of outages is modeled neither in the service nor in any of
 * its dependencies. Storage counts as omitted if an instance that the service depends on has its disks on
 * shared storage that the scenario does not describe.
 */
export function omittedCauses(model: Model): OmittedCauses[] {
  const { processes, domains, badChanges, operatorErrors, services } = model;
  const parts = new ComponentNumbering(model);
  const owners = new Map<CommonOutageCause, Set<number>>(
    COMMON_OUTAGE_CAUSES.filter((cause) => cause !== "storage").map((cause) => [cause, new Set()]),
  );
  const onUndescribedStorage = new Set(
    model.clusters
      .filter((cluster) => hostsOnUndescribedStorage(model, cluster).length > 0)
      .flatMap(({ instances }) => instances)
      .filter((instance) => model.groups[model.instances[instance].group].storage === "shared")
      .map((instance) => parts.firstInstance + instance),
  );
  for (const process of processes) {
    if (isNever(process.lifetime)) continue;
    const cause =
      process.owner === "domain"
        ? CAUSE_OF_KIND[domains[process.subject].level]
        : isSoftwareFault(process) && "software";
    if (cause) owners.get(cause)?.add(parts.ownerOf(process));
  }
  for (const hit of new Set([...badChanges, ...operatorErrors].map((change) => change.processes)))
    for (const process of hit) owners.get("changes")?.add(parts.ownerOf(processes[process]));
  return services.flatMap(({ name: service }, index) => {
    const direct = criticalityByDependency(model, parts, { kind: "service", index });
    // A failover's locks count as dependencies, because a primary steps down when it cannot renew its lease.
    const locks = (model.data ?? []).flatMap(({ service, failover }) =>
      direct.has(parts.firstService + service) ? locksNeededByPrimary(failover) : [],
    );
    const needed = [direct, ...locks.map((lock) => criticalityByDependency(model, parts, lock))].flatMap(
      (each) => [...each.keys()],
    );
    const causes = [...owners].flatMap(([cause, failing]) =>
      needed.some((part) => failing.has(part)) ? [] : cause,
    );
    if (needed.some((part) => onUndescribedStorage.has(part))) causes.push("storage");
    return causes.length === 0 ? [] : { service, causes };
  });
}
