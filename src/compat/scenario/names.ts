/**
 * Translates component references from the 0.1.0 scenario format to the current one. A 0.1.0 reference states
 * the kind of component. A current reference is just a name, which must be qualified if it is ambiguous.
 */
import { asMapOrEmpty, entriesOfNestedMaps, type OldYamlMap } from "./old.ts";

export class NameTranslator {
  /** For each name, the number of groups, clusters and domains that use it. */
  readonly #uses = new Map<string, number>();
  readonly #services: OldYamlMap;
  readonly #clusters: readonly [string, OldYamlMap][];

  constructor({ clusters, services, domains }: OldYamlMap) {
    this.#clusters = entriesOfNestedMaps(clusters);
    this.#services = asMapOrEmpty(services);
    const names = [
      ...Object.keys(asMapOrEmpty(domains)),
      ...this.#clusters.flatMap(([name, cluster]) => [
        name,
        ...Object.keys(asMapOrEmpty(cluster.instances)),
        ...Object.keys(asMapOrEmpty(asMapOrEmpty(cluster.hosts).groups)),
      ]),
    ];
    for (const name of names) this.#uses.set(name, (this.#uses.get(name) ?? 0) + 1);
  }

  /**
   * Translates a 0.1.0 reference to an instance group into the bare group name, or into `cluster/group` if
   * the bare name is ambiguous. `isCounted` is true if the name follows a count, as in `2 of web`, where it
   * cannot be mistaken for a service of the same name.
   */
  instances(name: string, isCounted: boolean): string {
    const short = name.slice(name.indexOf("/") + 1);
    if (this.#isUnique(short, isCounted)) return short;
    const owner = this.#clusters.find(([, cluster]) => asMapOrEmpty(cluster.instances)[name] !== undefined);
    return owner === undefined ? name : `${owner[0]}/${name}`;
  }

  /**
   * Translates a 0.1.0 reference to hosts, which is `cluster` or `cluster/group`. Returns the bare cluster or
   * group name if that is unambiguous, and otherwise `cluster/group` for each host group. A service with the
   * same name also makes a name ambiguous, unless `isCounted` is true. `isCounted` means that the name
   * follows a count, as in `2 of web`, and so cannot be a service.
   */
  hosts(name: string, isCounted: boolean): string[] {
    const [cluster, group] = name.split("/");
    if (this.#isUnique(group ?? cluster, isCounted)) return [group ?? cluster];
    if (group !== undefined) return [name];
    const [, { hosts }] = this.#clusters.find(([key]) => key === cluster) ?? [cluster, {}];
    return Object.keys(asMapOrEmpty(asMapOrEmpty(hosts).groups ?? { host: {} })).map(
      (key) => `${cluster}/${key}`,
    );
  }

  #isUnique(name: string, isCounted: boolean): boolean {
    return (this.#uses.get(name) ?? 0) <= 1 && (isCounted || this.#services[name] === undefined);
  }
}
