/** Spreads a pool of interchangeable VMs over racks, rooms or sites. */
import type { ChangeCatalogEntry } from "./entry.ts";
import { locationSpreadProposals } from "./patches/spreading.ts";
import { isRedundant } from "./site.ts";

export const spreadWorkers: ChangeCatalogEntry = {
  id: "spread-workers",
  title: "Spread pools of VMs over locations",
  kind: "setting",
  dependsOnPlacement: true,
  sideEffects:
    "The rules leave the scheduler less freedom to balance load. On vSphere, each new VM must be added to a group. On OpenStack, a host must be empty to join a zone. On KubeVirt, each VM must restart, and a pinned VM waits for its own location.",
  propose: (site) =>
    site.vmGroups
      .filter((group) => !group.areMembers && isRedundant(group))
      .flatMap((group) => locationSpreadProposals(site, group)),
};
