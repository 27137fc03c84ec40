/** Names the real objects behind a scenario's clusters and groups, with placeholders for unknown names. */
import type {
  RealCluster,
  RealHost,
  RealObjectsByCluster,
  RealVm,
  RealWorkload,
} from "../../../../scenario/real-names.ts";

/** Returns a placeholder to use in commands when the real name of the scenario object `name` is unknown. */
export function placeholderFor(name: string): string {
  return `NAME_OF_${name}`;
}

function own<T>(record: Readonly<Record<string, T>> | undefined, key: string): T | undefined {
  return record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined;
}

/**
 * Looks up the real names of one cluster's objects. Imported names and names in a handwritten scenario count
 * as real, but the generated, numbered names of a group's members become placeholders.
 */
export class RealNameLookup {
  readonly name: string;
  readonly datacenter: string | undefined;
  readonly #imported: RealCluster | undefined;
  readonly #isWrittenByHand: boolean;
  readonly #hostGroups: readonly string[];

  /** `names` is undefined for a scenario without an imported estate. */
  constructor(names: RealObjectsByCluster | undefined, cluster: string, hostGroups: readonly string[]) {
    this.#imported = own(names, cluster);
    this.#isWrittenByHand = names === undefined;
    this.#hostGroups = hostGroups;
    this.name = this.#imported?.name ?? this.#chosen(cluster);
    this.datacenter = this.#imported?.datacenter;
  }

  host(name: string): RealHost {
    const isNumbered = this.#hostGroups.includes(name.replace(/-\d+$/, ""));
    return (
      own(this.#imported?.hosts, name) ?? { name: isNumbered ? placeholderFor(name) : this.#chosen(name) }
    );
  }

  hostNames(names: readonly string[]): string[] {
    return names.map((name) => this.host(name).name);
  }

  vms(group: string, instances: readonly string[]): RealVm[] {
    const known = own(this.#imported?.vms, group) ?? [];
    return instances.map((instance, i) => known[i] ?? { name: placeholderFor(instance) });
  }

  workload(group: string): RealWorkload | undefined {
    return own(this.#imported?.workloads, group);
  }

  workloadName(group: string): string {
    return this.workload(group)?.name ?? this.#chosen(group);
  }

  /**
   * Returns the key of the node label that identifies locations of the kind `level`, or undefined if the
   * nodes have no such label.
   */
  labelFor(level: string): string | undefined {
    const keys = this.#imported?.topologyKeys?.filter((key) => key.split("/").at(-1) === level);
    return keys?.find((key) => key.startsWith("topology.kubernetes.io/")) ?? keys?.[0];
  }

  #chosen(name: string): string {
    return this.#isWrittenByHand ? name : placeholderFor(name);
  }
}

/** Returns the ID of a guest in Proxmox VE, such as vm:100. */
export function proxmoxGuestId({ name, resource }: RealVm): string {
  return resource ?? `vm:${name.replace(/^NAME_OF_/, "ID_OF_")}`;
}
