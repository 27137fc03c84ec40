/**
 * Finds, for each component, the hosts and domains whose loss alone takes it down. Instances are assumed to
 * be where the engine initially places them.
 */
import { Simulation } from "../engine/simulation.ts";
import type { Requirement } from "../model/domains.ts";
import type { Effect } from "../model/effects.ts";
import type { Model } from "../model/model.ts";
import type { Part } from "../model/services.ts";
import { KINDS } from "../scenario/schema/kinds.ts";

/** The effects of a domain failure that do not stop running instances. */
const HARMLESS: readonly Effect[] = ["isolate", "slow", "unmanage"];

/**
 * A host or domain as one number: the index of a domain, or the index of a host plus the number of domains.
 */
export type FailurePoint = number;

export class SinglePoints {
  readonly #model: Model;
  readonly #ofDomains: FailurePoint[][] = [];
  #hostOf: Int32Array | undefined;

  constructor(model: Model) {
    this.#model = model;
  }

  nameOf(point: FailurePoint): string {
    const { domains, hosts } = this.#model;
    return (domains[point] ?? hosts[point - domains.length]).name;
  }

  /**
   * Returns true if `point` is a host or a location, such as a rack or room, that contains other components.
   */
  isPlace(point: FailurePoint): boolean {
    const domain = this.#model.domains[point];
    return domain === undefined || KINDS[domain.level]?.isPlace === true;
  }

  /**
   * Returns the hosts and domains that a component cannot run without. For example, a VM needs its host and
   * that host's rack. A host or domain is included in its own list. This method does not analyze quorums or
   * services, and returns an empty list for them. If `disks` is true, the dependencies of an instance's disks
   * count too.
   */
  of({ kind, index }: Part, disks = true): FailurePoint[] {
    const { domains, hosts, instances, groups, stores } = this.#model;
    switch (kind) {
      case "domain":
        this.#ofDomains[index] ??= [index, ...this.#unmetBy(domains[index].requirements, true)];
        return this.#ofDomains[index];
      case "host": {
        const { requirements, nestedIn } = hosts[index];
        const outer = nestedIn === undefined ? [] : this.of({ kind: "instance", index: nestedIn }, disks);
        return [...new Set([domains.length + index, ...this.#unmetBy(requirements, disks), ...outer])];
      }
      case "instance": {
        this.#hostOf ??= new Simulation(this.#model).context.state.hostOf;
        const host = this.#hostOf[index];
        const { store, hangsWithHost } = groups[instances[index].group];
        const datastore = stores[store];
        const hostPoints = host < 0 ? [] : this.of({ kind: "host", index: host }, disks && hangsWithHost);
        const datastorePoints =
          disks && datastore?.kind === "external" ? this.of({ kind: "domain", index: datastore.domain }) : [];
        return [...new Set([...hostPoints, ...datastorePoints])];
      }
      default:
        return [];
    }
  }

  /**
   * Returns, for each host or failure domain, how many of the components in `parts` go down if that host or
   * domain is lost.
   */
  lossesOf(parts: readonly Part[], disks = true): Map<FailurePoint, number> {
    const losses = new Map<FailurePoint, number>();
    for (const part of parts)
      for (const point of this.of(part, disks)) losses.set(point, (losses.get(point) ?? 0) + 1);
    return losses;
  }

  #unmetBy(requirements: readonly Requirement[], disks: boolean): Set<FailurePoint> {
    const points = requirements
      .filter(({ effect }) => !HARMLESS.includes(effect) && (disks || effect !== "stall"))
      .flatMap(({ need, domains }) => {
        const losses = this.lossesOf(domains.map((index) => ({ kind: "domain", index })));
        return [...losses].flatMap(([point, lost]) => (domains.length - lost < need ? [point] : []));
      });
    return new Set(points);
  }
}
