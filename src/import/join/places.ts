/** Hosts get the places that a list has for their names, however these are spelled. */
import { grouped } from "../../text/format/grouped.ts";
import { hostFinder } from "../../text/host-names.ts";
import { type Host, type Inventory, LEVELS, noteOn, type Place, SUPPLIES } from "../inventory.ts";

export function joinPlaces(inventory: Inventory): void {
  if (inventory.places.length === 0) return;
  const hosts = inventory.clusters.flatMap((cluster) => cluster.hosts);
  const named = new Map(grouped(hosts, ({ name }) => name));
  const spellings = hostFinder(named.keys());
  const told = new Map<Host, Place>();
  const unclear: { name: string }[] = [];
  for (const { host: name, place } of inventory.places) {
    const meant = spellings(name);
    if (meant.length > 1) unclear.push({ name });
    else for (const host of named.get(meant[0]) ?? []) told.set(host, together(told.get(host) ?? {}, place));
  }
  for (const [host, place] of told) host.place = together(host.place, place);
  for (const level of LEVELS.toReversed()) fillIn([...told.keys()], level);
  noteOn(
    inventory,
    "check",
    [unclear, "name"],
    (names) => `Several hosts match ${names} in the location data. Use fully qualified host names.`,
  );
  const without = hosts.filter((host) => !told.has(host));
  noteOn(
    inventory,
    "check",
    [without, "host"],
    (some) =>
      `The location data omits ${some} out of ${hosts.length}. Hosts without a location share no rack or room.`,
  );
}

/** The later has the last word on places; switches and feeds add up. */
function together(earlier: Place, later: Place): Place {
  const said = Object.entries(later).filter(([, value]) => value !== undefined);
  const supplies = SUPPLIES.map((kind) => [kind, [...(earlier[kind] ?? []), ...(later[kind] ?? [])]]);
  return { ...earlier, ...Object.fromEntries([...said, ...supplies]) };
}

/** A room or zone that is told for one host of a rack, as under cells that are merged, is that of the others. */
function fillIn(hosts: readonly Host[], level: (typeof LEVELS)[number]): void {
  for (const [name, same] of grouped(hosts, ({ place }) => place[level]?.toLowerCase())) {
    if (name === undefined) continue;
    for (const outer of [...LEVELS.slice(0, LEVELS.indexOf(level)), "zone" as const]) {
      const told = same.flatMap(({ place }) => place[outer] ?? []);
      if (new Set(told.map((one) => one.toLowerCase())).size !== 1) continue;
      for (const host of same) host.place = { ...host.place, [outer]: host.place[outer] ?? told[0] };
    }
  }
}
