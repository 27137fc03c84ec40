/** Generates the YAML of one cluster in estate.yaml: its settings, host groups and instance groups. */

import { formatCountWithNoun } from "../../text/format/format.ts";
import type { InventoryCluster } from "../inventory.ts";
import { addGeneralNote, addNote } from "../notes/add.ts";
import { platformDefaultsOf } from "../platform-defaults.ts";
import type { ClusterSetting, ClusterWriteContext } from "./context.ts";
import { demandSettingOf } from "./demand.ts";
import { type HostGroup, hostGroups, stoppedSettingOf } from "./hosts.ts";
import { instanceGroups, type WrittenInstanceGroup } from "./instances.ts";
import { overcommitSettingsOf, platformSettingOf } from "./limits.ts";
import { yamlEntryLines } from "./lines.ts";
import { rulesAcrossGroups } from "./placement.ts";
import { type ClusterDiskStorage, clusterDiskStorageOf } from "./storage.ts";
import { noteMissingQuorumDevice } from "./stretched.ts";
import { noteUnsimulatedVmRestrictions } from "./unsimulated.ts";

export interface WrittenCluster {
  readonly name: string;
  readonly source: InventoryCluster;
  readonly hosts: readonly HostGroup[];
  readonly instances: readonly WrittenInstanceGroup[];
  /** True if the cluster's VMs use shared storage that the exports do not describe. */
  readonly isShared: boolean;
  readonly storage: ClusterDiskStorage;
  readonly hasVcenter: boolean;
  readonly lines: readonly string[];
}

/**
 * Generates the YAML of one cluster. `isFirst` is true if this is a vSphere cluster and vCenter has not yet
 * been placed in any cluster. vCenter is then placed in this one, unless its hosts are too small.
 */
export function writeCluster(context: ClusterWriteContext, isFirst: boolean): WrittenCluster {
  const { cluster, names } = context;
  const hosts = hostGroups(context);
  const { open, hasControllers } = eligibleHosts(context, hosts);
  const storage = clusterDiskStorageOf(context);
  const vcenter = isFirst ? cluster.vms.find((vm) => vm.isVcenter && vm.node === undefined) : undefined;
  const management =
    isFirst && vcenter === undefined && !("management" in cluster.settings)
      ? assumedVcenter(context, open)
      : [];
  // If no listed node belongs to the control plane, the control plane runs elsewhere, so no `whatif` question
  // about these nodes can stop it.
  if (
    context.keepsLiveState &&
    cluster.nodes?.length &&
    !cluster.hosts.some(({ isController }) => isController)
  )
    management.push(["management", "none"]);
  const instances = instanceGroups(context, { open, hasControllers, storage, vcenter });
  const limits = overcommitSettingsOf(context, open, instances);
  noteMissingQuorumDevice(context);
  const settings: ClusterSetting[] = [
    platformSettingOf(cluster, open),
    ...management,
    ...storage.settings,
    ...Object.entries(cluster.settings).filter(([key]) => !limits.some(([other]) => other === key)),
    ...limits,
    ...stoppedSettingOf(context, hosts),
    ...demandSettingOf(context, open),
  ];
  noteUnsimulatedVmRestrictions(context);
  addNote(context, "peak-load", cluster.vms.length > 0 ? [cluster] : []);
  const name = names.of(cluster);
  const rules = rulesAcrossGroups(context, instances).map(([name, written]) => ({
    name,
    written,
    remark: undefined,
  }));
  const lines = [
    ...yamlEntryLines(
      1,
      name,
      undefined,
      `${formatCountWithNoun(cluster.hosts.length, "host")}, ${formatCountWithNoun(cluster.vms.length, "VM")}`,
    ),
    ...settings.flatMap(([key, value, remark]) => yamlEntryLines(2, key, value, remark)),
    ...Object.entries({ hosts, instances, rules }).flatMap(([key, groups]) =>
      groups.length === 0
        ? []
        : [
            ...yamlEntryLines(2, key),
            ...groups.flatMap((group) => yamlEntryLines(3, group.name, group.written, group.remark)),
          ],
    ),
  ];
  const isShared = storage.usual === "shared" && instances.length > 0;
  return {
    name,
    source: cluster,
    hosts,
    instances,
    isShared,
    storage,
    hasVcenter: isFirst && management.length === 0 && !("management" in cluster.settings),
    lines,
  };
}

/**
 * Returns the host groups that can run instances, as `open`. Some platforms reserve controller hosts for the
 * control plane, so those hosts are normally left out. `hasControllers` is true if `open` includes them
 * anyway, which happens in three cases:
 * - The imported data shows VMs on a controller.
 * - The imported data does not say which hosts are controllers, so the platform will pick three hosts from
 *   `open`.
 * - The import is for `whatif` on KubeVirt, where the taints and labels of the nodes decide which hosts can
 *   run instances.
 */
function eligibleHosts(
  { cluster, keepsLiveState }: ClusterWriteContext,
  hostGroupList: readonly HostGroup[],
) {
  const others = hostGroupList.filter(({ hosts }) => !hosts[0].isController);
  if (platformDefaultsOf(cluster.platform).on.management?.controllers !== "apart" || others.length === 0)
    return { open: hostGroupList, hasControllers: false };
  const hasControllers =
    others.length === hostGroupList.length ||
    Boolean(keepsLiveState && cluster.nodes?.length) ||
    cluster.vms.some(({ host }) => host?.isController);
  return { open: hasControllers ? hostGroupList : others, hasControllers };
}

/**
 * Adds a note that vCenter is assumed to run as an extra VM in the cluster. If no host is large enough for
 * that VM, returns the setting that disables the management plane instead.
 */
function assumedVcenter(
  { notes, keepsLiveState }: ClusterWriteContext,
  hosts: readonly HostGroup[],
): ClusterSetting[] {
  if (keepsLiveState) return [["management", "none"]];
  const { cpu = 0, memory = 0 } = platformDefaultsOf("vsphere").instances?.vcenter ?? {};
  if (!hosts.some(({ room }) => room.cpu >= cpu && room.memory >= memory))
    return [["management", "none", "the hosts are too small for vCenter"]];
  addGeneralNote({ notes }, "assumed-vcenter");
  return [];
}
