/**
 * For a quorum that spans two locations, moves one member to a small host in a third location, so that the
 * quorum survives the loss of either original location.
 */

import { allComponentNames, ComponentNumbering } from "../../../model/parts.ts";
import { formatKeyPath } from "../../../scenario/paths.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { patchAt } from "../patch.ts";
import { procedureInstructions } from "./commands/settings.ts";
import type { ChangeCatalogEntry, ChangeProposal } from "./entry.ts";
import { proposeWitnessLocation, unusedName } from "./patches/third-location.ts";
import type { CatalogDesignView } from "./site.ts";
import { findTwoLocationQuorums, type TwoLocationQuorum } from "./split-quorums.ts";

const GIB = 2 ** 30;

export const quorumWitness: ChangeCatalogEntry = {
  id: "quorum-witness",
  title: "Run a quorum member in a third location",
  kind: "purchase",
  dependsOnPlacement: true,
  sideEffects:
    "The new location is assumed to fail like the other two. It needs its own power and network, and a round-trip time well below the election timeout.",
  propose: (site) =>
    groupByKey(findTwoLocationQuorums(site), ({ places }) => places.join()).flatMap(([, quorums]) => {
      const within = quorums.map((quorum) => inOwnCluster(site, quorum));
      const written = quorums.filter(({ path }) => path !== undefined);
      // Several quorums get one shared witness server in a single proposal, because a service that needs all
      // of these quorums gains nothing until every quorum has a witness.
      const isShared =
        written.length > 1 || written.some((quorum) => within[quorums.indexOf(quorum)] === undefined);
      return isShared ? onServer(site, written) : within.flatMap((proposal) => proposal ?? []);
    }),
};

/**
 * Proposes a witness server in a third location for all `quorums`. The server replaces one member of a quorum
 * of odd size, and joins a quorum of even size as an extra member.
 */
function onServer(site: CatalogDesignView, quorums: readonly TwoLocationQuorum[]): ChangeProposal {
  const [{ level, places }] = quorums;
  const { place, patch } = proposeWitnessLocation(site, level, places);
  const cluster = unusedName("witness", site.keysAt("clusters"));
  const subject = formatAbridgedNameList(
    quorums.map(({ name }) => name),
    2,
    " and ",
  );
  const [names, parts] = [allComponentNames(site.model), new ComponentNumbering(site.model)];
  const members = quorums.map(({ path = [], members, surplus }) => {
    const kept = members.filter((member) => members.length % 2 === 0 || member !== surplus);
    return [formatKeyPath(path), [...kept.map((member) => names[parts.of(member)]), `${cluster}/voter`]];
  });
  const server = { platform: "bare-metal", management: "none", hosts: { voter: { count: 1, in: place } } };
  return {
    ...described(subject, level),
    patch: { ...patch, ...patchAt(["clusters"], { [cluster]: server }), ...Object.fromEntries(members) },
  };
}

/**
 * Proposes to add a host in a third location to the members' own cluster. Returns undefined unless the
 * members are one group of VMs that can move to that host.
 */
function inOwnCluster(
  site: CatalogDesignView,
  { members, level, places }: TwoLocationQuorum,
): ChangeProposal | undefined {
  const group = site.vmGroups.find(({ instances }) =>
    members.every(({ kind, index }) => kind === "instance" && instances.includes(index)),
  );
  if (group === undefined || members.length % 2 === 0 || group.affinity.length > 0) return undefined;
  const { cluster, label, path, cpu, memory } = group;
  // OpenStack pins a server to its availability zone. A hard anti-affinity rule models this only if each of
  // the three locations has one member, so a larger quorum gets no proposal.
  const isPinned = cluster.product === "openstack";
  if (cluster.below !== undefined || (isPinned && members.length > 3)) return undefined;
  const hostGroups = site.keysAt(...cluster.path, "hosts");
  const { place, patch } = proposeWitnessLocation(site, level, places);
  const host = { count: 1, cpu: 2 * Math.ceil(cpu), memory: `${2 * Math.ceil(memory / GIB)}GiB`, in: place };
  const others = site.vmGroups.filter(
    (other) => other.cluster === cluster && other.label !== label && other.affinity.length === 0,
  );
  return {
    ...described(label, level),
    patch: Object.assign(
      patch,
      patchAt([...cluster.path, "hosts"], { [unusedName("witness", hostGroups)]: host }),
      patchAt(path, {
        [isPinned ? "apart" : "spread"]: level,
        ...(group.initialPlacements.length > 0 && { in: null }),
      }),
      ...others.map((other) => patchAt(other.path, { in: [...hostGroups, ...other.initialPlacements] })),
    ),
  };
}

function described(subject: string, level: string): Omit<ChangeProposal, "patch"> {
  return {
    subject,
    title: `Run one member of ${subject} in a third ${level}`,
    setting: procedureInstructions(
      `Put a small host for this member in a third ${level}, and keep the other members in separate ${level}s.`,
    ),
  };
}
