/**
 * Records what must be assumed about the members of a platform's control plane quorum, because no export
 * lists them all.
 */
import type { LiveSite } from "../../analysis/whatif/site.ts";
import type { ClusterDraft, LiveSiteDraft } from "./draft.ts";

export function addControlPlaneAssumptions(
  { assumptions }: LiveSiteDraft,
  { source, hosts }: ClusterDraft,
): void {
  const indexes = new Set(hosts.values());
  // Proxmox VE supports a QDevice only in a cluster with an even number of nodes (pvecm.adoc), so only such a
  // cluster may have one that the exports omit.
  if (source.platform === "proxmox" && hosts.size % 2 === 0)
    assumptions.push({
      check: "quorum",
      unless: "the cluster has a QDevice, which the exports do not show",
      lift: (site) => withQuorumDevice(site, indexes),
    });
  const assumed = new Set([...hosts].flatMap(([host, index]) => (host.isAssumed ? index : [])));
  if (assumed.size > 0)
    assumptions.push({
      check: "quorum",
      unless: "the controllers are elsewhere than assumed, which the exports do not show",
      lift: (site) => {
        const moved = site.model.hosts.map((host, index) =>
          assumed.has(index) ? { ...host, requirements: [] } : host,
        );
        return { ...site, model: { ...site.model, hosts: moved } };
      },
    });
}

/** Adds a voting member that never fails to each quorum whose members are all among `hosts`. */
function withQuorumDevice(site: LiveSite, hosts: ReadonlySet<number>): LiveSite {
  const { model } = site;
  const device = { kind: "domain", index: model.domains.length } as const;
  const quorums = model.quorums.map((quorum) =>
    quorum.members.every(({ kind, index }) => kind === "host" && hosts.has(index))
      ? { ...quorum, members: [...quorum.members, device] }
      : quorum,
  );
  const domain = {
    name: `QDevice ${device.index}`,
    level: "software",
    effect: "down",
    requirements: [],
  } as const;
  return { ...site, model: { ...model, quorums, domains: [...model.domains, domain] } };
}
