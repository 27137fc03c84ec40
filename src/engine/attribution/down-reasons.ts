/**
 * The reasons why a component can be down, for each kind of component. The class `Reasons` determines which
 * applies. The fault tree, the counterfactual evaluation, the recovery phase resolver and the fast path for
 * components with a single cause switch over these types exhaustively, so the compiler lists every place that
 * must handle a new reason. That fast path skips quorum groups and services, whatever their reason.
 */

/**
 * Why a host is down. Whichever reason applies, the host's own failures and down dependencies may keep it
 * down as well.
 */
export type HostDownReason =
  /** The host is nested, and the VM that backs it is down. This takes precedence over other reasons. */
  | "outer-instance"
  /** The host is booting or in maintenance. */
  | "boot-or-maintenance"
  /** The host has failed, has lost a dependency such as power, or was fenced. */
  | "failure";

/** Why an instance that is running is unavailable, in order of precedence. */
export type RunningInstanceReason =
  /** The instance itself has an active failure. */
  | "fault"
  /** The instance's host is down or unreachable. */
  | "host"
  /** The instance's host has lost its storage. */
  | "stall"
  /** The instance is paused for a live migration. */
  | "pause"
  /** The instance's volume is down. */
  | "volume";

/** What keeps an instance that was lost or stopped from running again, apart from its own active failures. */
export type LostInstanceReason =
  /**
   * The instance needs only the usual steps: detection, a responder, a restart, or the end of planned work.
   */
  | "restart"
  /** The instance needs its original host, because nothing restarts it elsewhere. */
  | "host"
  /** The instance needs a host with free capacity. */
  | "capacity"
  /** The instance cannot start while its volume is down. */
  | "volume"
  /** The instance needs its cluster's management plane, which is down. */
  | "management"
  /** The instance needs both the management plane and its original host. */
  | "management-and-host"
  /** The instance needs both the management plane and free capacity. */
  | "management-and-capacity";

/** Why a domain is down. */
export type DomainDownReason =
  /** The domain itself has an active failure, or a domain that it depends on is down. */
  | "failure"
  /** Nothing keeps the domain down any longer, and it is starting up. */
  | "start";

/** Why a quorum group is down. */
export type QuorumDownReason =
  /** The quorum group has lost its data or is being rebuilt. It may lack a majority as well. */
  | "restore"
  /** Too few members can vote. */
  | "no-majority"
  /** The group has a majority but no leader. */
  | "election";

/** Why a service is down. */
export type ServiceDownReason =
  /** The service itself has an active failure. Its k-of-n requirements may be unmet as well. */
  | "fault"
  /** A k-of-n requirement of the service has too few components up. */
  | "terms";
