/**
 * Tracks slowed hosts, which retain only a fraction of their network bandwidth and CPU. If several slowdowns
 * overlap, the smallest fraction applies, separately for network and CPU; the fractions are not multiplied.
 */
import type { SlowedHostCapacity } from "../../../model/effects.ts";
import type { MechanismContext } from "../context.ts";

export class HostSlowdownTracker {
  private readonly context: MechanismContext;
  /**
   * The distinct degrees of host slowdown (reduced performance rather than an outage) that the model's
   * failure modes and dependencies can cause.
   */
  private readonly kinds: readonly SlowedHostCapacity[];
  /** Maps each slowdown to its index in `kinds`. */
  private readonly numberOf: ReadonlyMap<SlowedHostCapacity, number>;
  /**
   * For each host and each slowdown in `kinds`, the number of causes that currently impose that slowdown on
   * the host. It is a matrix with one row per host.
   */
  private readonly reasons: Int32Array;

  constructor(context: MechanismContext) {
    this.context = context;
    const { domains, hosts, processes } = context.model;
    const requirements = [...domains, ...hosts].flatMap((owner) => owner.requirements);
    const defined = [...requirements, ...processes].flatMap(({ slow }) => (slow === undefined ? [] : [slow]));
    this.kinds = [...new Set(defined)];
    this.numberOf = new Map(this.kinds.map((slow, number) => [slow, number]));
    this.reasons = context.engine.arrays.int32(hosts.length * this.kinds.length);
  }

  /**
   * Applies the slowdown `slow` to `host`. Calls are counted, so the slowdown lasts until each has been
   * matched by a call to `end`.
   */
  begin(host: number, slow: SlowedHostCapacity): void {
    this.reasons[this.cellOf(host, slow)]++;
    this.refresh(host);
    this.context.events.hostSlowed(host, slow.pause);
  }

  end(host: number, slow: SlowedHostCapacity): void {
    this.reasons[this.cellOf(host, slow)]--;
    this.refresh(host);
    this.context.events.hostSlowed(host, 0);
  }

  private refresh(host: number): void {
    const { state } = this.context;
    let network = 1;
    let cpu = 1;
    for (let number = 0; number < this.kinds.length; number++) {
      if (this.reasons[host * this.kinds.length + number] === 0) continue;
      network = Math.min(network, this.kinds[number].network);
      cpu = Math.min(cpu, this.kinds[number].cpu);
    }
    state.networkShare[host] = network;
    state.cpuShare[host] = cpu;
  }

  private cellOf(host: number, slow: SlowedHostCapacity): number {
    const number = this.numberOf.get(slow);
    if (number === undefined) throw new Error("the slowdown is not defined in the model");
    return host * this.kinds.length + number;
  }
}
