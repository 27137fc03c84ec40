/**
 * Kind: a Kubernetes cluster of containers on one development machine. All nodes fail and return with that
 * machine. With only one host, nothing migrates or restarts elsewhere.
 */
import { RANGE_OF_AUTOMATIC_STEP_TIME, RANGE_OF_EXTRAPOLATED_RATE } from "../plausible-ranges.ts";
import { assumed, sourced } from "../sourced-default.ts";
import { bareMetal } from "./bare-metal.ts";
import type { Platform } from "./platform.ts";
import { DEFAULT_CPU_DEMAND, RESPONDER_TIMES, WAIT_FOR_HOST_RECOVERY } from "./server.ts";

const MACHINE = "typical developer machine";

export const kind: Platform = {
  ...bareMetal,
  name: "kind",
  title: "Kind: Kubernetes in containers on one machine",
  cluster: {
    demand: DEFAULT_CPU_DEMAND,
    storage: sourced("local", "kind quick start: nodes are containers with disks on the machine"),
  },
  hosts: {
    cpu: assumed(8, MACHINE),
    memory: assumed("32GiB", MACHINE),
    network: assumed("1Gbps", MACHINE),
    start: assumed("2m", MACHINE),
    failures: {
      reboot: {
        mtbf: assumed("14d", "a developer machine reboots for updates", RANGE_OF_EXTRAPOLATED_RATE),
        repair: assumed("3m..10m", "a developer machine reboots for updates", RANGE_OF_AUTOMATIC_STEP_TIME),
        by: sourced("nobody", "a reboot needs no operator"),
      },
    },
  },
  instances: {
    cpu: assumed(2, "kubeadm requires 2 CPUs on a control-plane node"),
    memory: assumed("2GiB", "kubeadm requires 2 GB on a node"),
    start: assumed("20s..60s", "time for a node container and its pods to start"),
    failures: {},
  },
  policies: {
    recovery: {
      concurrencyPerHost: sourced(100, "containers start concurrently"),
      ...RESPONDER_TIMES,
      restartOnReturn: sourced(
        true,
        "kind issue 3463: node containers restart once automatically, for example after a reboot (moby issue 47846)",
      ),
    },
    maintenance: bareMetal.policies.maintenance,
  },
  recovery: { none: { ...WAIT_FOR_HOST_RECOVERY, does: "All nodes restart when the machine is back." } },
  storage: {},
  options: {},
};
