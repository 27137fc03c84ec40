/** What servers, their guests and the people who look after them are like whatever runs; numbers nobody publishes. */
import { assumed, type Facts, fact } from "../fact.ts";
import { hypervisorHostDefault } from "../field-data/hypervisor-host-default.ts";
import { type Choice, type Choices, option, type Policies } from "./platform.ts";

/** Facts of a group of hosts. */
export const SERVER: Facts = {
  cpu: assumed(32, "typical server size"),
  memory: assumed("512GiB", "typical server size"),
  network: assumed("10Gbps", "typical bandwidth of a migration network"),
  start: assumed("10m", "large servers boot in 5 to 15 min; no published measurements found"),
  failures: {
    ...hypervisorHostDefault.kinds.host,
    "no-start": {
      chance: assumed(
        "1%",
        "after a power outage, a few hosts stay down for hours (GitHub 2016, Linode 2015)",
      ),
      repair: assumed({ median: "4h", p95: "24h" }, "requires on-site work and sometimes a spare part"),
    },
  },
};

const COMMON_GUEST = "typical general-purpose cloud VM with 4 vCPUs and 16 GB (AWS m5.xlarge, Azure D4s)";

/** Facts of a group of instances. */
export const GUEST: Facts = {
  cpu: assumed(4, COMMON_GUEST),
  memory: assumed("16GB", COMMON_GUEST),
  start: assumed("30s..100s", "Linux boots in 20 to 60 s, and the kubelet is Ready 10 to 40 s later"),
  failures: {
    stuck: {
      chance: assumed(
        "1%",
        "most guests boot normally after a crash, but some need manual repair; after one power outage, checking them took 3.5 h (myshophosting, January 2011)",
      ),
      repair: assumed("5m..30m", "an operator checks a file system or starts a service"),
    },
  },
};

/** Virtual disks of QEMU. */
export const NO_DISK_TIMEOUT = fact(
  "never",
  "linux drivers/block/virtio_blk.c and drivers/scsi/virtio_scsi.c: I/O requests never time out; if the host returns I/O errors (iSCSI or FC without queueing), set a limit such as `diskTimeout: 180s`",
);

/** CPU that guests ask for. */
export const DEMAND = assumed("18%..42%", "typical CPU utilization of a right-sized VM, from night to day");

/** What there is on every platform with a hypervisor. */
export const HYPERVISOR = { cluster: { demand: DEMAND }, hosts: SERVER, instances: GUEST };

/** What people do when no platform does, or when it has given up. */
export const PAGED = {
  operator: assumed({ median: "1h", p95: "8h" }, "a responder is paged and starts the instance manually"),
  reset: assumed(
    "30s..90s",
    "after an 80 min storage outage, services took another 65 min to recover (Kolab Now, January 2020)",
  ),
};

export const PEOPLE: Choice = {
  does: "Responders are paged and restart the instances of a failed host on other hosts.",
  recovery: { by: fact("operator", "recovery is manual"), ...PAGED },
};

export const NONE: Choice = { does: "Instances stay down until their host is back." };

/** Without recovery, where a host starts by itself only what it was told to. */
export function notStarted(source: string): Choice {
  return {
    does: "Instances stay down until their host is back and a responder starts them.",
    settings: {
      autostart: option(
        fact(false, source),
        "whether a host starts its instances automatically when it boots",
        (restartOnReturn: boolean) => ({ recovery: { restartOnReturn } }),
      ),
    },
  };
}

/** A platform that does not balance by itself. */
export const NO_BALANCING: Choices = { none: { does: "Instances are not rebalanced automatically." } };

/** What moving costs while a controller weighs whether a move pays. */
export const MOVE_COST = assumed(
  2,
  "a migration at 10 Gb/s uses one core on the source host and one on the target",
);

/** How operators patch. */
export const PATCHING: NonNullable<Policies["maintenance"]> = {
  work: assumed("13m..25m", "installing takes 3 min, and booting takes 10 min or more"),
  whenBlocked: assumed("wait", "an operator investigates when a drain is blocked"),
  retryAfter: assumed("5m", "an operator retries the drain"),
  retries: assumed(3, "an operator retries the drain a few times"),
  pauseWhenDegraded: assumed(true, "operators do not patch a degraded cluster"),
};

export const FROM_BACKUP = assumed(
  { median: "4h", p95: "24h" },
  "typical time to restore a volume from backup",
);

/** A health check of guests, which is off by this source; it has a crashed one reset after so long. */
export function guestCheck(source: string, after: string) {
  return option(
    fact(false, source),
    `whether a crashed guest is reset automatically after ${after} instead of by a responder`,
    (isOn: boolean) => ({
      recovery: { resetsAfter: isOn ? after : "never" },
    }),
  );
}
