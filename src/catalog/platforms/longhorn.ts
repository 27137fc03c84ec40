/** Longhorn on the hosts of a cluster; sources are paths in longhorn/longhorn-manager unless named otherwise. */
import { assumed, type Fact, fact } from "../fact.ts";
import type { Store } from "./platform.ts";
import { FROM_BACKUP } from "./server.ts";

const SETTING = "longhorn-manager, types/setting.go:";

/** Who works on its hosts knows what to wait for. */
export const longhornWorkedOn = (maintenance: Fact): Store => ({
  does: "Longhorn replicates each volume on a subset of the hosts.",
  copies: fact(3, "storage class harvester-longhorn, numberOfReplicas"),
  // auto-salvage: a volume lives while one replica is usable.
  need: () => 1,
  recovery: {
    diskTimeout: fact(
      "16s",
      `${SETTING} after twice the engine-replica-timeout, the volume gets a new device, and its VM stays paused until an operator restarts it (issue 11585)`,
    ),
    resumedWithin: fact("0s", `${SETTING} I/O blocks without an error until the timeout`),
  },
  store: {
    layout: fact("volumes", `${SETTING} each volume has replicas on a subset of the nodes`),
    pause: fact("8s", `${SETTING} engine-replica-timeout`),
    rebuildAfter: fact("600s", `${SETTING} replica-replenishment-wait-interval`),
    rebuildAfterDiskLoss: fact("600s", `${SETTING} replica-replenishment-wait-interval`),
    rebuildBandwidth: assumed(
      "300MB/s",
      "replica rebuild on NVMe over 10 Gb/s; Longhorn sets no limit by default",
    ),
    rebuildsPerHost: fact(5, `${SETTING} concurrent-replica-rebuild-per-node-limit`),
    resync: assumed("2m..15m", "a returning replica is compared by checksum, and changed data is copied"),
    restore: FROM_BACKUP,
    maintenance,
  },
});

export const LONGHORN = longhornWorkedOn(
  fact("while-available", `${SETTING} node-drain-policy block-if-contains-last-replica`),
);
