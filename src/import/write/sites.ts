/** Generates the failure domains that stretched storage adds: witnesses, arrays and links between sites. */
import { LINKED_SITES_MAX } from "../../model/sites.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { InventoryCluster, InventoryHost, LocationLevel, StorageWitness } from "../inventory.ts";
import type { EstateDomains } from "./domains.ts";
import { yamlEntryLines } from "./lines.ts";
import { type EstateNameAllocator, sortByName } from "./names.ts";

/**
 * The maximum number of sites that a cluster can span for the import to propose a link between every pair of
 * them.
 */
const MESH_MAX = 4;

/** Collects the witnesses, arrays and links that stretched storage adds to the estate's domains. */
export class StretchedStorageDomains {
  readonly #domains: EstateDomains;
  readonly #names: EstateNameAllocator;
  /**
   * The YAML lines that declare each witness and each array in use, keyed by its name under
   * `domains`.
   */
  readonly #entries = new Map<string, string[]>();
  /** The YAML lines that declare each link, keyed by the names of its two ends. */
  readonly #links = new Map<string, string[]>();
  readonly #monitors = new Map<string, string>();
  readonly #mounted = new Map<string, string>();
  readonly linkNames: string[] = [];
  /** The locations at the ends of all links, including the links that `missingLinks` only proposes. */
  readonly #ends = new Set<string>();
  readonly #used = new Set<StorageWitness | InventoryHost>();
  /**
   * Maps a witness's name to its location. It covers only witnesses that share a location with hosts of the
   * estate.
   */
  readonly #witnessPlaces = new Map<string, string>();

  /**
   * Names the witnesses of `clusters` before any group is named, so that a witness keeps its name if a group
   * would get the same one.
   */
  constructor(clusters: readonly InventoryCluster[], domains: EstateDomains, names: EstateNameAllocator) {
    this.#domains = domains;
    this.#names = names;
    const witnesses = clusters.flatMap(({ witness, stretched }) => [witness, stretched?.witness]);
    for (const witness of new Set(witnesses))
      if (witness !== undefined && "hosts" in witness)
        names.assign(witness, "witness", witness.name.replace(/^([^.]*[a-z][^.]*)\..*/i, "$1"), witness.name);
  }

  /** The lines under the scenario key `domains`. */
  get lines(): string[] {
    return [...this.#entries.values(), ...this.#links.values()].flat();
  }

  /** Returns true if the storage of a cluster refers to `witness`. */
  isUsed(witness: StorageWitness | InventoryHost): boolean {
    return this.#used.has(witness);
  }

  /**
   * Declares a witness and returns its name. A witness that is a host of the estate needs no declaration. Any
   * other witness is declared as a failure domain without hosts. That domain is a rack if the witness shares
   * a location with hosts of the estate or is `backedBy` one of its VMs, and otherwise a site.
   */
  witness(witness: StorageWitness | InventoryHost, remark: string, backedBy?: string): string {
    const name = this.#names.of(witness);
    this.#used.add(witness);
    if (!("hosts" in witness)) return name;
    const place = witness.hosts.map((host) => this.#domains.placeAround(host)).findLast(Boolean);
    if (place !== undefined) this.#witnessPlaces.set(name, place);
    const kind = place || backedBy ? "rack" : "site";
    this.#entries.set(name, yamlEntryLines(1, name, { kind, in: place, backedBy }, remark));
    return name;
  }

  /** Declares the machine of a Ceph monitor that no export lists, and returns its name. */
  monitor(called: string): string {
    const name = this.#monitors.getOrInsertComputed(called, () =>
      this.#names.assign({ called }, "monitor", called, `mon-${called}`),
    );
    this.#entries.set(name, yamlEntryLines(1, name, { kind: "site" }, "Ceph monitor on an unlisted machine"));
    return name;
  }

  /**
   * Links the two `sites`, which are locations at `level`, to each other and to the witness's site. Returns
   * false and adds nothing if `#canLink` rejects these links in combination with the existing ones.
   */
  connect(sites: readonly string[], level: LocationLevel, witness: StorageWitness | InventoryHost): boolean {
    const third = this.#siteOf(witness, level);
    const isApart = !this.#chainOf(third).some((place) => sites.includes(place));
    const ends = isApart ? [...sites, third] : sites;
    if (!this.#canLink(ends)) return false;
    for (const [a, b] of pairsOf(ends))
      if (!this.#links.has(keyOfLink(a, b))) {
        const name = this.#linkName(a, b);
        this.linkNames.push(name);
        this.#links.set(keyOfLink(a, b), yamlEntryLines(1, name, { between: [a, b] }, "assumed"));
      }
    for (const end of ends) this.#ends.add(end);
    return true;
  }

  #siteOf(witness: StorageWitness | InventoryHost, level: LocationLevel): string {
    const machines = "hosts" in witness ? witness.hosts : [witness];
    const around = machines.map((machine) => this.#domains.placeAround(machine, level)).findLast(Boolean);
    return around ?? this.#names.of(witness);
  }

  /**
   * Declares one array in `location` for all datastores that exactly the `hosts` mount, and returns its name.
   */
  mountedArray(datastore: string, hosts: readonly string[], location: string | undefined): string {
    const key = JSON.stringify(hosts);
    const name = this.#mounted.getOrInsertComputed(key, () =>
      this.#names.assign({ datastore }, "datastore", datastore, `datastore-${datastore}`),
    );
    this.#entries.set(
      name,
      yamlEntryLines(
        1,
        name,
        { kind: "array", in: location, mountedBy: hosts },
        "assumed to be an array of its own",
      ),
    );
    return name;
  }

  /**
   * Returns YAML lines for the scenario key `domains` that propose a link between each pair of sites that a
   * cluster spans, unless the estate already has that link.
   */
  missingLinks(clusters: readonly InventoryCluster[]): string[] {
    const pairs = clusters.flatMap(({ hosts }) => {
      const known = new Set(hosts.flatMap((host) => this.#domains.placeOf(host, "site") ?? []));
      const sites = sortByName([...known], String);
      if (sites.length < 2 || sites.length > MESH_MAX || !this.#canLink(sites)) return [];
      for (const site of sites) this.#ends.add(site);
      return pairsOf(sites);
    });
    return groupByKey(pairs, ([a, b]) => keyOfLink(a, b))
      .filter(([key]) => !this.#links.has(key))
      .flatMap(([, [[a, b]]]) => yamlEntryLines(1, this.#linkName(a, b), { between: [a, b] }));
  }

  /**
   * Returns `name`, which is a location or a witness, followed by the names of the locations that contain it.
   */
  #chainOf(name: string): string[] {
    const place = this.#witnessPlaces.get(name);
    return place === undefined ? this.#domains.chainOf(name) : [name, ...this.#domains.chainOf(place)];
  }

  /**
   * Returns whether links between `ends` can be added to the existing ones. Links can join only a limited
   * number of locations, and none of those may be inside another.
   */
  #canLink(ends: readonly string[]): boolean {
    const all = new Set([...this.#ends, ...ends]);
    const isNested = (end: string): boolean =>
      this.#chainOf(end).some((place) => place !== end && all.has(place));
    return all.size <= LINKED_SITES_MAX && ![...all].some(isNested);
  }

  #linkName(a: string, b: string): string {
    return this.#names.reserve(`${a}-${b}-link`);
  }
}

function keyOfLink(a: string, b: string): string {
  return JSON.stringify([a, b].sort());
}

function pairsOf(names: readonly string[]): [string, string][] {
  return names.flatMap((name, i) => names.slice(i + 1).map((other): [string, string] => [name, other]));
}
