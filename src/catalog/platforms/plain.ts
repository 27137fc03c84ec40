/**
 * The `plain` platform has no hypervisor, no automatic detection, restart or migration, and no delays. It
 * suits bare hosts and textbook models, whose closed-form solutions assume no delays.
 */
import { assumed, sourced } from "../sourced-default.ts";
import type { Platform } from "./platform.ts";
import {
  HOST_PATCHING_DEFAULTS,
  NO_BALANCING,
  RECOVERY_BY_RESPONDERS,
  WAIT_FOR_HOST_RECOVERY,
} from "./server.ts";

const SIZE = "placeholder; the plain platform does not require sizes";
const DETECTION = assumed("primary", "responders are alerted as long as any host is up");
const NO_DELAY = "the plain platform adds no delays";

export const plain: Platform = {
  name: "plain",
  title: "Machines without a hypervisor",
  cluster: {
    storage: sourced("local", "each machine has its own disks"),
    demand: sourced("30%", "placeholder; by default load has no effect on the plain platform"),
    overload: sourced("none", "sizes and load are placeholders on the plain platform"),
  },
  hosts: {
    cpu: sourced(1, SIZE),
    memory: sourced("1GiB", SIZE),
    network: sourced("10Gbps", SIZE),
    start: sourced("0s", NO_DELAY),
    failures: {},
  },
  instances: {
    cpu: sourced(1, SIZE),
    memory: sourced("1GiB", SIZE),
    start: sourced("0s", NO_DELAY),
    failures: {},
  },
  policies: { maintenance: { pauseWhenDegraded: HOST_PATCHING_DEFAULTS.pauseWhenDegraded } },
  recovery: {
    none: WAIT_FOR_HOST_RECOVERY,
    people: {
      ...RECOVERY_BY_RESPONDERS,
      recovery: { ...RECOVERY_BY_RESPONDERS.recovery, detection: DETECTION },
    },
  },
  rebalancing: NO_BALANCING,
  storage: {},
  options: {},
};
