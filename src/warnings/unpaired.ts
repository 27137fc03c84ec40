/**
 * Warns if each member of a group of hosts or domains needs any or all of the domains in another group, and
 * both groups have the same size. A one-to-one pairing, such as one switch per rack, was probably intended.
 */

import type { Scenario } from "../scenario/index.ts";
import type { DomainSpec } from "../scenario/schema/domains.ts";
import type { HostGroupSpec } from "../scenario/schema/hosts.ts";
import type { ScenarioFinding } from "./warning.ts";

/**
 * The smallest group size that gets a warning when each member needs any one domain of another group of the
 * same size. For example, if each of 3 racks can use any of 3 power feeds, the user probably meant one feed
 * per rack. A size of 2 gives no warning, because two racks often do share two feeds.
 */
const PAIRS_MIN = 3;

export function unpairedDependencyWarnings({ domains = {}, clusters }: Scenario): ScenarioFinding[] {
  const groups = Object.values(clusters).flatMap(({ hosts }) => Object.entries(hosts));
  return [...Object.entries(domains), ...groups].flatMap(
    ([name, { count = 1, needs = [] }]: [string, DomainSpec | HostGroupSpec]) =>
      needs.flatMap(({ names, amount, path }): ScenarioFinding[] => {
        const isPair = (other: string) => domains[other]?.count === count && domains[other].in === undefined;
        const least = amount === undefined ? 2 : PAIRS_MIN;
        const pairs = count < least ? [] : names.filter(isPair);
        if (pairs.length === 0) return [];
        const needed = amount === undefined ? "all" : "any";
        const members = count * pairs.length;
        return [{ code: "unpaired-dependency", parts: [name, ...pairs], figures: { members, needed }, path }];
      }),
  );
}
