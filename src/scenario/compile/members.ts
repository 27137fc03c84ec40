/**
 * Expands a scenario's group of hosts or domains into the individual hosts or domains (its members), with
 * their names and locations.
 */
import type { LocationSpec } from "../schema/places.ts";
import type { NameAtPath } from "../schema/reference.ts";

export interface HostOrDomainMember {
  readonly name: string;
  /**
   * The position of this host or domain in its group, from 0. The field `of` is the size of the group.
   * Together they decide its location: with 4 hosts and 2 racks, positions 0 and 1 go in the first rack.
   */
  readonly index: number;
  readonly of: number;
  /** The location that the scenario explicitly assigns to this host or domain. */
  readonly place?: NameAtPath;
}

/**
 * Expands a group of `count` hosts or domains into its members. `nameOf` names a member by its number,
 * counted from 1. `places` can give a count or a list of names for each location, such as a rack. In that
 * case `count` is ignored, and `nameOf` is used only for the locations that have a count.
 */
export function expandHostOrDomainGroup(
  count: number,
  places: LocationSpec | undefined,
  nameOf: (number: number) => string,
): HostOrDomainMember[] {
  if (places?.explicit === undefined) {
    return Array.from({ length: count }, (_, index) => ({ name: nameOf(index + 1), index, of: count }));
  }
  let next = 1;
  const assigned = places.explicit.flatMap(({ place, members }) =>
    typeof members === "number"
      ? Array.from({ length: members }, () => ({ name: nameOf(next++), place }))
      : members.map((name) => ({ name, place })),
  );
  return assigned.map((member, index) => ({ ...member, index, of: assigned.length }));
}
