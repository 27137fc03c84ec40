/**
 * Lists, for each component, the k-of-n requirements that it helps to satisfy. These requirements belong to
 * hosts, failure domains, datastores, quorums and services.
 */
import { NONE } from "../../kernel/none.ts";
import { componentOfStorageSide } from "../arbitration.ts";
import type { DomainRequirement } from "../domains.ts";
import type { Model } from "../model.ts";
import type { ComponentNumbering } from "../parts.ts";
import type { ComponentRef, ServiceRequirement } from "../services.ts";
import { tiebreakersOf } from "../sites.ts";
import { majoritySize, serviceOrQuorumRequirements } from "./terms.ts";

/** A k-of-n requirement: at least `need` of the components in `parts` must be up. */
export interface KOfNRequirement {
  readonly need: number;
  readonly parts: readonly number[];
  /**
   * The failure domain, quorum or service that goes down if fewer than `need` of `parts` are up. For a
   * requirement of a host, a datastore or a pair of sites, the dependent is not recorded and this is `NONE`.
   */
  readonly dependent: number;
}

/**
 * Returns, for each component, the k-of-n requirements that it helps to satisfy. For example, if a rack needs
 * 1 of 2 power feeds, that requirement is returned for both feeds. It is also returned for any battery that
 * backs up those feeds.
 */
export function requirementsServedByComponent(model: Model, parts: ComponentNumbering): KOfNRequirement[][] {
  const byPart = Array.from({ length: parts.count }, (): KOfNRequirement[] => []);
  const known = new Set<string>();
  const add = (
    dependent: number,
    need: number,
    needed: readonly number[],
    batteries: readonly number[] = [],
  ) => {
    const key = [dependent, need, needed, batteries].join(" ");
    if (known.has(key)) return;
    known.add(key);
    for (const part of [...needed, ...batteries]) byPart[part].push({ need, parts: needed, dependent });
  };
  const asParts = (domains: readonly number[] = []) => domains.map((domain) => parts.firstDomain + domain);
  const addRequirements = (dependent: number, requirements: readonly DomainRequirement[]) => {
    for (const { need, domains, batteries } of requirements)
      add(dependent, need, asParts(domains), asParts(batteries));
  };
  for (const { requirements } of model.hosts) addRequirements(NONE, requirements);
  for (const [domain, { requirements }] of model.domains.entries())
    addRequirements(parts.firstDomain + domain, requirements);
  const addTerm = (dependent: number, term: ServiceRequirement) =>
    add(
      dependent,
      term.need,
      term.parts.map((part) => parts.of(part)),
    );
  for (const [domain, { backedBy = [] }] of model.domains.entries())
    for (const term of backedBy) addTerm(parts.firstDomain + domain, term);
  for (const store of model.stores) {
    if (store.kind === "external") add(NONE, 1, asParts([store.domain]));
    else if (store.arbitration !== undefined) {
      const { sides } = store.arbitration;
      const voters =
        store.kind === "mirrored"
          ? store.arrays.map((index): ComponentRef => ({ kind: "domain", index }))
          : sides.map(componentOfStorageSide);
      const tiebreakers = tiebreakersOf(store.arbitration);
      const all = [...voters, ...tiebreakers];
      addTerm(NONE, { need: tiebreakers.length === 0 ? 1 : majoritySize(all.length), parts: all });
    }
  }
  for (const links of parallelLinks(model)) add(NONE, 1, asParts(links));
  for (const { service, failover } of model.data ?? [])
    for (const lock of failover.needs) add(parts.firstService + service, 1, [parts.of(lock)]);
  for (const kind of ["quorum", "service"] as const)
    for (const index of model[`${kind}s`].keys())
      for (const term of serviceOrQuorumRequirements(model, { kind, index }))
        addTerm(parts.of({ kind, index }), term);
  return byPart;
}

/**
 * Returns the links between each pair of sites. Two sites can reach each other while any of their links is
 * up.
 */
function parallelLinks({ domains }: Model): number[][] {
  const byPair = new Map<string, number[]>();
  for (const [link, { between }] of domains.entries())
    if (between !== undefined) byPair.set(between.join(), [...(byPair.get(between.join()) ?? []), link]);
  return [...byPair.values()];
}
