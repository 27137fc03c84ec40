/**
 * Admits new pods within the resource quotas of their namespace. A refused pod waits in the scheduler's
 * queue, which models its controller's retries. A deleted pod frees its quota at once, instead of after it
 * has stopped.
 */
import { NONE } from "../../../kernel/none.ts";
import type { PodQuota } from "../../../model/kubernetes.ts";
import type { MechanismContext } from "../context.ts";
import { type PodTable, replicaOfPod } from "./pod-table.ts";

/**
 * The values of `ResourceQuotaAdmission.charge`:
 * - `NOTHING`: the pod uses no quota.
 * - `EXPORTED`: the pod existed at time 0, and uses the amount `exported` in `PodQuota.users`.
 * - `LATER`: the pod was created afterward, and uses the amount `later`.
 */
const NOTHING = 0;
const EXPORTED = 1;
const LATER = 2;

export class ResourceQuotaAdmission {
  private readonly quotas: readonly PodQuota[];
  private readonly pods: PodTable;
  private readonly charge: Uint8Array;

  constructor({ engine }: MechanismContext, pods: PodTable, quotas: readonly PodQuota[]) {
    this.quotas = quotas;
    this.pods = pods;
    this.charge = engine.arrays.uint8(pods.status.length);
  }

  /** Counts a pod that exists at time 0 against its quotas, even if that exceeds a quota. */
  begin(pod: number): void {
    this.charge[pod] = EXPORTED;
  }

  /** Counts a new pod against its quotas if all of them have room. Returns whether the pod is admitted. */
  admit(pod: number): boolean {
    if (this.charge[pod] === NOTHING && this.refusing(pod) === NONE) this.charge[pod] = LATER;
    return this.charge[pod] !== NOTHING;
  }

  release(pod: number): void {
    this.charge[pod] = NOTHING;
  }

  /** Returns the index of a quota that refuses `pod`, or -1. */
  refusing(pod: number): number {
    if (this.charge[pod] !== NOTHING) return NONE;
    return this.quotas.findIndex((quota) => {
      const needed = quota.users.get(replicaOfPod(pod))?.later ?? 0;
      return needed > 0 && this.usedOf(quota) + needed > quota.limit;
    });
  }

  private usedOf({ users }: PodQuota): number {
    let used = 0;
    for (const [replica, { exported, later }] of users) {
      const charge = this.charge[this.pods.current[replica]];
      if (charge === EXPORTED) used += exported;
      if (charge === LATER) used += later;
    }
    return used;
  }
}
