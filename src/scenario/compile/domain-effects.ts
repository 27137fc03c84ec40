/**
 * Works out how a scripted failure acts on the domains that it names if it specifies an `effect` on hosts,
 * such as a partition or slowdown.
 */
import { type Dependent, dependentsOf, passesEffect } from "../../model/dependents.ts";
import type { Effect } from "../../model/effects.ts";
import type { EffectSpec } from "../schema/effects.ts";
import type { Compilation } from "./compilation.ts";
import { effectOf } from "./dependencies.ts";
import { withEnclosing } from "./domain-graph.ts";
import { reach } from "./reach.ts";

/** The failure effects that make a location unreachable from outside. */
const UNREACHABLE: readonly (Effect | undefined)[] = ["cut-off", "partition"];

export interface DomainEffects {
  /** The domains that fail in their usual way, as if the scripted failure had no `effect` key. */
  readonly failed: readonly number[];
  /**
   * The domains that stay up but pass the scripted failure's effect, such as a slowdown, on to their
   * dependents.
   */
  readonly impaired: readonly number[];
  /** The dependencies along which the scripted failure's effect spreads from the `impaired` domains. */
  readonly inside: readonly Dependent[];
  /** The dependencies that cross into an unreachable location: from hosts outside it to domains inside it. */
  readonly outside: readonly Dependent[];
}

export function domainEffects(
  compilation: Compilation,
  named: readonly number[],
  effectSpec: EffectSpec | undefined,
): DomainEffects {
  const { domains, hosts } = compilation;
  const impaired = named.filter(
    (domain) => effectSpec !== undefined && !isUsualFailure(compilation, domain, effectSpec),
  );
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
  if (!UNREACHABLE.includes(effectSpec?.effect))
    return { failed, impaired, inside: [...inside], outside: [] };

  // An unreachable location still supplies power to outside hosts, but not storage or networks.
  const hostsInside = new Set(
    [...inside].filter(({ owner }) => owner === "host").map(({ subject }) => subject),
  );
  const needs = hosts.flatMap(({ requirements }, host) =>
    requirements.filter(({ effect }) => hostsInside.has(host) || effect === "down"),
  );
  const inUse = new Set(
    withEnclosing(
      compilation,
      needs.flatMap((requirement) => requirement.domains),
    ),
  );
  // A domain in the unreachable location that no host inside depends on counts as down, so that a quorum
  // witness there loses its vote.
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

/**
 * Returns whether the effect of a scripted failure equals that of the usual failure of `domain`, with or
 * without the loss of disks.
 */
function isUsualFailure(
  compilation: Compilation,
  domain: number,
  { effect = "down", slow, diskLoss }: EffectSpec,
): boolean {
  const usual = effectOf(compilation.domainSpecs[domain]);
  if (effect === usual.effect) return JSON.stringify(slow) === JSON.stringify(usual.slow);
  // The effect `destroyed` (down with disk loss) reaches the hosts in a location even if the location's usual
  // failure leaves them running.
  return effect === "down" && !(diskLoss > 0 && compilation.domains[domain].isPlace);
}
