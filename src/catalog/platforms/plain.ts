/**
 * No hypervisor: hosts are machines, nothing is detected, restarted or moved by itself, and nothing takes time. For bare
 * hosts, and for the models of textbooks, whose closed forms know no delays.
 */
import { assumed, fact } from "../fact.ts";
import type { Platform } from "./platform.ts";
import { NO_BALANCING, NONE, PEOPLE } from "./server.ts";

const SIZE = "placeholder; the plain platform does not require sizes";
const WATCHING = assumed("primary", "responders are alerted as long as any host is up");
const NO_DELAY = "the plain platform adds no delays";

export const plain: Platform = {
  name: "plain",
  title: "Machines without a hypervisor",
  cluster: {
    storage: fact("local", "each machine has its own disks"),
    demand: fact("30%", "placeholder; load has no effect on the plain platform"),
  },
  hosts: {
    cpu: fact(1, SIZE),
    memory: fact("1GiB", SIZE),
    network: fact("10Gbps", SIZE),
    start: fact("0s", NO_DELAY),
    failures: {},
  },
  instances: { cpu: fact(1, SIZE), memory: fact("1GiB", SIZE), start: fact("0s", NO_DELAY), failures: {} },
  policies: {},
  recovery: {
    none: NONE,
    people: { ...PEOPLE, recovery: { ...PEOPLE.recovery, detection: WATCHING } },
  },
  rebalancing: NO_BALANCING,
  storage: {},
  options: {},
};
