/**
 * Adds up the CPU and memory that the instances on a host need. Most hosts are far from full, so each query
 * first checks a cheap upper bound based on the allocated vCPUs and memory. It visits the instances only if
 * that bound exceeds the capacity.
 */
import { NONE } from "../../../kernel/none.ts";
import type { Model } from "../../../model/model.ts";
import { heldMemoryOf, peakCpuOf } from "../../../model/overload.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { ClusterState } from "../../state/state.ts";
import type { MechanismContext } from "../context.ts";

/** The relative tolerance for rounding errors when CPU or memory demand is compared with a capacity. */
export const RELATIVE_CAPACITY_TOLERANCE = 1e-9;

/**
 * A host's demand is assumed to stay within this many standard deviations above its daily peak. A normal
 * variable exceeds that bound with a probability of 3e-7.
 */
const DEVIATIONS_MAX = 5;

export class HostResourceDemand {
  /** For each instance group, the cores that one instance demands at the peak of the day. */
  readonly peakCpu: Float64Array;
  /**
   * For each instance group, the bytes of memory that one instance occupies when its host is not short of
   * memory.
   */
  readonly heldMemory: Float64Array;
  private readonly model: Model;
  private readonly state: ClusterState;
  /**
   * For each cluster, the largest daily peak demand of any instance, in cores per vCPU. It is 0 if the
   * cluster does not model overload.
   */
  private readonly peakPerCpu: Float64Array;
  /** For each cluster, the largest demand of any instance with random noise included, in cores per vCPU. */
  private readonly burstPerCpu: Float64Array;
  /** For each cluster, the largest ratio of occupied to configured memory among its instances. */
  private readonly heldPerByte: Float64Array;

  constructor({ model, state }: MechanismContext) {
    this.model = model;
    this.state = state;
    this.peakCpu = Float64Array.from(model.groups, peakCpuOf);
    this.heldMemory = Float64Array.from(model.groups, heldMemoryOf);
    this.peakPerCpu = new Float64Array(model.clusters.length);
    this.burstPerCpu = new Float64Array(model.clusters.length);
    this.heldPerByte = new Float64Array(model.clusters.length);
    model.groups.forEach(({ cluster, cpu, memory, demand }, group) => {
      if (model.clusters[cluster].overload === undefined) return;
      const peak = this.peakCpu[group] / cpu;
      const burst = Math.min(1, peak * (1 + DEVIATIONS_MAX * demand.noise));
      this.peakPerCpu[cluster] = Math.max(this.peakPerCpu[cluster], peak);
      this.burstPerCpu[cluster] = Math.max(this.burstPerCpu[cluster], burst);
      if (memory > 0)
        this.heldPerByte[cluster] = Math.max(this.heldPerByte[cluster], this.heldMemory[group] / memory);
    });
  }

  /** Returns whether the running instances on `host` would occupy more memory than the host has. */
  lacksMemory(host: number): boolean {
    const { cluster, memory } = this.model.hosts[host];
    const limit = memory * (1 + RELATIVE_CAPACITY_TOLERANCE);
    return (
      this.state.allocatedMemory[host] * this.heldPerByte[cluster] > limit &&
      this.sumOn(host, this.heldMemory) > limit
    );
  }

  /**
   * Returns whether the running instances on `host` need more memory than the host has, or whether their
   * daily peak CPU demand exceeds its cores.
   */
  isOverfull(host: number): boolean {
    const { cluster, cores } = this.model.hosts[host];
    const limit = cores * (1 + RELATIVE_CAPACITY_TOLERANCE);
    const mayLackCpu = this.state.allocatedCpu[host] * this.peakPerCpu[cluster] > limit;
    return (mayLackCpu && this.sumOn(host, this.peakCpu) > limit) || this.lacksMemory(host);
  }

  /** Returns whether the CPU demand on `host` can exceed its usable cores in some hour, noise included. */
  mayLackCpu(host: number): boolean {
    const { model, state } = this;
    const { cluster, cores } = model.hosts[host];
    const limit = cores * state.cpuShare[host] * (1 + RELATIVE_CAPACITY_TOLERANCE);
    if (state.allocatedCpu[host] * this.burstPerCpu[cluster] <= limit) return false;
    let peak = 0;
    let variance = 0;
    for (let instance = state.firstOn[host]; instance !== NONE; instance = state.nextOn[instance]) {
      const { group } = model.instances[instance];
      const deviation = this.peakCpu[group] * model.groups[group].demand.noise;
      peak += this.peakCpu[group];
      variance += deviation * deviation;
    }
    return peak + DEVIATIONS_MAX * Math.sqrt(variance) > limit;
  }

  /** Returns the larger of the fractions of its cores and its memory that `host` needs at the daily peak. */
  pressureOf(host: number): number {
    const { cores, memory } = this.model.hosts[host];
    return Math.max(this.sumOn(host, this.peakCpu) / cores, this.sumOn(host, this.heldMemory) / memory);
  }

  /**
   * Returns the value that `pressureOf` would have on every host if all hosts of `cluster` were in service
   * and evenly loaded.
   */
  evenPressureOf(cluster: number): number {
    const { hosts, instances } = this.model.clusters[cluster];
    const claimed = (amounts: Float64Array): number =>
      instances.reduce((sum, instance) => sum + amounts[this.model.instances[instance].group], 0);
    const capacity = (kind: "cores" | "memory"): number =>
      hosts.reduce((sum, host) => sum + this.model.hosts[host][kind], 0);
    return Math.max(claimed(this.peakCpu) / capacity("cores"), claimed(this.heldMemory) / capacity("memory"));
  }

  /** Adds up `amounts`, which has one value per instance group, over the running instances on `host`. */
  private sumOn(host: number, amounts: Float64Array): number {
    const { model, state } = this;
    let sum = 0;
    for (let instance = state.firstOn[host]; instance !== NONE; instance = state.nextOn[instance]) {
      if (state.phase[instance] === INSTANCE_RUNNING) sum += amounts[model.instances[instance].group];
    }
    return sum;
  }
}
