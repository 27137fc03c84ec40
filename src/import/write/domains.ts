/**
 * Derives failure domains from the locations of hosts. Each kind of domain becomes one entry of the scenario
 * key `domains`, so that a scenario can refer to all racks at once.
 */

import type { RawMap } from "../../scenario/paths.ts";
import { UNKNOWN_LOCATION } from "../../scenario/schema/places.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import {
  HOST_SUPPLY_KINDS,
  type HostSupplyKind,
  type InventoryHost,
  type LocationLevel,
  NESTED_LOCATION_LEVELS,
} from "../inventory.ts";
import { kOfNText, scalarOrList } from "./lines.ts";
import { type EstateNameAllocator, sortByName, toNameRanges } from "./names.ts";

interface InventoryDomain {
  readonly kind: LocationLevel | HostSupplyKind;
  /** The failure domain's original name in the imported inventory files. */
  readonly called: string;
  readonly within: InventoryDomain | undefined;
}

/**
 * The failure domains of an estate, which are derived from the locations, switches and power feeds of its
 * hosts.
 */
export class EstateDomains {
  readonly #names: EstateNameAllocator;
  readonly #levels: readonly LocationLevel[];
  /** The locations that contain each host, from the outermost to the innermost. */
  readonly #places = new Map<InventoryHost, InventoryDomain[]>();
  readonly #placesByKey = new Map<string, InventoryDomain>();
  readonly #supplies = new Map<InventoryHost, InventoryDomain[]>();
  readonly #all: InventoryDomain[];
  readonly #byName: ReadonlyMap<string, InventoryDomain>;
  /**
   * Contains "switch" if every host is connected to exactly the switches nearest to it, such as those in its
   * own rack. Likewise, contains "feed" for power feeds. The generated scenario then needs only `1 of switch`
   * or `1 of feed` on each rack, instead of a list for each host.
   */
  readonly #nearest: readonly HostSupplyKind[];

  constructor(hosts: readonly InventoryHost[], names: EstateNameAllocator) {
    this.#names = names;
    this.#levels = levelsOf(hosts);
    const places = this.#placesByKey;
    for (const host of hosts) {
      const hostPlaces: InventoryDomain[] = [];
      for (const [i, kind] of this.#levels.entries()) {
        const called = host.place[kind];
        if (called === undefined) continue;
        const key = keyOf(host, this.#levels.slice(0, i + 1));
        const place = places.getOrInsertComputed(key, () => ({ kind, called, within: hostPlaces.at(-1) }));
        hostPlaces.push(place);
      }
      this.#places.set(host, hostPlaces);
    }
    const unsorted = [
      ...places.values(),
      ...HOST_SUPPLY_KINDS.flatMap((kind) => this.#addSupplies(hosts, kind)),
    ];
    this.#all = [...this.#levels, ...HOST_SUPPLY_KINDS].flatMap((kind) =>
      sortByName(
        unsorted.filter((candidate) => candidate.kind === kind),
        fullName,
      ),
    );
    // Racks with the same name in different rooms are different racks, so their names need a prefix.
    const byKindAndName = new Map(
      groupByKey(this.#all, ({ kind, called }) => `${kind} ${called.toLowerCase()}`),
    );
    for (const domain of this.#all) {
      const { kind, called, within } = domain;
      const isRepeated =
        byKindAndName.get(`${kind} ${called.toLowerCase()}`)?.length !== 1 && within !== undefined;
      const baseName = called.length < 3 && !/\d/.test(called) ? `${kind}-${called}` : called;
      names.assign(
        domain,
        kind,
        ...(isRepeated ? [`${names.of(within)}-${baseName}`] : [baseName, `${kind}-${baseName}`]),
      );
    }
    this.#byName = new Map(this.#all.map((domain) => [names.of(domain), domain]));
    this.#nearest = HOST_SUPPLY_KINDS.filter(
      (kind) => this.has(kind) && hosts.every((host) => this.#usesNearestSupplies(host, kind)),
    );
  }

  has(kind: LocationLevel | HostSupplyKind): boolean {
    return this.#all.some((candidate) => candidate.kind === kind);
  }

  /**
   * Returns the name of the innermost location of `host` or, if `kind` is given, of its location of that
   * kind.
   */
  placeOf(host: InventoryHost, kind?: LocationLevel): string | undefined {
    const place = this.#places
      .get(host)
      ?.findLast((candidate) => kind === undefined || candidate.kind === kind);
    return place && this.#names.of(place);
  }

  /** Lists each domain with its name in the estate and in the exports, and the hosts inside it. */
  listed(): { name: string; called: string; kind: string; hosts: InventoryHost[] }[] {
    return this.#all.map((domain) => ({
      name: this.#names.of(domain),
      called: domain.called,
      kind: domain.kind,
      hosts: [...this.#places].flatMap(([host, places]) => (places.includes(domain) ? host : [])),
    }));
  }

  /**
   * Returns the name of the innermost location that contains both `machine` and a host of the estate. If
   * `level` is given, only locations of that kind count. `machine` need not be a host of the estate.
   */
  placeAround(machine: InventoryHost, level?: LocationLevel): string | undefined {
    const place = this.#levels
      .map(
        (kind, i) =>
          (level ?? kind) === kind &&
          machine.place[kind] &&
          this.#placesByKey.get(keyOf(machine, this.#levels.slice(0, i + 1))),
      )
      .findLast(Boolean);
    return place ? this.#names.of(place) : undefined;
  }

  /** Returns the name of a location, followed by the names of the locations around it. */
  chainOf(name: string): string[] {
    const within = this.#byName.get(name)?.within;
    return within === undefined ? [name] : [name, ...this.chainOf(this.#names.of(within))];
  }

  /**
   * Returns the switches and power feeds that `host` depends on, as entries of the scenario key `needs`.
   * Those that the host inherits from its rack are omitted.
   */
  needsOf(host: InventoryHost): (string | RawMap)[] {
    return HOST_SUPPLY_KINDS.filter((kind) => !this.#nearest.includes(kind)).flatMap<string | RawMap>(
      (kind) => {
        const supplyNames = sortByName(
          this.#suppliesOf(host, kind).map((supply) => this.#names.of(supply)),
          String,
        );
        return supplyNames.length > 1 ? kOfNText("1", supplyNames) : supplyNames;
      },
    );
  }

  /** The dependencies of every rack, such as `1 of switch`, as entries of the scenario key `needs`. */
  get rackNeeds(): string[] {
    return this.#nearest.map((kind) => `1 of ${kind}`);
  }

  /** Returns the entries of the scenario key `domains`. */
  written(): [string, RawMap][] {
    return groupByKey(this.#all, ({ kind }) => kind).map(([kind, ofKind]) => {
      const namesByParent = groupByKey(ofKind, ({ within }) => within).map(([within, siblings]) => [
        within === undefined ? UNKNOWN_LOCATION : this.#names.of(within),
        toNameRanges(siblings.map((domain) => this.#names.of(domain))),
      ]);
      // By default, an availability zone has the failures of a server room. If the inventory has real rooms
      // or sites, the zone is only a label and never fails.
      const isLabelOnly = kind === "zone" && (this.has("room") || this.has("site"));
      return [
        kind,
        {
          in: Object.fromEntries(namesByParent),
          needs: kind === "rack" ? scalarOrList(this.rackNeeds) : undefined,
          failures: isLabelOnly ? "none" : undefined,
        },
      ];
    });
  }

  /**
   * Creates the failure domains for the switches or the power feeds, each in the smallest location that
   * contains all the hosts connected to it. Names are scoped to a site, because two sites can both have a
   * feed A.
   */
  #addSupplies(hosts: readonly InventoryHost[], kind: HostSupplyKind): InventoryDomain[] {
    const uses = hosts.flatMap((host) => (host.place[kind] ?? []).map((called) => ({ host, called })));
    return groupByKey(uses, ({ host, called }) => `${keyOf(host, ["site"])} ${called.toLowerCase()}`).map(
      ([, supplyUses]) => {
        const users = [...new Set(supplyUses.map(({ host }) => host))];
        const within = this.#aroundRack(users[0]).findLast((place) =>
          users.every((host) => this.#places.get(host)?.includes(place)),
        );
        const supply = { kind, called: supplyUses[0].called, within };
        for (const host of users) this.#supplies.set(host, [...(this.#supplies.get(host) ?? []), supply]);
        return supply;
      },
    );
  }

  #aroundRack(host: InventoryHost): InventoryDomain[] {
    return (this.#places.get(host) ?? []).filter(({ within }) => within?.kind !== "rack");
  }

  #suppliesOf(host: InventoryHost, kind: HostSupplyKind): InventoryDomain[] {
    return (this.#supplies.get(host) ?? []).filter((candidate) => candidate.kind === kind);
  }

  /**
   * Returns true if `1 of switch` or `1 of feed` in a scenario would select exactly the switches or power
   * feeds that `host` is connected to. That notation selects those in the nearest enclosing location that has
   * any. If no enclosing location has any, it selects all of them.
   */
  #usesNearestSupplies(host: InventoryHost, kind: HostSupplyKind): boolean {
    const connected = this.#suppliesOf(host, kind);
    if (host.place.rack === undefined) return connected.length === 0;
    const supplies = this.#all.filter((candidate) => candidate.kind === kind);
    const isIn = (domain: InventoryDomain | undefined, place: InventoryDomain): boolean =>
      domain !== undefined && (domain === place || isIn(domain.within, place));
    const place = this.#aroundRack(host).findLast((around) =>
      supplies.some((candidate) => isIn(candidate, around)),
    );
    const near = supplies.filter((candidate) => place === undefined || isIn(candidate, place));
    return near.length === connected.length && near.every((candidate) => connected.includes(candidate));
  }
}

function fullName({ called, within }: InventoryDomain): string {
  return within === undefined ? called : `${fullName(within)} ${called}`;
}

function keyOf({ place }: InventoryHost, levels: readonly LocationLevel[]): string {
  return JSON.stringify(levels.map((level) => place[level]?.toLowerCase()));
}

/**
 * Returns the kinds of location (site, room, rack and so on) from the outermost to the innermost. "zone"
 * comes right after the innermost kind that spans several zones, or first if none does. For example, if a
 * room spans two zones but no smaller location does, "zone" follows "room". It is omitted if there are fewer
 * than two zones.
 */
function levelsOf(hosts: readonly InventoryHost[]): LocationLevel[] {
  if (new Set(hosts.flatMap(({ place }) => place.zone?.toLowerCase() ?? [])).size < 2)
    return [...NESTED_LOCATION_LEVELS];
  const isCut = (level: LocationLevel, i: number) =>
    groupByKey(
      hosts.filter(({ place }) => place[level] !== undefined),
      (host) => keyOf(host, NESTED_LOCATION_LEVELS.slice(0, i + 1)),
    ).some(([, same]) => new Set(same.map((host) => keyOf(host, ["zone"]))).size > 1);
  return (NESTED_LOCATION_LEVELS as readonly LocationLevel[]).toSpliced(
    NESTED_LOCATION_LEVELS.findLastIndex(isCut) + 1,
    0,
    "zone",
  );
}
