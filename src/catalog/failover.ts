/**
 * The default settings for failover from a primary to its standbys, for data replication, and for backups.
 */

import type { FailoverManager, FailoverManagerPolicy } from "../model/service-data.ts";
import { BACKUP_RESTORE_TIME } from "./platforms/server.ts";
import { RANGE_OF_GUESSED_TIME } from "./plausible-ranges.ts";
import { assumed, type DefaultTree, sourced } from "./sourced-default.ts";

const PATRONI = "patroni docs/dynamic_configuration.rst";

const ANY_FAILOVER: DefaultTree = {
  by: assumed("automatic", "database operators and Patroni fail over by themselves"),
  fails: assumed("0%", "no rate per attempt is published, so failovers fail only if you say how often"),
  repair: assumed("15m..1h", "a responder finds the cause and promotes a standby", RANGE_OF_GUESSED_TIME),
  switchover: assumed("5s..20s", "CloudNativePG's end-to-end tests allow a switchover 20 s"),
  restart: assumed("5s..15s", "a demoted primary retakes its lock within one loop of 10 s, and is promoted"),
  failback: sourced("never", "in Patroni and CloudNativePG, the old primary returns as a standby"),
  fencing: assumed(true, "a standby is promoted only when the primary has stopped accepting writes"),
};

/**
 * The defaults of an automatic failover when no manager is named. They combine the slower failover of
 * CloudNativePG with the leader lock of Patroni.
 */
export const AUTOMATIC_FAILOVER_DEFAULTS: DefaultTree = {
  ...ANY_FAILOVER,
  takes: sourced(
    "40s..80s",
    "cloudnative-pg/cloudnative-pg#6154 and #6168: measured after the loss of a node",
  ),
  lease: sourced("10s..20s", `${PATRONI}: retry_timeout 10 s, plus up to loop_wait 10 s`),
};

/**
 * The defaults of each failover manager, where they differ from the generic `AUTOMATIC_FAILOVER_DEFAULTS`.
 */
export const FAILOVER_MANAGER_DEFAULTS: Readonly<Record<FailoverManager, DefaultTree>> = {
  generic: {},
  patroni: {
    takes: sourced("20s..30s", `${PATRONI}: the lock is renewed every 10 s (loop_wait) and lasts 30 s (ttl)`),
    databaseTakes: sourced("300s..320s", `${PATRONI}: primary_start_timeout 300 s, plus up to two loops`),
    maxLag: assumed(
      "30s",
      "maximum_lag_on_failover is 1 MiB, which a light load of 35 kB/s writes in this time",
    ),
    synchronousStandbys: sourced(1, "patroni docs/replication_modes.rst: synchronous_node_count"),
    switchover: assumed("5s..20s", "a shutdown of the primary, and up to one loop_wait of 10 s"),
  },
  "cloudnative-pg": {
    restart: assumed("20s..40s", "the kubelet restarts the container, which recovers and passes its probes"),
    databaseTakes: assumed("20s..40s", "three readiness probes fail 10 s apart, and a standby is promoted"),
    lease: sourced(
      "20s..30s",
      "cloudnative-pg 1.27: an isolated primary stops within livenessProbeTimeout, 30 s",
    ),
  },
};

/**
 * How each failover manager behaves. The sources are patroni/ha.py, and failover.md and instance_manager.md
 * in the manual of CloudNativePG 1.27.
 */
export const FAILOVER_MANAGER_POLICIES: Readonly<Record<FailoverManager, FailoverManagerPolicy>> = {
  generic: {},
  patroni: { needsStore: true, keepsTrying: true },
  "cloudnative-pg": { needsStore: true, isOperator: true, stopsOnlyIfIsolated: true, acceptsLoss: true },
};

/** The defaults for a failover that responders perform by hand. */
export const MANUAL_FAILOVER_DEFAULTS: DefaultTree = {
  ...ANY_FAILOVER,
  takes: assumed("15m..1h", "responders decide, and then follow a runbook"),
  switchover: assumed("15m..1h", "a planned move follows the same runbook"),
  lease: assumed("never", "without automatic failover, the primary holds no lock"),
};

/** The default for data replication from a primary to its standbys, which is asynchronous. */
export const DATA_REPLICATION_DEFAULT = assumed(
  { lag: "1s" },
  "PostgreSQL and MySQL replicate asynchronously by default",
);

export const BACKUP_DEFAULTS: DefaultTree = {
  every: assumed("1d", "one backup every night"),
  restore: BACKUP_RESTORE_TIME,
};
