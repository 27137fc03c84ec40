/**
 * Simulates Masakari's recovery method `reserved_host` (engine/drivers/taskflow/driver.py). All instances of
 * a failed host go to one reserved host, which then becomes an ordinary host. If no reserved host is left,
 * nothing is evacuated. When responders enable the failed host again, they are assumed to make it a reserved
 * host.
 */
import { NONE } from "../../../kernel/none.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { FailoverHosts } from "../placement/failover-hosts.ts";

export class ReservedHosts implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly failoverHosts: FailoverHosts;
  private readonly isUsedIn: readonly boolean[];
  /** For each failed host, the reserved host that was assigned to receive its instances, or -1. */
  private readonly taken: Int32Array | undefined;

  constructor(context: MechanismContext, failoverHosts: FailoverHosts) {
    this.context = context;
    this.failoverHosts = failoverHosts;
    const { model, engine } = context;
    this.isUsedIn = model.clusters.map(
      ({ recovery, admission }) =>
        recovery.usesReservedHosts === true && admission.policy === "dedicated" && admission.hosts > 0,
    );
    this.taken = this.isUsedIn.includes(true)
      ? engine.arrays.int32(model.hosts.length).fill(NONE)
      : undefined;
  }

  /** Returns whether the evacuation of `host` needs a reserved host, and none is in service. */
  isLackingFor(host: number): boolean {
    return this.isNeededFor(host) && this.firstFor(host) === NONE;
  }

  /**
   * Assigns a reserved host to the evacuation of `host`, if it needs one, and turns the reserved host into an
   * ordinary host. The caller must first check with `isLackingFor` that a reserved host is in service.
   */
  takeFor(host: number): void {
    if (this.taken === undefined || !this.isNeededFor(host)) return;
    this.taken[host] = this.firstFor(host);
    this.failoverHosts.set(this.taken[host], false);
  }

  /** Returns the only host to which the platform evacuates the failed `host`, or -1 if it may use any. */
  targetFor(host: number): number {
    return this.taken === undefined || host === NONE ? NONE : this.taken[host];
  }

  hostEnabled(host: number): void {
    if (this.taken === undefined || this.taken[host] === NONE) return;
    this.taken[host] = NONE;
    this.failoverHosts.set(host, true);
  }

  private isNeededFor(host: number): boolean {
    const { model, state } = this.context;
    return this.isUsedIn[model.hosts[host].cluster] && state.countOn[host] > 0;
  }

  private firstFor(host: number): number {
    const { model, state } = this.context;
    const { hosts } = model.clusters[model.hosts[host].cluster];
    return hosts.find((other) => this.failoverHosts.has(other) && state.isOpen(other)) ?? NONE;
  }
}
