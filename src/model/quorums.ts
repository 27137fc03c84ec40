/** Quorum groups, such as etcd, whose members elect a leader and need a majority to serve. */
import type { Distribution } from "../kernel/distributions.ts";
import type { Part } from "./services.ts";

export interface Quorum {
  readonly name: string;
  /** The voting members, which are hosts or instances. */
  readonly members: readonly Part[];
  /**
   * The election timeout T, in seconds. Without a heartbeat, a follower waits a uniform time between T and 2T
   * before it starts an election.
   */
  readonly electionTimeout: number;
  /** The interval between the leader's heartbeats, in seconds. */
  readonly heartbeat: number;
  /** The time from winning an election to answering clients, in seconds. */
  readonly settle: Distribution;
  /**
   * The split-vote window, in seconds. If two members time out closer together than this, the election is
   * repeated.
   */
  readonly voteWindow: number;
  /**
   * The time to replace a member that has lost its disk, in seconds. The replacement can join only while the
   * group has a majority.
   */
  readonly replacement: Distribution;
  /** The time that operators wait for a lost majority to return before they rebuild the group, in seconds. */
  readonly patience: Distribution;
  /**
   * The condition for electing a leader after all quorum members were down together: a majority is back, all
   * members are back, or operators have rebuilt the group.
   */
  readonly coldStart: "majority" | "all" | "people";
  /**
   * The time to rebuild or restore the quorum group, in seconds. A restore is needed when most members' disks
   * are destroyed. It is also needed when operators give up waiting for a majority to return.
   */
  readonly restore: Distribution;
  /**
   * True if a write needs every member, until the others exclude it after `electionTimeout`, as in Galera.
   */
  readonly isLeaderless?: boolean;
  /** True if each client uses only one member, so that even a stalled follower blocks a share of them. */
  readonly isStacked?: true;
  /** True if a member that is a host stalls when that host's own storage fails. */
  readonly hangsWithHost?: true;
}
