/** Makes vSphere HA restart the VMs of a host that has lost its storage (VM Component Protection). */
import { patchAt } from "../../patch.ts";
import { haReconfigurationLines, powerCliClusterInstructions } from "../commands/powercli.ts";
import { DOCUMENTATION_URLS } from "../commands/settings.ts";
import type { ChangeCatalogEntry } from "../entry.ts";
import { hostOrLocationHazard } from "../hazards.ts";

const LINES = haReconfigurationLines([
  "$ha.VmComponentProtecting = 'enabled'",
  "$protection.EnableAPDTimeoutForHosts = $true",
  "$protection.VmStorageProtectionForAPD = 'restartConservative'",
  "$protection.VmStorageProtectionForPDL = 'restartAggressive'",
]);

export const storageLossRestart: ChangeCatalogEntry = {
  id: "storage-loss-restart",
  title: "Restart VMs whose host loses its storage",
  kind: "setting",
  sideEffects: "It helps only while another host still reaches the datastore, and does not cover vSAN.",
  propose: ({ vmClusters, model }) =>
    vmClusters
      .filter(
        ({ product, recovery }) =>
          product === "vsphere" && recovery.by === "automatic" && recovery.storageLoss === "wait",
      )
      .filter(
        ({ name }) =>
          !model.stores.some(
            (store) => store.kind === "replicated" && model.clusters[store.cluster].name === name,
          ),
      )
      .map((cluster) => ({
        subject: cluster.name,
        title: `Restart VMs whose host loses its storage in ${cluster.name}`,
        patch: patchAt(cluster.path, { "recovery.ha.storageLoss": "restart" }),
        setting: powerCliClusterInstructions(
          "VM Component Protection: restartConservative",
          cluster,
          LINES,
          DOCUMENTATION_URLS.vsphereApi,
        ),
        // The hazard is a loss of storage that ends just after HA has stopped the VMs, which is the worst
        // case for this change.
        hazard: hostOrLocationHazard(cluster, "loses its storage", "hanging", 6),
      })),
};
