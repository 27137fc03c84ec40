/** As many of one thing as of what it needs, and yet each needs any or all of them rather than one of its own. */

import type { Scenario } from "../scenario/index.ts";
import type { Domain } from "../scenario/schema/domains.ts";
import type { Hosts } from "../scenario/schema/hosts.ts";
import type { ScenarioFinding } from "./scenario-finding.ts";

/** Two racks on either of two feeds are common; from three on it is likely that each was to have its own. */
const LEAST_PAIRS = 3;

export function unpaired({ domains = {}, clusters }: Scenario): ScenarioFinding[] {
  const groups = Object.values(clusters).flatMap(({ hosts }) => Object.entries(hosts));
  return [...Object.entries(domains), ...groups].flatMap(
    ([name, { count = 1, needs = [] }]: [string, Domain | Hosts]) =>
      needs.flatMap(({ names, amount, path }): ScenarioFinding[] => {
        const isPair = (other: string) => domains[other]?.count === count && domains[other].in === undefined;
        const least = amount === undefined ? 2 : LEAST_PAIRS;
        const pairs = count < least ? [] : names.filter(isPair);
        if (pairs.length === 0) return [];
        const needed = amount === undefined ? "all" : "any";
        const members = count * pairs.length;
        return [{ code: "unpaired-dependency", parts: [name, ...pairs], figures: { members, needed }, path }];
      }),
  );
}
