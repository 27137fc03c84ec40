/** Turns on hypervisor HA, which restarts the VMs of a failed host automatically. */
import { patchAt } from "../../patch.ts";
import { powerCliClusterInstructions } from "../commands/powercli.ts";
import { proxmoxGuestId } from "../commands/real-objects.ts";
import { DOCUMENTATION_URLS, sh, shellInstructions } from "../commands/settings.ts";
import type { ChangeCatalogEntry, ChangeProposal } from "../entry.ts";
import { managementOutageHazard } from "../hazards.ts";

export const enableHa: ChangeCatalogEntry = {
  id: "enable-ha",
  title: "Turn on HA",
  kind: "setting",
  sideEffects:
    "HA needs shared storage and spare capacity. A Proxmox VE host with HA resources resets itself when it loses quorum.",
  propose: (site) =>
    site.vmClusters.flatMap((cluster): ChangeProposal[] => {
      const { name, path, product, recovery } = cluster;
      if (recovery.by === "automatic") return [];
      const common = {
        subject: name,
        title: `Turn on HA in ${name}`,
        hazard: managementOutageHazard(site, cluster),
      };
      if (product === "vsphere") {
        const summary = "Set-Cluster -HAEnabled $true";
        const setting = powerCliClusterInstructions(summary, cluster, [`$cluster | ${summary}`]);
        return [{ ...common, patch: patchAt(path, { recovery: "ha" }), setting }];
      }
      if (product !== "proxmox") return [];
      const setting = shellInstructions(
        "ha-manager add, for each VM",
        site.vmGroups
          .filter((group) => group.cluster === cluster)
          .flatMap(({ vms }) => vms)
          .map((vm) => sh`ha-manager add ${proxmoxGuestId(vm)} --state started`),
        DOCUMENTATION_URLS.proxmox,
      );
      return [{ ...common, patch: patchAt(path, { recovery: "ha-manager" }), setting }];
    }),
};
