/** Ceph on the hosts of a cluster; sources are paths in ceph/ceph. */
import { assumed, type Fact, fact } from "../fact.ts";
import type { Store } from "./platform.ts";
import { FROM_BACKUP } from "./server.ts";

const OUT = "ceph src/common/options/mon.yaml.in mon_osd_down_out_interval";

/** Who works on its hosts knows what to wait for, and for how long nothing is to be rebuilt meanwhile. */
export const cephWorkedOn = (maintenance: Fact, rebuildAfterWork: Fact): Store => ({
  does: "Ceph distributes the replicated data of each volume across all hosts.",
  copies: fact(3, "ceph src/common/options osd_pool_default_size"),
  // ceph src/common/options osd_pool_default_min_size: size - size / 2, rounded down.
  need: (copies) => copies - Math.floor(copies / 2),
  recovery: { resumedWithin: fact("0s", "RBD requests block without an error, so no guest is paused") },
  store: {
    layout: fact("spread", "CRUSH spreads the placement groups of each volume over all hosts"),
    pause: fact("20s..25s", "ceph src/common/options: osd_heartbeat_grace 20 s, osd_heartbeat_interval 6 s"),
    rebuildAfter: fact("600s", `${OUT}; a whole rack is never marked out (mon_osd_down_out_subtree_limit)`),
    rebuildAfterDiskLoss: fact("600s", OUT),
    rebuildBandwidth: assumed("200MB/s", "bandwidth that a host devotes to recovery"),
    rebuildsPerHost: assumed(10, "one backfill per OSD (osd_max_backfills 1), with about ten OSDs per host"),
    resync: assumed("1m..10m", "only changed data is copied"),
    restore: FROM_BACKUP,
    maintenance,
    rebuildAfterWork,
  },
});

/** People set the flag noout, and take it away. */
export const NO_OUT = assumed("1h", "an operator sets noout, and clears it if the host does not return");

/** Ceph on Kubernetes. */
export const ROOK = cephWorkedOn(
  fact(
    "when-whole",
    "rook design/ceph/ceph-managed-disruptionbudgets.md: no host in another failure domain can be drained until all placement groups are active+clean",
  ),
  fact("30m", "rook deploy/examples/cluster.yaml osdMaintenanceTimeout"),
);
