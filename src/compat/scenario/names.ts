/**
 * Translates component references from the 0.1.0 scenario format, where each states its kind, to the current
 * format, where an ambiguous name must be qualified.
 */
import { entriesOf, mapOf, type Old } from "./old.ts";

export class NameTranslator {
  /** The number of groups, clusters and domains that have each name. */
  readonly #uses = new Map<string, number>();
  readonly #services: Old;
  readonly #clusters: readonly [string, Old][];

  constructor({ clusters, services, domains }: Old) {
    this.#clusters = entriesOf(clusters);
    this.#services = mapOf(services);
    const names = [
      ...Object.keys(mapOf(domains)),
      ...this.#clusters.flatMap(([name, cluster]) => [
        name,
        ...Object.keys(mapOf(cluster.instances)),
        ...Object.keys(mapOf(mapOf(cluster.hosts).groups)),
      ]),
    ];
    for (const name of names) this.#uses.set(name, (this.#uses.get(name) ?? 0) + 1);
  }

  /**
   * Returns the reference to an instance group in the current format. `isCounted` means that it appears as "N
   * of name", where it cannot be mistaken for a service.
   */
  instances(name: string, isCounted: boolean): string {
    const short = name.slice(name.indexOf("/") + 1);
    if (this.#isUnique(short, isCounted)) return short;
    const owner = this.#clusters.find(([, cluster]) => mapOf(cluster.instances)[name] !== undefined);
    return owner === undefined ? name : `${owner[0]}/${name}`;
  }

  /**
   * Returns the references in the current format for the hosts named `cluster` or `cluster/group`. An
   * ambiguous cluster name becomes the list of its host groups.
   */
  hosts(name: string, isCounted: boolean): string[] {
    const [cluster, group] = name.split("/");
    if (this.#isUnique(group ?? cluster, isCounted)) return [group ?? cluster];
    if (group !== undefined) return [name];
    const [, { hosts }] = this.#clusters.find(([key]) => key === cluster) ?? [cluster, {}];
    return Object.keys(mapOf(mapOf(hosts).groups ?? { host: {} })).map((key) => `${cluster}/${key}`);
  }

  #isUnique(name: string, isCounted: boolean): boolean {
    return (this.#uses.get(name) ?? 0) <= 1 && (isCounted || this.#services[name] === undefined);
  }
}
