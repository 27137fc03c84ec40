/** Checks the state of the hosts of a vSphere cluster, and compares the counts that its sheets report. */
import { sumBy } from "../../statistics/sum.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import type { InventoryCluster, InventoryHost } from "../inventory.ts";
import { recordMissingCheckInputs } from "../restrictions.ts";
import type { HostRows } from "./rvtools-hardware.ts";
import { checkVclsVms } from "./rvtools-recovery.ts";
import { isCellSet, type SheetRowReader } from "./rvtools-sheets.ts";
import { isPoweredOn } from "./rvtools-vms.ts";

export interface RvtoolsClusterRows {
  readonly hostRows: HostRows;
  /** For each host, the vInfo rows of its VMs, including VMs that are not running. */
  readonly vmRows: ReadonlyMap<InventoryHost | undefined, readonly SheetRowReader<"vInfo">[]>;
  readonly clusterRow: SheetRowReader<"vCluster"> | undefined;
}

export function checkHostStatesAndCounts(cluster: InventoryCluster, rows: RvtoolsClusterRows): void {
  for (const host of cluster.hosts) checkHost(cluster, host, rows);
  const { clusterRow, vmRows } = rows;
  checkVclsVms(
    cluster,
    cluster.hosts.flatMap((host) => vmRows.get(host) ?? []),
  );
  const hasRow = (...keys: ("ha" | "drs" | "admission")[]): boolean =>
    cluster.isStandalone === true || keys.every((key) => clusterRow?.text(key) !== undefined);
  recordMissingCheckInputs(cluster, { automation: hasRow("ha", "drs"), admission: hasRow("admission") });
  if (clusterRow !== undefined) checkHostCounts(cluster, clusterRow);
}

function checkHost(
  cluster: InventoryCluster,
  host: InventoryHost,
  { hostRows, vmRows }: RvtoolsClusterRows,
): void {
  const row = hostRows.get(host);
  const vms = vmRows.get(host) ?? [];
  if (isCellSet(row?.text("maintenance"))) host.state = "in maintenance";
  // RVTools has no column for a host's connection state, but vCenter reports all VMs of a disconnected host
  // as disconnected.
  else if (vms.length > 0 && vms.every((vm) => /^disconnected$/i.test(vm.text("connection") ?? "")))
    host.state = "disconnected";
  // Check whether the export lists fewer running VMs than the host reports. If the running and stopped VMs
  // together reach the reported count, the user probably lacks permission to see a hosting provider's VMs, so
  // the mismatch is recorded only as a remark. If they do not reach it, rows were filtered out of the export.
  const reported = Number(row?.text("vmCount"));
  const running = vms.filter(isPoweredOn).length;
  if (!(running < reported)) {
    checkVcpus(cluster, host, vms);
    return;
  }
  recordMissingCheckInputs(cluster, { inventory: false });
  const isRemark = vms.length >= reported;
  cluster.facts.doubts.push({
    check: "inventory",
    text: isRemark
      ? `${host.name} reports ${formatCountWithNoun(reported, "VM")}, but the vInfo sheet lists only ${running} as running on it. Any others are not checked.`
      : `${host.name} runs ${formatCountWithNoun(reported, "VM")}, but the vInfo sheet lists only ${vms.length} on it.`,
    hosts: [host],
    isRemark,
  });
}

/** Stopped VMs count too, because the column "# vCPUs" of some versions includes them. */
function checkVcpus(
  cluster: InventoryCluster,
  host: InventoryHost,
  vms: readonly SheetRowReader<"vInfo">[],
): void {
  const listed = sumBy(vms, (vm) => vm.number("cpu"));
  if (listed >= (host.vcpus ?? 0)) return;
  recordMissingCheckInputs(cluster, { inventory: false });
  cluster.facts.doubts.push({
    check: "inventory",
    text: `${host.name} runs ${formatCountWithNoun(host.vcpus ?? 0, "vCPU")}, but the VMs that the vInfo sheet lists on it have only ${listed}.`,
    hosts: [host],
  });
}

function checkHostCounts({ name, hosts, facts }: InventoryCluster, row: SheetRowReader<"vCluster">): void {
  const total = row.number("hosts") ?? 0;
  if (total > hosts.length)
    facts.doubts.push({
      check: "inventory",
      text: `The cluster ${name} has ${total} hosts, but the export lists only ${hosts.length}.`,
    });
  const effective = Number(row.text("effectiveHosts"));
  const usable = hosts.filter(({ state }) => state === undefined).length;
  if (effective < usable)
    facts.doubts.push({
      check: "host-state",
      text: `Only ${effective} of the ${hosts.length} hosts of ${name} can run VMs, and the export does not say which.`,
    });
}
