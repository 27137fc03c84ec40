/** Arranges the hosts and equipment of a model in a tree of locations, and folds equal siblings. */
import { COMPOSITE_DOMAIN_KIND, type Domain, type DomainRequirement } from "../../../model/domains.ts";
import type { Model } from "../../../model/model.ts";
import { SITE_LINK_DOMAIN_KIND } from "../../../model/sites.ts";
import { locationsOf } from "../../../scenario/compile/domains/domain-graph.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";

export interface TreeEntry {
  /** The locations, hosts or equipment for which the entry stands. */
  readonly names: readonly string[];
  readonly text: string;
  readonly children: readonly TreeEntry[];
}

/** A physical host or a domain. `path` lists the locations around it, the outermost first. */
interface Item {
  /** The name, which is empty for the item that stands for a location inside itself. */
  readonly name: string;
  readonly family: string;
  readonly isHost: boolean;
  readonly path: readonly number[];
  readonly needs: readonly DomainRequirement[];
}

/** Returns the locations around a component, the outermost first. Of several chains, the longest counts. */
export function locationPath(
  domains: readonly Domain[],
  requirements: readonly DomainRequirement[],
): number[] {
  const depthOf = (place: number): number => locationsOf(domains, domains[place].requirements).length;
  const [inner] = locationsOf(domains, requirements)
    .filter((domain) => domains[domain].isPlace)
    .sort((a, b) => depthOf(b) - depthOf(a));
  return inner === undefined ? [] : [...locationPath(domains, domains[inner].requirements), inner];
}

export class LocationTree {
  readonly #domains: readonly Domain[];
  readonly #ofDomains: readonly Item[];
  readonly #items: readonly Item[];
  /** The equipment without a location that only one host needs, such as its power supplies. */
  readonly #private: ReadonlySet<number>;

  constructor({ domains, hosts, clusters }: Model) {
    const itemOf = (
      name: string,
      family: string,
      all: readonly DomainRequirement[],
      isHost: boolean,
    ): Item => {
      const path = locationPath(domains, all);
      const needs = all.filter((need) => !need.isIn || !path.includes(need.domains[0]));
      return { name, family, isHost, path, needs: groupByKey(needs, keyOf).map(([, [first]]) => first) };
    };
    const ofHosts = hosts
      .filter(({ nestedIn }) => nestedIn === undefined)
      .map(({ name, cluster, requirements }) => itemOf(name, clusters[cluster].name, requirements, true));
    this.#domains = domains;
    this.#ofDomains = domains.map(({ name, level, requirements, isPlace }, index) => {
      const item = itemOf(name, level, requirements, false);
      return isPlace ? { ...item, name: "", path: [...item.path, index] } : item;
    });
    const arraysFirst = this.#ofDomains
      .filter(({ family }) => family !== COMPOSITE_DOMAIN_KIND && family !== SITE_LINK_DOMAIN_KIND)
      .sort((a, b) => Number(b.family === "array") - Number(a.family === "array"));
    this.#items = [...ofHosts, ...arraysFirst];
    const uses = groupByKey(
      ofHosts.flatMap(({ needs }) => needs.flatMap((need) => need.domains)),
      (domain) => domain,
    );
    this.#private = new Set(
      uses.flatMap(([domain, { length }]) =>
        length === 1 && this.#ofDomains[domain].path.length === 0 ? domain : [],
      ),
    );
  }

  entries(): TreeEntry[] {
    const { contents, hostNeeds, children } = this.#describe(this.#items, 0, new Set());
    const links = groupByKey(
      this.#domains.filter(({ between }) => between !== undefined),
      ({ between = [] }) => between.map((end) => this.#domains[end].name).join(" to "),
    ).map(([ends, { length }]) => `${length} from ${ends}`);
    const lines = [
      links.length > 0 ? `Links: ${links.join(", ")}` : "",
      contents && `Without a location: ${contents}`,
      hostNeeds && `All hosts need ${hostNeeds}`,
    ];
    return [...lines.filter(Boolean).map((text) => ({ names: [], text, children: [] })), ...children];
  }

  /** Describes a location at `depth` that holds `items`. Outer locations have already `stated` some needs. */
  #describe(
    items: readonly Item[],
    depth: number,
    stated: ReadonlySet<string>,
  ): { contents: string; needs: string; hostNeeds: string; children: TreeEntry[] } {
    const own = items
      .filter(({ path, name }) => path.length === depth && name === "")
      .flatMap(({ needs }) => needs);
    const common = this.#commonNeeds(items, depth).filter((need) => !stated.has(keyOf(need)));
    const known = new Set([...stated, ...common.map(keyOf)]);
    const direct = items.filter(({ path, name }) => path.length === depth && name !== "");
    const rest = (item: Item): DomainRequirement[] =>
      item.needs.filter((need) => !item.isHost || !known.has(keyOf(need)));
    const dependents = groupByKey(
      direct.filter((item) => rest(item).length > 0),
      (item) => String(rest(item).map((need) => this.#shapeOfNeed(need))),
    ).map(([, alike]): TreeEntry => {
      const names = alike.map(({ name }) => name);
      return { names, text: `${foldedNames(names)} needs ${this.#needsText(rest(alike[0]))}`, children: [] };
    });
    const independent = direct.filter((item) => rest(item).length === 0).map(({ name }) => name);
    return {
      contents: formatAbridgedNameList(independent, 6),
      needs: this.#needsText(own),
      hostNeeds: this.#needsText(common),
      children: [...this.#innerLocations(items, depth, known), ...dependents],
    };
  }

  #innerLocations(items: readonly Item[], depth: number, stated: ReadonlySet<string>): TreeEntry[] {
    const inner = groupByKey(
      items.filter(({ path }) => path.length > depth),
      ({ path }) => path[depth],
    );
    return groupByKey(inner, ([place, inside]) => this.#shapeOf(place, inside)).map(([, alike]) => {
      const names = alike.map(([place]) => this.#domains[place].name);
      const { contents, needs, hostNeeds, children } = this.#describe(alike[0][1], depth + 1, stated);
      const details = [contents, needs && `needs ${needs}`, hostNeeds && `its hosts need ${hostNeeds}`]
        .filter(Boolean)
        .join("; ");
      return { names, text: `${foldedNames(names)}${details && `: ${details}`}`, children };
    });
  }

  /**
   * Returns what all hosts among `items` need, unless an inner location holds them all and can state it.
   */
  #commonNeeds(items: readonly Item[], depth: number): DomainRequirement[] {
    const hosts = items.filter(({ isHost }) => isHost);
    const isInOnePlace = hosts.every(
      ({ path }) => path.length > depth && path[depth] === hosts[0].path[depth],
    );
    const isInner = (domain: number): boolean => isInOnePlace && this.#ofDomains[domain].path.length > depth;
    return groupByKey(
      hosts.flatMap(({ needs }) => needs),
      keyOf,
    )
      .filter(([, same]) => same.length === hosts.length && !same[0].domains.some(isInner))
      .map(([, [need]]) => need);
  }

  /** Returns a key that is equal for locations that differ only in the names of what they hold. */
  #shapeOf(place: number, items: readonly Item[]): string {
    const numbers = new Map<number, number>();
    const localNumber = (domain: number): number | undefined => {
      if (!this.#ofDomains[domain].path.includes(place)) return undefined;
      return numbers.getOrInsertComputed(domain, () => numbers.size);
    };
    return JSON.stringify(
      items.map(({ family, path, needs }) => [
        family,
        path.map(localNumber),
        needs.map((need) => this.#shapeOfNeed(need, localNumber)),
      ]),
    );
  }

  #shapeOfNeed(
    { need, domains, batteries = [] }: DomainRequirement,
    localNumber?: (domain: number) => number | undefined,
  ): string {
    const members = [...domains, ...batteries].map((domain) => {
      const { level, name } = this.#domains[domain];
      const local = this.#private.has(domain) ? "own" : localNumber?.(domain);
      return local === undefined ? name : `${level} ${local}`;
    });
    return `${need} of ${members}`;
  }

  #needsText(needs: readonly DomainRequirement[]): string {
    const namesOf = ({ domains, batteries = [] }: DomainRequirement): string[] =>
      [...domains, ...batteries].map((domain) => this.#domains[domain].name);
    const single = needs.map(namesOf).filter(({ length }) => length === 1);
    const redundant = needs
      .filter((need) => namesOf(need).length > 1)
      .map((need) => `${need.need} of (${formatAbridgedNameList(namesOf(need), 4)})`);
    return [formatAbridgedNameList(single.flat(), 4), ...redundant].filter(Boolean).join(", ");
  }
}

function keyOf({ need, domains, batteries }: DomainRequirement): string {
  return `${need} of ${domains} ${batteries}`;
}

/** Returns the first of `names`, which the entry describes, followed by those that equal it. */
export function foldedNames([first, ...others]: readonly string[]): string {
  return others.length === 0 ? first : `${first} (likewise ${formatAbridgedNameList(others, 2)})`;
}
