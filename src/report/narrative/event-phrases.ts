/** Defines the wording of each kind of timeline event. */
import type { LostBy, TimelineEvent, UnavailableBy } from "../../engine/timeline/names.ts";
import type { Effect } from "../../model/effects.ts";

/** The tone of a line: `bad` affects users, `warning` affects infrastructure, and `good` is a recovery. */
export type EventTone = "bad" | "warning" | "good" | "plain";

/** The wording of one kind of event, and the rules for merging such events into a line. */
export interface EventPhrase {
  /** The sort order among simultaneous events, with causes before effects. */
  readonly layer: number;
  readonly tone?: EventTone;
  /**
   * Whether the event is routine. Similar routine events share a line unless a non-routine one intervenes.
   */
  readonly isQuiet?: boolean;
  /**
   * Events of the same kind are merged into one line of the timeline if they are at most this many seconds
   * apart. The default is five minutes.
   */
  readonly gap?: number;
  /** The plural noun for the affected components, such as "hosts". */
  readonly noun: string;
  /** The verb phrase that describes the event, in the singular and in the plural. */
  readonly singular: string;
  readonly plural: string;
}

const DOMAIN = 0;
const EFFECT = 1;
/** Migrations sort before host events, because a host is drained before it enters maintenance. */
const MIGRATION = 2;
const HOST = 3;
const VOLUME = 4;
const INSTANCE = 5;
const QUORUM = 6;
export const SERVICE = 7;

/** Returns a factory for event descriptions that share the fields in `common`. */
function phrasesAbout(
  common: Omit<EventPhrase, "singular" | "plural">,
): (singular: string, plural: string, overrides?: Partial<EventPhrase>) => EventPhrase {
  return (singular, plural, overrides) => ({ ...common, singular, plural, ...overrides });
}

const components = phrasesAbout({ layer: DOMAIN, noun: "components" });
const domains = phrasesAbout({ layer: DOMAIN, noun: "failure domains" });
const effects = phrasesAbout({ layer: EFFECT, noun: "hosts" });
const migrations = phrasesAbout({ layer: MIGRATION, noun: "instances", isQuiet: true });
const hosts = phrasesAbout({ layer: HOST, noun: "hosts" });
const nodes = phrasesAbout({ layer: HOST, noun: "nodes" });
const volumes = phrasesAbout({ layer: VOLUME, noun: "instances" });
const datastores = phrasesAbout({ layer: VOLUME, noun: "datastores" });
const instances = phrasesAbout({ layer: INSTANCE, noun: "instances" });
const restarts = phrasesAbout({ layer: INSTANCE, noun: "instances", isQuiet: true });
const quorums = phrasesAbout({ layer: QUORUM, noun: "quorum groups", tone: "warning" });
const services = phrasesAbout({ layer: SERVICE, noun: "services" });

const GOOD = { tone: "good" } as const;
const WARNING = { tone: "warning" } as const;
const BAD = { tone: "bad" } as const;
const PLAIN = { tone: "plain" } as const;
const QUIET = { isQuiet: true } as const;

/**
 * Selects the wording for an event. It is the event's type, plus the event's `detail` field where that
 * affects the wording.
 */
export type PhraseKey =
  | Exclude<
      TimelineEvent,
      | "incident opened"
      | "effect began"
      | "effect ended"
      | "instance lost"
      | "instance unavailable"
      | "migration ended"
    >
  | `effect began ${Effect}`
  | `effect ended ${Effect}`
  | "host back from maintenance"
  | `instance lost ${LostBy}`
  | `instance unavailable ${UnavailableBy}`
  | "instance running first"
  | "migration completed"
  | "migration failed"
  | "member silent"
  | "writes resumed"
  | "leader silent"
  | "follower stalled"
  | "quorum resumed"
  | "quorum without majority";

export const PHRASES: Readonly<Record<PhraseKey, EventPhrase>> = {
  "process failed": components("fails", "fail"),
  "process repaired": components("is repaired", "are repaired", QUIET),
  "fault noticed": components("is detected as failed", "are detected as failed"),
  "repair began": components("is being repaired", "are being repaired"),
  "domain down": domains("goes down", "go down"),
  "domain starting": domains("regains power and starts", "regain power and start", QUIET),
  "domain up": domains("comes back up", "come back up", GOOD),
  "effect began down": effects("loses power", "lose power"),
  "effect ended down": effects("regains power", "regain power"),
  "effect began cut-off": effects("loses all network connectivity", "lose all network connectivity"),
  "effect ended cut-off": effects("regains network connectivity", "regain network connectivity", GOOD),
  "effect began isolate": effects("loses the management network", "lose the management network"),
  "effect ended isolate": effects("regains the management network", "regain the management network", GOOD),
  "effect began partition": effects(
    "is cut off by a network partition",
    "are cut off by a network partition",
  ),
  "effect ended partition": effects("rejoins the network", "rejoin the network", GOOD),
  "effect began stall": effects("loses access to storage", "lose access to storage"),
  "effect ended stall": effects("regains access to storage", "regain access to storage", GOOD),
  "effect began slow": effects("slows down", "slow down"),
  "effect ended slow": effects("returns to normal speed", "return to normal speed"),
  "effect began unmanage": effects("loses its management agent", "lose their management agents"),
  "effect ended unmanage": effects("regains its management agent", "regain their management agents"),
  "host lost": hosts("goes down", "go down"),
  "host booting": hosts("boots", "boot", QUIET),
  "host stays down": hosts("stays down because of another failure", "stay down because of another failure"),
  "host back": hosts("returns to service", "return to service", { ...QUIET, ...GOOD }),
  "host back from maintenance": hosts("returns from maintenance", "return from maintenance", QUIET),
  "host fenced": hosts("is reset by fencing", "are reset by fencing"),
  "host declared dead": hosts("is declared dead", "are declared dead", QUIET),
  "withheld for health": hosts(
    "is not declared dead, because too few hosts are healthy",
    "are not declared dead, because too few hosts are healthy",
  ),
  "withheld for upgrade": hosts(
    "is not remediated during the upgrade",
    "are not remediated during the upgrade",
  ),
  "withheld for controller": hosts(
    "waits for the remediation of another control-plane host",
    "wait for the remediation of another control-plane host",
  ),
  "withheld for power": hosts(
    "cannot be fenced, because its BMC has no power",
    "cannot be fenced, because their BMCs have no power",
  ),
  "withheld for report": hosts(
    "is not evacuated, because the management plane missed its failure",
    "are not evacuated, because the management plane missed their failures",
  ),
  "withheld for disabled": hosts(
    "is not evacuated, because it is still disabled",
    "are not evacuated, because they are still disabled",
  ),
  "host disabled": hosts(
    "is disabled until responders enable it",
    "are disabled until responders enable them",
  ),
  "host enabled": hosts("is enabled by responders", "are enabled by responders", GOOD),
  "host given up": hosts(
    "has been unreachable for too long, so its instances must stop",
    "have been unreachable for too long, so their instances must stop",
  ),
  "maintenance began": hosts("starts draining for maintenance", "start draining for maintenance"),
  "drain blocked": hosts("cannot be drained", "cannot be drained", WARNING),
  "drain retried": hosts("retries its drain", "retry their drains", { ...QUIET, gap: Infinity }),
  "drain forced": hosts("is drained by force", "are drained by force", WARNING),
  "drain abandoned": hosts(
    "abandons its drain and skips maintenance",
    "abandon their drains and skip maintenance",
    WARNING,
  ),
  "rollout waiting": components("pauses its rollout", "pause their rollouts", WARNING),
  "rollout wait ended": components("ends the pause of its rollout", "end the pauses of their rollouts"),
  "host taken out": hosts("is drained and enters maintenance", "are drained and enter maintenance"),
  "instance lost with its host": instances("goes down", "go down"),
  "instance lost stopped": instances("is stopped", "are stopped"),
  "instance lost hung": instances("fails with a disk I/O timeout", "fail with a disk I/O timeout"),
  "instance lost crashed": instances(
    "is found unresponsive and needs a reset",
    "are found unresponsive and need a reset",
  ),
  "instance lost stuck": instances("hangs during startup", "hang during startup"),
  "instance lost no room": instances(
    "cannot start because no host has free capacity",
    "cannot start because no host has free capacity",
  ),
  "instance unavailable network": instances("becomes unreachable", "become unreachable"),
  "instance unavailable storage": instances(
    "stalls because its storage is unavailable",
    "stall because their storage is unavailable",
  ),
  "instance unavailable volume": instances(
    "stalls because its volume is unavailable",
    "stall because their volumes are unavailable",
  ),
  "instance unavailable pause": instances("pauses for live migration", "pause for live migration"),
  "instance unavailable fault": instances("stops working", "stop working"),
  "instance short of cpu": restarts("is short of CPU", "are short of CPU", WARNING),
  "instance short of memory": restarts("is short of memory", "are short of memory", WARNING),
  "instance starved of cpu": restarts("is starved of CPU", "are starved of CPU", WARNING),
  "instance starved of memory": restarts("is starved of memory", "are starved of memory", WARNING),
  "instance no longer degraded": restarts("is no longer degraded", "are no longer degraded", GOOD),
  "service short of cpu": services("is degraded by a lack of CPU", "are degraded by a lack of CPU", WARNING),
  "service short of memory": services(
    "is degraded by a lack of memory",
    "are degraded by a lack of memory",
    WARNING,
  ),
  "service no longer degraded": services("is no longer degraded", "are no longer degraded", GOOD),
  "instance stunned": instances("is stunned", "are stunned"),
  "disk stalled": instances("has a disk stall", "have disk stalls"),
  "instance available": restarts("becomes available again", "become available again", GOOD),
  "instance waiting": restarts("is queued for restart", "are queued for restart"),
  "instance stranded": restarts("cannot be placed on any host", "cannot be placed on any host", WARNING),
  "instance starting": restarts("starts", "start"),
  "instance running": restarts("comes back up", "come back up", GOOD),
  "instance running first": restarts("comes up", "come up"),
  "power-on failed": restarts("fails to power on", "fail to power on", WARNING),
  "operator called": restarts("needs an operator", "need an operator", WARNING),
  "migration started": migrations("starts migrating", "start migrating"),
  "migration completed": migrations("finishes migrating", "finish migrating"),
  "migration failed": migrations("fails to migrate", "fail to migrate", WARNING),
  "quorum down": quorums("loses its leader", "lose their leaders"),
  "quorum without majority": quorums("loses quorum", "lose quorum"),
  "quorum up": quorums("has a leader again", "have leaders again", GOOD),
  "member silent": quorums("waits for a silent member", "wait for silent members"),
  "writes resumed": quorums("accepts writes again", "accept writes again", GOOD),
  "leader silent": quorums("waits for its unresponsive leader", "wait for their unresponsive leaders"),
  "follower stalled": quorums("waits for a stalled follower", "wait for stalled followers"),
  "quorum resumed": quorums("resumes under the same leader", "resume under the same leaders", GOOD),
  "majority lost": quorums("loses quorum", "lose quorum"),
  "leader elected": quorums("elects a leader", "elect leaders", PLAIN),
  "voter disk lost": quorums("loses the disk of a member", "lose the disk of a member"),
  "voter replaced": quorums("replaces a member", "replace a member", PLAIN),
  "quorum given up": quorums(
    "is being rebuilt from its remaining members",
    "are being rebuilt from their remaining members",
  ),
  "quorum data lost": quorums(
    "loses its data and must be restored from backup",
    "lose their data and must be restored from backup",
    BAD,
  ),
  "quorum data restored": quorums(
    "is restored with its remaining members",
    "are restored with their remaining members",
    GOOD,
  ),
  "volume down": volumes("loses access to its volume", "lose access to their volumes"),
  "volume lost": volumes("permanently loses its volume", "permanently lose their volumes", BAD),
  "piece rebuilt": volumes("finishes rebuilding a volume replica", "finish rebuilding", {
    ...QUIET,
    noun: "volume replicas",
    gap: 6 * 3600,
  }),
  "salvage needed": volumes(
    "needs an operator to repair its volume",
    "need an operator to repair their volumes",
    WARNING,
  ),
  "volume salvaged": volumes("has its volume repaired", "have their volumes repaired", GOOD),
  "storage host flapping": hosts(
    "is flapping, which stalls volumes and alerts operators",
    "are flapping, which stalls volumes and alerts operators",
    WARNING,
  ),
  "storage host slow": hosts(
    "is too slow for replica writes, which alerts operators",
    "are too slow for replica writes, which alerts operators",
    WARNING,
  ),
  "storage host removed": hosts(
    "is removed from its datastore by an operator",
    "are removed from their datastore by an operator",
  ),
  "storage host dropped": hosts(
    "is dropped by its datastore after repeated failures",
    "are dropped by their datastore after repeated failures",
  ),
  "storage host readmitted": hosts("rejoins its datastore", "rejoin their datastore", GOOD),
  "voter cut off": quorums("loses contact with a member", "lose contact with a member"),
  "voter reconnected": quorums("regains contact with a member", "regain contact with a member", PLAIN),
  "storage in all sites": datastores(
    "serves from all its sites again",
    "serve from all their sites again",
    GOOD,
  ),
  "storage in one site": datastores("continues alone", "continue in one site", WARNING),
  "storage stopped": datastores(
    "stops, because no site has both a majority and current data",
    "stop, because no site has both a majority and current data",
    WARNING,
  ),
  "votes moved": datastores(
    "gives the majority of its votes",
    "give the majority of their votes to one site",
  ),
  "takeover awaited": datastores(
    "needs an operator to force an array into service",
    "need an operator to force an array into service",
    WARNING,
  ),
  "array destroyed": domains("is destroyed with its data", "are destroyed with their data", BAD),
  "role awaits failover": services("starts a failover", "start a failover"),
  "role awaits switchover": services("starts a planned switchover", "start a planned switchover"),
  "role awaits responders": services("needs an operator to recover", "need an operator to recover", WARNING),
  "role awaits dependency": services(
    "has no primary while a dependency of its failover is unavailable",
    "have no primary while a dependency of their failover is unavailable",
    WARNING,
  ),
  "role awaits standby": services(
    "has no working primary or standby",
    "have no working primary or standby",
    WARNING,
  ),
  "role awaits restore": services(
    "waits for a restore from backup",
    "wait for a restore from backup",
    WARNING,
  ),
  "role moved": services("moves its primary role", "move their primary roles"),
  "failover failed": services("fails to promote a standby", "fail to promote a standby", WARNING),
  "split brain": services(
    "has a second primary that accepts writes",
    "have second primaries that accept writes",
    BAD,
  ),
  "writes lost in failover": services("loses writes in the failover", "lose writes in the failover", BAD),
  "writes lost in restart": services("loses writes in the restart", "lose writes in the restart", BAD),
  "writes lost in restore": services(
    "loses the writes since its last backup",
    "lose the writes since the last backup",
    BAD,
  ),
  "writes lost in split-brain": services(
    "discards the writes of its second primary",
    "discard the writes of a second primary",
    BAD,
  ),
  "node not ready": nodes("is marked NotReady", "are marked NotReady", QUIET),
  "node tainted": nodes("is tainted as unreachable", "are tainted as unreachable", QUIET),
  "node untainted": nodes(
    "loses its taint, so its pods' toleration time starts over",
    "lose their taints, so their pods' toleration time starts over",
  ),
  "evictions limited": nodes(
    "waits for its taint, because too many nodes are NotReady",
    "wait for their taints, because too many nodes are NotReady",
    WARNING,
  ),
  "node deleted": nodes("is deleted from the cluster", "are deleted from the cluster"),
  "node cordoned": nodes("is cordoned and starts draining", "are cordoned and start draining"),
  "node out of service": nodes("is tainted as out of service", "are tainted as out of service"),
  "node in service": nodes("loses its out-of-service taint", "lose their out-of-service taints"),
  "replacement began": nodes(
    "fails its health check and will be replaced",
    "fail their health checks and will be replaced",
  ),
  "replacement waits for health": nodes(
    "is not replaced, because too many machines are unhealthy",
    "are not replaced, because too many machines are unhealthy",
    WARNING,
  ),
  "replacement waits for platform": nodes(
    "waits until the platform can create its new VM",
    "wait until the platform can create their new VMs",
    WARNING,
  ),
  "pod evicted": restarts("is evicted from its node", "are evicted from their nodes"),
  "pod preempted": instances("is preempted", "are preempted", WARNING),
  "pod replaced": restarts("is taken over by a new pod", "are taken over by new pods"),
  "termination awaited": restarts(
    "waits for its old pod to terminate",
    "wait for their old pods to terminate",
    WARNING,
  ),
  "predecessor awaited": restarts("waits for an earlier replica", "wait for earlier replicas", WARNING),
  "dependency awaited": restarts(
    "cannot start without a dependency",
    "cannot start without a dependency",
    WARNING,
  ),
  "detach awaited": restarts("waits for volume detach", "wait for volume detach"),
  "volume forced off": restarts("has its volume detached by force", "have their volumes detached by force"),
  "service down": services("goes down", "go down", BAD),
  "service up": services("comes back up", "come back up", GOOD),
};
