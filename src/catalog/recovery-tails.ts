/**
 * Defines the failure modes that make a few components recover much later than the rest after a mass outage.
 * The repair times come from incident reports. The probabilities are guesses, because such reports describe
 * only the bad cases.
 */
import { RANGE_OF_GUESSED_RATE, RANGE_OF_GUESSED_TIME } from "./plausible-ranges.ts";
import { assumed, type DefaultTree, sourced } from "./sourced-default.ts";

/** The name of the default failure mode of a component that does not start when power returns. */
export const START_FAILURE_MODE_NAME = "no-start";

/**
 * The value of a failure mode's `when` key that triggers it when a service starts after all its machines were
 * off.
 */
export const COLD_START_TRIGGER = "coldStart";

/**
 * The value of a failure mode's `when` key that triggers it when a guest starts after its disk I/O has timed
 * out.
 */
export const DISK_TIMEOUT_TRIGGER = "diskTimeout";

/**
 * The default failure mode of a guest whose file system or database is damaged after its disk I/O has timed
 * out.
 */
export const DAMAGED_FILES_FAILURE_MODE: DefaultTree = {
  when: sourced(DISK_TIMEOUT_TRIGGER, "failed writes can damage a file system or a database"),
  chance: assumed(
    "5%",
    "after a long storage outage, a few guests need more than a reset",
    RANGE_OF_GUESSED_RATE,
  ),
  repair: assumed(
    { median: "45m", p95: "3h" },
    "after one storage outage, the last VMs returned 3.5 h after most (status.grncld.net, 2016)",
    RANGE_OF_GUESSED_TIME,
  ),
};

/** The default failure mode of a control plane that does not come up after a cold start. */
export const CONTROL_PLANE_START_FAILURE_MODE: DefaultTree = {
  chance: assumed("5%", "a cold start of a whole control plane is seldom rehearsed", RANGE_OF_GUESSED_RATE),
  repair: assumed(
    { median: "3h", p95: "8h" },
    "two cold starts of Kubernetes took 3 h 25 min and 5 h 20 min (pgmac-net/incidents, 2026)",
    RANGE_OF_GUESSED_TIME,
  ),
};

const ON_SITE = assumed(
  { median: "3h", p95: "12h" },
  "after one outage of a facility, services needed 4 to 6 h (CentOS, February 2016)",
  RANGE_OF_GUESSED_TIME,
);

/** The default failure mode of a network device that does not boot when power returns. */
export const NETWORK_DEVICE_BOOT_FAILURE_MODE: DefaultTree = {
  chance: assumed("1%", "a network device fails to boot as often as a server", RANGE_OF_GUESSED_RATE),
  repair: ON_SITE,
};

/** The default failure mode of a storage array that does not start when power returns. */
export const ARRAY_START_FAILURE_MODE: DefaultTree = {
  chance: assumed(
    "2%",
    "an array must also recover its write cache after a power loss",
    RANGE_OF_GUESSED_RATE,
  ),
  repair: ON_SITE,
};
