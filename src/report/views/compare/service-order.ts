/** Orders the services of several runs by their highest importance in any run. */

import type { Result } from "../../../metrics/estimates/result.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { isDrill } from "../period.ts";
import { byImportance, highestImportance, type ServiceImportance } from "../service-importance.ts";
import { importanceByService, servicesInDisplayOrder } from "../services.ts";

/** Rates each service by name, over all runs that have it. */
export function importanceByName(runs: readonly Result[]): Map<string, ServiceImportance> {
  const rated = runs.flatMap((result) => [...importanceByService(result)]);
  return new Map(
    groupByKey(rated, ([{ name }]) => name).map(([name, same]) => [
      name,
      highestImportance(same.map(([, importance]) => importance)),
    ]),
  );
}

/** Returns the names of all services by importance, with the further members of sets last. */
export function serviceNamesByImportance(runs: readonly Result[]): string[] {
  const importances = importanceByName(runs);
  // The first run chooses the member that stands for a set, unless another misses an SLO or is in a drill.
  const bySubject = new Map<string, string>();
  for (const result of runs)
    for (const service of servicesInDisplayOrder(result)) {
      const set = result.sets.find(({ services }) => services.includes(service));
      const isAlone =
        set === undefined || isDrill(result) || service.thresholds.some(({ verdict }) => verdict !== "met");
      bySubject.getOrInsert(isAlone ? service.name : set.name, service.name);
    }
  const names = new Set(bySubject.values());
  const sorted = [...names].sort((a, b) => byImportance(importances.get(a)!, importances.get(b)!));
  return [...new Set([...sorted, ...importances.keys()])];
}
