/**
 * Defaults for servers, guests and operators that all platforms share. Most are assumptions, because no
 * figures are published.
 */

import { hypervisorHostDefault } from "../field-data/hypervisor-host-default.ts";
import { RANGE_OF_GUESSED_RATE, RANGE_OF_GUESSED_TIME } from "../plausible-ranges.ts";
import { DAMAGED_FILES_FAILURE_MODE } from "../recovery-tails.ts";
import { assumed, type DefaultTree, sourced } from "../sourced-default.ts";
import {
  type PolicyDefaults,
  platformOption,
  type RecoveryOrRebalancingMethod,
  type RecoveryOrRebalancingMethods,
} from "./platform.ts";

/** The defaults for a host group. */
export const HOST_GROUP_DEFAULTS: DefaultTree = {
  cpu: assumed(32, "typical server size"),
  memory: assumed("512GiB", "typical server size"),
  network: assumed("10Gbps", "typical bandwidth of a migration network"),
  start: assumed(
    "8m..12m",
    "large servers boot in about 10 min, and no two equally fast; no published measurements found",
  ),
  failures: {
    ...hypervisorHostDefault.kinds.host,
    "no-start": {
      chance: assumed(
        "1%",
        "after a power outage, a few hosts stay down for hours (GitHub 2016, Linode 2015)",
        RANGE_OF_GUESSED_RATE,
      ),
      repair: assumed(
        { median: "4h", p95: "24h" },
        "requires on-site work and sometimes a spare part",
        RANGE_OF_GUESSED_TIME,
      ),
    },
  },
};

const COMMON_GUEST = "typical general-purpose cloud VM with 4 vCPUs and 16 GB (AWS m5.xlarge, Azure D4s)";

/** The defaults for an instance group. */
export const INSTANCE_GROUP_DEFAULTS: DefaultTree = {
  cpu: assumed(4, COMMON_GUEST),
  memory: assumed("16GB", COMMON_GUEST),
  start: assumed("30s..100s", "Linux boots in 20 to 60 s, and the kubelet is Ready 10 to 40 s later"),
  failures: {
    stuck: {
      chance: assumed(
        "1%",
        "most guests boot normally after a crash, but some need manual repair; after one power outage, checking them took 3.5 h (myshophosting, January 2011)",
        RANGE_OF_GUESSED_RATE,
      ),
      repair: assumed(
        { median: "10m", p95: "1h" },
        "an operator usually checks a file system or starts a service, but a few guests take hours",
        RANGE_OF_GUESSED_TIME,
      ),
    },
    "damaged-files": DAMAGED_FILES_FAILURE_MODE,
  },
};

/** The default CPU utilization of guests, as a range from the nightly low to the daytime peak. */
export const DEFAULT_CPU_DEMAND = assumed(
  "18%..42%",
  "typical CPU utilization of a right-sized VM, from night to day; the noise around it is that of the Bitbrains trace",
);

/** The defaults that all platforms with a hypervisor share. */
export const HYPERVISOR_DEFAULTS = {
  cluster: { demand: DEFAULT_CPU_DEMAND },
  hosts: HOST_GROUP_DEFAULTS,
  instances: INSTANCE_GROUP_DEFAULTS,
};

/**
 * The response and work times of on-call staff, who act if the platform does not recover an instance or has
 * given up.
 */
export const RESPONDER_TIMES = {
  operator: assumed(
    { median: "1h", p95: "8h" },
    "a responder is paged and starts the instance manually",
    RANGE_OF_GUESSED_TIME,
  ),
  reset: assumed(
    "30s..90s",
    "a responder selects a batch of guests, resets or starts them, and checks the result",
  ),
  batchSize: assumed(20, "responders act on one page of guests at a time, which also avoids a boot storm"),
  hostCheck: assumed("2m..8m", "a responder notices that a host is back and checks its storage and network"),
};

/** The recovery method `people`, in which responders restart the instances of a failed host by hand. */
export const RECOVERY_BY_RESPONDERS: RecoveryOrRebalancingMethod = {
  does: "Responders are paged and restart the instances of a failed host on other hosts.",
  recovery: { by: sourced("operator", "recovery is manual"), ...RESPONDER_TIMES },
};

/** The recovery method `none`, in which instances stay down until their host is back. */
export const WAIT_FOR_HOST_RECOVERY: RecoveryOrRebalancingMethod = {
  does: "Instances stay down until their host is back.",
};

/**
 * Returns the recovery method `none`, which restarts nothing on other hosts. A returning host starts its
 * instances only if the method's option `autostart` is true. The argument `autostart` is that option's
 * default, and `source` justifies it. `basis` is the function `sourced` or `assumed`.
 */
export function noRecovery(source: string, autostart = false, basis = sourced): RecoveryOrRebalancingMethod {
  return {
    does: autostart
      ? WAIT_FOR_HOST_RECOVERY.does
      : "Instances stay down until their host is back and a responder starts them.",
    settings: {
      autostart: platformOption(
        basis(autostart, source),
        "whether a host starts its instances automatically when it boots",
        (restartOnReturn: boolean) => ({ recovery: { restartOnReturn } }),
      ),
    },
  };
}

/** The rebalancing choices of a platform that has no automatic load balancing. */
export const NO_BALANCING: RecoveryOrRebalancingMethods = {
  none: { does: "Instances are not rebalanced automatically." },
};

/** The CPU cores that a migration uses, for the rebalancer's cost-benefit check. */
export const MIGRATION_CPU_CORES = assumed(
  2,
  "a migration at 10 Gb/s uses one core on the source host and one on the target",
);

/** The default maintenance policy for operators who patch hosts. */
export const HOST_PATCHING_DEFAULTS: NonNullable<PolicyDefaults["maintenance"]> = {
  work: assumed("13m..25m", "installing takes 3 min, and booting takes 10 min or more"),
  whenBlocked: assumed("wait", "an operator investigates when a drain is blocked"),
  retryAfter: assumed("5m", "an operator retries the drain"),
  retries: assumed(3, "an operator retries the drain a few times"),
  pauseWhenDegraded: assumed(true, "operators do not patch a degraded cluster"),
};

/** The default time to restore a volume from backup. */
export const BACKUP_RESTORE_TIME = assumed(
  { median: "4h", p95: "24h" },
  "typical time to restore a volume from backup",
  RANGE_OF_GUESSED_TIME,
);

/**
 * Returns the option for a guest health check, which resets a crashed guest after the delay `after`. `source`
 * is the citation for the check being off by default.
 */
export function guestHealthCheckOption(source: string, after: string) {
  return platformOption(
    sourced(false, source),
    `whether a crashed guest is reset automatically after ${after} instead of by a responder`,
    (isOn: boolean) => ({
      recovery: { resetsAfter: isOn ? after : "never" },
    }),
  );
}
