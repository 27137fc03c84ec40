/**
 * Works out what a line of the scenario's script does to failure domains. A line can take a domain, such as a
 * rack, down. It can also give an `effect`, such as a slowdown. The rack may then stay up, while its hosts
 * are slowed.
 */

import type { FailureEffect } from "../../../model/effects.ts";
import {
  dependentRequirementsByDomain,
  propagatesFailureEffect,
  type RequirementWithDependent,
} from "../../../model/structure/dependents.ts";
import type { FailureEffectSpec } from "../../schema/effects.ts";
import type { Compilation } from "../compilation.ts";
import { domainLossEffect } from "../dependencies.ts";
import { reachableFrom } from "../reach.ts";
import { withAncestorDomains } from "./domain-graph.ts";

/** The failure effects that make a location unreachable from outside. */
const UNREACHABLE: readonly (FailureEffect | undefined)[] = ["cut-off", "partition"];

export interface ScriptedDomainEffects {
  /**
   * The failure domains that the script line takes down, as an ordinary failure would. Domains that stay up
   * and only pass on an effect, such as a slowdown, are in `impaired` instead.
   */
  readonly failed: readonly number[];
  /**
   * The domains that stay up but pass the scripted failure's effect, such as a slowdown, on to their
   * dependents.
   */
  readonly impaired: readonly number[];
  /**
   * The dependencies that carry the script line's effect, such as a slowdown, from the `impaired` domains to
   * other domains and hosts. For a slowed room, they lead to the racks and hosts inside it.
   */
  readonly inside: readonly RequirementWithDependent[];
  /**
   * The dependencies that break for hosts elsewhere when the script makes a location unreachable. For
   * example, a host in room B loses a storage array in the unreachable room A. Empty if the script line makes
   * nothing unreachable.
   */
  readonly outside: readonly RequirementWithDependent[];
}

/**
 * Returns how a script line affects the `named` domains and their dependents. The result lists the domains
 * that fail, the domains that stay up but pass the effect `effectSpec` on to their dependents, and the
 * dependencies that this effect reaches.
 */
export function scriptedDomainEffects(
  compilation: Compilation,
  named: readonly number[],
  effectSpec: FailureEffectSpec | undefined,
): ScriptedDomainEffects {
  const { domains, hosts } = compilation;
  const impaired = named.filter(
    (domain) => effectSpec !== undefined && !isUsualFailure(compilation, domain, effectSpec),
  );
  const failed = named.filter((domain) => !impaired.includes(domain));
  if (impaired.length === 0) return { failed, impaired, inside: [], outside: [] };
  // An effect such as a slowdown exists only for hosts, so that of an array reaches the hosts nearest to it.
  const attached = hosts.map((host, i) => compilation.hostsWithNearestArrays.get(i) ?? host);
  const dependents = dependentRequirementsByDomain(domains, attached);
  const inside = new Set<RequirementWithDependent>();
  for (const origin of impaired) {
    const next = (domain: number): number[] => {
      const passing = dependents[domain].filter(({ requirement }) =>
        propagatesFailureEffect(domains[origin], domains[domain], requirement),
      );
      for (const dependent of passing) inside.add(dependent);
      return passing.filter(({ owner }) => owner === "domain").map(({ subject }) => subject);
    };
    reachableFrom([origin], next);
  }
  if (!UNREACHABLE.includes(effectSpec?.effect))
    return { failed, impaired, inside: [...inside], outside: [] };

  // The script makes a location, such as a room, unreachable from outside. The hosts inside keep running, so
  // the domains that they need stay up, even their network. Domains that power any host, inside or outside,
  // also stay up. Collect both kinds in `inUse`, so that they are not marked as down below.
  const hostsInside = new Set(
    [...inside].filter(({ owner }) => owner === "host").map(({ subject }) => subject),
  );
  const needs = hosts.flatMap(({ requirements }, host) =>
    requirements.filter(({ effect }) => hostsInside.has(host) || effect === "down"),
  );
  const inUse = new Set(
    withAncestorDomains(
      compilation,
      needs.flatMap((requirement) => requirement.domains),
    ),
  );
  // Find all domains inside the unreachable location, and mark those that are not in `inUse` as down. A
  // domain in `inUse` must stay up, because a host in the location depends on it or a host elsewhere would
  // stop without it. For example, a domain that holds only a quorum witness and no hosts is marked as down,
  // so the witness loses its vote.
  const contained = reachableFrom(impaired, (domain) =>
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
 * Returns whether the effect that a script line requests can be simulated as an ordinary failure of `domain`.
 * For example, a storage array's failure already stalls its dependents, so a scripted stall needs no special
 * handling.
 */
function isUsualFailure(
  compilation: Compilation,
  domain: number,
  { effect = "down", slow, diskLoss }: FailureEffectSpec,
): boolean {
  const usual = domainLossEffect(compilation.domainSpecs[domain]);
  if (effect === usual.effect) return JSON.stringify(slow) === JSON.stringify(usual.slow);
  // A scripted `down` normally means that the domain fails with its own configured effect. The exception is a
  // location where the script also destroys disks, such as a room on fire. Its hosts must stop even if the
  // location's configured effect is only a partition.
  return effect === "down" && !(diskLoss > 0 && compilation.domains[domain].isPlace);
}
