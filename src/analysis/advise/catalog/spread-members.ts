/** Spreads the members of a quorum, or a primary and its standbys, over racks, rooms or sites. */
import type { ChangeCatalogEntry } from "./entry.ts";
import { locationSpreadProposals } from "./patches/spreading.ts";
import { isRedundant } from "./site.ts";

export const spreadMembers: ChangeCatalogEntry = {
  id: "spread-members",
  title: "Spread quorum members and standbys over locations",
  kind: "setting",
  dependsOnPlacement: true,
  sideEffects:
    "Members that are farther apart commit writes more slowly. On OpenStack, a server cannot be evacuated out of its zone, and a host must be empty to join one. On KubeVirt, each VM must restart, and a pinned VM waits for its own location.",
  propose: (site) =>
    site.vmGroups
      .filter((group) => group.areMembers && isRedundant(group))
      .flatMap((group) => locationSpreadProposals(site, group)),
};
