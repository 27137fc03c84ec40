/**
 * Warns if a group needs any or all of another group of the same size, where each member was probably meant
 * to have its own.
 */

import type { Scenario } from "../scenario/index.ts";
import type { DomainSpec } from "../scenario/schema/domains.ts";
import type { HostGroupSpec } from "../scenario/schema/hosts.ts";
import type { ScenarioFinding } from "./warning.ts";

/**
 * The group size from which needing any member triggers the warning. Two racks that share two power feeds are
 * common, but with three or more, each was probably meant to have its own.
 */
const PAIRS_MIN = 3;

export function unpairedDependencies({ domains = {}, clusters }: Scenario): ScenarioFinding[] {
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
