/** The schema of services: their dependencies, quorums and SLOs. */
import { assumed, type DefaultTree, sourced } from "../../catalog/sourced-default.ts";
import type { Quorum as ModelQuorum } from "../../model/quorums.ts";
import { nearest } from "../../text/nearest.ts";
import { InvalidValueError } from "./config-node.ts";
import { failuresOf } from "./failures.ts";
import { kindInName } from "./kinds.ts";
import { map, named } from "./maps.ts";
import { money } from "./money.ts";
import { objectives } from "./objectives.ts";
import { duration } from "./quantities.ts";
import { type Reference, references } from "./reference.ts";
import { time } from "./time.ts";
import { count, flag, optional, type Setting, setting, type Type, type ValueOf, word } from "./type.ts";

type QuorumTimings = Omit<ModelQuorum, "name" | "members">;

/**
 * The election and recovery parameters of a quorum. Scenarios cannot set them; the kind of quorum, such as
 * etcd or Galera, supplies the values.
 */
export const QUORUM_SETTINGS = {
  electionTimeout: setting(
    duration,
    "election timeout T: a follower starts an election after T to 2T without a heartbeat",
  ),
  heartbeat: setting(duration, "heartbeat interval"),
  settle: setting(time, "time from winning an election to serving clients"),
  voteWindow: setting(
    duration,
    "split-vote window: candidacies closer together than this repeat the election",
  ),
  replacement: setting(time, "time to replace a member whose disk is lost"),
  patience: setting(time, "time that responders wait after losing quorum before they rebuild it"),
  coldStart: setting(
    word("majority", "all", "people"),
    "condition for restarting after all members were down: a majority is back, all are back, or a manual bootstrap",
  ),
  restore: setting(time, "time to restore the quorum after most disks are lost or responders stop waiting"),
} satisfies { [K in keyof QuorumTimings]: Setting<QuorumTimings[K]> };

const times = map(QUORUM_SETTINGS);

const ETCD_CONFIG = "etcd server/embed/config.go";

const ETCD: DefaultTree = {
  electionTimeout: sourced("1s", ETCD_CONFIG),
  heartbeat: sourced("100ms", ETCD_CONFIG),
  settle: assumed(
    "100ms..500ms",
    "calibrated to the leader failover time of about 2.0 s measured on a three-member etcd",
  ),
  voteWindow: assumed("10ms", "one network round trip plus a disk sync"),
  replacement: assumed(
    { median: "30m", p95: "4h" },
    "etcd operations guide: an operator or controller removes the member and adds it again; the duration is assumed",
  ),
  patience: assumed("1h..4h", "responders first wait for the hosts to return; no published figure was found"),
  coldStart: sourced(
    "majority",
    "etcd elects a leader as soon as a majority is back (etcd documentation, failure modes)",
  ),
  restore: assumed(
    { median: "1h", p95: "6h" },
    "etcd operations guide: manual restore from a snapshot; assumed to take tens of minutes to hours",
  ),
};

const GALERA: DefaultTree = {
  ...ETCD,
  electionTimeout: sourced("5s", "gcomm evs.suspect_timeout: peers are suspected after 5 s"),
  heartbeat: sourced("1s", "gcomm evs.keepalive_period"),
  coldStart: sourced("all", "MariaDB, pc.recovery: all members of the last view must reconnect"),
  restore: assumed(
    "10m..1h",
    "kolla-ansible mariadb-recovery takes 5 to 10 min, then the other members copy all data",
  ),
};

/**
 * Returns the quorum defaults for a Galera-based database that needs a manual bootstrap after all of its
 * nodes were down.
 */
const manualGalera = (source: string): DefaultTree => ({ ...GALERA, coldStart: sourced("people", source) });

/**
 * The default parameters of each kind of quorum system that is known to differ from etcd. All other kinds use
 * etcd's parameters.
 */
const QUORUMS: Readonly<Record<string, DefaultTree>> = {
  galera: GALERA,
  kolla: manualGalera("kolla-ansible, roles/mariadb, recover_cluster.yml: the playbook is run manually"),
  bitnami: manualGalera(
    "bitnami/charts issues 6029, 9893: safe_to_bootstrap is checked first and must be set manually",
  ),
  corosync: {
    ...ETCD,
    restore: assumed(
      "5m..30m",
      '"pvecm expected 1" is run on the surviving node once the others are confirmed to be off',
    ),
  },
  rabbitmq: { ...ETCD, settle: sourced("1s..30s", "clients reconnect after 1 to 30 s (oslo.messaging)") },
  vcha: { ...ETCD, settle: assumed("120s..240s", "vCenter HA: the passive node takes over in 2 to 4 min") },
};

export interface QuorumSpec {
  readonly members: readonly Reference[];
  readonly times: QuorumTimings;
}

/**
 * The schema type of a quorum. A word in the quorum's name, such as `etcd` in `staging-etcd` or `galera`,
 * selects its kind.
 */
const quorum: Type<QuorumSpec> = {
  ...references,
  read: (node) => {
    const name = String(node.path.at(-1));
    const kinds = Object.keys(QUORUMS);
    const kind = kindInName(name, kinds);
    if (/^(witness|arbiter|qdevice)$/i.test(name))
      throw new InvalidValueError(
        "a witness is a member of a quorum, not a separate quorum; list all members together: {corosync: [pve, small-site]}",
        true,
      );
    const similar = nearest(name, kinds);
    if (kind === undefined && similar !== undefined)
      throw new InvalidValueError(
        `this name resembles a known kind of quorum; did you mean ${JSON.stringify(similar)}?`,
        true,
      );
    const defaults = kind === undefined ? ETCD : QUORUMS[kind];
    return {
      members: node.read(references),
      times: node.withValue(undefined).withDefaults(defaults).read(times),
    };
  },
};

export const service = map({
  count: optional(
    count(1, 1000),
    "number of identical services (tenant-1, tenant-2, ...), each with its `per` instances",
  ),
  needs: optional(
    references,
    "dependencies, all of which are required; each can be k-of-n: `needs: 80% of worker`",
  ),
  quorum: optional(
    named(quorum, "quorums", "{etcd: control-plane}"),
    "quorums, each needing a majority of its members up and reachable: `quorum: {etcd: control-plane}`",
  ),
  rebuild: optional(time, "quorum restore time after the majority is permanently lost or abandoned"),
  failures: optional(failuresOf("service"), "failure modes of the service itself"),
  standby: optional(
    flag,
    "cold standby: the service is not in use, so its outages do not reveal latent faults",
  ),
  objective: optional(
    objectives,
    "SLO: long-run availability, or targets that a percentage of years must meet",
  ),
  downtime: optional(money("per time"), "cost of downtime: `downtime: 10 kEUR/h`"),
});

export type ServiceSpec = ValueOf<typeof service>;
