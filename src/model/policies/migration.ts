/** The limits and behavior of live migration on a platform. */
import type { Distribution } from "../../kernel/distributions.ts";

export interface MigrationPolicy {
  readonly enabled: boolean;
  /**
   * Whether a migrating VM has an old and a new pod, as in KubeVirt. Required anti-affinity then keeps the
   * new pod out of the old pod's host or zone.
   */
  readonly countsOldPod?: boolean;
  /**
   * Whether a VM whose migration target was lost must wait until its pod on that target is gone before it can
   * migrate again.
   */
  readonly awaitsTargetPod?: boolean;
  /**
   * The seconds for which a migration that finds no target host still occupies one of the concurrent
   * migration slots.
   */
  readonly pendingTimeout?: number;
  /** The maximum number of concurrent migrations to or from one host. */
  readonly perHost: number;
  /** The maximum number of concurrent migrations from one host. */
  readonly outboundPerHost: number;
  /** The maximum number of concurrent migrations on one host's network. */
  readonly perNetwork: number;
  /** The maximum number of concurrent migrations in the cluster. */
  readonly perCluster: number;
  /** The maximum bandwidth of a single migration, in bytes per second. */
  readonly streamBandwidth: number;
  /**
   * The maximum rate at which a block migration copies local disks, in bytes per second. It is 0 or unset if
   * instances with local disks cannot migrate.
   */
  readonly diskBandwidth?: number;
  /** The target length of the guest's pause at switchover, in seconds. */
  readonly downtimeTarget: number;
  /**
   * The number of steps in which the longest allowed switchover pause (the downtime limit) rises to
   * `downtimeTarget`. The default is 0.
   */
  readonly downtimeSteps?: number;
  /**
   * The time between increases of the downtime limit (see `downtimeSteps`), in seconds per byte of guest
   * size. The size includes memory and copied disks, as for `timeoutPerByte`.
   */
  readonly downtimeStepPerByte?: number;
  /** Whether the hypervisor can switch over in the middle of a pre-copy round, as QEMU does. */
  readonly checksWithinRounds?: boolean;
  /**
   * The length of the guest's pause at the switch to post-copy, in seconds. If it is unset or longer than
   * `downtimeTarget`, the pause lasts `downtimeTarget`.
   */
  readonly postCopyPause?: number;
  /**
   * The longest network outage of a host that a migration survives, in seconds. A longer outage aborts the
   * migration. The default is 0.
   */
  readonly stallLimit?: number;
  /**
   * The switchover pause, in seconds, beyond which the migration is aborted and the guest continues on the
   * source.
   */
  readonly switchoverLimit: number;
  /** The time from the end of the switchover pause until traffic reaches the target host, in seconds. */
  readonly networkGap: Distribution;
  /** The time to set up and tear down a migration, in seconds. */
  readonly overhead: Distribution;
  /**
   * The action when the guest dirties memory faster than it can be sent: slow the guest until the migration
   * converges (vSphere), throttle it in steps (QEMU), continue until the timeout, or abort.
   */
  readonly whenNotConverging: "slow-guest" | "throttle" | "go-on" | "abort";
  /** The migration timeout per byte of memory and copied disk, in seconds, or Infinity for no timeout. */
  readonly timeoutPerByte: number;
  /** The minimum memory size used to compute the timeout, in bytes. */
  readonly timeoutLeastMemory: number;
  /**
   * Whether the guest size that determines the timeout is rounded up to whole decimal gigabytes, each of
   * which then counts as a GiB, as in KubeVirt.
   */
  readonly countsWholeGigabytes?: boolean;
  /**
   * The action when a migration times out: abort, switch to post-copy, or pause the guest until all its
   * memory is sent.
   */
  readonly timeoutAction: "abort" | "post-copy" | "pause";
}
