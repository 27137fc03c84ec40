/** What a line of the script with an `effect` does to the domains that it names. */
import { type Dependent, dependentsOf, passesEffect } from "../../model/dependents.ts";
import type { Effect } from "../../model/effects.ts";
import type { Struck } from "../schema/effects.ts";
import type { Compilation } from "./compilation.ts";
import { around, effectOf } from "./domains.ts";
import { reach } from "./reach.ts";

/** Effects by which a place cannot be reached from outside. */
const UNREACHABLE: readonly (Effect | undefined)[] = ["cut-off", "partition"];

export interface DomainEffects {
  /** Domains that go down, as they would without an effect. */
  readonly failed: readonly number[];
  /** Domains that stay up and pass the effect on. */
  readonly impaired: readonly number[];
  /** The requirements that the effect can pass through, and those of hosts outside an unreachable place on what is in it. */
  readonly inside: readonly Dependent[];
  readonly outside: readonly Dependent[];
}

export function domainEffects(
  compilation: Compilation,
  named: readonly number[],
  struck: Struck | undefined,
): DomainEffects {
  const { domains, hosts } = compilation;
  const impaired = named.filter((domain) => struck !== undefined && !isOrdinary(compilation, domain, struck));
  const failed = named.filter((domain) => !impaired.includes(domain));
  if (impaired.length === 0) return { failed, impaired, inside: [], outside: [] };
  const dependents = dependentsOf(domains, hosts);
  const inside = new Set<Dependent>();
  for (const origin of impaired) {
    const next = (domain: number): number[] => {
      const passing = dependents[domain].filter(({ requirement }) =>
        passesEffect(domains[origin], domains[domain], requirement),
      );
      for (const dependent of passing) inside.add(dependent);
      return passing.filter(({ owner }) => owner === "domain").map(({ subject }) => subject);
    };
    reach([origin], next);
  }
  if (!UNREACHABLE.includes(struck?.effect)) return { failed, impaired, inside: [...inside], outside: [] };

  // Power still leaves a place that cannot be reached. Storage and networks do not.
  const hostsInside = new Set(
    [...inside].filter(({ owner }) => owner === "host").map(({ subject }) => subject),
  );
  const needs = hosts.flatMap(({ requirements }, host) =>
    requirements.filter(({ effect }) => hostsInside.has(host) || effect === "down"),
  );
  const inUse = new Set(
    around(
      compilation,
      needs.flatMap((requirement) => requirement.domains),
    ),
  );
  // For everybody outside, a domain that no host inside depends on is down: a witness loses its vote.
  const contained = reach(impaired, (domain) =>
    dependents[domain]
      .filter(({ owner, requirement }) => owner === "domain" && requirement.isIn)
      .map(({ subject }) => subject),
  );
  const lost = [...contained].filter((domain) => !inUse.has(domain));
  const outside = [...contained]
    .filter((domain) => inUse.has(domain))
    .flatMap((domain) => dependents[domain])
    .filter(
      ({ owner, subject, requirement }) =>
        owner === "host" && !hostsInside.has(subject) && requirement.effect !== "down",
    );
  return {
    failed: [...new Set([...failed, ...lost])],
    impaired,
    inside: [...inside],
    outside: [...new Set(outside)],
  };
}

/** Whether the effect is the ordinary failure of the domain, with or without the loss of disks. */
function isOrdinary(
  compilation: Compilation,
  domain: number,
  { effect = "down", slow, diskLoss }: Struck,
): boolean {
  const usual = effectOf(compilation.givenDomains[domain]);
  if (effect === usual.effect) return JSON.stringify(slow) === JSON.stringify(usual.slow);
  // Hosts are destroyed with their place even if its ordinary failure leaves them running.
  return effect === "down" && !(diskLoss > 0 && compilation.domains[domain].isPlace);
}
