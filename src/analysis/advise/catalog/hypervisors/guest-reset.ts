/** Makes the platform reset a hung guest automatically, so that no responder has to. */
import { isNever } from "../../../../kernel/distributions.ts";
import { patchAt } from "../../patch.ts";
import { kubectlSetIfAbsentCommand, TEMPLATE_SPEC_POINTER } from "../commands/kubectl.ts";
import { perVmInstructions } from "../commands/kubevirt.ts";
import { haReconfigurationLines, powerCliClusterInstructions } from "../commands/powercli.ts";
import { proxmoxGuestId } from "../commands/real-objects.ts";
import { DOCUMENTATION_URLS, sh, shellInstructions, VM_RESTART_NOTE } from "../commands/settings.ts";
import type { ChangeCatalogEntry, ChangeProposal } from "../entry.ts";
import { pickEvenlySpaced } from "../hazards.ts";
import type { SiteCluster, SiteGroup } from "../site.ts";

const NOVA_SPECS = "https://github.com/openstack/nova/blob/master/nova/api/validation/extra_specs/hw.py";

const QM = "https://pve.proxmox.com/pve-docs/qm.1.html";

/**
 * The PowerCLI lines that enable VM Monitoring. A guest whose disk became read-only in a storage stall still
 * sends heartbeats, so the lines also set `VmReactionOnAPDCleared` to reset it.
 */
const VM_MONITORING = haReconfigurationLines([
  "$ha.VmMonitoring = 'vmMonitoringOnly'",
  "$monitoring.VmMonitoring = 'vmMonitoringOnly'",
  "# This also activates any response to PDL or APD that is configured.",
  "$ha.VmComponentProtecting = 'enabled'",
  "$protection.EnableAPDTimeoutForHosts = $true",
  "# Unverified: this reset may need an APD response that restarts VMs.",
  "$protection.VmReactionOnAPDCleared = 'reset'",
]);

export const guestReset: ChangeCatalogEntry = {
  id: "guest-reset",
  title: "Reset hung VMs automatically",
  kind: "setting",
  sideEffects:
    "Each guest needs VMware Tools, a watchdog daemon or the QEMU guest agent. A busy guest can be reset by mistake. Each VM must first be resized on OpenStack, restarted on KubeVirt, or powered off and on in Proxmox VE.",
  propose: ({ vmClusters, vmGroups }) =>
    vmClusters.flatMap((cluster) => {
      const groups = vmGroups.filter((group) => group.cluster === cluster);
      const change = isNever(cluster.recovery.resetsAfter) && groups.length > 0 && changeFor(cluster, groups);
      if (!change) return [];
      const used = groups.filter(({ need, areMembers, areNodes }) => need > 0 || areMembers || areNodes);
      const vms = used.flatMap(({ instanceNames }) => instanceNames.slice(0, 2));
      const lines = pickEvenlySpaced(vms).map((vm) => ({ fail: `${cluster.name}/${vm}` }));
      const hazard = { event: "a healthy VM is reset by mistake", lines, isFalseAlarm: true } as const;
      return {
        subject: cluster.name,
        title: `Reset hung VMs in ${cluster.name} automatically`,
        hazard,
        ...change,
      };
    }),
};

function changeFor(
  cluster: SiteCluster,
  groups: readonly SiteGroup[],
): Pick<ChangeProposal, "patch" | "setting" | "kind"> | undefined {
  const { path, product, platform, recovery } = cluster;
  if (product === "vsphere" && recovery.by === "automatic")
    return {
      patch: patchAt(path, { "recovery.ha.monitoring": true }),
      setting: powerCliClusterInstructions(
        "VM Monitoring, and a reset after a storage stall (APD)",
        cluster,
        VM_MONITORING,
        DOCUMENTATION_URLS.vsphereApi,
      ),
    };
  if (product === "openstack") {
    const lines = [
      "openstack flavor set --property hw:watchdog_action=reset NEW_FLAVOR",
      "# Existing servers get the property only by a resize, which restarts them.",
      VM_RESTART_NOTE,
      "openstack server resize --flavor NEW_FLAVOR --wait SERVER",
      "openstack server resize confirm SERVER",
    ];
    return {
      kind: "project",
      patch: patchAt(path, { "platform.openstack.hw_watchdog_action": "reset" }),
      setting: shellInstructions("hw:watchdog_action=reset, and a resize of each server", lines, NOVA_SPECS),
    };
  }
  if (product === "proxmox") {
    const ids = groups.flatMap(({ vms }) => vms.map(proxmoxGuestId)).filter((id) => id.startsWith("vm:"));
    if (ids.length === 0) return undefined;
    const lines = [
      "# Run each command on the node of its VM. Then power the VM off and on.",
      VM_RESTART_NOTE,
      ids.map((id) => sh`qm set ${id.slice("vm:".length)} --watchdog model=i6300esb,action=reset`).join("\n"),
    ];
    return {
      patch: patchAt(path, { "platform.proxmox.watchdog": true }),
      setting: shellInstructions("qm set --watchdog, and a power cycle of each VM", lines, QM),
    };
  }
  if (product !== "kubevirt") return undefined;
  const livenessProbe = {
    guestAgentPing: {},
    initialDelaySeconds: 120,
    periodSeconds: 10,
    failureThreshold: 3,
  };
  return {
    patch: patchAt(path, { [`platform.${platform}.livenessProbe`]: true }),
    setting: perVmInstructions(
      "a livenessProbe",
      groups,
      (vm) => [kubectlSetIfAbsentCommand(vm, `${TEMPLATE_SPEC_POINTER}/livenessProbe`, livenessProbe)],
      [
        "# Leave out VMs without the guest agent, which would keep restarting.",
        "# This fails for a VM that already has a probe, and keeps that probe.",
      ],
    ),
  };
}
