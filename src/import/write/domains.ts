/** The domains that the places of hosts come to: one key for each kind, so that a scenario can speak of all racks. */

import type { RawMap } from "../../scenario/paths.ts";
import { NO_PLACE } from "../../scenario/schema/places.ts";
import { grouped } from "../../text/format/grouped.ts";
import { type Host, LEVELS, type Level, SUPPLIES, type Supply } from "../inventory.ts";
import { amountOf, oneOrAll } from "./lines.ts";
import { byName, inRows, type Names } from "./names.ts";

interface Domain {
  readonly kind: Level | Supply;
  /** As the files call it. */
  readonly called: string;
  readonly within: Domain | undefined;
}

export class Domains {
  readonly #names: Names;
  readonly #levels: readonly Level[];
  /** The places of each host, from the outside in. */
  readonly #places = new Map<Host, Domain[]>();
  readonly #supplies = new Map<Host, Domain[]>();
  readonly #all: Domain[];
  /** Those of which it is right to say that a rack needs one of the nearest. */
  readonly #nearest: readonly Supply[];

  constructor(hosts: readonly Host[], names: Names) {
    this.#names = names;
    this.#levels = levelsOf(hosts);
    const places = new Map<string, Domain>();
    for (const host of hosts) {
      const own: Domain[] = [];
      for (const [i, kind] of this.#levels.entries()) {
        const called = host.place[kind];
        if (called === undefined) continue;
        const key = keyOf(host, this.#levels.slice(0, i + 1));
        const place = places.get(key) ?? { kind, called, within: own.at(-1) };
        places.set(key, place);
        own.push(place);
      }
      this.#places.set(host, own);
    }
    const all = [...places.values(), ...SUPPLIES.flatMap((kind) => this.#addSupplies(hosts, kind))];
    this.#all = [...this.#levels, ...SUPPLIES].flatMap((kind) =>
      byName(
        all.filter((one) => one.kind === kind),
        fullName,
      ),
    );
    // Rack 1 of two rooms is two racks.
    const alike = new Map(grouped(this.#all, ({ kind, called }) => `${kind} ${called.toLowerCase()}`));
    for (const domain of this.#all) {
      const { kind, called, within } = domain;
      const isRepeated = alike.get(`${kind} ${called.toLowerCase()}`)?.length !== 1 && within !== undefined;
      const own = called.length < 3 && !/\d/.test(called) ? `${kind}-${called}` : called;
      names.give(domain, kind, ...(isRepeated ? [`${names.of(within)}-${own}`] : [own, `${kind}-${own}`]));
    }
    this.#nearest = SUPPLIES.filter(
      (kind) => this.has(kind) && hosts.every((host) => this.#hasTheNearest(host, kind)),
    );
  }

  has(kind: Level | Supply): boolean {
    return this.#all.some((one) => one.kind === kind);
  }

  /** The name of the innermost place of a host, or of that of a kind. */
  placeOf(host: Host, kind?: Level): string | undefined {
    const place = this.#places.get(host)?.findLast((one) => kind === undefined || one.kind === kind);
    return place && this.#names.of(place);
  }

  /** What a host needs that its rack does not say. */
  needsOf(host: Host): (string | RawMap)[] {
    return SUPPLIES.filter((kind) => !this.#nearest.includes(kind)).flatMap<string | RawMap>((kind) => {
      const own = byName(
        this.#suppliesOf(host, kind).map((one) => this.#names.of(one)),
        String,
      );
      return own.length > 1 ? amountOf("1", own) : own;
    });
  }

  /** What each rack needs. */
  get rackNeeds(): string[] {
    return this.#nearest.map((kind) => `1 of ${kind}`);
  }

  /** The key `domains` of a scenario. */
  written(): [string, RawMap][] {
    return grouped(this.#all, ({ kind }) => kind).map(([kind, own]) => {
      const told = grouped(own, ({ within }) => within).map(([within, some]) => [
        within === undefined ? NO_PLACE : this.#names.of(within),
        inRows(some.map((one) => this.#names.of(one))),
      ]);
      // A zone stands for a room unless the real ones are known.
      const isName = kind === "zone" && (this.has("room") || this.has("site"));
      return [
        kind,
        {
          in: Object.fromEntries(told),
          needs: kind === "rack" ? oneOrAll(this.rackNeeds) : undefined,
          failures: isName ? "none" : undefined,
        },
      ];
    });
  }

  /** Each is in the smallest place that holds all its hosts. Two sites may both have a feed A. */
  #addSupplies(hosts: readonly Host[], kind: Supply): Domain[] {
    const uses = hosts.flatMap((host) => (host.place[kind] ?? []).map((called) => ({ host, called })));
    return grouped(uses, ({ host, called }) => `${keyOf(host, ["site"])} ${called.toLowerCase()}`).map(
      ([, own]) => {
        const users = [...new Set(own.map(({ host }) => host))];
        const within = this.#aroundRack(users[0]).findLast((place) =>
          users.every((host) => this.#places.get(host)?.includes(place)),
        );
        const supply = { kind, called: own[0].called, within };
        for (const host of users) this.#supplies.set(host, [...(this.#supplies.get(host) ?? []), supply]);
        return supply;
      },
    );
  }

  #aroundRack(host: Host): Domain[] {
    return (this.#places.get(host) ?? []).filter(({ within }) => within?.kind !== "rack");
  }

  #suppliesOf(host: Host, kind: Supply): Domain[] {
    return (this.#supplies.get(host) ?? []).filter((one) => one.kind === kind);
  }

  /** As the language finds them: those in the nearest place that has any, or all. */
  #hasTheNearest(host: Host, kind: Supply): boolean {
    const own = this.#suppliesOf(host, kind);
    if (host.place.rack === undefined) return own.length === 0;
    const all = this.#all.filter((one) => one.kind === kind);
    const isIn = (one: Domain | undefined, place: Domain): boolean =>
      one !== undefined && (one === place || isIn(one.within, place));
    const place = this.#aroundRack(host).findLast((around) => all.some((one) => isIn(one, around)));
    const near = all.filter((one) => place === undefined || isIn(one, place));
    return near.length === own.length && near.every((one) => own.includes(one));
  }
}

function fullName({ called, within }: Domain): string {
  return within === undefined ? called : `${fullName(within)} ${called}`;
}

function keyOf({ place }: Host, levels: readonly Level[]): string {
  return JSON.stringify(levels.map((level) => place[level]?.toLowerCase()));
}

/** Zones hold the largest places that are each in one of them, so that no room or rack is cut in two. One zone for all tells nothing. */
function levelsOf(hosts: readonly Host[]): Level[] {
  if (new Set(hosts.flatMap(({ place }) => place.zone?.toLowerCase() ?? [])).size < 2) return [...LEVELS];
  const isCut = (level: Level, i: number) =>
    grouped(
      hosts.filter(({ place }) => place[level] !== undefined),
      (host) => keyOf(host, LEVELS.slice(0, i + 1)),
    ).some(([, same]) => new Set(same.map((host) => keyOf(host, ["zone"]))).size > 1);
  return (LEVELS as readonly Level[]).toSpliced(LEVELS.findLastIndex(isCut) + 1, 0, "zone");
}
