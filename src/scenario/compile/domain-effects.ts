/**
 * A scenario's script can fail a domain, such as a rack, with an `effect` such as a partition or slowdown.
 * This module works out which domains then fail outright, and which stay up and pass the effect on to their
 * hosts.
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
  /**
   * The failure domains that simply fail when this line of the scenario's script runs. This applies if the
   * line has no `effect` key, or if losing the domain already has the requested effect.
   */
  readonly failed: readonly number[];
  /**
   * The domains that stay up but pass the scripted failure's effect, such as a slowdown, on to their
   * dependents.
   */
  readonly impaired: readonly number[];
  /**
   * The dependencies along which the effect of the scripted failure, such as a slowdown, spreads from the
   * domains listed in `impaired` to other domains and to hosts.
   */
  readonly inside: readonly Dependent[];
  /**
   * The dependencies that cross into a location, such as a room, that a scripted failure makes unreachable:
   * those of hosts outside it on domains inside it. Empty for other scripted failures.
   */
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

  // Hosts outside an unreachable location (such as a room) still get power from it, but lose the storage and
  // networks in it.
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
  // Some failure domains lie inside the unreachable location, although no host in that location depends on
  // them. They are treated as down, so that a quorum witness in such a domain loses its vote.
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
 * Returns whether a scripted failure can be simulated as an ordinary failure of `domain`, possibly with disk
 * loss, because it has the same effect on the domain's dependents.
 */
function isUsualFailure(
  compilation: Compilation,
  domain: number,
  { effect = "down", slow, diskLoss }: EffectSpec,
): boolean {
  const usual = effectOf(compilation.domainSpecs[domain]);
  if (effect === usual.effect) return JSON.stringify(slow) === JSON.stringify(usual.slow);
  // Destroying a location (down, with disks lost) takes down the hosts inside it, even if an ordinary failure
  // of that location leaves them running.
  return effect === "down" && !(diskLoss > 0 && compilation.domains[domain].isPlace);
}
