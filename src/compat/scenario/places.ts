/**
 * Translates locations and dependencies from the 0.1.0 scenario format, in which a host lists every failure
 * domain that it depends on. In the current format, a host names its location, a location lists what its
 * hosts need, and a cluster names its storage array.
 */
import { DOMAIN_KINDS as CURRENT } from "../../scenario/schema/kinds.ts";
import { domainsOfLevel, effectOfDomainLossOnHosts } from "./defaults.ts";
import {
  type FailureOwner,
  hasAgeDependentFailures,
  translateFailureEffect,
  translateFailures,
  translateTimeDistribution,
} from "./failures.ts";
import {
  asMapOrEmpty,
  entriesOfNestedMaps,
  type OldYamlMap,
  unwrapSingleElement,
  withoutUndefinedValues,
} from "./old.ts";

/**
 * Maps the kinds of failure domain that were renamed after release 0.1.0 to their current names, such as
 * `hall` to `room`. For an unknown kind, `OTHERWISE` chooses the current kind by the effect of losing the
 * domain.
 */
const KINDS: OldYamlMap = {
  region: "site",
  hall: "room",
  "power-feed": "feed",
  "hardware-batch": "batch",
  "storage-backend": "array",
};
const OTHERWISE: OldYamlMap = { "cut-off": "software", isolate: "management", stall: "array" };
const KNOWN = [
  "site",
  "zone",
  "room",
  "row",
  "rack",
  "cooling",
  "switch",
  "router",
  "network",
  "load-balancer",
  "management",
];
const PLACES = ["site", "zone", "room", "row", "rack"];

/**
 * Returns the kind that the current format uses for a 0.1.0 failure domain, based on its level or else on the
 * effect of losing it.
 */
export function currentDomainKindOf({ level, effect }: OldYamlMap): string {
  if (KINDS[String(level)] !== undefined) return String(KINDS[String(level)]);
  if (KNOWN.includes(String(level))) return String(level);
  return String(OTHERWISE[String(effect)] ?? "room");
}

/**
 * The failure domains on which a host group depends, grouped by the scenario key (`in` or `needs`) that lists
 * them in the current format.
 */
export interface HostDependencies {
  /**
   * The failure domains to list under the scenario key `in`. They are the hosts' locations, such as racks,
   * and any other set of domains among which the hosts are divided.
   */
  readonly in: readonly string[];
  readonly needs: readonly string[];
  readonly arrays: readonly string[];
  /**
   * The innermost location of the hosts, such as a rack. Dependencies that all hosts in that location share
   * are declared on the location.
   */
  readonly place: string;
}

/**
 * Translates the failure domains of a 0.1.0 scenario, and the hosts' dependencies on them, to the current
 * format.
 */
export class DomainTranslator {
  readonly #domains: OldYamlMap;
  /**
   * Maps a location, such as a rack, to the names of the failure domains that its hosts depend on. It has an
   * entry only if all hosts there have the same dependencies.
   */
  readonly #needs = new Map<string, readonly string[]>();

  /** `memberships` holds the failure domains of each host group, as listed by the 0.1.0 scenario key `in`. */
  constructor(domains: unknown, memberships: readonly unknown[]) {
    this.#domains = asMapOrEmpty(domains);
    const dependencies = memberships.map((membership) => this.#classify(membership));
    for (const place of new Set(dependencies.map((group) => group.place))) {
      if (this.#domains[place] === undefined) continue;
      const lists = dependencies.filter((group) => group.place === place).map(({ needs }) => needs);
      if (lists.every((needs) => String(needs) === String(lists[0]))) this.#needs.set(place, lists[0]);
    }
  }

  #declared(name: string): OldYamlMap | undefined {
    const base = name.replace(/-\d+$/, "");
    const domain = this.#domains[name] ?? this.#domains[base];
    return domain === undefined ? undefined : asMapOrEmpty(domain);
  }

  #classify(membership: unknown): HostDependencies {
    const entries = Array.isArray(membership) ? membership : [];
    const inside = entries.filter((entry) => typeof entry === "string");
    const kinds = new Map(inside.map((name) => [name, currentDomainKindOf(this.#declared(name) ?? {})]));
    const places = inside.filter((name) => PLACES.includes(kinds.get(name) ?? ""));
    // Returns whether the failure domain `name` can be listed under the hosts' `needs`. A name declared with
    // `count` stands for several domains, such as two switches. Such a name qualifies only if those domains
    // are in the hosts' own location, such as their rack. Otherwise it goes under `in`, which spreads the
    // hosts over those domains.
    const isNear = (name: string) =>
      this.#declared(name)?.count === undefined ||
      [asMapOrEmpty(this.#declared(name)).in]
        .flat()
        .some((outer) => places.some((place) => place.replace(/-\d+$/, "") === outer));
    const distributed = inside.filter((name) => places.includes(name) || !isNear(name));
    const needs = entries.flatMap((entry) => {
      if (typeof entry !== "string") return [redundancyOf(asMapOrEmpty(entry))];
      return distributed.includes(entry) || kinds.get(entry) === "array" ? [] : [entry];
    });
    return {
      in: distributed,
      needs,
      place: places.at(-1) ?? "",
      arrays: inside.filter((name) => kinds.get(name) === "array" && !distributed.includes(name)),
    };
  }

  /**
   * Translates a 0.1.0 `level`, the label that groups failure domains, into a name that selects those domains
   * in the current format. The result is normally the domains' kind, such as `rack`. If the kind would also
   * select other entries under `domains`, and only one entry has the level, the result is that entry's name.
   */
  called(level: unknown): unknown {
    const names = domainsOfLevel(this.#domains, level);
    if (names.length === 0) return level;
    const kind = currentDomainKindOf(asMapOrEmpty(this.#domains[names[0]]));
    const isShared = entriesOfNestedMaps(this.#domains).some(
      ([name, other]) => !names.includes(name) && currentDomainKindOf(other) === kind,
    );
    return isShared && names.length === 1 ? names[0] : kind;
  }

  /**
   * Returns the location and dependencies of a host group, given the 0.1.0 list of domains that it is in. If
   * the translated location, such as a rack, has its own `needs`, the hosts inherit them and the returned
   * `needs` is empty.
   */
  of(membership: unknown): HostDependencies {
    const dependencies = this.#classify(membership);
    return this.#needs.has(dependencies.place) ? { ...dependencies, needs: [] } : dependencies;
  }

  translated(owner: Omit<FailureOwner, "kind">, isForRun: boolean): OldYamlMap {
    return Object.fromEntries(
      entriesOfNestedMaps(this.#domains).map(([name, domain]) => {
        const { in: membership, after, age, count, slow, failures } = domain;
        const entries = Array.isArray(membership) ? membership : [];
        const needs = [
          ...(this.#needs.get(name) ?? []),
          ...entries.flatMap((entry) =>
            typeof entry === "string" ? [] : [redundancyOf(asMapOrEmpty(entry))],
          ),
        ];
        const kind = currentDomainKindOf(domain);
        const loss = effectOfDomainLossOnHosts(domain);
        const effect =
          isForRun || loss === CURRENT[kind].effect
            ? undefined
            : translateFailureEffect({ effect: loss, slow });
        // `lasts` is how long hosts keep running after the domain fails, as on a battery. Its 0.1.0 default
        // was 0, so the translation sets an explicit "0s" for kinds of domain that have another default in
        // the current format. `recharge: 0` below preserves the 0.1.0 rule that the battery is full at the
        // start of every failure.
        const lasts =
          translateTimeDistribution(after) ??
          (isForRun || CURRENT[kind].lasts === undefined ? undefined : "0s");
        return [
          name,
          withoutUndefinedValues({
            kind,
            count,
            in: this.#placesOf(
              entries.filter((entry) => typeof entry === "string"),
              count,
            ),
            needs: unwrapSingleElement(needs),
            lasts,
            recharge: after === undefined ? undefined : 0,
            age: hasAgeDependentFailures(failures) ? age : undefined,
            failures: translateFailures(failures, { ...owner, kind, effect }),
          }),
        ];
      }),
    );
  }

  /**
   * Translates the scenario key `in` of a group of `count` domains, which says where they are located. If the
   * group is spread over more locations than it has domains, the result lists each location used: 2 domains
   * in 4 racks give `{rack-1: 1, rack-3: 1}`.
   */
  #placesOf(places: readonly string[], count: unknown): unknown {
    const available = places.length === 1 ? Number(asMapOrEmpty(this.#domains[places[0]]).count) : 0;
    if (typeof count !== "number" || !(available > count)) return unwrapSingleElement(places);
    const numbers = Array.from({ length: count }, (_, i) => Math.floor((i * available) / count) + 1);
    return Object.fromEntries(numbers.map((number) => [`${places[0]}-${number}`, 1]));
  }
}

function redundancyOf({ of, atLeast }: OldYamlMap): string {
  return `${atLeast} of ${[of].flat().join(" + ")}`;
}
