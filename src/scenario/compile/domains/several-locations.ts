/** Finds the hosts and domains that stand in several locations of one kind, such as three racks. */
import type { Domain, DomainRequirement } from "../../../model/domains.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { KeyPath } from "../../paths.ts";
import type { Compilation } from "../compilation.ts";
import { locationsOf } from "./domain-graph.ts";

/** Records a doubt if the list under `in` at `path` puts one of `members` in several locations at once. */
export function checkSingleLocation(
  { domains, doubts }: Compilation,
  members: readonly Pick<Domain, "name" | "requirements">[],
  path: KeyPath,
): void {
  for (const { name, requirements } of members) {
    if (requirements.filter(({ isIn }) => isIn).length < 2) continue;
    const rivals = rivalLocations(domains, requirements);
    if (rivals === undefined) continue;
    doubts.push({
      code: "several-locations",
      parts: [name, ...rivals.map((place) => domains[place].name)],
      figures: { domain_kind: domains[rivals[0]].level, members: members.length },
      path: [...path, "in"],
    });
    return;
  }
}

/** Returns the innermost locations of one kind that all hold a component, but do not hold each other. */
function rivalLocations(
  domains: readonly Domain[],
  requirements: readonly DomainRequirement[],
): number[] | undefined {
  const places = locationsOf(domains, requirements).filter((domain) => domains[domain].isPlace);
  return groupByKey(places, (place) => domains[place].level)
    .map(([, alike]) => {
      const outer = new Set(alike.flatMap((place) => locationsOf(domains, domains[place].requirements)));
      return alike.filter((place) => !outer.has(place));
    })
    .find(({ length }) => length > 1);
}
