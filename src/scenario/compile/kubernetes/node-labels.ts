/** Resolves the topology keys of a Kubernetes cluster to node labels, failure domains or hypervisors. */
import { entryIn } from "../../../kernel/entry-in.ts";
import { NONE } from "../../../kernel/none.ts";
import { PER_NODE_TOPOLOGY_NAME, type TopologyLabel } from "../../../model/kubernetes.ts";
import type { LocationSpec } from "../../schema/places.ts";
import type { NameAtPath } from "../../schema/reference.ts";
import type { Compilation } from "../compilation.ts";
import { domainKindsCoveringAll, domainMatcher } from "../dependencies.ts";

const HYPERVISOR = "hypervisor";

/** Collects the topologies that the workloads and the node controller of one cluster use. */
export class TopologyCollector {
  readonly all: TopologyLabel[] = [];
  readonly #compilation: Compilation;
  readonly #nodes: readonly number[];
  /**
   * The values of the node labels that the scenario sets, keyed by label and then by the node's host index.
   */
  readonly #labels = new Map<string, Map<number, string>>();
  readonly #endsByKey = new Map<string, readonly (string | number | undefined)[]>();

  constructor(compilation: Compilation, cluster: number) {
    this.#compilation = compilation;
    const { name, hosts } = compilation.clusters[cluster];
    this.#nodes = hosts;
    for (const [group, { labels = {} }] of Object.entries(compilation.scenario.clusters[name].hosts)) {
      const members = compilation.names.indicesOf(`${name}/${group}`, ["host"]);
      for (const [label, values] of Object.entries(labels)) this.#addLabel(name, members, label, values);
    }
  }

  /** Returns the index of the topology with one domain per node. */
  ofNodes(): number {
    return this.#indexOf(PER_NODE_TOPOLOGY_NAME);
  }

  /** Returns the index of the topology `key`, or -1 if no node has such a label or domain. */
  find(key: string): number {
    return this.#ends(key).some((end) => end !== undefined) ? this.#indexOf(key) : NONE;
  }

  /**
   * Returns the index of the topology `key`. Reports an error if no node has a value for `key`. Unless `key`
   * is a node label, also reports an error if only some nodes have a value.
   */
  require({ name: key, path }: NameAtPath): number {
    const compilation = this.#compilation;
    const ends = this.#ends(key);
    const unplaced = ends.filter((end) => end === undefined).length;
    if (unplaced === ends.length) {
      const physical = [...this.#sources(key).keys()].map((host) => compilation.domainsOfHost[host]);
      const kinds = domainKindsCoveringAll(compilation, physical);
      const known = [PER_NODE_TOPOLOGY_NAME, HYPERVISOR, ...this.#labels.keys(), ...kinds];
      compilation.reportUnknown(path, "node label or domain kind", key, known);
    } else if (unplaced > 0 && !this.#labels.has(key))
      compilation.report(
        path,
        `some nodes, or the hosts below them, are not in any ${key}; set their location with "in"`,
      );
    return this.#indexOf(key);
  }

  #addLabel(cluster: string, members: readonly number[], label: string, values: LocationSpec): void {
    const { hosts } = this.#compilation;
    const valueAt = entryIn(this.#labels, label, () => new Map<number, string>());
    for (const { name } of values.distributed) for (const node of members) valueAt.set(node, name);
    const byName = new Map(members.map((node) => [hosts[node].name.slice(cluster.length + 1), node]));
    let next = 0;
    for (const { place, members: named } of values.explicit ?? []) {
      if (typeof named === "number") {
        if (next + named > members.length)
          this.#compilation.report(place.path, `the counts exceed the number of nodes (${members.length})`);
        for (const node of members.slice(next, next + named)) valueAt.set(node, place.name);
        next += named;
        continue;
      }
      for (const name of named) {
        const node = byName.get(name);
        if (node === undefined) this.#compilation.reportUnknown(place.path, "node", name, [...byName.keys()]);
        else valueAt.set(node, place.name);
      }
    }
    if (values.distributed.length > 1)
      this.#compilation.report(values.distributed[1].path, "a node has only one value for each label");
  }

  /** Returns the hosts on which the VM of the nested `host` can run, or an empty list for a physical host. */
  #hostsBelow(host: number): readonly number[] {
    const { hosts, instances, groups, clusters } = this.#compilation;
    const { nestedIn } = hosts[host];
    if (nestedIn === undefined) return [];
    const { hosts: below, witnesses = [] } = clusters[groups[instances[nestedIn].group].cluster];
    return witnesses.length === 0 ? below : below.filter((each) => !witnesses.includes(each));
  }

  /**
   * Returns a function that gives a host's value for the topology `key`, or undefined if the host itself has
   * none.
   */
  #valuesOf(key: string): (host: number) => string | number | undefined {
    const { hosts, domainsOfHost } = this.#compilation;
    const labeled = this.#labels.get(key);
    if (key === PER_NODE_TOPOLOGY_NAME) return (host) => host;
    if (labeled !== undefined) return (host) => labeled.get(host);
    if (key === HYPERVISOR) return (host) => (hosts[host].nestedIn === undefined ? host : undefined);
    const matches = domainMatcher(this.#compilation, key);
    return (host) => [...domainsOfHost[host]].find(matches);
  }

  /**
   * Maps each node of the cluster to its value for the topology `key`, or to undefined if it has none. If
   * `key` is not a node label, a nested node without a value is replaced in the map by the hosts that can run
   * its VM.
   */
  #sources(key: string): Map<number, string | number | undefined> {
    const valueAt = this.#valuesOf(key);
    const sources = new Map<number, string | number | undefined>();
    const seen = new Set(this.#nodes);
    for (const host of seen) {
      const value = valueAt(host);
      const below = value === undefined && !this.#labels.has(key) ? this.#hostsBelow(host) : [];
      if (below.length === 0) sources.set(host, value);
      for (const each of below) seen.add(each);
    }
    return sources;
  }

  /**
   * Returns every value that a node can have for the topology `key`, including undefined for each host that
   * supplies no value.
   */
  #ends(key: string): readonly (string | number | undefined)[] {
    return entryIn(this.#endsByKey, key, () => [...this.#sources(key).values()]);
  }

  #indexOf(key: string): number {
    const known = this.all.findIndex(({ name }) => name === key);
    if (known !== NONE) return known;
    const placeOfHost = new Int32Array(this.#compilation.hosts.length).fill(NONE);
    const numbers = new Map<string | number, number>();
    for (const [host, value] of this.#sources(key)) {
      if (value === undefined) continue;
      placeOfHost[host] = numbers.get(value) ?? numbers.size;
      numbers.set(value, placeOfHost[host]);
    }
    const followsVm = key === HYPERVISOR && !this.#labels.has(key);
    return this.all.push({ name: key, placeOfHost, places: numbers.size, followsVm }) - 1;
  }
}
