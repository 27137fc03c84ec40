/**
 * Assigns each host its location (site, room, rack and so on) from the imported location data, tolerating
 * differences in how host names are spelled.
 */

import { groupByKey } from "../../text/format/grouped.ts";
import { joined } from "../../text/format/joined.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import {
  HOST_SUPPLY_KINDS,
  type HostLocationAndSupplies,
  type Inventory,
  type InventoryHost,
  type LocationLevel,
  NESTED_LOCATION_LEVELS,
} from "../inventory.ts";
import { addNote } from "../notes/add.ts";

/** Gives the hosts their locations. Returns the hosts that the location data omits, if there is such data. */
export function assignHostLocations(inventory: Inventory): InventoryHost[] {
  if (inventory.places.length === 0) return [];
  const { clusters } = inventory;
  const hosts = clusters.flatMap((cluster) => cluster.hosts);
  const witnessHosts = clusters.flatMap(({ witness }) => witness?.hosts ?? []);
  const named = new Map(groupByKey([...new Set([...hosts, ...witnessHosts])], ({ name }) => name));
  const spellings = hostNameMatcher(named.keys());
  const scopeOf = new Map(
    clusters.flatMap(({ hosts, scope }) => hosts.map((host) => [host, scope] as const)),
  );
  const placeByHost = new Map<InventoryHost, HostLocationAndSupplies>();
  const ambiguous: { name: string }[] = [];
  for (const { host: name, place } of inventory.places) {
    const names = spellings(name);
    let matches = names.flatMap((spelling) => named.get(spelling) ?? []);
    // vSphere hosts that share a name are different machines. This entry of `inventory.places` applies to the
    // host whose datacenter has the same name as the entry's site.
    if (names.length > 1 || matches.filter((host) => scopeOf.get(host)).length > 1) {
      const site = place.site?.toLowerCase();
      matches = matches.filter((host) => site && scopeOf.get(host)?.datacenter?.toLowerCase() === site);
      if (matches.length !== 1) {
        ambiguous.push({ name });
        continue;
      }
    }
    for (const host of matches) placeByHost.set(host, mergePlaces(placeByHost.get(host) ?? {}, place));
  }
  for (const [host, place] of placeByHost) host.place = mergePlaces(host.place, place);
  for (const level of NESTED_LOCATION_LEVELS.toReversed())
    for (const [name, same] of groupByKey([...placeByHost.keys()], ({ place }) =>
      place[level]?.toLowerCase(),
    ))
      if (name !== undefined)
        fillSharedLocations(same, [
          ...NESTED_LOCATION_LEVELS.slice(0, NESTED_LOCATION_LEVELS.indexOf(level)),
          "zone",
        ]);
  addNote(inventory, "ambiguous-location-hosts", ambiguous);
  const omitted = hosts.filter((host) => !placeByHost.has(host));
  addNote(inventory, "hosts-without-locations", omitted, {
    details: { total: hosts.length },
    machines: omitted,
  });
  return omitted;
}

/**
 * Adds notes about the hosts that lack a rack, room, switch or similar entry although other hosts have one.
 * It skips the `omitted` hosts, which another note lists, and the `inferred` levels, which no export was
 * expected to provide.
 */
export function noteIncompleteHostLocations(
  inventory: Inventory,
  omitted: readonly InventoryHost[],
  inferred: ReadonlySet<LocationLevel>,
): void {
  const hosts = inventory.clusters.flatMap((cluster) => cluster.hosts);
  const skipped = new Set(omitted);
  // Report hosts without a zone only if the other hosts span several zones, because a single zone is not
  // modeled.
  const hasZones = new Set(hosts.flatMap(({ place }) => place.zone?.toLowerCase() ?? [])).size > 1;
  const levels = [...(hasZones ? ["zone" as const] : []), ...NESTED_LOCATION_LEVELS].filter(
    (level) => !inferred.has(level),
  );
  const gaps = [...levels, ...HOST_SUPPLY_KINDS].flatMap((kind) => {
    if (!hosts.some(({ place }) => place[kind]?.length)) return [];
    const lacking = hosts.flatMap((host, i) => (host.place[kind]?.length || skipped.has(host) ? [] : [i]));
    return [{ noun: kind === "feed" ? "power feed" : kind, lacking }];
  });
  for (const [, same] of groupByKey(gaps, ({ lacking }) => String(lacking))) {
    const nouns = joined(same.map(({ noun }) => noun)).replace(" and ", " or ");
    addNote(
      inventory,
      "partial-locations",
      same[0].lacking.map((i) => hosts[i]),
      { details: { nouns, total: hosts.length }, machines: same[0].lacking.map((i) => hosts[i]) },
    );
  }
}

/**
 * Merges two location records of one host. `later` wins for the site, room, rack and so on, while the
 * switches and power feeds of both are combined.
 */
function mergePlaces(
  earlier: HostLocationAndSupplies,
  later: HostLocationAndSupplies,
): HostLocationAndSupplies {
  const specified = Object.entries(later).filter(([, value]) => value !== undefined);
  const supplies = HOST_SUPPLY_KINDS.map((kind) => [
    kind,
    [...(earlier[kind] ?? []), ...(later[kind] ?? [])],
  ]);
  return { ...earlier, ...Object.fromEntries([...specified, ...supplies]) };
}

/**
 * Fills in the locations that some of `hosts` lack at each of `levels`, if the other hosts agree on one
 * value. The caller must know that the hosts are together, as in one rack. For example, a spreadsheet with
 * merged cells gives the room for only one host.
 */
export function fillSharedLocations(hosts: readonly InventoryHost[], levels: readonly LocationLevel[]): void {
  for (const level of levels) {
    const names = hosts.flatMap(({ place }) => place[level] ?? []);
    if (new Set(names.map((name) => name.toLowerCase())).size !== 1) continue;
    for (const host of hosts) host.place = { ...host.place, [level]: host.place[level] ?? names[0] };
  }
}
