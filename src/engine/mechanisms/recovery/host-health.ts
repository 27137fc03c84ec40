/**
 * Decides whether enough hosts are healthy for the platform to act on a failed host. If too few are healthy,
 * the fault probably lies elsewhere. A medik8s node health check counts workers and dedicated control-plane
 * hosts separately. Other platforms count all hosts of the cluster.
 */
import { workerHostsOf } from "../../../model/structure/host-roles.ts";
import type { MechanismContext } from "../context.ts";

/** The tolerance for rounding errors when a fraction of a cluster's hosts is compared with a host count. */
const ROUNDING = 1e-9;

export class MinHealthyHostsCheck {
  private readonly context: MechanismContext;
  /**
   * For each host, 1 if it is a worker node and its cluster's recovery distinguishes workers from other
   * hosts.
   */
  readonly isWorker: Uint8Array;
  /**
   * For each cluster, the hosts that are not workers. The list is empty if the cluster's recovery does not
   * distinguish workers from other hosts.
   */
  private readonly others: readonly (readonly number[])[];

  constructor(context: MechanismContext) {
    this.context = context;
    const { model } = context;
    this.isWorker = new Uint8Array(model.hosts.length);
    this.others = model.clusters.map((cluster) => {
      if (cluster.recovery.remediation === "none") return [];
      for (const host of workerHostsOf(model, cluster)) this.isWorker[host] = 1;
      return cluster.hosts.filter((host) => this.isWorker[host] === 0);
    });
  }

  /**
   * Returns whether at least the fraction `minHealthy` of the cluster's hosts is connected. A node health
   * check counts only hosts with the same role as `host` (worker or control plane).
   */
  areEnoughHealthy(host: number): boolean {
    const { model, state } = this.context;
    const { cluster } = model.hosts[host];
    const { minHealthy, remediation } = model.clusters[cluster].recovery;
    let connected = state.totals.connected[cluster];
    let joined = state.totals.joined[cluster];
    if (remediation === "health-check") {
      let othersConnected = 0;
      let othersJoined = 0;
      for (const other of this.others[cluster]) {
        if (state.isConnected(other)) othersConnected++;
        if (state.hasJoined(other)) othersJoined++;
      }
      const isWorker = this.isWorker[host] === 1;
      connected = isWorker ? connected - othersConnected : othersConnected;
      joined = isWorker ? joined - othersJoined : othersJoined;
    }
    return connected >= minHealthy * joined - ROUNDING;
  }
}
