/** Where things stand: dealt out evenly and in order over places, or told place by place. */
import { isMap } from "../paths.ts";
import { type Given, Wrong } from "./given.ts";
import { type Name, name, names, namesBetween } from "./reference.ts";
import { either, list, shortText, shown, type Type } from "./type.ts";

export interface Places {
  /** Each member is in one of each of these. */
  readonly dealt: readonly Name[];
  /** What is in each place: so many, or things with names of their own. */
  readonly told?: readonly { readonly place: Name; readonly members: number | readonly string[] }[];
}

/** `rack`, `[row, feed]`, `{rack-1: 8, rack-2: 6}` or `{a07: [esx01, esx02], a08: esx03..esx09}`. */
export const places: Type<Places> = {
  words:
    "a location: a domain, a list of domains, or the members of each domain, as in {rack-1: 8, rack-2: 6} or {a07: [esx01, esx02], a08: esx03..esx09}",
  schema: { anyOf: [names.schema, { type: "object" }] },
  read: (given) => {
    if (!isMap(given.value)) return { dealt: names.read(given) };
    given.tell(shown(given.value));
    const told = Object.entries(given.value).map(([place, members]) => ({
      place: { name: place, path: [...given.path, place] },
      members: membersOf(members, given),
    }));
    return { dealt: [], told };
  },
};

/** In place of a place: things that have names of their own, and of which it is not known where they are. */
export const NO_PLACE = "none";

/** So many instances are at a place when a history begins. */
export interface Beginning {
  readonly place: Name;
  readonly count: number;
}

const beginnings: Type<readonly Beginning[]> = {
  words: "the initial number of instances per host or domain: {esx01: 2, esx02: 1}",
  schema: { type: "object", additionalProperties: { type: "integer", minimum: 1 } },
  read: (given) => {
    given.tell(shortText(given.value));
    return Object.entries(given.value as object).map(([name, count]) => {
      if (!Number.isInteger(count) || count < 1)
        throw new Wrong(`each count must be a whole number, 1 or more; specify ${beginnings.words}`);
      return { place: { name, path: [...given.path, name] }, count };
    });
  },
};

const limitsAndBeginnings = list(either(name, beginnings, (written) => !isMap(written)));

/** Where instances must be, `room-1`; where they begin, `{esx01: 2, esx02: 1}`; or both in a list. */
export const instancePlaces: Type<{ readonly only: readonly Name[]; readonly begin: readonly Beginning[] }> =
  {
    words: limitsAndBeginnings.words,
    schema: limitsAndBeginnings.schema,
    read: (given) => {
      const all = (limitsAndBeginnings.read(given) ?? []).flat();
      return { only: all.filter((one) => "name" in one), begin: all.filter((one) => "place" in one) };
    },
  };

function membersOf(written: unknown, given: Given): number | string[] {
  if (typeof written === "number" && Number.isInteger(written) && written >= 0) return written;
  const members = Array.isArray(written) ? written : [written];
  if (!members.every((member) => typeof member === "string"))
    throw new Wrong(
      "each domain takes a number of members or their names; specify {rack-1: 8} or {a07: [esx01, esx02]}",
    );
  return members.flatMap((member) => namesBetween(member, given));
}

/** So many `per` place are there, and nowhere else. */
export function checkPer(given: Given): void {
  if (isMap(given.written) && given.written.per !== undefined && given.written.in !== undefined)
    given.report('"per" already determines the location; remove "in"', ["in"], true);
}
