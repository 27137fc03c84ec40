/** What hardly any site is like. */
import { formatDuration } from "../format/format.ts";
import { mean } from "../kernel/distributions.ts";
import type { Model } from "../model/model.ts";
import { hasRandomFaults } from "../model/without-random-faults.ts";
import type { Resolved, Scenario } from "../scenario/index.ts";
import type { Failure } from "../scenario/language/failures.ts";
import type { Finding } from "../scenario/language/given.ts";
import type { Path } from "../scenario/paths.ts";

type Failing = Readonly<Record<string, { readonly failures?: Readonly<Record<string, Failure>> }>>;

/** Repairs that take longer than it lasts: as a rule a unit is wrong, `6m` for months, or the two are swapped. */
export function mostlyBroken({ domains, clusters, services }: Scenario): Finding[] {
  const among = (things: Failing | undefined, ...path: Path) =>
    Object.entries(things ?? {}).flatMap(([name, { failures = {} }]) =>
      Object.entries(failures).flatMap(([failure, { lifetime, aged, repair }]) => {
        if (lifetime === undefined || repair === undefined) return [];
        const [lasts, takes] = [mean(lifetime) + (aged ? mean(aged) : 0), mean(repair)];
        if (lasts >= takes || takes === Infinity) return [];
        const message = `it fails after ${formatDuration(lasts)} and is repaired in ${formatDuration(takes)}, so it is broken most of the time; is a unit wrong?`;
        return { path: [...path, name, "failures", failure], message, atKey: true };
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
export function noService({ written: { services } }: Resolved): Finding[] {
  if (typeof services === "object" && Object.keys(services ?? {}).length > 0) return [];
  return [
    {
      path: ["services"],
      message:
        "there is no service of yours, so nothing is said of what you run: services: {shop: {needs: 80% of worker}}",
    },
  ];
}

/** Plain machines are those of textbooks. */
export function nothingShared(model: Model): Finding[] {
  const { domains, commonCauses, clusters, hosts, traces } = model;
  const real = hosts.filter(
    ({ cluster, nestedIn }) => nestedIn === undefined && clusters[cluster].platform !== "plain",
  );
  if (domains.length + commonCauses.length + traces.length > 0 || real.length < 2 || !hasRandomFaults(model))
    return [];
  const message =
    "there are no domains, so hosts never lose power, network or storage together, and the answer is too good: domains: {rack: 2}, and of hosts in: rack";
  return [{ path: ["clusters"], message, atKey: true }];
}
