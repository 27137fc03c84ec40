/**
 * The state shared by the steps that add the contents of a 0.1.0 scenario to the compiled model. It resolves
 * 0.1.0 component names and reports errors.
 */
import type { Compilation } from "../../../scenario/compile/compilation.ts";
import type { KeyPath } from "../../../scenario/paths.ts";
import { spellingSuggestionText } from "../../../text/nearest.ts";
import type { OldCluster } from "../grammar/clusters.ts";
import type { OldScenario } from "../grammar/scenario.ts";
import { markAsOldPath } from "../positions.ts";

/** A map from each name in a 0.1.0 scenario to the indexes of the components that it refers to. */
export type ComponentsByName = ReadonlyMap<string, readonly number[]>;

/**
 * A cluster of a 0.1.0 scenario: its name, its index in the model, its settings and their path in the file.
 */
export interface LegacyClusterEntry {
  readonly name: string;
  readonly index: number;
  readonly spec: OldCluster;
  readonly path: KeyPath;
}

/**
 * Resolves the component names of a 0.1.0 scenario during compilation. All domains, hosts and instances must
 * already be compiled.
 */
export class LegacyCompileContext {
  readonly compilation: Compilation;
  readonly old: OldScenario;
  readonly clusters: readonly LegacyClusterEntry[];
  /**
   * The indexes of the failure domains that each name refers to. A name can denote a group, such as `rack`,
   * or one domain, such as `rack-1`.
   */
  readonly domains: ComponentsByName;
  /**
   * Maps a name to the indexes of the hosts that it refers to. The name can be a cluster (`prod`), a host
   * group (`prod/group`) or one host (`prod/group-01`).
   */
  readonly hosts: ComponentsByName;
  /**
   * Maps a name to the indexes of the instances that it refers to. A name can denote an instance group, such
   * as `prod/group`, or one instance, such as `prod/group-1`.
   */
  readonly instances: ComponentsByName;

  constructor(compilation: Compilation, old: OldScenario) {
    this.compilation = compilation;
    this.old = old;
    this.clusters = Object.entries(old.clusters).map(([name, spec], index) => ({
      name,
      index,
      spec,
      path: ["clusters", name],
    }));
    const { domains, hosts, instances, groups, clusters } = compilation;
    const declared = Object.entries(old.domains ?? {}).flatMap(([name, { count = 1 }]) =>
      new Array<string>(count).fill(name),
    );
    this.domains = indexComponentsByName(domains.map(({ name }, i) => [name, declared[i]]));
    this.hosts = indexComponentsByName(
      hosts.map(({ name, cluster }) => [name, name.replace(/-\d+$/, ""), clusters[cluster].name]),
    );
    this.instances = indexComponentsByName(instances.map(({ name, group }) => [name, groups[group].name]));
  }

  /** Reports an error at `path`, which is a path in the 0.1.0 file. */
  report(path: KeyPath, message: string, atKey = false): void {
    this.compilation.report(markAsOldPath(path), message, atKey);
  }

  reportUnknown(path: KeyPath, kind: string, name: string, known: Iterable<string>): void {
    this.report(
      path,
      `there is no ${kind} ${JSON.stringify(name)}; ${spellingSuggestionText(name, [...known])}`,
    );
  }

  /** Returns the components called `name`. If there are none, it reports an error and returns []. */
  find(sets: ComponentsByName, name: string, kind: string, path: KeyPath): readonly number[] {
    const found = sets.get(name);
    if (found === undefined) this.reportUnknown(path, kind, name, sets.keys());
    return found ?? [];
  }

  /** Returns the `hosts` that are in any of `domains`, directly or through other domains. */
  hostsIn(hosts: readonly number[], domains: readonly number[]): number[] {
    return hosts.filter((host) => domains.some((domain) => this.compilation.domainsOfHost[host].has(domain)));
  }
}

/**
 * Maps each name to the indexes of the components that it refers to. `namesOf[i]` lists the names that refer
 * to component i, such as the name of its group.
 */
export function indexComponentsByName(namesOf: readonly (readonly string[])[]): Map<string, number[]> {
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

/** Returns the entries of `sets` that belong to `cluster`, without the cluster prefix in their names. */
export function componentsInCluster(cluster: string, sets: ComponentsByName): ComponentsByName {
  const prefix = `${cluster}/`;
  return new Map(
    [...sets].flatMap(([name, set]) => (name.startsWith(prefix) ? [[name.slice(prefix.length), set]] : [])),
  );
}

/**
 * Replaces the contents of `list` in place, because the compiler state and the compiled model share the
 * array.
 */
export function replaceArrayContents<T>(list: T[], items: readonly T[]): void {
  list.length = 0;
  for (const item of items) list.push(item);
}
