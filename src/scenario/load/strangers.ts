/**
 * Names that nothing in a scenario has. They show when it is put together, which other mistakes prevent: then what is certain
 * is told here, with them.
 */
import { nearest } from "../../text/nearest.ts";
import { isMap, type RawMap } from "../paths.ts";
import { type Finding, REMEDIES_MAX, type Reading } from "../schema/given.ts";
import { kindOfName } from "../schema/kinds.ts";

/** `written` may hold things at a wrong place: whoever means one of those is right, or will be. */
export function strangersIn({ names, raw }: Reading, written: RawMap): Finding[] {
  const things = thingsIn(raw);
  const anywhere = keysIn(written);
  const known = new Set([...things, ...anywhere]);
  const ownOf = (name: string) => stem(name.slice(name.lastIndexOf("/") + 1));
  const strangers = names.filter(({ name }) => !known.has(ownOf(name))).slice(0, REMEDIES_MAX);
  return strangers.flatMap(({ name, path }): Finding[] => {
    const own = ownOf(name);
    if (nearest(own, things) === undefined && nearest(own, anywhere) !== undefined) return [];
    // Which names are valid at this key is known only once the scenario compiles, so none is suggested here.
    return [{ path, message: `the name ${JSON.stringify(name)} is not defined` }];
  });
}

/** Names of what was read, also of what a platform brings, and the kinds of domains. */
function thingsIn({ people, domains, clusters, changes, services }: RawMap): string[] {
  const below = (things: unknown, key: string) =>
    Object.values(things ?? {}).map((thing) => (thing as RawMap)[key]);
  const groups = [below(clusters, "hosts"), below(clusters, "instances"), below(services, "quorum")].flat();
  const names = [people, domains, clusters, changes, services, ...groups].flatMap((things) =>
    Object.keys(things ?? {}),
  );
  const kinds = Object.keys(domains ?? {}).flatMap((name) => kindOfName(name) ?? []);
  return [...names, ...kinds, "nobody", "controllers"].map(stem);
}

/** All keys at any depth, and members that are told by their names. */
function keysIn(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(keysIn);
  if (!isMap(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const members = key === "in" && isMap(inner) ? Object.values(inner).flat() : [];
    return [key, ...members.flatMap((one) => String(one).split("..")), ...keysIn(inner)].map(stem);
  });
}

/** `rack-2` is one of `rack`, esx05 one of esx03..esx09. */
function stem(name: string): string {
  return name.trim().replace(/(?<![\s-])[\s-]*(?<!\d)\d+$/, "");
}
