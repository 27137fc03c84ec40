/**
 * Estimates the CPU demand of a cluster's VMs. By default, the simulator assumes that each vCPU is 30 % busy.
 * That would overload most real clusters, which have several vCPUs per physical core.
 */

import { sumBy } from "../../statistics/sum.ts";
import type { InventoryCluster } from "../inventory.ts";
import { platformDefaultsOf } from "../platform-defaults.ts";
import type { ClusterSetting } from "./context.ts";
import { type HostGroup, totalCapacity } from "./hosts.ts";

/** The highest fraction of cores that is assumed to be busy if the exports report no CPU usage. */
const BUSY_MAX = 0.5;

/**
 * Returns the cluster's `demand` setting (key, value and comment), which is the mean utilization of a vCPU.
 * The mean is estimated from one snapshot: the cores busy at export time, divided by the number of vCPUs. If
 * the exports report no CPU usage, a value is assumed.
 */
export function demandSettingOf(
  { vms, hosts, platform }: InventoryCluster,
  open: readonly HostGroup[],
): ClusterSetting[] {
  const vcpus = sumBy(vms, ({ cpu }) => cpu);
  if (vcpus === 0) return [];
  const setting = (share: number, remark: string): ClusterSetting[] => [
    ["demand", `${Math.min(100, Math.max(1, Math.round(100 * share)))}%`, remark],
  ];
  if (hosts.some(({ busy }) => busy !== undefined)) {
    // An export may omit some running VMs, so divide the hosts' CPU usage by the larger of two vCPU totals:
    // that of the exported VMs and the one that the hosts report.
    const running = sumBy(hosts, (host) => host.vcpus);
    return setting(
      sumBy(hosts, ({ busy }) => busy) / Math.max(vcpus, running),
      "vCPU utilization, from host CPU usage at export time",
    );
  }
  const measured = vms.filter(({ busy }) => busy !== undefined);
  const share = sumBy(measured, ({ busy }) => busy) / sumBy(measured, ({ cpu }) => cpu);
  if (measured.length > 0) return setting(share, "vCPU utilization, from VM CPU usage at export time");
  const bearable = (BUSY_MAX * totalCapacity(open, "cpu")) / vcpus;
  const { mean } = platformDefaultsOf(platform).demand;
  return bearable < mean
    ? setting(bearable, "assumed vCPU utilization, which keeps half of the cores busy")
    : setting(mean, "assumed vCPU utilization");
}
