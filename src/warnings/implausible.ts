/** Warns about scenarios that are unlikely to describe a real site. */

import { mean } from "../kernel/distributions.ts";
import { STORAGE_SOFTWARE_DOMAIN_KIND } from "../model/domains.ts";
import { hasRandomFaults } from "../model/injection/without-random-faults.ts";
import type { Model } from "../model/model.ts";
import type { ResolvedScenario, Scenario } from "../scenario/index.ts";
import type { KeyPath } from "../scenario/paths.ts";
import type { FailureModeSpec } from "../scenario/schema/failures.ts";
import { HOUR } from "../text/units.ts";
import type { ScenarioFinding } from "./warning.ts";

type Failing = Readonly<Record<string, { readonly failures?: Readonly<Record<string, FailureModeSpec>> }>>;

/**
 * Finds failure modes whose mean repair time exceeds their mean lifetime. Usually a unit is wrong, such as
 * `6m` for six months, or the two values are swapped.
 */
export function longRepairWarnings({ domains, clusters, services }: Scenario): ScenarioFinding[] {
  const among = (owners: Failing | undefined, ...path: KeyPath) =>
    Object.entries(owners ?? {}).flatMap(([name, { failures = {} }]) =>
      Object.entries(failures).flatMap(([failure, { lifetime, aged, repair }]): ScenarioFinding[] => {
        if (lifetime === undefined || repair === undefined) return [];
        const [meanLifetime, meanRepair] = [mean(lifetime) + (aged ? mean(aged) : 0), mean(repair)];
        if (meanLifetime >= meanRepair || meanRepair === Infinity) return [];
        return [
          {
            code: "repair-exceeds-lifetime",
            parts: [name],
            figures: { failure, lifetime_s: meanLifetime, repair_s: meanRepair },
            path: [...path, name, "failures", failure],
            atKey: true,
          },
        ];
      }),
    );
  return [
    ...among(domains, "domains"),
    ...Object.entries(clusters).flatMap(([name, { hosts, instances }]) => [
      ...among(hosts, "clusters", name, "hosts"),
      ...among(instances, "clusters", name, "instances"),
    ]),
    ...among(services, "services"),
  ];
}

/** Finds changes that are rolled out more often than hourly. Usually `1m` was meant as a month. */
export function frequentRolloutWarnings({ changes = {} }: Scenario): ScenarioFinding[] {
  return Object.entries(changes)
    .filter(([, { every }]) => every < HOUR)
    .map(([name, { every }]) => ({
      code: "frequent-change",
      parts: [name],
      figures: { interval_s: every },
      path: ["changes", name, "every"],
    }));
}

/**
 * Warns if the user defined no service. The management service that a platform adds by default does not
 * count.
 */
export function noServiceWarnings({ written: { services } }: ResolvedScenario): ScenarioFinding[] {
  if (typeof services === "object" && Object.keys(services ?? {}).length > 0) return [];
  return [{ code: "no-services", parts: [], path: ["services"] }];
}

/**
 * Warns if a scenario with several physical hosts has no failure domains or common causes. Hosts on the
 * `plain` platform are exempt, because they model textbook systems.
 */
export function noFailureDomainWarnings(model: Model): ScenarioFinding[] {
  const { commonCauses, clusters, hosts, traces } = model;
  const domains = model.domains.filter(({ level }) => level !== STORAGE_SOFTWARE_DOMAIN_KIND);
  const real = hosts.filter(
    ({ cluster, nestedIn }) => nestedIn === undefined && clusters[cluster].platform !== "plain",
  );
  if (domains.length + commonCauses.length + traces.length > 0 || real.length < 2 || !hasRandomFaults(model))
    return [];
  return [{ code: "no-failure-domains", parts: [], path: ["clusters"], atKey: true }];
}
