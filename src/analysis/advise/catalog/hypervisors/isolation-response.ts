/** Makes an isolated vSphere host power off its VMs, so that HA can restart them elsewhere. */
import { patchAt } from "../../patch.ts";
import { powerCliClusterInstructions } from "../commands/powercli.ts";
import type { ChangeCatalogEntry } from "../entry.ts";
import { managementOutageHazard } from "../hazards.ts";

const COMMAND = "Set-Cluster -HAIsolationResponse PowerOff";

export const isolationResponse: ChangeCatalogEntry = {
  id: "isolation-response",
  title: "Power off the VMs of isolated hosts",
  kind: "setting",
  sideEffects:
    "Healthy VMs are stopped without a shutdown if only the management network fails. Check the isolation addresses first.",
  propose: (site) =>
    site.vmClusters
      .filter(
        ({ product, recovery }) =>
          product === "vsphere" && recovery.by === "automatic" && recovery.isolationResponse === "leave",
      )
      .map((cluster) => ({
        subject: cluster.name,
        title: `Power off the VMs of isolated hosts in ${cluster.name}`,
        patch: patchAt(cluster.path, { "recovery.ha.isolation": "power-off" }),
        setting: powerCliClusterInstructions(COMMAND, cluster, [`$cluster | ${COMMAND}`]),
        hazard: managementOutageHazard(site, cluster),
      })),
};
