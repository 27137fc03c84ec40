/** So many for each of something: two switches or hosts `per: rack`, a power supply `per: esx`. */
import type { Domain } from "../schema/domains.ts";
import type { Hosts } from "../schema/hosts.ts";
import type { Places } from "../schema/places.ts";
import type { Scenario } from "../schema/scenario.ts";
import { DEEPEST, MOST } from "./limits.ts";
import { type Member, membersOf } from "./members.ts";

/** A host that is told of and has no index yet. */
export interface ToldHost {
  /** Its cluster, its group, and the number in it, from 0. */
  readonly key: string;
  readonly member: Member;
  readonly places: Places | undefined;
}

export function hostKey(cluster: string, group: string, index: number): string {
  return `${cluster}/${group}/${index}`;
}

/** What there can be so many of. */
export type Counted = Partial<Pick<Hosts, "count" | "in" | "per">>;

/**
 * How many there are in all; what it is `per` and is not there is reported where it is looked for. `inside`: those that are
 * asking already, so that what is in itself ends.
 */
export function numberOf(scenario: Scenario, thing: Counted, inside: readonly Counted[] = []): number {
  const { count = 1, in: places, per } = thing;
  // People can be one and a half.
  if (per === undefined)
    return (
      places?.told?.reduce(
        (sum, { members }) => sum + (typeof members === "number" ? members : members.length),
        0,
      ) ?? count
    );
  const asking = [...inside, thing];
  const domains = domainsCalled(scenario, per.name);
  const all = domains.length > 0 ? domains : hostGroupsCalled(scenario, per.name).map(({ hosts }) => hosts);
  let each = 0;
  for (const one of all) {
    // It is too many then, and to count on can take for ever.
    if (each > MOST.domains || asking.length > DEEPEST) return Number.POSITIVE_INFINITY;
    if (!asking.includes(one)) each += numberOf(scenario, one, asking);
  }
  return count * Math.max(1, each);
}

/** Domains of a name, or else of a kind. */
function domainsCalled({ domains = {} }: Scenario, word: string): Domain[] {
  if (Object.hasOwn(domains, word)) return [domains[word]];
  return Object.values(domains).filter(({ kind }) => kind === word);
}

/** Hosts of a group or cluster, or all ("host"), in their order; none if domains are called so, and none that are instances. */
export function hostsCalled(scenario: Scenario, word: string): ToldHost[] {
  if (domainsCalled(scenario, word).length > 0) return [];
  return hostGroupsCalled(scenario, word).flatMap(({ cluster, group, hosts }) =>
    membersOf(numberOf(scenario, hosts), hosts.in, String).map((member, i) => ({
      key: hostKey(cluster, group, i),
      member,
      places: hosts.in,
    })),
  );
}

function hostGroupsCalled({ clusters }: Scenario, word: string) {
  return Object.entries(clusters).flatMap(([cluster, { hosts }]) =>
    Object.entries(hosts)
      .filter(([group]) => ["host", cluster, group, `${cluster}/${group}`].includes(word))
      .filter(([, hosts]) => hosts.instances === undefined)
      .map(([group, hosts]) => ({ cluster, group, hosts })),
  );
}
