/** Clusters: hosts, the instances on them, and the policies they are run with. */

import type { AdmissionPolicy } from "./policies/admission.ts";
import type { MaintenancePolicy } from "./policies/maintenance.ts";
import type { MigrationPolicy } from "./policies/migration.ts";
import type { PlacementPolicy } from "./policies/placement.ts";
import type { ProactivePolicy } from "./policies/proactive.ts";
import type { RebalancingPolicy } from "./policies/rebalancing.ts";
import type { RecoveryPolicy } from "./policies/recovery.ts";

export interface Pool {
  readonly name: string;
}

export interface Cluster {
  readonly name: string;
  readonly platform: string;
  /** Consecutive. */
  readonly hosts: readonly number[];
  readonly instances: readonly number[];
  readonly pools: readonly Pool[];
  /** Index of the service without which there is no migration, rebalancing or maintenance; -1: always there. */
  readonly management: number;
  readonly recovery: RecoveryPolicy;
  /** The first crew also starts what does not start by itself, when it is there; otherwise somebody does, after `recovery.operator`. */
  readonly isStartedByCrew: boolean;
  readonly admission: AdmissionPolicy;
  readonly migration: MigrationPolicy;
  readonly placement: PlacementPolicy;
  readonly rebalancing: RebalancingPolicy;
  readonly maintenance: MaintenancePolicy;
  readonly proactive: ProactivePolicy;
}

/** Whether a controller moves the instances of a cluster. */
export function isRebalanced({ rebalancing, migration }: Cluster): boolean {
  return rebalancing.enabled && migration.enabled;
}
