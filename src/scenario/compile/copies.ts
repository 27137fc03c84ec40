/** Finds the location of each copy that `per` makes, and what is nearest to it. */

import { entryIn } from "../../kernel/entry-in.ts";
import type { Domain } from "../../model/domains.ts";
import type { Host } from "../../model/hosts.ts";
import type { Instance, InstanceGroup } from "../../model/instances.ts";
import type { ComponentRef } from "../../model/services.ts";
import { COPIES_MAX, copyName, entryOfCopy } from "../copy-names.ts";
import type { KeyPath } from "../paths.ts";
import type { NameAtPath } from "../schema/reference.ts";
import type { Scenario } from "../schema/scenario.ts";
import { locationsOf } from "./domains/domain-graph.ts";
import { expandedServiceNames } from "./groups.ts";
import { ModelTooLargeError } from "./limits.ts";

/** One of the things that the scenario entry `key` creates. `place` is its location, if it is a copy. */
export interface Copy {
  readonly name: string;
  readonly key: string;
  readonly place?: number;
}

/** The parts of `Compilation` that locate the copies. They are documented on that class. */
interface Site {
  readonly scenario: Scenario;
  readonly domains: readonly Domain[];
  readonly hosts: readonly Host[];
  readonly groups: readonly InstanceGroup[];
  readonly instances: readonly Instance[];
  readonly domainsWithin: object | undefined;
  readonly names: {
    within<T>(place: undefined, task: () => T): T;
    indicesOf(name: string, kinds: readonly "domain"[]): readonly number[];
    find(
      name: NameAtPath,
      kinds: readonly "domain"[],
      kindsText: string,
      lookup: { suits(found: Matched): boolean },
    ): Matched | undefined;
  };
  report(path: KeyPath, message: string): void;
}

interface Matched {
  readonly indices: readonly number[];
}

/** Use this only after the domains have been declared. */
export class Copies {
  readonly #site: Site;
  readonly #clusterNames: readonly string[];
  readonly #enclosing = new Map<string, ReadonlySet<number>>();
  #services: readonly Copy[] | undefined;
  #teams: readonly Copy[] | undefined;

  constructor(site: Site) {
    this.#site = site;
    this.#clusterNames = Object.keys(site.scenario.clusters);
  }

  /** The services that the scenario declares, in the order of their indexes. */
  get services(): readonly Copy[] {
    const { scenario } = this.#site;
    this.#services ??= Object.entries(scenario.services ?? {}).flatMap(([key, { per, count = 1 }]) => {
      const places = per === undefined ? [] : this.#placesOf(per);
      return expandedServiceNames(scenario, key).map((name, i) => ({
        name,
        key,
        place: places.at(Math.floor(i / count)),
      }));
    });
    return this.#services;
  }

  /** The teams, in the order of their indexes. */
  get teams(): readonly Copy[] {
    const { people = {} } = this.#site.scenario;
    this.#teams ??= Object.entries(people).flatMap(([key, { per }]) => this.of(key, per));
    return this.#teams;
  }

  /** Returns one copy of the entry `key` for each location that `per` names, or else the entry itself. */
  of(key: string, per: NameAtPath | undefined): Copy[] {
    const places = per === undefined ? [] : this.#placesOf(per);
    if (places.length === 0) return [{ name: key, key }];
    return places.map((place, i) => ({ name: copyName(key, i), key, place }));
  }

  /** Returns the entry of the file from which `cluster` was copied, if it is a copy. */
  entryOfCluster(cluster: string): string | undefined {
    const { clusters } = this.#site.scenario;
    return Object.hasOwn(clusters, cluster) && clusters[cluster].per ? entryOfCopy(cluster) : undefined;
  }

  /** Returns the location of the copy of a cluster that contains the scenario key at `path`, if one does. */
  placeAt([section, cluster]: KeyPath): number | undefined {
    const { scenario, names } = this.#site;
    const per = section === "clusters" ? scenario.clusters[cluster]?.per : undefined;
    return per && names.within(undefined, () => names.indicesOf(per.name, ["domain"]).at(0));
  }

  /** Returns the domains that contain a component or its copy, nearest first. A domain contains itself. */
  enclosing(part: ComponentRef): ReadonlySet<number> {
    const isFinal = this.#site.domainsWithin !== undefined;
    const find = (): ReadonlySet<number> => new Set(this.#domainsAround(part));
    return isFinal ? entryIn(this.#enclosing, `${part.kind} ${part.index}`, find) : find();
  }

  /** Returns the domains that contain `place`, nearest first, beginning with itself. */
  around(place: number | undefined): ReadonlySet<number> {
    return place === undefined ? new Set() : this.enclosing({ kind: "domain", index: place });
  }

  /**
   * Returns the index among `all` of what `name` means inside the domains `around`: the one with that name,
   * or else the nearest copy of that entry. Reports an error if several are equally near.
   */
  resolve(all: readonly Copy[], { name, path }: NameAtPath, around: ReadonlySet<number>): number | undefined {
    const exact = all.findIndex((each) => each.name === name);
    if (exact >= 0) return exact;
    const copies = [...all.keys()].filter((i) => all[i].key === name && all[i].place !== undefined);
    const near = nearestOf(copies, around, (i) => this.around(all[i].place));
    if (near.length > 1)
      this.#site.report(
        path,
        `${JSON.stringify(name)} has several copies that are equally near; name one, such as ${all[copies[0]].name}`,
      );
    return near.at(0);
  }

  #domainsAround({ kind, index }: ComponentRef): Iterable<number> {
    const { domains, hosts, instances, groups } = this.#site;
    if (kind === "quorum") return [];
    if (kind === "service") return this.around(this.services[index]?.place);
    if (kind === "domain") {
      const { requirements, between = [] } = domains[index];
      return [
        index,
        ...locationsOf(domains, requirements),
        ...between.flatMap((end) => [...this.around(end)]),
      ];
    }
    const { cluster } = kind === "host" ? hosts[index] : groups[instances[index].group];
    const place = this.placeAt(["clusters", this.#clusterNames[cluster]]);
    return place === undefined && kind === "host"
      ? locationsOf(domains, hosts[index].requirements)
      : this.around(place);
  }

  #placesOf(per: NameAtPath): readonly number[] {
    const { names, domains } = this.#site;
    const arePlaces = (indices: readonly number[]): boolean =>
      indices.every((domain) => domains[domain].isPlace);
    const found = names.within(undefined, () =>
      names.find(per, ["domain"], "location", { suits: ({ indices }) => arePlaces(indices) }),
    );
    if (found === undefined) return [];
    if (found.indices.length > COPIES_MAX) throw tooManyCopies(per.path, found.indices.length);
    if (arePlaces(found.indices)) return found.indices;
    this.#site.report(
      per.path,
      `${JSON.stringify(per.name)} is not a location; name sites, zones, rooms or racks`,
    );
    return [];
  }
}

export function tooManyCopies(path: KeyPath, count: number): ModelTooLargeError {
  const [asked, most] = [count, COPIES_MAX].map((each) => each.toLocaleString("en-US"));
  return new ModelTooLargeError(
    path,
    `this makes ${asked} copies, but the limit is ${most}; simulate a part of the fleet`,
  );
}

/** Returns the `candidates` in the first of the domains `around` that contains any, or else all of them. */
export function nearestOf<T>(
  candidates: readonly T[],
  around: Iterable<number>,
  enclosingOf: (candidate: T) => ReadonlySet<number>,
): readonly T[] {
  if (candidates.length < 2) return candidates;
  const enclosing = candidates.map(enclosingOf);
  for (const place of around) {
    const near = candidates.filter((_, i) => enclosing[i].has(place));
    if (near.length > 0) return near;
  }
  return candidates;
}
