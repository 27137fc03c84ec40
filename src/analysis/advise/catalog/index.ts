/** The fixed catalog of changes that `quorate advise` tries. No entry changes a failure rate. */

import { automaticFailover } from "./automatic-failover.ts";
import { bakeTime } from "./bake-time.ts";
import type { ChangeCatalogEntry } from "./entry.ts";
import { fastRollback } from "./fast-rollback.ts";
import { headroom } from "./headroom.ts";
import { antiAffinity } from "./hypervisors/anti-affinity.ts";
import { enableHa } from "./hypervisors/enable-ha.ts";
import { guestReset } from "./hypervisors/guest-reset.ts";
import { isolationResponse } from "./hypervisors/isolation-response.ts";
import { masakari } from "./hypervisors/masakari.ts";
import { migrateOnDrain } from "./hypervisors/migrate-on-drain.ts";
import { nodeFencing } from "./hypervisors/node-fencing.ts";
import { disruptionBudget } from "./kubernetes/disruption-budget.ts";
import { longhornPodDeletion } from "./kubernetes/longhorn-pod-deletion.ts";
import { machineHealthCheck } from "./kubernetes/machine-health-check.ts";
import { outOfService } from "./kubernetes/out-of-service.ts";
import { podReplicas } from "./kubernetes/pod-replicas.ts";
import { podSpread } from "./kubernetes/pod-spread.ts";
import { rollingUpdate } from "./kubernetes/rolling-update.ts";
import { tolerations } from "./kubernetes/tolerations.ts";
import { onCall } from "./on-call.ts";
import { patroniFailsafe } from "./patroni-failsafe.ts";
import { quorumSize } from "./quorum-size.ts";
import { quorumWitness } from "./quorum-witness.ts";
import { rolloutBatch } from "./rollout-batch.ts";
import { secondSwitch } from "./second-switch.ts";
import { secondUplink } from "./second-uplink.ts";
import { spareHosts } from "./spare-hosts.ts";
import { spreadMembers } from "./spread-members.ts";
import { spreadWorkers } from "./spread-workers.ts";
import { replicatedStorage } from "./storage/replicated-storage.ts";
import { secondArray } from "./storage/second-array.ts";
import { storageFaultDomains } from "./storage/storage-fault-domains.ts";
import { storageLossRestart } from "./storage/storage-loss-restart.ts";
import { storageWitness } from "./storage/storage-witness.ts";
import { synchronousReplication } from "./synchronous-replication.ts";

export const CHANGE_CATALOG: readonly ChangeCatalogEntry[] = [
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
