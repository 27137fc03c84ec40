/**
 * Handles requests from a script or a user to put one host into maintenance. Like a rollout, a request waits
 * without a time limit while admission control cannot spare the host.
 */
import { NONE } from "../../../kernel/none.ts";
import { SortedListSet } from "../../../kernel/short-lists.ts";
import { builtInCauseIndex } from "../../../model/parts.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { AdmissionControl } from "../placement/admission.ts";
import type { Maintenance } from "./maintenance.ts";
import { CANNOT_SPARE_CAPACITY } from "./obstacles.ts";

export class MaintenanceRequests implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly maintenance: Maintenance;
  private readonly admission: AdmissionControl;
  private readonly retryTimer: number;
  /** For each cluster, the hosts whose maintenance requests are waiting for admission control. */
  private readonly waiting: SortedListSet;
  /**
   * For each host with a waiting request, the requested duration of the work in seconds, or 0 for the default
   * duration.
   */
  private readonly work: Float64Array;
  /**
   * For each host, 1 plus the incident number of its waiting request, so that 0 means that no request is
   * waiting.
   */
  private readonly incident: Int32Array;

  constructor(context: MechanismContext, maintenance: Maintenance, admission: AdmissionControl) {
    this.context = context;
    this.maintenance = maintenance;
    this.admission = admission;
    const { clusters, hosts } = context.model;
    const { arrays, timers } = context.engine;
    // Only admission control makes a request wait, so a model without admission control needs no per-host
    // state.
    const count = clusters.some(({ admission: { policy } }) => policy !== "none") ? hosts.length : 0;
    this.retryTimer = timers.block(clusters.length, (cluster) => this.retry(cluster));
    this.waiting = new SortedListSet(arrays, clusters.length, count);
    this.work = arrays.float64(count);
    this.incident = arrays.int32(count);
  }

  /** Requests the maintenance of `host`. A nonzero `work` overrides its duration, in seconds. */
  request(host: number, work = 0): void {
    const { model, engine, events } = this.context;
    if (this.incident[host] > 0) return;
    if (this.mayBegin(host)) {
      this.maintenance.maintain(host, undefined, work);
      return;
    }
    events.incidentOpened(builtInCauseIndex(model, "maintenance"), host);
    this.incident[host] = engine.queue.incident + 1;
    this.work[host] = work;
    this.waiting.add(model.hosts[host].cluster, host);
    events.drainBlocked(host, CANNOT_SPARE_CAPACITY, host);
  }

  /** Schedules a retry of the waiting requests of `cluster`, after its hosts or instances have changed. */
  wake(cluster: number): void {
    const { queue } = this.context.engine;
    if (this.waiting.first(cluster) !== NONE && !queue.isPending(this.retryTimer + cluster))
      queue.schedule(this.retryTimer + cluster, queue.now);
  }

  /**
   * Returns whether admission control lets the maintenance of `host` begin now. The result is always true for
   * a host that accepts no new instances, because `maintain` skips such a host.
   */
  private mayBegin(host: number): boolean {
    return !this.context.state.isOpen(host) || this.admission.admitsWithout(host);
  }

  private retry(cluster: number): void {
    const { engine, events } = this.context;
    for (const host of this.waiting.toArray(cluster).sort((a, b) => this.incident[a] - this.incident[b])) {
      if (!this.mayBegin(host)) continue;
      engine.queue.incident = this.incident[host] - 1;
      this.incident[host] = 0;
      this.waiting.remove(cluster, host);
      events.maintenanceWaitEnded(host);
      this.maintenance.maintain(host, undefined, this.work[host]);
    }
  }
}
