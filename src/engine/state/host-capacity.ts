/** The capacity that instances and stopped VMs commit on each host, and the indexes of what remains free. */
import type { Engine } from "../../kernel/engine.ts";
import type { UndoJournal } from "../../kernel/journal.ts";
import { capacityHeldByStoppedVms, type StoppedVm } from "../../model/hosts.ts";
import { type InstanceGroup, placementCpuOf } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import { EXCLUDED_HOST_CAPACITY } from "./capacity-index.ts";
import { FreeCapacityIndexes } from "./free-capacity.ts";
import { type HostOrderKey, HostTieBreakOrder } from "./host-ranks.ts";
import { HostState } from "./host-state.ts";
import { PlacementRuleTracker } from "./rules.ts";

export abstract class HostCapacity extends HostState {
  abstract readonly hostOf: Int32Array;
  /**
   * 1 for each host whose cluster has no instances and no maintenance, so that most of the handling of the
   * host's failures can be skipped. These flags never change.
   */
  readonly isBare: Uint8Array;
  /** The number of instances on each host, excluding incoming migrations. */
  readonly countOn: Int32Array;
  /**
   * The cores reserved on each host, including those of incoming migrations and stopped VMs. `reservedMemory`
   * is the equivalent in bytes. `allocatedCpu` and `allocatedMemory` include incoming migrations, but not
   * stopped VMs.
   */
  readonly reservedCpu: Float64Array;
  readonly reservedMemory: Float64Array;
  /** The cores that stopped VMs occupy on each host. `heldMemory` has their bytes. */
  readonly heldCpu: Float64Array;
  readonly heldMemory: Float64Array;
  /** The configured vCPUs of all instances on each host. `allocatedMemory` holds their configured bytes. */
  readonly allocatedCpu: Float64Array;
  readonly allocatedMemory: Float64Array;
  /** The total cores of the instances on each host, as the cluster's placement policy counts them. */
  private readonly placedCpu: Float64Array;
  /** The cores of one instance of each group, as the cluster's placement policy counts them. */
  private readonly placedCpuOfGroup: Float64Array;

  readonly freeCapacity: FreeCapacityIndexes;
  /** The order in which hosts win ties in this replication. */
  readonly ranks: HostTieBreakOrder;
  readonly rules: PlacementRuleTracker;
  /** The undo log of the instances and the committed capacity on each host. */
  protected readonly hostJournal: UndoJournal;

  constructor(model: Model, engine: Engine) {
    super(model, engine);
    const { arrays } = engine;
    const hosts = model.hosts.length;
    const workedOn = new Set([
      ...model.script.flatMap(({ maintenance }) => maintenance),
      ...model.changes.flatMap(({ stages }) =>
        stages.flatMap(({ kind, subjects }) => (kind === "host" ? subjects : [])),
      ),
    ]);
    const isBare = model.clusters.map(
      ({ hosts: members, instances: guests }) =>
        guests.length === 0 && !members.some((host) => workedOn.has(host)),
    );
    this.isBare = Uint8Array.from(model.hosts, ({ cluster }) => (isBare[cluster] ? 1 : 0));
    this.hostJournal = arrays.journal(hosts);
    this.reservedCpu = this.hostJournal.float64();
    this.reservedMemory = this.hostJournal.float64();
    this.heldCpu = this.hostJournal.float64();
    this.heldMemory = this.hostJournal.float64();
    this.allocatedCpu = this.hostJournal.float64();
    this.placedCpu = this.hostJournal.float64();
    this.placedCpuOfGroup = Float64Array.from(model.groups, (group) =>
      placementCpuOf(group, model.clusters[group.cluster].placement),
    );
    this.allocatedMemory = this.hostJournal.float64();
    this.countOn = this.hostJournal.int32();
    this.rules = new PlacementRuleTracker(
      model,
      arrays,
      (instance) => this.draining[this.hostOf[instance]] > 0,
    );
    this.freeCapacity = new FreeCapacityIndexes(model, arrays, this.rules);
    this.ranks = new HostTieBreakOrder(model, arrays);
    for (let host = 0; host < hosts; host++) {
      const held = capacityHeldByStoppedVms(model.hosts[host]);
      this.reservedCpu[host] = this.heldCpu[host] = held.cpu;
      this.reservedMemory[host] = this.heldMemory[host] = held.memory;
    }
  }

  abstract groupOf(instance: number): InstanceGroup;

  protected abstract notifyChange(cluster: number, host: number): void;

  /**
   * Returns the unallocated fraction of the scarcer of a host's CPU and memory, as placement counts them.
   * It is 1 for an empty host, 0 for a full one, and negative under overcommitment.
   */
  freeShare(host: number): number {
    const { cores, memory } = this.model.hosts[host];
    return 1 - Math.max(this.placedCpu[host] / cores, this.allocatedMemory[host] / memory);
  }

  /** Returns the `freeShare` of `host` plus a tiny random amount that breaks ties between hosts. */
  placementScore(host: number): number {
    return this.freeShare(host) + this.ranks.tieBreak(host, this.countOn[host]);
  }

  /**
   * Sets the tie-breaking order of the hosts from the key `draw`, and updates their scores in the capacity
   * indexes.
   */
  rankHosts(draw: HostOrderKey): void {
    this.ranks.use(draw);
    if (this.hostOf.length === 0) return;
    for (let host = 0; host < this.isBare.length; host++) if (this.isBare[host] === 0) this.index(host);
  }

  moveStoppedVm({ reservedCpu, reservedMemory }: StoppedVm, source: number, target: number): void {
    this.hold(
      source,
      -Math.min(reservedCpu, this.heldCpu[source]),
      -Math.min(reservedMemory, this.heldMemory[source]),
    );
    this.hold(target, reservedCpu, reservedMemory);
  }

  private hold(host: number, cpu: number, memory: number): void {
    this.hostJournal.changing(host);
    this.heldCpu[host] += cpu;
    this.heldMemory[host] += memory;
    this.reservedCpu[host] += cpu;
    this.reservedMemory[host] += memory;
    this.updateCapacity(host);
  }

  /** Reserves (`sign` is 1) or releases (`sign` is -1) the capacity of `instance` on `host`. */
  protected commit(instance: number, host: number, sign: 1 | -1): void {
    const group = this.groupOf(instance);
    this.hostJournal.changing(host);
    this.reservedCpu[host] += sign * group.reservedCpu;
    this.reservedMemory[host] += sign * group.reservedMemory;
    this.allocatedCpu[host] += sign * group.cpu;
    this.placedCpu[host] += sign * this.placedCpuOfGroup[this.model.instances[instance].group];
    this.allocatedMemory[host] += sign * group.memory;
    this.updateCapacity(host);
  }

  protected updateCapacity(host: number): void {
    this.notifyChange(this.model.hosts[host].cluster, host);
    this.index(host);
  }

  /**
   * Writes the current free capacity of `host` to the capacity indexes, or excludes the host from searches if
   * it accepts no new instances.
   */
  protected index(host: number): void {
    const { cores, memory } = this.model.hosts[host];
    if (!this.isOpen(host))
      this.freeCapacity.indexes.update(
        host,
        EXCLUDED_HOST_CAPACITY,
        EXCLUDED_HOST_CAPACITY,
        EXCLUDED_HOST_CAPACITY,
      );
    else
      this.freeCapacity.indexes.update(
        host,
        cores - this.reservedCpu[host],
        memory - this.reservedMemory[host],
        this.placementScore(host),
      );
  }
}
