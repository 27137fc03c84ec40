/** Services: what is promised, what it needs, and the voters it hangs on. */
import { assumed, type Facts, fact } from "../../field-data/fact.ts";
import type { Quorum as ModelQuorum } from "../../model/quorums.ts";
import { nearest } from "../../text/nearest.ts";
import { failuresOf } from "./failures.ts";
import { Wrong } from "./given.ts";
import { kindInName } from "./kinds.ts";
import { money } from "./money.ts";
import { objectives } from "./objectives.ts";
import { duration } from "./quantities.ts";
import { type Reference, references } from "./reference.ts";
import { time } from "./time.ts";
import {
  count,
  flag,
  map,
  named,
  optional,
  type Setting,
  setting,
  type Type,
  type ValueOf,
  word,
} from "./type.ts";

type Times = Omit<ModelQuorum, "name" | "members">;

/** Nobody writes them: each kind of voters knows its elections and how it comes back. */
export const QUORUM_SETTINGS = {
  electionTimeout: setting(
    duration,
    "T: a follower waits T to 2T without a heartbeat, then stands for election",
  ),
  heartbeat: setting(duration, "time between heartbeats"),
  settle: setting(time, "from winning the election to answering clients"),
  voteWindow: setting(duration, "votes closer together than this split, and the election is repeated"),
  replacement: setting(time, "from losing a member's disk to its replacement having joined"),
  patience: setting(time, "from losing the majority until people give it up and rebuild the group"),
  coldStart: setting(
    word("majority", "all", "people"),
    "after all were down at once it begins again when a majority is back, when all are, or when people make it",
  ),
  restore: setting(time, "from losing most disks, or giving up the majority, to a restored group"),
} satisfies { [K in keyof Times]: Setting<Times[K]> };

const times = map(QUORUM_SETTINGS);

const ETCD_CONFIG = "etcd server/embed/config.go";

const ETCD: Facts = {
  electionTimeout: fact("1s", ETCD_CONFIG),
  heartbeat: fact("100ms", ETCD_CONFIG),
  settle: assumed(
    "100ms..500ms",
    "brings the loss of a leader to about the 2.0 s measured on a three-member etcd",
  ),
  voteWindow: assumed("10ms", "votes cross within a round trip and a disk sync"),
  replacement: assumed(
    { median: "30m", p95: "4h" },
    "etcd operations guide: the member is removed and added anew by an operator or controller; time assumed",
  ),
  patience: assumed("1h..4h", "people wait for hosts that may be back soon; no figure found"),
  coldStart: fact("majority", "etcd elects as soon as a majority is back (failure modes)"),
  restore: assumed(
    { median: "1h", p95: "6h" },
    "etcd operations guide: restore from snapshot by hand; tens of minutes to hours assumed",
  ),
};

const GALERA: Facts = {
  ...ETCD,
  electionTimeout: fact("5s", "gcomm evs.suspect_timeout: peers are suspected after 5 s"),
  heartbeat: fact("1s", "gcomm evs.keepalive_period"),
  coldStart: fact("all", "MariaDB, pc.recovery: the members of the last view must all meet again"),
  restore: assumed(
    "10m..1h",
    "kolla-ansible mariadb-recovery takes 5 to 10 min, then the others copy all data",
  ),
};

/** Packagings that do not let Galera begin again by itself. */
const byHand = (source: string): Facts => ({ ...GALERA, coldStart: fact("people", source) });

/** Kinds of voters that are known to differ from etcd, which all others are taken to be like. */
const QUORUMS: Readonly<Record<string, Facts>> = {
  galera: GALERA,
  kolla: byHand("kolla-ansible, roles/mariadb, recover_cluster.yml: a playbook that is run by hand"),
  bitnami: byHand("bitnami/charts issues 6029, 9893: safe_to_bootstrap is checked first, and set by hand"),
  corosync: {
    ...ETCD,
    restore: assumed("5m..30m", "pvecm expected 1 on what is left, once it is sure that the others are off"),
  },
  rabbitmq: { ...ETCD, settle: fact("1s..30s", "clients reconnect after 1 to 30 s (oslo.messaging)") },
  vcha: { ...ETCD, settle: assumed("120s..240s", "vCenter HA: the passive node takes over in 2 to 4 min") },
};

export interface Quorum {
  readonly members: readonly Reference[];
  readonly times: Times;
}

/** A word of its name tells the kind of voters: `galera`, `staging-etcd`. */
const quorum: Type<Quorum> = {
  ...references,
  read: (given) => {
    const name = String(given.path.at(-1));
    const kinds = Object.keys(QUORUMS);
    const kind = kindInName(name, kinds);
    if (/^(witness|arbiter|qdevice)$/i.test(name))
      throw new Wrong("all voters of one quorum stand in a list: {corosync: [pve, small-site]}", true);
    const meant = nearest(name, kinds);
    if (kind === undefined && meant !== undefined)
      throw new Wrong(`did you mean ${JSON.stringify(meant)}?`, true);
    const facts = kind === undefined ? ETCD : QUORUMS[kind];
    return { members: given.read(references), times: given.as(undefined).with(facts).read(times) };
  },
};

export const service = map({
  count: optional(
    count(1, 1000),
    "so many alike, each with instances that are `per` this service: tenant-1, tenant-2, ...",
  ),
  needs: optional(references, "all of it must be there: etcd, 80% of worker, another service"),
  quorum: optional(
    named(quorum, "voters by name, such as {etcd: control-plane}"),
    "voters of which a majority must be up and in touch: {etcd: control-plane}",
  ),
  rebuild: optional(time, "to rebuild its voters on what is left, once most are gone for good or given up"),
  failures: optional(failuresOf("service"), "what it fails by itself, while all it needs is there"),
  standby: optional(flag, "it is not in use, so its being down reveals no hidden fault"),
  objective: optional(
    objectives,
    "what is promised: an availability in the long run, or what so many years keep to",
  ),
  downtime: optional(money("per time"), "what its being down costs"),
});

export type Service = ValueOf<typeof service>;
