/**
 * The reasons why a component can be down, for each kind of component. `Reasons` determines which applies. The
 * fault tree, the counterfactual, the phase resolver and the sole-cause fast path switch over these types
 * exhaustively, so the compiler lists every place that must handle a new reason. The fast path skips quorum
 * groups and services, whatever their reason.
 */

/** Why a host is down. Under any reason, failed processes and unmet requirements may keep it down as well. */
export type HostDownReason =
  /** The host is nested, and the VM that backs it is down. This takes precedence over other reasons. */
  | "outer-instance"
  /** The host is booting or in maintenance. */
  | "boot-or-maintenance"
  /** The host has failed, lacks a requirement or was fenced. */
  | "failure";

/** Why an instance that is running is unavailable, in order of precedence. */
export type RunningInstanceReason =
  /** A failure process of the instance itself is failed. */
  | "fault"
  /** The instance's host is down or unreachable. */
  | "host"
  /** The instance's host has lost its storage. */
  | "stall"
  /** The instance is paused for a live migration. */
  | "pause"
  /** The instance's volume is down. */
  | "volume";

/** What keeps an instance that was lost or stopped from running again, apart from its failed processes. */
export type LostInstanceReason =
  /** The instance needs only the usual steps: detection, a responder, a restart, or the end of planned work. */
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
  /** A process of the domain is failed, or a requirement is unmet. */
  | "failure"
  /** Nothing keeps the domain down any longer, and it is starting up. */
  | "start";

/** Why a quorum group is down. */
export type QuorumDownReason =
  /** The group has lost its data or is being rebuilt. It may lack a majority as well. */
  | "restore"
  /** Too few members can vote. */
  | "no-majority"
  /** The group has a majority but no leader. */
  | "election";

/** Why a service is down. */
export type ServiceDownReason =
  /** A failure process of the service itself is failed. Its terms may lack members as well. */
  | "fault"
  /** A k-of-n term of the service lacks members. */
  | "terms";
