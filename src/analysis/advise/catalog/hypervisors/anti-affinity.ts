/** Keeps the VMs of a redundant group on separate hosts. */
import { patchAt } from "../../patch.ts";
import { vmAntiAffinityInstructions, vmSpreadInstructions } from "../commands/kubevirt.ts";
import { powerCliClusterInstructions, powerCliLookupLine, quoteForPowerShell } from "../commands/powercli.ts";
import { proxmoxGuestId } from "../commands/real-objects.ts";
import {
  DOCUMENTATION_URLS,
  lineWrappedShellCommand,
  NEW_SERVER_NOTE,
  openStackCreateServerCommand,
  sh,
  shellInstructions,
} from "../commands/settings.ts";
import type { ChangeCatalogEntry, ChangeProposal } from "../entry.ts";
import { isRedundant, type SiteGroup } from "../site.ts";

const NOVA_GROUPS = "https://github.com/openstack/nova/blob/master/doc/source/user/server-groups.rst";
/** The default quota of servers in one group (nova/conf/quota.py). */
const GROUP_MEMBERS_QUOTA = 10;

export const antiAffinity: ChangeCatalogEntry = {
  id: "anti-affinity",
  title: "Keep redundant VMs on separate hosts",
  kind: "setting",
  dependsOnPlacement: true,
  sideEffects:
    "A hard rule blocks a drain if no other host is free. On OpenStack, a server joins a group only when it is created. On KubeVirt, each VM must restart.",
  propose: (site) =>
    site.vmGroups
      .filter(
        (group) => isRedundant(group) && !site.at(group.path, "apart") && !site.at(group.path, "spread"),
      )
      .flatMap((group) => {
        const rule = ruleFor(group);
        return rule
          ? { subject: group.label, title: `Keep the VMs of ${group.label} on separate hosts`, ...rule }
          : [];
      }),
};

function ruleFor(group: SiteGroup): Pick<ChangeProposal, "patch" | "setting" | "kind"> | undefined {
  const { cluster, localName, vms, path } = group;
  const freeHosts = cluster.hosts.length - vms.length;
  const [hard, soft] = [patchAt(path, { apart: "host" }), patchAt(path, { spread: "host" })];
  const patch = freeHosts > 0 ? hard : soft;
  const name = `${localName}-apart`;
  switch (cluster.product) {
    case "vsphere": {
      const lines = [
        powerCliLookupLine(
          "$vms",
          "VM",
          vms.map((vm) => vm.name),
        ),
        `$name = ${quoteForPowerShell(name)}`,
        "New-DrsRule -Cluster $cluster -Name $name -KeepTogether $false -Enabled $true -VM $vms",
      ];
      return freeHosts < 0
        ? undefined
        : {
            patch: hard,
            setting: powerCliClusterInstructions("New-DrsRule -KeepTogether $false", cluster, lines),
          };
    }
    case "openstack": {
      const policy = freeHosts > 0 ? "anti-affinity" : "soft-anti-affinity";
      const quota = [
        `# The default quota is ${GROUP_MEMBERS_QUOTA}. Skip this command if yours is ${vms.length} or more.`,
        `openstack quota set --server-group-members ${vms.length} PROJECT`,
      ];
      const lines = [
        ...(vms.length > GROUP_MEMBERS_QUOTA ? quota : []),
        sh`group=$(openstack --os-compute-api-version 2.64 server group create \\\n  -f value -c id --policy ${policy} -- ${name})`,
        "# Each new server replaces the old one of the same name.",
        NEW_SERVER_NOTE,
        ...vms.map((vm) => openStackCreateServerCommand('--hint "group=$group"', vm.name)),
      ];
      return {
        kind: "project",
        patch,
        setting: shellInstructions(
          `a server group with ${policy}, and recreated servers`,
          lines,
          NOVA_GROUPS,
        ),
      };
    }
    case "kubevirt": {
      const setting = freeHosts > 0 ? vmAntiAffinityInstructions(group) : vmSpreadInstructions(group, "host");
      return setting && { patch, setting };
    }
    case "proxmox": {
      // Proxmox VE accepts an affinity rule only for guests that its HA manager controls.
      if (freeHosts <= 0 || (group.recovery ?? cluster.recovery).by !== "automatic") return undefined;
      const words = ["--resources", vms.map(proxmoxGuestId).join(","), "--", name];
      const line = lineWrappedShellCommand(
        "ha-manager rules add resource-affinity --affinity negative",
        words,
      );
      return {
        patch,
        setting: shellInstructions("a negative resource affinity rule", [line], DOCUMENTATION_URLS.proxmox),
      };
    }
    default:
      return undefined;
  }
}
