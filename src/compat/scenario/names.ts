/** Names of 0.1.0, which said what kind of thing they were of; now a name that several things have is written in full. */
import { entriesOf, mapOf, type Old } from "./old.ts";

export class Names {
  /** By name: how many groups, clusters and domains have it. */
  readonly #uses = new Map<string, number>();
  readonly #services: Old;
  readonly #clusters: readonly [string, Old][];

  constructor({ clusters, services, domains }: Old) {
    this.#clusters = entriesOf(clusters);
    this.#services = mapOf(services);
    const all = [
      ...Object.keys(mapOf(domains)),
      ...this.#clusters.flatMap(([name, cluster]) => [
        name,
        ...Object.keys(mapOf(cluster.instances)),
        ...Object.keys(mapOf(mapOf(cluster.hosts).groups)),
      ]),
    ];
    for (const name of all) this.#uses.set(name, (this.#uses.get(name) ?? 0) + 1);
  }

  /** A group of instances: `group`, or `cluster/group`. `isSome`: so many of them are wanted, which is never a service. */
  instances(name: string, isSome: boolean): string {
    const short = name.slice(name.indexOf("/") + 1);
    if (this.#isClear(short, isSome)) return short;
    const owner = this.#clusters.find(([, cluster]) => mapOf(cluster.instances)[name] !== undefined);
    return owner === undefined ? name : `${owner[0]}/${name}`;
  }

  /** A cluster, or `cluster/group`: of a cluster that shares its name the groups that it has. */
  hosts(name: string, isSome: boolean): string[] {
    const [cluster, group] = name.split("/");
    if (this.#isClear(group ?? cluster, isSome)) return [group ?? cluster];
    if (group !== undefined) return [name];
    const [, { hosts }] = this.#clusters.find(([one]) => one === cluster) ?? [cluster, {}];
    return Object.keys(mapOf(mapOf(hosts).groups ?? { host: {} })).map((one) => `${cluster}/${one}`);
  }

  #isClear(name: string, isSome: boolean): boolean {
    return (this.#uses.get(name) ?? 0) <= 1 && (isSome || this.#services[name] === undefined);
  }
}
