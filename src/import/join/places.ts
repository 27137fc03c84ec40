/**
 * Assigns each host its location (site, room, rack and so on) from the imported location data, tolerating
 * differences in how host names are spelled.
 */
import { grouped } from "../../text/format/grouped.ts";
import { hostFinder } from "../../text/host-names.ts";
import { addNote, type Inventory, type InventoryHost, LEVELS, type Place, SUPPLIES } from "../inventory.ts";

export function joinPlaces(inventory: Inventory): void {
  if (inventory.places.length === 0) return;
  const hosts = inventory.clusters.flatMap((cluster) => cluster.hosts);
  const named = new Map(grouped(hosts, ({ name }) => name));
  const spellings = hostFinder(named.keys());
  const placeByHost = new Map<InventoryHost, Place>();
  const ambiguous: { name: string }[] = [];
  for (const { host: name, place } of inventory.places) {
    const matches = spellings(name);
    if (matches.length > 1) ambiguous.push({ name });
    else
      for (const host of named.get(matches[0]) ?? [])
        placeByHost.set(host, mergePlaces(placeByHost.get(host) ?? {}, place));
  }
  for (const [host, place] of placeByHost) host.place = mergePlaces(host.place, place);
  for (const level of LEVELS.toReversed()) fillOuterLevels([...placeByHost.keys()], level);
  addNote(
    inventory,
    "check",
    [ambiguous, "name"],
    (names) => `Several hosts match ${names} in the location data. Use fully qualified host names.`,
  );
  const without = hosts.filter((host) => !placeByHost.has(host));
  addNote(
    inventory,
    "check",
    [without, "host"],
    (subject) =>
      `The location data omits ${subject} out of ${hosts.length}. Hosts without a location share no rack or room.`,
  );
}

/**
 * Merges two location records of one host. `later` wins for the site, room, rack and so on, while the
 * switches and power feeds of both are combined.
 */
function mergePlaces(earlier: Place, later: Place): Place {
  const specified = Object.entries(later).filter(([, value]) => value !== undefined);
  const supplies = SUPPLIES.map((kind) => [kind, [...(earlier[kind] ?? []), ...(later[kind] ?? [])]]);
  return { ...earlier, ...Object.fromEntries([...specified, ...supplies]) };
}

/**
 * Copies an enclosing location, such as a room or zone, to all hosts that share a location at `level`, such
 * as a rack, unless those hosts name different ones. Spreadsheets with merged cells give the room for only
 * one host of a rack.
 */
function fillOuterLevels(hosts: readonly InventoryHost[], level: (typeof LEVELS)[number]): void {
  for (const [name, same] of grouped(hosts, ({ place }) => place[level]?.toLowerCase())) {
    if (name === undefined) continue;
    for (const outer of [...LEVELS.slice(0, LEVELS.indexOf(level)), "zone" as const]) {
      const outerNames = same.flatMap(({ place }) => place[outer] ?? []);
      if (new Set(outerNames.map((outerName) => outerName.toLowerCase())).size !== 1) continue;
      for (const host of same) host.place = { ...host.place, [outer]: host.place[outer] ?? outerNames[0] };
    }
  }
}
