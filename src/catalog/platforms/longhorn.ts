/**
 * Longhorn as a datastore on the hosts of a cluster. Sources are paths in longhorn/longhorn-manager unless
 * stated otherwise.
 */
import { assumed, type SourcedDefault, sourced } from "../sourced-default.ts";
import type { PlatformDatastore } from "./platform.ts";
import { BACKUP_RESTORE_TIME } from "./server.ts";
import { GRAY_FAILURE_POLICY, VOLUME_SALVAGE_DEFAULTS } from "./storage-faults.ts";

const SETTING = "longhorn-manager, types/setting.go:";

/**
 * Returns the defaults of a Longhorn datastore. The calling platform supplies `maintenance`, the condition
 * under which a host may be drained, and `restartsGuests`, which says whether Longhorn restarts a VM that
 * has lost its volume.
 */
export const longhornDatastore = (
  maintenance: SourcedDefault,
  restartsGuests: SourcedDefault,
): PlatformDatastore => ({
  does: "Longhorn replicates each volume on a subset of the hosts.",
  copies: sourced(3, "storage class harvester-longhorn, numberOfReplicas"),
  // With Longhorn's auto-salvage, a volume stays available while one replica is usable.
  need: () => 1,
  recovery: {
    diskTimeout: sourced(
      "16s",
      `${SETTING} after twice the engine-replica-timeout, the volume gets a new device, and its VM stays paused until it is restarted (issue 11585)`,
    ),
    resumedWithin: sourced("0s", `${SETTING} I/O blocks without an error until the timeout`),
  },
  store: {
    layout: sourced("volumes", `${SETTING} each volume has replicas on a subset of the nodes`),
    pause: sourced("8s", `${SETTING} engine-replica-timeout`),
    rebuildAfter: sourced("600s", `${SETTING} replica-replenishment-wait-interval`),
    rebuildAfterDiskLoss: sourced("600s", `${SETTING} replica-replenishment-wait-interval`),
    rebuildBandwidth: assumed(
      "300MB/s",
      "Longhorn 1.6 measured 382 MB/s over 10 Gb/s, and 5 MB/s for fragmented data (its sizing report for medium nodes); issues 1795, 1948 and 2053, from before a speed-up, show 42 to 100 MB/s",
    ),
    rebuildsPerHost: sourced(5, `${SETTING} concurrent-replica-rebuild-per-node-limit`),
    resync: assumed("2m..15m", "a returning replica is compared by checksum, and changed data is copied"),
    restore: BACKUP_RESTORE_TIME,
    maintenance,
    restartsGuests,
    spreadsOverZones: sourced(true, `${SETTING} replica-zone-soft-anti-affinity`),
    ...GRAY_FAILURE_POLICY,
    flappingPause: sourced(
      "0s",
      `${SETTING} engine-replica-timeout also applies to a replica that keeps failing`,
    ),
    flappingLimit: sourced(
      5,
      "longhorn-manager, scheduler/replica_scheduler.go FailedReplicaMaxRetryCount: a failed replica is reused at most five times",
    ),
    ...VOLUME_SALVAGE_DEFAULTS,
  },
});

/** The Longhorn datastore with Longhorn's own defaults for draining nodes and for restarting guests. */
export const LONGHORN_DATASTORE = longhornDatastore(
  sourced("while-available", `${SETTING} node-drain-policy block-if-contains-last-replica`),
  sourced(true, `${SETTING} auto-delete-pod-when-volume-detached-unexpectedly`),
);
