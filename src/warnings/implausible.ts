/** What hardly any site is like. */
import { mean } from "../kernel/distributions.ts";
import type { Model } from "../model/model.ts";
import { hasRandomFaults } from "../model/without-random-faults.ts";
import type { Resolved, Scenario } from "../scenario/index.ts";
import type { Path } from "../scenario/paths.ts";
import type { Failure } from "../scenario/schema/failures.ts";
import type { ScenarioFinding } from "./scenario-finding.ts";

type Failing = Readonly<Record<string, { readonly failures?: Readonly<Record<string, Failure>> }>>;

/** Repairs that take longer than it lasts: as a rule a unit is wrong, `6m` for months, or the two are swapped. */
export function mostlyBroken({ domains, clusters, services }: Scenario): ScenarioFinding[] {
  const among = (things: Failing | undefined, ...path: Path) =>
    Object.entries(things ?? {}).flatMap(([name, { failures = {} }]) =>
      Object.entries(failures).flatMap(([failure, { lifetime, aged, repair }]): ScenarioFinding[] => {
        if (lifetime === undefined || repair === undefined) return [];
        const [lasts, takes] = [mean(lifetime) + (aged ? mean(aged) : 0), mean(repair)];
        if (lasts >= takes || takes === Infinity) return [];
        return [
          {
            code: "repair-exceeds-lifetime",
            parts: [name],
            figures: { failure, lifetime_s: lasts, repair_s: takes },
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

/** The management that a platform brings along is nobody's question. */
export function noService({ written: { services } }: Resolved): ScenarioFinding[] {
  if (typeof services === "object" && Object.keys(services ?? {}).length > 0) return [];
  return [{ code: "no-services", parts: [], path: ["services"] }];
}

/** Plain machines are those of textbooks. */
export function nothingShared(model: Model): ScenarioFinding[] {
  const { domains, commonCauses, clusters, hosts, traces } = model;
  const real = hosts.filter(
    ({ cluster, nestedIn }) => nestedIn === undefined && clusters[cluster].platform !== "plain",
  );
  if (domains.length + commonCauses.length + traces.length > 0 || real.length < 2 || !hasRandomFaults(model))
    return [];
  return [{ code: "no-failure-domains", parts: [], path: ["clusters"], atKey: true }];
}
