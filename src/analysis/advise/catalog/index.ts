/** The closed catalog of changes that `quorate advise` tries. No entry changes a failure rate. */

import { antiAffinity } from "./anti-affinity.ts";
import { automaticFailover } from "./automatic-failover.ts";
import { bakeTime } from "./bake-time.ts";
import { disruptionBudget } from "./disruption-budget.ts";
import { enableHa } from "./enable-ha.ts";
import type { CatalogEntry } from "./entry.ts";
import { fastRollback } from "./fast-rollback.ts";
import { guestReset } from "./guest-reset.ts";
import { headroom } from "./headroom.ts";
import { isolationResponse } from "./isolation-response.ts";
import { longhornPodDeletion } from "./longhorn-pod-deletion.ts";
import { machineHealthCheck } from "./machine-health-check.ts";
import { masakari } from "./masakari.ts";
import { migrateOnDrain } from "./migrate-on-drain.ts";
import { nodeFencing } from "./node-fencing.ts";
import { onCall } from "./on-call.ts";
import { outOfService } from "./out-of-service.ts";
import { patroniFailsafe } from "./patroni-failsafe.ts";
import { podReplicas } from "./pod-replicas.ts";
import { podSpread } from "./pod-spread.ts";
import { quorumSize } from "./quorum-size.ts";
import { quorumWitness } from "./quorum-witness.ts";
import { replicatedStorage } from "./replicated-storage.ts";
import { rollingUpdate } from "./rolling-update.ts";
import { rolloutBatch } from "./rollout-batch.ts";
import { secondArray } from "./second-array.ts";
import { secondSwitch } from "./second-switch.ts";
import { secondUplink } from "./second-uplink.ts";
import { spareHosts } from "./spare-hosts.ts";
import { spreadMembers } from "./spread-members.ts";
import { spreadWorkers } from "./spread-workers.ts";
import { storageFaultDomains } from "./storage-fault-domains.ts";
import { storageLossRestart } from "./storage-loss-restart.ts";
import { storageWitness } from "./storage-witness.ts";
import { synchronousReplication } from "./synchronous-replication.ts";
import { tolerations } from "./tolerations.ts";

export const CATALOG: readonly CatalogEntry[] = [
  antiAffinity,
  spreadMembers,
  spreadWorkers,
  storageFaultDomains,
  enableHa,
  isolationResponse,
  storageLossRestart,
  guestReset,
  migrateOnDrain,
  masakari,
  nodeFencing,
  machineHealthCheck,
  headroom,
  quorumSize,
  spareHosts,
  secondSwitch,
  secondUplink,
  quorumWitness,
  onCall,
  rolloutBatch,
  bakeTime,
  podReplicas,
  podSpread,
  disruptionBudget,
  tolerations,
  rollingUpdate,
  storageWitness,
  synchronousReplication,
  automaticFailover,
  patroniFailsafe,
  outOfService,
  longhornPodDeletion,
  secondArray,
  replicatedStorage,
  fastRollback,
];
