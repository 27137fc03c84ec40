/**
 * Declares each timeline event's stored name, its wording and the `Events` method that records it (`on`). An
 * event without an `on` field is recorded through `Events.noted`, or by a handler in this folder if its row
 * needs more columns.
 */
import type { ComponentRef } from "../../model/services.ts";

/** The tone of a line: `bad` affects users, `warning` affects infrastructure, and `good` is a recovery. */
export type EventTone = "bad" | "warning" | "good" | "plain";

/** The wording of one kind of event, and the rules for merging such events into a line. */
export interface TimelineEventDefinition {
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
  /** The kind of component that the event concerns. */
  readonly subject?: ComponentRef["kind"] | "datastore";
  /**
   * The name of the `Events` method that adds this event's row to the timeline. The method's first argument
   * is the index of the subject among components of its kind. An optional second argument is another
   * component, which defaults to the subject's host if the subject is an instance.
   */
  readonly on?: string;
  /**
   * Whether the row is assigned to the incident that took the component down, instead of the incident being
   * handled.
   */
  readonly isPartOfLoss?: boolean;
  /** Whether the event reports that a service has gone down, is degraded or has recovered. */
  readonly isServiceState?: boolean;
  /** Whether the event is a data loss. The row's duration is then the period of writes that were lost. */
  readonly isDataLoss?: boolean;
}

const DOMAIN = 0;
const EFFECT = 1;
/**
 * The `layer` of migration events. They sort before host events, because a host is drained before it enters
 * maintenance.
 */
const MIGRATION = 2;
const HOST = 3;
const VOLUME = 4;
const INSTANCE = 5;
const QUORUM = 6;
/** The `layer` of service events, which sort last among simultaneous events. */
export const SERVICE_EVENT_LAYER = 7;

/**
 * Returns a factory for phrases that share the fields of `common`. In a phrase's text, braces hold the
 * singular and plural forms, as in "{fails|fail}".
 */
function phrasesAbout(
  common: Omit<TimelineEventDefinition, "singular" | "plural">,
): (words: string, overrides?: Partial<TimelineEventDefinition>) => TimelineEventDefinition {
  return (words, overrides) => {
    const [singular, plural] = ["$1", "$2"].map((form) => words.replace(/\{(.*?)\|(.*?)\}/g, form));
    return { ...common, singular, plural, ...overrides };
  };
}

const components = phrasesAbout({ layer: DOMAIN, noun: "components" });
const domains = phrasesAbout({ subject: "domain", layer: DOMAIN, noun: "failure domains" });
const effects = phrasesAbout({ layer: EFFECT, noun: "hosts" });
const migrations = phrasesAbout({ layer: MIGRATION, noun: "instances", isQuiet: true });
const hosts = phrasesAbout({ subject: "host", layer: HOST, noun: "hosts" });
const nodes = phrasesAbout({ subject: "host", layer: HOST, noun: "nodes" });
const volumes = phrasesAbout({ subject: "instance", layer: VOLUME, noun: "instances" });
const datastores = phrasesAbout({ subject: "datastore", layer: VOLUME, noun: "datastores" });
const instances = phrasesAbout({ subject: "instance", layer: INSTANCE, noun: "instances" });
const restarts = phrasesAbout({ subject: "instance", layer: INSTANCE, noun: "instances", isQuiet: true });
const quorums = phrasesAbout({ subject: "quorum", layer: QUORUM, noun: "quorum groups", tone: "warning" });
const services = phrasesAbout({ subject: "service", layer: SERVICE_EVENT_LAYER, noun: "services" });
const serviceStates = phrasesAbout({
  subject: "service",
  layer: SERVICE_EVENT_LAYER,
  noun: "services",
  isServiceState: true,
});
const dataLosses = phrasesAbout({
  subject: "service",
  layer: SERVICE_EVENT_LAYER,
  noun: "services",
  isDataLoss: true,
});

const GOOD = { tone: "good" } as const;
const WARNING = { tone: "warning" } as const;
const BAD = { tone: "bad" } as const;
const PLAIN = { tone: "plain" } as const;
const QUIET = { isQuiet: true } as const;

/**
 * The table entry of an event whose wording depends on the row's "detail" column. If the event is shown,
 * `TIMELINE_PHRASES` holds its wording for each detail.
 */
const BY_DETAIL = undefined;

/**
 * All timeline events, with their wording. The position of an event is its stored code, so add new events at
 * the end.
 */
export const TIMELINE_EVENT_TABLE = {
  "incident opened": BY_DETAIL,
  "process failed": components("{fails|fail}"),
  "process repaired": components("{is|are} repaired", QUIET),
  "domain down": domains("{goes|go} down"),
  "domain up": domains("{comes|come} back up", GOOD),
  "domain starting": domains("{regains|regain} power and {starts|start}", QUIET),
  "effect began": BY_DETAIL,
  "effect ended": BY_DETAIL,
  "host lost": hosts("{goes|go} down"),
  "host booting": hosts("{boots|boot}", { ...QUIET, on: "hostBooting", isPartOfLoss: true }),
  "host stays down": hosts("{stays|stay} down because of another failure", { on: "hostStaysDown" }),
  "host back": hosts("{returns|return} to service", { ...QUIET, ...GOOD }),
  "host fenced": hosts("{is|are} reset by fencing", { on: "hostFenced" }),
  "host declared dead": hosts("{is|are} declared dead", { ...QUIET, on: "hostDeclaredDead" }),
  "host given up": hosts("{has|have} been unreachable for too long, so {its|their} instances must stop", {
    on: "hostEvicted",
  }),
  "maintenance began": hosts("{starts|start} draining for maintenance", { on: "maintenanceBegan" }),
  "host taken out": hosts("{is|are} drained and {enters|enter} maintenance"),
  "instance lost": BY_DETAIL,
  "instance unavailable": BY_DETAIL,
  "instance available": restarts("{becomes|become} available again", GOOD),
  "instance waiting": restarts("{is|are} queued for restart", { on: "instanceWaiting", isPartOfLoss: true }),
  "instance stranded": restarts("cannot be placed on any host", WARNING),
  "instance starting": restarts("{starts|start}"),
  "instance running": restarts("{comes|come} back up", GOOD),
  "power-on failed": restarts("{fails|fail} to power on", {
    ...WARNING,
    on: "restartFailed",
    isPartOfLoss: true,
  }),
  "operator called": restarts("{needs|need} an operator", {
    ...WARNING,
    on: "operatorCalled",
    isPartOfLoss: true,
  }),
  "migration started": migrations("{starts|start} migrating"),
  "migration ended": BY_DETAIL,
  "quorum down": quorums("{loses its leader|lose their leaders}"),
  "quorum up": quorums("{has a leader|have leaders} again", GOOD),
  "majority lost": quorums("{loses|lose} quorum", { on: "quorumLost" }),
  "leader elected": quorums("{elects a leader|elect leaders}", PLAIN),
  "voter disk lost": quorums("{loses|lose} the disk of a member", { on: "memberDiskLost" }),
  "voter replaced": quorums("{replaces|replace} a member", { ...PLAIN, on: "memberReplaced" }),
  "quorum given up": quorums("{is|are} being rebuilt from {its|their} remaining members", {
    on: "rebuildBegan",
  }),
  "quorum data lost": quorums("{loses its|lose their} data and must be restored from backup", {
    ...BAD,
    on: "dataLost",
  }),
  "quorum data restored": quorums("{is|are} formed again from the members that are up", {
    ...GOOD,
    on: "dataRestored",
  }),
  "volume down": volumes("{loses|lose} access to {its volume|their volumes}", { on: "volumeDown" }),
  "volume lost": volumes("permanently {loses its volume|lose their volumes}", { ...BAD, on: "volumeLost" }),
  "piece rebuilt": volumes("{finishes rebuilding a volume replica|finish rebuilding}", {
    ...QUIET,
    noun: "volume replicas",
    gap: 6 * 3600,
  }),
  "service down": serviceStates("{goes|go} down", BAD),
  "service up": serviceStates("{comes|come} back up", GOOD),
  "fault noticed": components("{is|are} detected as failed"),
  "repair began": components("{is|are} being repaired"),
  "withheld for health": hosts("{is|are} not declared dead, because too few hosts are healthy"),
  "withheld for upgrade": hosts("{is|are} not remediated during the upgrade"),
  "withheld for controller": hosts("{waits|wait} for the remediation of another control-plane host"),
  "withheld for power": hosts("cannot be fenced, because {its BMC has|their BMCs have} no power"),
  "withheld for report": hosts(
    "{is|are} not evacuated, because the management plane missed {its failure|their failures}",
  ),
  "withheld for disabled": hosts("{is|are} not evacuated, because {it is|they are} still disabled"),
  "host disabled": hosts("{is|are} disabled until responders enable {it|them}", { on: "hostDisabled" }),
  "host enabled": hosts("{is|are} enabled by responders", { ...GOOD, on: "hostEnabled" }),
  "drain blocked": hosts("cannot be drained", WARNING),
  "drain admitted": hosts("no longer {waits|wait} for admission control", { on: "maintenanceWaitEnded" }),
  "target lacking": instances("{has|have} no host to migrate to", WARNING),
  "drain retried": hosts("{retries its drain|retry their drains}", { ...QUIET, gap: Infinity }),
  "drain forced": hosts("{is|are} drained by force", WARNING),
  "drain abandoned": hosts("{abandons its drain|abandon their drains} and {skips|skip} maintenance", WARNING),
  "rollout waiting": components("{pauses its rollout|pause their rollouts}", WARNING),
  "rollout wait ended": components("{ends|end} the {pause|pauses} of {its rollout|their rollouts}"),
  "instance stunned": instances("{is|are} stunned"),
  "disk stalled": instances("{has a|have} disk {stall|stalls}"),
  "salvage needed": volumes("{needs|need} an operator to repair {its volume|their volumes}", WARNING),
  "volume salvaged": volumes("{has its volume|have their volumes} repaired", GOOD),
  "storage host flapping": hosts("{is|are} flapping, which stalls volumes and alerts operators", WARNING),
  "storage host slow": hosts("{is|are} too slow for replica writes, which alerts operators", WARNING),
  "storage host removed": hosts("{is|are} removed from {its|their} datastore by an operator"),
  "storage host dropped": hosts("{is|are} dropped by {its|their} datastore after repeated failures"),
  "storage host readmitted": hosts("{rejoins its|rejoin their} datastore", GOOD),
  "node not ready": nodes("{is|are} marked NotReady", { ...QUIET, on: "nodeNotReady" }),
  "node tainted": nodes("{is|are} tainted as unreachable", { ...QUIET, on: "nodeTainted" }),
  "node untainted": nodes(
    "{loses its taint,|lose their taints,} so {its|their} pods' toleration time starts over",
    { on: "nodeUntainted" },
  ),
  "evictions limited": nodes(
    "{waits|wait} for {its taint,|their taints,} because too many nodes are NotReady",
    { ...WARNING, on: "evictionsLimited" },
  ),
  "node deleted": nodes("{is|are} deleted from the cluster", { on: "nodeDeleted" }),
  "node cordoned": nodes("{is|are} cordoned and {starts|start} draining", { on: "drainBegan" }),
  "node out of service": nodes("{is|are} tainted as out of service"),
  "node in service": nodes("{loses its|lose their} out-of-service {taint|taints}"),
  "replacement began": nodes("{fails its|fail their} health {check|checks} and will be replaced"),
  "replacement waits for health": nodes(
    "{is|are} not replaced, because too many machines are unhealthy",
    WARNING,
  ),
  "replacement waits for platform": nodes(
    "{waits|wait} until the platform can create {its|their} new {VM|VMs}",
    WARNING,
  ),
  "pod evicted": restarts("{is|are} evicted from {its node|their nodes}"),
  "pod preempted": instances("{is|are} preempted", WARNING),
  "pod replaced": restarts("{is taken over by a new pod|are taken over by new pods}"),
  "termination awaited": restarts("{waits|wait} for {its|their} old {pod|pods} to terminate", {
    ...WARNING,
    on: "terminationAwaited",
  }),
  "predecessor awaited": restarts("{waits for an earlier replica|wait for earlier replicas}", WARNING),
  "detach awaited": restarts("{waits|wait} for volume detach", { on: "detachAwaited" }),
  "volume held": restarts("{has its volume|have their volumes} held"),
  "volume forced off": restarts("{has its volume|have their volumes} detached by force"),
  "instance short of cpu": restarts("{is|are} short of CPU", WARNING),
  "instance short of memory": restarts("{is|are} short of memory", WARNING),
  "instance starved of cpu": restarts("{is|are} starved of CPU", WARNING),
  "instance starved of memory": restarts("{is|are} starved of memory", WARNING),
  "instance no longer degraded": restarts("{is|are} no longer degraded", GOOD),
  "service short of cpu": serviceStates("{is|are} degraded by a lack of CPU", WARNING),
  "service short of memory": serviceStates("{is|are} degraded by a lack of memory", WARNING),
  "service no longer degraded": serviceStates("{is|are} no longer degraded", GOOD),
  "voter cut off": quorums("{loses|lose} contact with a member"),
  "voter reconnected": quorums("{regains|regain} contact with a member", PLAIN),
  "storage in all sites": datastores("{serves|serve} from all {its|their} sites again", GOOD),
  "storage in one site": datastores("{continues alone|continue in one site}", WARNING),
  "storage stopped": datastores(
    "{stops,|stop,} because no site has both a majority and current data",
    WARNING,
  ),
  "votes moved": datastores(
    "{gives the majority of its votes|give the majority of their votes to one site}",
    { on: "votesMoved" },
  ),
  "takeover awaited": datastores("{needs|need} an operator to force an array into service", WARNING),
  "array destroyed": domains("{is|are} destroyed with {its|their} data", { ...BAD, on: "arrayDestroyed" }),
  "role awaits failover": services("{starts|start} a failover"),
  "role awaits switchover": services("{starts|start} a planned switchover"),
  "role awaits responders": services("{needs|need} an operator to recover", WARNING),
  "role awaits dependency": services(
    "{has|have} no primary while a dependency of {its|their} failover is unavailable",
    WARNING,
  ),
  "role awaits standby": services("{has|have} no working primary or standby", WARNING),
  "role awaits restore": services("{waits|wait} for a restore from backup", WARNING),
  "role moved": services("{moves its|move their} primary {role|roles}"),
  "failover failed": services("{fails|fail} to promote a standby", WARNING),
  "split brain": services("{has a|have} second {primary|primaries} that {accepts|accept} writes", {
    ...BAD,
    on: "brainSplit",
  }),
  "writes lost in failover": dataLosses("{loses|lose} writes in the failover", BAD),
  "writes lost in restart": dataLosses("{loses|lose} writes in the restart", BAD),
  "writes lost in restore": dataLosses("{loses|lose} the writes since {its|the} last backup", BAD),
  "writes lost in split-brain": dataLosses("{discards|discard} the writes of {its|a} second primary", BAD),
  "dependency awaited": restarts("cannot start without a dependency", {
    ...WARNING,
    on: "dependencyAwaited",
  }),
  "role awaits restart": services(
    "{restarts its primary|restart their primaries}, which had stopped without a lock",
  ),
  "share manager lost": instances("{loses|lose} the share manager of {its|their} volume", WARNING),
  "dependency bypassed": instances("may start, because responders have bypassed a circular dependency"),
  "node drained": nodes("{finishes|finish} draining"),
  defragmentation: components("{defragments its etcd member|defragment their etcd members}", {
    layer: INSTANCE,
  }),
  "voter awaits responders": quorums("{waits|wait} for responders to replace a member", {
    on: "memberAwaitsResponders",
  }),
  "replacement waits for second machine": nodes(
    "{is|are} not replaced, because the control plane has no other machine",
    WARNING,
  ),
  "replacement waits for other machine": nodes(
    "{waits|wait} for the replacement of another control plane machine",
    WARNING,
  ),
  "replacement waits for quorum": nodes("{is|are} not replaced, because etcd would lose its quorum", WARNING),
  "withheld for reserve": hosts("{is|are} not evacuated, because no reserved host is left", WARNING),
  "stopped VM evacuated": hosts("{has a stopped VM|have stopped VMs} evacuated", QUIET),
  "evacuation failed by storage": instances(
    "{stays|stay} off, because the storage was down during {its evacuation|their evacuations}",
    WARNING,
  ),
  "evacuation failed by host return": instances(
    "{stays|stay} off, because {its|their} host returned before {its evacuation|their evacuations}",
    WARNING,
  ),
  "evacuation failed by race": instances(
    "{stays|stay} off, because two members of an anti-affinity group were evacuated to one host",
    WARNING,
  ),
  "evacuation failed by reserved host": instances(
    "{stays|stay} off, because the reserved host cannot take {it|them}",
    WARNING,
  ),
  "migration refused by race": instances(
    "{fails|fail} to migrate, because another member of {its|their} anti-affinity group is moving to the same host",
    WARNING,
  ),
  "instance preempted": instances("{is|are} preempted by a VM of a higher priority", {
    ...WARNING,
    on: "instancePreempted",
  }),
  "migration unschedulable": instances(
    "{holds a migration slot|hold migration slots} without a target",
    QUIET,
  ),
  "rebuild waits for location": hosts("{is|are} not marked out, because {its|their} whole location is down"),
  "rebuild waits for hosts": hosts("{is|are} not marked out, because too few hosts would remain in the pool"),
  "rebuild waits for source": hosts(
    "cannot have {its|their} data rebuilt, because too little of it is reachable",
  ),
  "rebuild waits for quorum": hosts(
    "cannot have {its|their} data rebuilt, because the datastore has no quorum",
  ),
  "rebuild waits for domain": hosts(
    "cannot have {its|their} data rebuilt, because no spare failure domain is left",
  ),
  "rebuild waits for space": hosts(
    "cannot have {its|their} data rebuilt, because the other disks would be too full",
  ),
  "volume rebuild waits for source": volumes(
    "{cannot have a replica|cannot be} rebuilt, because too little of the data is reachable",
    { noun: "volume replicas" },
  ),
  "volume rebuild waits for quorum": volumes(
    "{cannot have a replica|cannot be} rebuilt, because too few votes are reachable",
    { noun: "volume replicas" },
  ),
  "volume rebuild waits for domain": volumes(
    "{cannot have a replica|cannot be} rebuilt, because no spare failure domain is left",
    { noun: "volume replicas" },
  ),
  "backfill began": hosts("{is|are} being backfilled, and {does|do} not count for writes until that ends"),
  "moved to make room": instances("{is|are} moved by DRS to make room", { layer: MIGRATION }),
  "moved for preference": instances("{is|are} moved because {it prefers|they prefer} other hosts", {
    ...QUIET,
    layer: MIGRATION,
  }),
  "outside preferred hosts": instances("{is|are} now outside {its|their} preferred hosts", QUIET),
};

export type TimelineEvent = keyof typeof TIMELINE_EVENT_TABLE;
export const TIMELINE_EVENTS = Object.keys(TIMELINE_EVENT_TABLE) as readonly TimelineEvent[];

/** The wording of all events, including the forms that depend on a row's detail or context. */
export const TIMELINE_PHRASES = {
  ...TIMELINE_EVENT_TABLE,
  "effect began down": effects("{loses|lose} power"),
  "effect ended down": effects("{regains|regain} power"),
  "effect began cut-off": effects("{loses|lose} all network connectivity"),
  "effect ended cut-off": effects("{regains|regain} network connectivity", GOOD),
  "effect began isolate": effects("{loses|lose} the management network"),
  "effect ended isolate": effects("{regains|regain} the management network", GOOD),
  "effect began partition": effects("{is|are} cut off by a network partition"),
  "effect ended partition": effects("{rejoins|rejoin} the network", GOOD),
  "effect began stall": effects("{loses|lose} access to storage"),
  "effect ended stall": effects("{regains|regain} access to storage", GOOD),
  "effect began slow": effects("{slows|slow} down"),
  "effect ended slow": effects("{returns|return} to normal speed"),
  "effect began unmanage": effects("{loses its|lose their} management {agent|agents}"),
  "effect ended unmanage": effects("{regains its|regain their} management {agent|agents}"),
  "effect began stop-handler": effects("{loses its|lose their} virt-handler"),
  "effect ended stop-handler": effects("{regains its|regain their} virt-handler"),
  "host back from maintenance": hosts("{returns|return} from maintenance", QUIET),
  "instance lost with its host": instances("{goes|go} down"),
  "instance lost stopped": instances("{is|are} stopped"),
  "instance lost hung": instances("{fails|fail} with a disk I/O timeout"),
  "instance lost crashed": instances("{is|are} found unresponsive and {needs|need} a reset"),
  "instance lost stuck": instances("{hangs|hang} during startup"),
  "instance lost no room": instances("cannot start because no host has free capacity"),
  "instance unavailable network": instances("{becomes|become} unreachable"),
  "instance unavailable storage": instances("{stalls|stall} because {its|their} storage is unavailable"),
  "instance unavailable volume": instances(
    "{stalls|stall} because {its volume is|their volumes are} unavailable",
  ),
  "instance unavailable pause": instances("{pauses|pause} for live migration"),
  "instance unavailable fault": instances("{stops|stop} working"),
  "instance running first": restarts("{comes|come} up"),
  "migration completed": migrations("{finishes|finish} migrating"),
  "migration failed": migrations("{fails|fail} to migrate", WARNING),
  "quorum without majority": quorums("{loses|lose} quorum"),
  "member silent": quorums("{waits for a silent member|wait for silent members}"),
  "writes resumed": quorums("{accepts|accept} writes again", GOOD),
  "leader silent": quorums("{waits|wait} for {its|their} unresponsive {leader|leaders}"),
  "follower stalled": quorums("{waits for a stalled follower|wait for stalled followers}"),
  "quorum resumed": quorums("{resumes|resume} under the same {leader|leaders}", GOOD),
};

type Phrases = typeof TIMELINE_PHRASES;
export type TimelinePhraseKey = {
  [Key in keyof Phrases]: Phrases[Key] extends undefined ? never : Key;
}[keyof Phrases];
