/** What CPU the VMs of a cluster ask for. Estates have several vCPUs for a core: the usual 30 % of them would overload most. */
import { type Cluster, sum } from "../inventory.ts";
import { defaultsOf } from "../platform-defaults.ts";
import type { Setting } from "./frame.ts";
import { type HostGroup, roomOf } from "./hosts.ts";

/** Of an estate that works no more than so much of the cores is busy, if that is not known. */
const BUSY_MOST = 0.5;

/** The cores that were busy at the moment of the export, as a share of the vCPUs. */
export function demandOf({ vms, hosts, platform }: Cluster, open: readonly HostGroup[]): Setting[] {
  const vcpus = sum(vms, ({ cpu }) => cpu);
  if (vcpus === 0) return [];
  const said = (share: number, remark: string): Setting[] => [
    ["demand", `${Math.min(100, Math.max(1, Math.round(100 * share)))}%`, remark],
  ];
  if (hosts.some(({ busy }) => busy !== undefined)) {
    // An export may list only some of the VMs that keep the hosts busy.
    const running = sum(hosts, (host) => host.vcpus);
    return said(
      sum(hosts, ({ busy }) => busy) / Math.max(vcpus, running),
      "vCPU utilization, from host CPU usage at export time",
    );
  }
  const measured = vms.filter(({ busy }) => busy !== undefined);
  const share = sum(measured, ({ busy }) => busy) / sum(measured, ({ cpu }) => cpu);
  if (measured.length > 0) return said(share, "vCPU utilization, from VM CPU usage at export time");
  const bearable = (BUSY_MOST * roomOf(open, "cpu")) / vcpus;
  const { mean } = defaultsOf(platform).demand;
  return bearable < mean
    ? said(bearable, "assumed vCPU utilization, which keeps half of the cores busy")
    : said(mean, "assumed vCPU utilization");
}
