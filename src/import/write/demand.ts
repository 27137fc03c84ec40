/**
 * Estimates the CPU demand of a cluster's VMs from one snapshot. The cluster gets the mean, and each instance
 * group its multiple of that mean, so one edit of the cluster's `demand` scales all VMs.
 */

import { TRACED_VARIATION } from "../../scenario/schema/demand.ts";
import { sumBy } from "../../statistics/sum.ts";
import type { InventoryCluster, Vm } from "../inventory.ts";
import { platformDefaultsOf } from "../platform-defaults.ts";
import type { ClusterSetting, ClusterWriteContext } from "./context.ts";
import { type HostGroup, totalCapacity } from "./hosts.ts";
import { roundToThreeDigits } from "./lines.ts";

/** The highest fraction of cores that is assumed to be busy if the exports report no CPU usage. */
const BUSY_MAX = 0.5;
/** A VM is busy if its vCPUs are used more than this many times as much as the mean vCPU. */
const BUSY_FACTOR = 2;
/** The least factor of a group, because a VM that was idle for a moment is not idle for ever. */
const LEAST_FACTOR = 0.05;

/**
 * Returns the cluster's `demand` setting (key, value and comment), which is the utilization of a vCPU. The
 * snapshot counts as the peak of the daily cycle, because exports are usually made in working hours
 * (assumption). For `whatif` the demand stays constant.
 */
export function demandSettingOf(
  { cluster, keepsLiveState }: ClusterWriteContext,
  open: readonly HostGroup[],
): ClusterSetting[] {
  if (sumBy(cluster.vms, ({ cpu }) => cpu) === 0) return [];
  const [share, remark] = meanUtilizationOf(cluster, open);
  const day = Math.min(100, Math.max(1, 100 * share));
  const night = (day * (1 - TRACED_VARIATION.daily)) / (1 + TRACED_VARIATION.daily);
  const range = [night, day].map((end) => `${Number(end.toFixed(1))}%`).join("..");
  return [["demand", keepsLiveState ? `${Math.round(day)}%` : range, remark]];
}

function meanUtilizationOf(
  { vms, hosts, platform }: InventoryCluster,
  open: readonly HostGroup[],
): [share: number, remark: string] {
  const vcpus = sumBy(vms, ({ cpu }) => cpu);
  if (hosts.some(({ busy }) => busy !== undefined)) {
    // An export may omit some running VMs, so divide the hosts' CPU usage by the larger of two vCPU totals:
    // that of the exported VMs and the one that the hosts report.
    const running = sumBy(hosts, (host) => host.vcpus);
    return [
      sumBy(hosts, ({ busy }) => busy) / Math.max(vcpus, running),
      "vCPU utilization, from host CPU usage at export time",
    ];
  }
  const measured = measuredUtilizationOf(vms);
  if (measured !== undefined) return [measured, "vCPU utilization, from VM CPU usage at export time"];
  const bearable = (BUSY_MAX * totalCapacity(open, "cpu")) / vcpus;
  const { mean } = platformDefaultsOf(platform).demand;
  return bearable < mean
    ? [bearable, "assumed vCPU utilization, which keeps half of the cores busy"]
    : [mean, "assumed vCPU utilization"];
}

function measuredUtilizationOf(vms: readonly Vm[]): number | undefined {
  const measured = vms.filter(({ busy }) => busy !== undefined);
  const vcpus = sumBy(measured, ({ cpu }) => cpu);
  return vcpus > 0 ? sumBy(measured, ({ busy }) => busy) / vcpus : undefined;
}

/** Compares the CPU usage of VMs with the mean of their cluster, which VMs without a measurement have. */
export class RelativeCpuUsage {
  readonly #mean: number | undefined;

  constructor({ cluster, keepsLiveState }: ClusterWriteContext) {
    this.#mean = keepsLiveState ? undefined : measuredUtilizationOf(cluster.vms);
  }

  isBusy(vm: Vm): boolean {
    return this.#factorOf([vm]) > BUSY_FACTOR;
  }

  /** Returns the `demand` of the instance group of `vms`, or undefined if it is that of the cluster. */
  demandOf(vms: readonly Vm[]): object | undefined {
    const factor = roundToThreeDigits(Math.max(LEAST_FACTOR, this.#factorOf(vms)));
    return factor === 1 ? undefined : { factor };
  }

  #factorOf(vms: readonly Vm[]): number {
    const mean = this.#mean ?? 0;
    const usual = mean * sumBy(vms, ({ cpu }) => cpu);
    return usual > 0 ? sumBy(vms, ({ cpu = 0, busy = mean * cpu }) => busy) / usual : 1;
  }
}
