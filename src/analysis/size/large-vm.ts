/** Finds a VM that is so large that a cluster needs more hosts than its totals suggest. */

import { sumBy } from "../../statistics/sum.ts";
import { gibText, threeDigitNumberText } from "./amounts.ts";
import { type ClusterToSize, findClusterInModel, type HostCountDesign, vmHostsOf } from "./design.ts";
import type { FailedSizingCheck } from "./sizing.ts";
import { groupsOfVms } from "./usage.ts";

/**
 * A VM counts as large if it needs at least this share of an average host's memory or CPU. Such a VM may fit
 * on no host, although the cluster has enough free capacity in total.
 */
const LARGE_SHARE = 0.2;

export interface LargeVm {
  readonly name: string;
  readonly vcpus: number;
  readonly memory: number;
}

/**
 * Returns the VM that takes the largest share of an average host's memory or CPU, or undefined if that share
 * is below `LARGE_SHARE`.
 */
export function largeVmOf({ model }: HostCountDesign, sized: ClusterToSize): LargeVm | undefined {
  const cluster = findClusterInModel(model, sized);
  const hosts = vmHostsOf(model, cluster).map((host) => model.hosts[host]);
  const meanCores = sumBy(hosts, ({ cores }) => cores) / hosts.length;
  const meanMemory = sumBy(hosts, ({ memory }) => memory) / hosts.length;
  const groups = groupsOfVms(model, cluster.instances);
  const shares = groups.map(({ cpu, demand, reservedCpu, memory }) =>
    Math.max(memory / meanMemory, Math.max(reservedCpu, cpu * demand.mean) / meanCores),
  );
  const largest = shares.reduce((best, share, i) => (share > shares[best] ? i : best), 0);
  // The negated comparison also returns early for a cluster without VMs, whose largest share is undefined.
  if (!(shares[largest] >= LARGE_SHARE)) return undefined;
  const { name, realName = name } = model.instances[cluster.instances[largest]];
  return { name: realName, vcpus: groups[largest].cpu, memory: groups[largest].memory };
}

/**
 * Returns the failed check with `vm` named as its likely cause. The check is unchanged if there is no `vm`,
 * or if the check does not depend on VM sizes.
 */
export function blameFailedCheckOnVm(failed: FailedSizingCheck, vm: LargeVm | undefined): FailedSizingCheck {
  if (vm === undefined || failed.check === "quorum" || failed.check === "scenario") return failed;
  const advice = `The largest VM is ${vm.name}, with ${threeDigitNumberText(vm.vcpus)} vCPUs and ${gibText(vm.memory)}. Set hosts aside for it with "in", make it smaller, or use larger hosts.`;
  return { ...failed, vm: vm.name, reason: `${failed.reason} ${advice}` };
}
