/**
 * Where things are and what they need. In 0.1.0 a host named all it hung on; now it names its place, a place what hosts in it
 * need, and a cluster the array its disks are on.
 */
import { KINDS as CURRENT } from "../../scenario/schema/kinds.ts";
import { domainsOfLevel, effectOfDomain } from "./defaults.ts";
import { dependOnAge, effectOf, failuresOf, type Owner, timeOf } from "./failures.ts";
import { compact, entriesOf, few, mapOf, type Old } from "./old.ts";

/** Kinds that levels had other names for; a level that is no kind is told by what its loss does. */
const KINDS: Old = {
  region: "site",
  hall: "room",
  "power-feed": "feed",
  "hardware-batch": "batch",
  "storage-backend": "array",
};
const OTHERWISE: Old = { "cut-off": "software", isolate: "management", stall: "array" };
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

/** What a domain of 0.1.0 is called now; its name may say so, too. */
export function kindOf({ level, effect }: Old): string {
  if (KINDS[String(level)] !== undefined) return String(KINDS[String(level)]);
  if (KNOWN.includes(String(level))) return String(level);
  return String(OTHERWISE[String(effect)] ?? "room");
}

/** What hosts of one group hang on, sorted by how it is said now. */
export interface Hanging {
  /** Places, and whatever they are dealt out over. */
  readonly in: readonly string[];
  readonly needs: readonly string[];
  readonly arrays: readonly string[];
  /** The innermost place: what every host in it needs is said there. */
  readonly place: string;
}

export class Places {
  readonly #domains: Old;
  /** By place: what every host in it needs. */
  readonly #needs = new Map<string, readonly string[]>();

  /** `all`: what each group of hosts was in. */
  constructor(domains: unknown, all: readonly unknown[]) {
    this.#domains = mapOf(domains);
    const hanging = all.map((membership) => this.#sorted(membership));
    for (const place of new Set(hanging.map((one) => one.place))) {
      if (this.#domains[place] === undefined) continue;
      const lists = hanging.filter((one) => one.place === place).map(({ needs }) => needs);
      if (lists.every((needs) => String(needs) === String(lists[0]))) this.#needs.set(place, lists[0]);
    }
  }

  #declared(name: string): Old | undefined {
    const base = name.replace(/-\d+$/, "");
    const domain = this.#domains[name] ?? this.#domains[base];
    return domain === undefined ? undefined : mapOf(domain);
  }

  #sorted(membership: unknown): Hanging {
    const entries = Array.isArray(membership) ? membership : [];
    const inside = entries.filter((entry) => typeof entry === "string");
    const kinds = new Map(inside.map((name) => [name, kindOf(this.#declared(name) ?? {})]));
    const places = inside.filter((name) => PLACES.includes(kinds.get(name) ?? ""));
    // One of several that is in the place itself is found there; others are dealt out as the hosts are.
    const isNear = (name: string) =>
      this.#declared(name)?.count === undefined ||
      [mapOf(this.#declared(name)).in]
        .flat()
        .some((outer) => places.some((place) => place.replace(/-\d+$/, "") === outer));
    const dealt = inside.filter((name) => places.includes(name) || !isNear(name));
    const needs = entries.flatMap((entry) => {
      if (typeof entry !== "string") return [redundancyOf(mapOf(entry))];
      return dealt.includes(entry) || kinds.get(entry) === "array" ? [] : [entry];
    });
    return {
      in: dealt,
      needs,
      place: places.at(-1) ?? "",
      arrays: inside.filter((name) => kinds.get(name) === "array" && !dealt.includes(name)),
    };
  }

  /** The current word for the domains of a level: their kind, or their name if other domains have that kind too. */
  called(level: unknown): unknown {
    const names = domainsOfLevel(this.#domains, level);
    if (names.length === 0) return level;
    const kind = kindOf(mapOf(this.#domains[names[0]]));
    const isShared = entriesOf(this.#domains).some(
      ([name, other]) => !names.includes(name) && kindOf(other) === kind,
    );
    return isShared && names.length === 1 ? names[0] : kind;
  }

  /** Without what is said at the place. */
  of(membership: unknown): Hanging {
    const hanging = this.#sorted(membership);
    return this.#needs.has(hanging.place) ? { ...hanging, needs: [] } : hanging;
  }

  translated(owner: Omit<Owner, "kind">, isForRun: boolean): Old {
    return Object.fromEntries(
      entriesOf(this.#domains).map(([name, domain]) => {
        const { in: membership, after, age, count, slow, failures } = domain;
        const entries = Array.isArray(membership) ? membership : [];
        const needs = [
          ...(this.#needs.get(name) ?? []),
          ...entries.flatMap((entry) => (typeof entry === "string" ? [] : [redundancyOf(mapOf(entry))])),
        ];
        const kind = kindOf(domain);
        const loss = effectOfDomain(domain);
        const effect =
          isForRun || loss === CURRENT[kind].effect ? undefined : effectOf({ effect: loss, slow });
        // In 0.1.0 a loss was felt at once by default, and a delay was as long every time.
        const lasts = timeOf(after) ?? (isForRun || CURRENT[kind].lasts === undefined ? undefined : "0s");
        return [
          name,
          compact({
            kind,
            count,
            in: this.#placesOf(
              entries.filter((entry) => typeof entry === "string"),
              count,
            ),
            needs: few(needs),
            lasts,
            recharge: after === undefined ? undefined : 0,
            age: dependOnAge(failures) ? age : undefined,
            failures: failuresOf(failures, { ...owner, kind, effect }),
          }),
        ];
      }),
    );
  }

  /** Fewer domains than the places that they are in now have to say where each of them is. */
  #placesOf(places: readonly string[], count: unknown): unknown {
    const available = places.length === 1 ? Number(mapOf(this.#domains[places[0]]).count) : 0;
    if (typeof count !== "number" || !(available > count)) return few(places);
    const numbers = Array.from({ length: count }, (_, i) => Math.floor((i * available) / count) + 1);
    return Object.fromEntries(numbers.map((number) => [`${places[0]}-${number}`, 1]));
  }
}

function redundancyOf({ of, atLeast }: Old): string {
  return `${atLeast} of ${[of].flat().join(" + ")}`;
}
