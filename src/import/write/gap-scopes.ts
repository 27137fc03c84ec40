/** Finds the components of an estate that a gap concerns, and the settings that close it. */
import type { ImportGap } from "../../scenario/schema/gaps.ts";
import type { ImportNote, InventoryHost, Vm } from "../inventory.ts";
import type { NoteObjectType } from "../notes/definition.ts";
import type { WrittenCluster } from "./cluster.ts";
import { distinctNames } from "./names.ts";
import type { GeneratedKubernetesCluster } from "./workloads.ts";

/**
 * The maximum number of names in each list of a gap's scope. The limit keeps the estate within its size
 * limits. A gap with a longer list concerns every service instead.
 */
const SCOPE_MAX = 1000;

/** The components that a gap concerns. A scope without any list concerns every service. */
interface GapScope extends Pick<ImportGap, "services" | "groups" | "clusters" | "callees"> {
  /** Whether the text of the gap names exactly these components. */
  readonly isSubject?: boolean;
}

export class GapScopeResolver {
  readonly #withPods: readonly GeneratedKubernetesCluster[];
  /**
   * The owners of each object, by its type and exported name. A workload's owner is its instance group, as
   * `cluster/group`. The owners of a host, VM or cluster are cluster names.
   */
  readonly #owners = new Map<NoteObjectType, Map<string, string[]>>();
  /** The dotted path of the group of each host and VM. */
  readonly #groupPaths = new Map<Vm | InventoryHost, string>();

  constructor(clusters: readonly WrittenCluster[], withPods: readonly GeneratedKubernetesCluster[]) {
    this.#withPods = withPods;
    for (const { name, workloads, groupNames } of withPods)
      for (const [i, { label }] of workloads.entries())
        this.#addOwner("workload", label, `${name}/${groupNames[i]}`);
    for (const { name, source, hosts, instances } of clusters) {
      this.#addOwner("cluster", source.name, name);
      for (const host of source.hosts) this.#addOwner("host", host.name, name);
      for (const vm of source.vms) this.#addOwner("VM", vm.name, name);
      for (const group of hosts)
        for (const host of group.hosts) this.#groupPaths.set(host, `clusters.${name}.hosts.${group.name}`);
      for (const group of instances)
        for (const vm of group.vms) this.#groupPaths.set(vm, `clusters.${name}.instances.${group.name}`);
    }
  }

  /**
   * Returns the components that a group of similar notes concerns. If the notes list services explicitly, the
   * result holds those services. Otherwise, it is derived from the inventory objects that the notes are
   * about.
   */
  of(notes: readonly ImportNote[]): GapScope {
    const services = this.#serviceNames(notes, "services");
    const concerned = this.#serviceNames(notes, "concerns");
    const callees = this.#serviceNames(notes, "callees");
    if (services ?? concerned ?? callees)
      return { services: services ?? concerned, callees, isSubject: Boolean(services ?? callees) };
    return this.#scopeOfObjects(notes);
  }

  /**
   * Returns the dotted scenario paths that close the gap once all are set, or an empty list if there are too
   * many.
   */
  settingsOf(notes: readonly ImportNote[]): string[] {
    const paths = notes.flatMap(({ settings = [], machines = [], definition: { groupKeys = [] } }) => {
      const groups = distinctNames(machines.flatMap((machine) => this.#groupPaths.get(machine) ?? []));
      return [...settings, ...groups.flatMap((group) => groupKeys.map((key) => `${group}.${key}`))];
    });
    return paths.length > SCOPE_MAX ? [] : distinctNames(paths);
  }

  #scopeOfObjects(notes: readonly ImportNote[]): GapScope {
    const type = notes[0].definition.objects;
    const owners: string[] = [];
    for (const name of notes.flatMap(({ names }) => names)) {
      const found = this.#owners.get(type)?.get(name);
      // An object that the estate lacks, such as an excluded workload, could have mattered to any service.
      if (found === undefined) return {};
      for (const owner of found) owners.push(owner);
    }
    const names = withinLimit(owners);
    if (names === undefined) return {};
    if (type === "workload") return { groups: names, isSubject: true };
    return { clusters: names, isSubject: type === "cluster" };
  }

  #serviceNames(
    notes: readonly ImportNote[],
    field: "services" | "concerns" | "callees",
  ): string[] | undefined {
    const services = notes.flatMap((note) => note[field] ?? []);
    return withinLimit(
      services.flatMap((service) =>
        this.#withPods.flatMap(({ proposals }) => proposals.nameOf(service) ?? []),
      ),
    );
  }

  #addOwner(type: NoteObjectType, name: string, owner: string): void {
    const byName = this.#owners.get(type) ?? new Map<string, string[]>();
    const owners = byName.get(name) ?? [];
    owners.push(owner);
    this.#owners.set(type, byName.set(name, owners));
  }
}

/** Returns the distinct `names`, or undefined if there are none or too many. */
function withinLimit(names: readonly string[]): string[] | undefined {
  const distinct = distinctNames(names);
  return distinct.length > 0 && distinct.length <= SCOPE_MAX ? distinct : undefined;
}
