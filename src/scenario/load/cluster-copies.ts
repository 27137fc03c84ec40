/**
 * Writes out the clusters that have `per`, so that everything after the loader sees one entry for each copy.
 * In such an entry, `per` names the copy's own location.
 */
import { CompilationStopped } from "../compile/compilation.ts";
import { type Copies, type Copy, nearestOf } from "../compile/copies.ts";
import { ModelTooLargeError } from "../compile/limits.ts";
import { compileLocations } from "../compile/site.ts";
import {
  asMap,
  formatKeyPath,
  isMap,
  type KeyPath,
  mapValues,
  parseKeyPath,
  type RawMap,
  valueAt,
} from "../paths.ts";
import { ConfigNode, type Diagnostic, ReadContext } from "../schema/config-node.ts";
import { nameAtPathType } from "../schema/reference.ts";
import { scenarioSchemaType } from "../schema/scenario.ts";
import { errorFromDiagnostics, type ScenarioSource } from "./problems.ts";

/** The copies of the clusters of one scenario. */
export class ClusterCopies {
  readonly #ofEntry: ReadonlyMap<string, readonly Copy[]>;
  readonly #byName: ReadonlyMap<string, Copy>;
  readonly #locations: Copies;
  readonly #domainNames: readonly string[];

  constructor(
    ofEntry: ReadonlyMap<string, readonly Copy[]>,
    locations: Copies,
    domainNames: readonly string[],
  ) {
    this.#ofEntry = ofEntry;
    this.#byName = new Map([...ofEntry.values()].flat().map((copy) => [copy.name, copy]));
    this.#locations = locations;
    this.#domainNames = domainNames;
  }

  /** Returns a source that locates each key of a copy at its entry in the file. */
  sourceFor(source: ScenarioSource): ScenarioSource {
    const writtenAt = (path: KeyPath): KeyPath => {
      const inEntry = this.entryPathOf(path);
      return source.writtenAt?.(inEntry) ?? inEntry;
    };
    return { ...source, writtenAt };
  }

  /** Returns the path in the file of the key at `path`, which may be in a copy. */
  entryPathOf(path: KeyPath): KeyPath {
    const copy = path[0] === "clusters" ? this.#byName.get(String(path[1])) : undefined;
    return copy === undefined ? path : path.with(1, copy.key);
  }

  /** Returns the paths in all copies of the key at `path` in the file. */
  copyPathsOf(path: KeyPath): KeyPath[] {
    const copies = path[0] === "clusters" ? this.#ofEntry.get(String(path[1])) : undefined;
    return copies?.map(({ name }) => path.with(1, name)) ?? [path];
  }

  /** Returns a tree of defaults with those of each entry repeated for its copies. */
  repeated<Tree extends RawMap>(tree: Tree): Tree {
    return this.#mapped(tree, (cluster) => cluster);
  }

  /** Returns the scenario `written` with each copy written out. */
  expanded(written: RawMap): RawMap {
    return this.#mapped(written, (cluster, place) => {
      if (!isMap(cluster)) return cluster;
      const hosts = isMap(cluster.hosts) && {
        hosts: mapValues(cluster.hosts, (group) => this.#onNearestInstances(written, group, place)),
      };
      return { ...cluster, ...hosts, ...(place !== undefined && { per: this.#domainNames[place] }) };
    });
  }

  /** Returns the expanded scenario `raw` with the entries of the file `written` in place of their copies. */
  collapsed(raw: RawMap, written: RawMap): RawMap {
    const clusters = Object.keys(asMap(raw.clusters)).flatMap((name) => {
      const [cluster, key] = [asMap(raw.clusters)[name], this.#byName.get(name)?.key];
      if (key === undefined) return [[name, cluster]];
      const isFirst = this.#ofEntry.get(key)?.[0].name === name;
      return isFirst ? [[key, { ...asMap(cluster), per: valueAt(written, ["clusters", key, "per"]) }]] : [];
    });
    return { ...raw, clusters: Object.fromEntries(clusters) };
  }

  /** Returns the `rows` of `quorate explain` with one row for each key of the file `written`. */
  collapsedRows<Row extends { readonly path: string; readonly section: string; readonly value: string }>(
    rows: readonly Row[],
    written: RawMap,
  ): Row[] {
    const inFile = (text: string): string => text && formatKeyPath(this.entryPathOf(parseKeyPath(text)));
    const first = new Map<string, Row>();
    for (const row of rows) {
      const path = inFile(row.path);
      if (first.has(path)) continue;
      const keys = parseKeyPath(path);
      const isPer = path !== row.path && keys.length === 3 && keys[2] === "per";
      first.set(path, {
        ...row,
        path,
        section: inFile(row.section),
        ...(isPer && { value: valueAt(written, keys) }),
      });
    }
    return [...first.values()];
  }

  #mapped<Tree extends RawMap>(tree: Tree, change: (cluster: unknown, place?: number) => unknown): Tree {
    if (!isMap(tree.clusters)) return tree;
    const clusters = Object.entries(tree.clusters).flatMap(([key, cluster]) =>
      (this.#ofEntry.get(key) ?? [{ name: key, key }]).map(({ name, place }) => [
        name,
        change(cluster, place),
      ]),
    );
    return { ...tree, clusters: Object.fromEntries(clusters) };
  }

  /** Returns a group of nested hosts with the copies of its instances that are nearest to `place`. */
  #onNearestInstances(written: RawMap, group: unknown, place: number | undefined): unknown {
    if (!isMap(group) || group.instances === undefined) return group;
    const instances = [group.instances].flat().flatMap((reference) => {
      const [name, cluster] = String(reference).split("/").reverse();
      const owners = Object.keys(asMap(written.clusters)).filter(
        (key) =>
          (cluster ?? key) === key && valueAt(written, ["clusters", key, "instances", name]) !== undefined,
      );
      if (owners.length === 0 || !owners.every((key) => this.#ofEntry.has(key))) return [reference];
      const copies = owners.flatMap((key) => this.#ofEntry.get(key) ?? []);
      const near = nearestOf(copies, this.#locations.around(place), (copy) =>
        this.#locations.around(copy.place),
      );
      return near.map((copy) => `${copy.name}/${name}`);
    });
    return { ...group, instances: instances.length === 1 ? instances[0] : instances };
  }
}

/** Returns the copies of the clusters in the unvalidated `scenario`, or undefined if no cluster has `per`. */
export function clusterCopiesOf(scenario: RawMap, source: ScenarioSource): ClusterCopies | undefined {
  const clusters = asMap(scenario.clusters);
  const entries = Object.keys(clusters).filter((name) => valueAt(clusters, [name, "per"]) !== undefined);
  if (entries.length === 0) return undefined;
  const context = new ReadContext();
  const site = new ConfigNode(context, [], { domains: scenario.domains, clusters: {} }).read(
    scenarioSchemaType,
  );
  const pers = entries.map((name) =>
    new ConfigNode(context, ["clusters", name, "per"], valueAt(clusters, [name, "per"])).read(nameAtPathType),
  );
  if (context.diagnostics.length > 0) throw errorFromDiagnostics(source, context.diagnostics);
  try {
    const { copies, domains, diagnostics } = compileLocations(site);
    const ofEntry = new Map(entries.map((name, i) => [name, copies.of(name, pers[i])]));
    // The compiler reports the errors in the domains, some of which only arise here for lack of hosts.
    const errors = [
      ...diagnostics.filter(({ path }) => path[0] === "clusters"),
      ...nameClashesOf(clusters, ofEntry),
    ];
    if (errors.length > 0) throw new CompilationStopped(errors);
    return new ClusterCopies(
      ofEntry,
      copies,
      domains.map(({ name }) => name),
    );
  } catch (error) {
    if (error instanceof CompilationStopped) throw errorFromDiagnostics(source, error.diagnostics);
    throw error instanceof ModelTooLargeError ? errorFromDiagnostics(source, [error.diagnostic]) : error;
  }
}

function nameClashesOf(clusters: RawMap, ofEntry: ReadonlyMap<string, readonly Copy[]>): Diagnostic[] {
  return [...ofEntry.values()]
    .flat()
    .filter(({ name, key }) => name !== key && Object.hasOwn(clusters, name))
    .map(({ name, key }) => ({
      path: ["clusters", name],
      message: `this is the name of a copy of ${key}; change all copies under clusters.${key}, or give this cluster another name`,
      atKey: true,
    }));
}

/** Throws a ScenarioError if a cluster has copies, which `command` cannot change one by one. */
export function refuseClusterCopies(written: RawMap, source: ScenarioSource, command: string): void {
  const name = Object.keys(asMap(written.clusters)).find(
    (cluster) => valueAt(written, ["clusters", cluster, "per"]) !== undefined,
  );
  if (name === undefined) return;
  const message = `${command} does not support copies of a cluster; use a file with one site, or try changes with quorate sweep`;
  throw errorFromDiagnostics(source, [{ path: ["clusters", name, "per"], message, atKey: true }]);
}
