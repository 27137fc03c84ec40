/**
 * Lists, for each component, the k-of-n requirements (of hosts, failure domains, datastores, quorums and
 * services) that the component helps to satisfy.
 */
import { NONE } from "../kernel/none.ts";
import type { Requirement } from "./domains.ts";
import type { Model } from "./model.ts";
import type { Parts } from "./parts.ts";

/** A k-of-n requirement: at least `need` of the components in `parts` must be up. */
export interface Need {
  readonly need: number;
  readonly parts: readonly number[];
  /**
   * The failure domain, quorum or service that goes down if fewer than `need` of `parts` are up. For a
   * requirement of a host or a datastore, the dependent is not recorded and this is `NONE`.
   */
  readonly dependent: number;
}

/**
 * Returns, for each component, the k-of-n requirements that it helps to satisfy. For example, if a rack needs
 * 1 of 2 power feeds, that requirement is returned for both feeds. It is also returned for any battery that
 * backs up those feeds.
 */
export function needsByPart(model: Model, parts: Parts): Need[][] {
  const byPart = Array.from({ length: parts.count }, (): Need[] => []);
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
  const addRequirements = (dependent: number, requirements: readonly Requirement[]) => {
    for (const { need, domains, batteries } of requirements)
      add(dependent, need, asParts(domains), asParts(batteries));
  };
  for (const { requirements } of model.hosts) addRequirements(NONE, requirements);
  for (const [domain, { requirements }] of model.domains.entries())
    addRequirements(parts.firstDomain + domain, requirements);
  for (const store of model.stores) if (store.kind === "external") add(NONE, 1, asParts([store.domain]));
  for (const [quorum, { members }] of model.quorums.entries())
    add(
      parts.firstQuorum + quorum,
      (members.length >> 1) + 1,
      members.map((member) => parts.of(member)),
    );
  for (const [service, { terms }] of model.services.entries()) {
    for (const term of terms)
      add(
        parts.firstService + service,
        term.need,
        term.parts.map((part) => parts.of(part)),
      );
  }
  return byPart;
}
