/** Members of what is counted, with their names and where each of them is. */
import type { Places } from "../schema/places.ts";
import type { Name } from "../schema/reference.ts";

export interface Member {
  readonly name: string;
  /** It is number `index` of `of` that are dealt out over places. */
  readonly index: number;
  readonly of: number;
  /** The place it was told to be in. */
  readonly place?: Name;
}

/** `called` names the one with this number, from 1. Things that are told place by place may have names of their own. */
export function membersOf(
  count: number,
  places: Places | undefined,
  called: (number: number) => string,
): Member[] {
  if (places?.told === undefined) {
    return Array.from({ length: count }, (_, index) => ({ name: called(index + 1), index, of: count }));
  }
  let next = 1;
  const told = places.told.flatMap(({ place, members }) =>
    typeof members === "number"
      ? Array.from({ length: members }, () => ({ name: called(next++), place }))
      : members.map((name) => ({ name, place })),
  );
  return told.map((member, index) => ({ ...member, index, of: told.length }));
}
