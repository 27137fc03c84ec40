/** Proposes to deploy Masakari, which evacuates the servers of a failed OpenStack host. */
import { patchAt } from "../../patch.ts";
import { sh, shellInstructions } from "../commands/settings.ts";
import type { ChangeCatalogEntry } from "../entry.ts";
import { managementOutageHazard } from "../hazards.ts";

const SOURCE = "https://github.com/openstack/python-masakariclient/tree/master/masakariclient/osc/v1";

export const masakari: ChangeCatalogEntry = {
  id: "masakari",
  title: "Evacuate failed hosts with Masakari",
  kind: "project",
  sideEffects:
    "Masakari needs Pacemaker, BMC access and shared storage. It fences a healthy host that loses its management network.",
  propose: (site) =>
    site.vmClusters
      .filter(({ product, recovery }) => product === "openstack" && recovery.by !== "automatic")
      .map((cluster) => ({
        subject: cluster.name,
        title: `Evacuate failed hosts of ${cluster.name} with Masakari`,
        patch: patchAt(cluster.path, { recovery: "masakari" }),
        setting: shellInstructions(
          "openstack segment create, with every compute host",
          [
            sh`openstack segment create -- ${cluster.name} auto COMPUTE`,
            ...cluster.real
              .hostNames(cluster.hostNames)
              .map((host) => sh`openstack segment host create -- ${host} COMPUTE SSH ${cluster.name}`),
          ],
          SOURCE,
        ),
        hazard: managementOutageHazard(site, cluster),
      })),
};
