/** What the steps that apply a scenario of 0.1.0 to a compilation share: the old names of its parts, and a way to report errors. */
import type { Compilation } from "../../../scenario/compile/compilation.ts";
import type { Path } from "../../../scenario/paths.ts";
import { suggestion } from "../../../text/nearest.ts";
import type { OldCluster } from "../grammar/clusters.ts";
import type { OldScenario } from "../grammar/scenario.ts";
import { asOld } from "../positions.ts";

/** Indices of parts by the names that 0.1.0 gave them. */
export type Sets = ReadonlyMap<string, readonly number[]>;

export interface ClusterEntry {
  readonly name: string;
  readonly index: number;
  readonly given: OldCluster;
  readonly path: Path;
}

/** All domains, hosts and instances must have been compiled. */
export class Context {
  readonly compilation: Compilation;
  readonly old: OldScenario;
  readonly clusters: readonly ClusterEntry[];
  /** `rack` and `rack-1`. */
  readonly domains: Sets;
  /** `prod`, `prod/group` and `prod/group-01`. */
  readonly hosts: Sets;
  /** `prod/group` and `prod/group-1`. */
  readonly instances: Sets;

  constructor(compilation: Compilation, old: OldScenario) {
    this.compilation = compilation;
    this.old = old;
    this.clusters = Object.entries(old.clusters).map(([name, given], index) => ({
      name,
      index,
      given,
      path: ["clusters", name],
    }));
    const { domains, hosts, instances, groups, clusters } = compilation;
    const declared = Object.entries(old.domains ?? {}).flatMap(([name, { count = 1 }]) =>
      new Array<string>(count).fill(name),
    );
    this.domains = setsOf(domains.map(({ name }, i) => [name, declared[i]]));
    this.hosts = setsOf(
      hosts.map(({ name, cluster }) => [name, name.replace(/-\d+$/, ""), clusters[cluster].name]),
    );
    this.instances = setsOf(instances.map(({ name, group }) => [name, groups[group].name]));
  }

  /** `path` is one of the old file. */
  report(path: Path, message: string, atKey = false): void {
    this.compilation.report(asOld(path), message, atKey);
  }

  reportUnknown(path: Path, kind: string, name: string, known: Iterable<string>): void {
    this.report(path, `there is no ${kind} ${JSON.stringify(name)}; ${suggestion(name, [...known])}`);
  }

  /** The parts of a name; none, and an error, if the name is unknown. */
  find(sets: Sets, name: string, kind: string, path: Path): readonly number[] {
    const found = sets.get(name);
    if (found === undefined) this.reportUnknown(path, kind, name, sets.keys());
    return found ?? [];
  }

  /** Those of these hosts that are in any of the domains, directly or through other domains. */
  hostsIn(hosts: readonly number[], domains: readonly number[]): number[] {
    return hosts.filter((host) => domains.some((domain) => this.compilation.domainsOfHost[host].has(domain)));
  }
}

/** `namesOf[i]` are the names that include part i. */
export function setsOf(namesOf: readonly (readonly string[])[]): Map<string, number[]> {
  const sets = new Map<string, number[]>();
  namesOf.forEach((names, index) => {
    for (const name of new Set(names)) {
      const set = sets.get(name) ?? [];
      sets.set(name, set);
      set.push(index);
    }
  });
  return sets;
}

/** The names within a cluster, without its prefix. */
export function within(cluster: string, sets: Sets): Sets {
  const prefix = `${cluster}/`;
  return new Map(
    [...sets].flatMap(([name, set]) => (name.startsWith(prefix) ? [[name.slice(prefix.length), set]] : [])),
  );
}

/** Replaces the contents of a list that the compilation and its model share. */
export function replaceAll<T>(list: T[], items: readonly T[]): void {
  list.length = 0;
  for (const item of items) list.push(item);
}
