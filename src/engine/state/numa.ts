/**
 * Tracks reservations on NUMA nodes. A host consists of identical nodes that split its cores, memory and huge
 * pages equally. A NUMA-bound instance must fit in a single node. Other instances float across nodes and
 * count only against the whole host, because they can use whatever is left on any node. If a host reserves
 * huge pages, only instances with huge pages use them, and those instances use no other memory.
 *
 * A bound instance goes to the fitting node with the most free cores, and ties go to the first. This has been
 * Nova's default since 2022 (26.0.0 release notes, `packing_host_numa_cells_allocation_strategy` false).
 */

import type { StateArrays } from "../../kernel/arrays.ts";
import { NONE } from "../../kernel/none.ts";
import type { Host } from "../../model/hosts.ts";
import type { InstanceGroup } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import { fitsInto } from "./capacity-index.ts";

/** The capacity of one NUMA node: its cores, its bytes of regular memory and its bytes of huge pages. */
export interface NumaNodeCapacity {
  readonly cores: number;
  readonly memory: number;
  readonly hugePages: number;
}

/** Returns the capacity of each of a host's identical NUMA nodes. */
export function numaNodeCapacityOf({ cores, memory, hugePages, numaNodes }: Host): NumaNodeCapacity {
  return {
    cores: cores / numaNodes,
    memory: (memory - hugePages) / numaNodes,
    hugePages: hugePages / numaNodes,
  };
}

/**
 * Returns whether the engine must track NUMA nodes, which it must if the model has NUMA-bound instances or
 * reserved huge pages.
 */
export function needsNuma({ hosts, groups }: Model): boolean {
  return groups.some(({ numaBound }) => numaBound) || hosts.some(({ hugePages }) => hugePages > 0);
}

/**
 * Returns whether NUMA nodes and huge pages would let an instance of `group` fit on `host` if the host were
 * empty.
 */
export function fitsNumaOfEmptyHost(host: Host, group: InstanceGroup): boolean {
  const { reservedCpu, reservedMemory, numaBound, hugePages } = group;
  if (!numaBound) return fitsInto(host.memory - host.hugePages, reservedMemory);
  const node = numaNodeCapacityOf(host);
  const memory = hugePages && host.hugePages > 0 ? node.hugePages : node.memory;
  return fitsInto(node.cores, reservedCpu) && fitsInto(memory, reservedMemory);
}

export class NumaNodes {
  private readonly model: Model;
  private readonly reservedMemory: Float64Array;
  private readonly sizes: readonly NumaNodeCapacity[];
  /** For each host, the index of its first NUMA node in the arrays `cpu`, `memory` and `hugePages`. */
  readonly first: Int32Array;
  /** The cores that NUMA-bound instances reserve on each NUMA node, including incoming migrations. */
  readonly cpu: Float64Array;
  /**
   * The bytes of regular memory that NUMA-bound instances reserve on each NUMA node, including incoming
   * migrations.
   */
  readonly memory: Float64Array;
  /**
   * The bytes of huge pages that NUMA-bound instances reserve on each NUMA node, including incoming
   * migrations.
   */
  readonly hugePages: Float64Array;
  /** For each host, the bytes of its huge-page pool that instances have reserved. */
  private readonly hugeTaken: Float64Array;
  /** For each instance, the zero-based NUMA node that it occupies on its host, or -1. */
  readonly nodeOf: Int32Array;
  /** For each instance, the zero-based NUMA node that it has reserved on its migration target, or -1. */
  readonly targetNodeOf: Int32Array;

  /**
   * `reservedMemory` holds the bytes that instances reserve on each host. The caller keeps that array up to
   * date.
   */
  constructor(model: Model, arrays: StateArrays, reservedMemory: Float64Array) {
    this.model = model;
    this.reservedMemory = reservedMemory;
    this.sizes = model.hosts.map(numaNodeCapacityOf);
    this.first = new Int32Array(model.hosts.length);
    let count = 0;
    model.hosts.forEach(({ numaNodes }, host) => {
      this.first[host] = count;
      count += numaNodes;
    });
    this.cpu = arrays.float64(count);
    this.memory = arrays.float64(count);
    this.hugePages = arrays.float64(count);
    this.hugeTaken = arrays.float64(model.hosts.length);
    this.nodeOf = arrays.int32(model.instances.length).fill(NONE);
    this.targetNodeOf = arrays.int32(model.instances.length).fill(NONE);
  }

  /**
   * Returns whether `host` has enough free memory of the kind (regular or huge pages) that suits an instance
   * of `group`, and a fitting NUMA node if the instance is NUMA-bound. The caller must check the capacity of
   * the host as a whole.
   */
  fits(group: InstanceGroup, host: number): boolean {
    const { memory, hugePages } = this.model.hosts[host];
    if (hugePages > 0 && !group.hugePages) {
      const ordinary = this.reservedMemory[host] - this.hugeTaken[host];
      if (!fitsInto(memory - hugePages - ordinary, group.reservedMemory)) return false;
    }
    return !group.numaBound || this.nodeFor(group, host) !== NONE;
  }

  /** Reserves a NUMA node for a NUMA-bound instance that has just been placed on `host`. */
  attached(instance: number, host: number): void {
    const group = this.groupOf(instance);
    if (!group.numaBound) return;
    this.nodeOf[instance] = this.reserveBestNode(group, host);
  }

  /** Releases the NUMA node of an instance that has just been removed from `host`. */
  detached(instance: number, host: number): void {
    if (this.nodeOf[instance] === NONE) return;
    this.claim(this.groupOf(instance), host, this.nodeOf[instance], -1);
    this.nodeOf[instance] = NONE;
  }

  /** Reserves a NUMA node on `host`, the migration target of a NUMA-bound instance. */
  targetReserved(instance: number, host: number): void {
    const group = this.groupOf(instance);
    if (!group.numaBound) return;
    this.targetNodeOf[instance] = this.reserveBestNode(group, host);
  }

  /** Releases the NUMA node that an instance had reserved on its migration target `host`. */
  targetReleased(instance: number, host: number): void {
    if (this.targetNodeOf[instance] === NONE) return;
    this.claim(this.groupOf(instance), host, this.targetNodeOf[instance], -1);
    this.targetNodeOf[instance] = NONE;
  }

  /**
   * Makes the NUMA node reserved on the migration target the instance's current node. The instance must
   * already be detached from its source.
   */
  switchedToTarget(instance: number): void {
    this.nodeOf[instance] = this.targetNodeOf[instance];
    this.targetNodeOf[instance] = NONE;
  }

  /**
   * Reserves capacity on the NUMA node of `host` that fits and has the most free cores, and returns that
   * node. Falls back to node 0 if none fits, although placement never chooses such a host.
   */
  private reserveBestNode(group: InstanceGroup, host: number): number {
    const node = Math.max(0, this.nodeFor(group, host));
    this.claim(group, host, node, 1);
    return node;
  }

  private claim(group: InstanceGroup, host: number, node: number, sign: 1 | -1): void {
    const at = this.first[host] + node;
    this.cpu[at] += sign * group.reservedCpu;
    if (group.hugePages && this.model.hosts[host].hugePages > 0) {
      this.hugePages[at] += sign * group.reservedMemory;
      this.hugeTaken[host] += sign * group.reservedMemory;
    } else this.memory[at] += sign * group.reservedMemory;
  }

  /**
   * Returns the NUMA node of `host` with the most free cores that fits a NUMA-bound instance of `group`, or
   * -1. Ties go to the first node.
   */
  private nodeFor(group: InstanceGroup, host: number): number {
    const size = this.sizes[host];
    const usesHugePages = group.hugePages && size.hugePages > 0;
    const memory = usesHugePages ? size.hugePages : size.memory;
    const taken = usesHugePages ? this.hugePages : this.memory;
    const first = this.first[host];
    const end = first + this.model.hosts[host].numaNodes;
    let best = NONE;
    let mostCores = Number.NEGATIVE_INFINITY;
    for (let at = first; at < end; at++) {
      const cores = size.cores - this.cpu[at];
      if (cores <= mostCores || !fitsInto(cores, group.reservedCpu)) continue;
      if (!fitsInto(memory - taken[at], group.reservedMemory)) continue;
      best = at - first;
      mostCores = cores;
    }
    return best;
  }

  private groupOf(instance: number): InstanceGroup {
    return this.model.groups[this.model.instances[instance].group];
  }
}
