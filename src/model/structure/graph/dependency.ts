/**
 * The kinds of dependency. Each reader of the graph switches over all of them, so a new kind does not compile
 * until every reader handles it.
 */

/** A k-of-n requirement of the node `owner`. With a `tolerance` above 0, it is a redundant group. */
interface Requirement {
  readonly owner: number;
  readonly members: readonly number[];
  /** The number of members that may be lost, whichever they are. */
  readonly tolerance: number;
}

type FixedKind =
  /** A service needs enough of its components. */
  | "term"
  /** A quorum needs a majority of its members. */
  | "majority"
  /** A service needs its primary or a standby. */
  | "primary"
  /** A primary needs its lock store, or else the standbys that follow it in `members`. */
  | "lock"
  /** A service needs its first primary, or else the second member, without which no failover happens. */
  | "failover"
  /** A nested host needs its VM. */
  | "backing-vm"
  /** An array or a witness needs enough of the hosts, VMs or pods that provide it. */
  | "servers"
  /** A node that stands for a component in one role needs that component. */
  | "component"
  /** An instance needs its datastore or data set, and a data set needs its datastore. */
  | "disk"
  /** A datastore needs one of its arrays. */
  | "arrays"
  /** A stretched datastore needs a majority of its sides and its witness. */
  | "votes"
  /** A side of a stretched datastore needs one of its hosts. */
  | "side"
  /** A datastore needs a majority of its monitors. */
  | "monitors"
  /** The connection between two sites needs one of their links. */
  | "links"
  /** A partition may cut the owner off. Which side continues is not known, so both need the connection. */
  | "connection"
  /** A watchdog resets a host that lacks its management network, or the management plane of its instances. */
  | "watchdog"
  /** A common cause can fail the owner. */
  | "common-cause"
  /** A pod needs the members only in order to start. */
  | "start"
  /** A cluster needs its management plane only for recovery and routine work. */
  | "management";

/** A dependency whose `members` are the same nodes in every placement. */
interface FixedDependency extends Requirement {
  readonly kind: FixedKind;
}

type DomainKind =
  /** A host or domain is down or unreachable without its location, power or network. */
  | "supply"
  /** A host cannot reach shared storage without the members. The owner is the host's storage access. */
  | "storage-path"
  /** A host is slow or unmanaged without the members, but its instances keep serving. */
  | "impairment";

/** A dependency on failure domains. */
interface DomainDependency extends Requirement {
  readonly kind: DomainKind;
  /** The nodes of the batteries that bridge an outage of the members for a while. */
  readonly batteries: readonly number[];
}

type PlacedKind =
  /** The instance needs its host. */
  | "host"
  /** The instance needs its host, and that host's access to shared storage. */
  | "host-with-storage"
  /** The instance needs the datastore that was nearest to its initial host. */
  | "nearest-disk";

/** A dependency of an instance, which is its only member, on a node that the placement decides. */
interface PlacedDependency extends Requirement {
  readonly kind: PlacedKind;
}

/** A pod, which is the only member, serves only while the pod of a DaemonSet on its host does. */
interface NodeAgentDependency extends Requirement {
  readonly kind: "node-agent";
  /** Maps each host to the node of the DaemonSet's pod. */
  readonly agents: ReadonlyMap<number, number>;
}

/**
 * The data set `set` needs its replicas and witnesses, which `members` lists by their numbers in
 * `ReplicatedDataSets`. It survives some losses beyond `tolerance` (see `survivesLossOf`).
 */
interface ReplicaDependency extends Requirement {
  readonly kind: "replicas";
  readonly set: number;
  /** The node of the dedicated witness, which is the last member, or -1. */
  readonly witness: number;
}

export type Dependency =
  FixedDependency | DomainDependency | PlacedDependency | NodeAgentDependency | ReplicaDependency;

/** A dependency whose `members` are not nodes, and need `nodeOfMember`. */
export type IndirectDependency = Exclude<Dependency, FixedDependency | DomainDependency>;

export function allOf(owner: number, members: readonly number[]): Requirement {
  return { owner, members, tolerance: 0 };
}

export function atLeast(owner: number, need: number, members: readonly number[]): Requirement {
  return { owner, members, tolerance: Math.max(0, members.length - need) };
}
