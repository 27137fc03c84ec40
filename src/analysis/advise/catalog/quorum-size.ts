/** Grows a quorum to the next odd number of members, up to five. */
import { patchAt } from "../patch.ts";
import { clusterApiScaleInstructions, usesClusterApi } from "./commands/cluster-api.ts";
import { procedureInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry } from "./entry.ts";

export const quorumSize: ChangeCatalogEntry = {
  id: "quorum-size",
  title: "Add quorum members",
  kind: "project",
  dependsOnPlacement: true,
  sideEffects:
    "Each write waits for more members, and the added members use capacity. The saving assumes that they join the placement rules of the others.",
  propose: ({ groups, model }) =>
    groups.flatMap((group) => {
      const { label, localName, instances, path, workload } = group;
      const quorum = model.quorums.find(
        ({ members }) =>
          members.length === instances.length &&
          members.every(({ kind, index }) => kind === "instance" && instances.includes(index)),
      );
      if (quorum === undefined || instances.length >= 5) return [];
      const count = instances.length < 3 ? 3 : 5;
      return {
        subject: label,
        title: `Run ${count} members in ${label} instead of ${instances.length}`,
        patch: patchAt(path, { count }),
        // Cluster API can scale only the etcd of a control plane. In any other quorum, each new member must
        // be registered with the product's own procedure.
        setting:
          !workload &&
          usesClusterApi(model, group) &&
          quorum.name.includes("etcd") &&
          /control|master|\bcp\b/.test(localName)
            ? clusterApiScaleInstructions("KubeadmControlPlane", group, count)
            : procedureInstructions("Add the members one at a time, with the product's own procedure."),
      };
    }),
};
