/**
 * Finds the link group of each cluster, quorum and service with data: the sites among which a partition can
 * split it. A hub with many spokes thus has many small groups, which do not affect each other.
 */
import { entryIn } from "../../kernel/entry-in.ts";
import type { Model } from "../model.ts";
import type { ComponentRef } from "../services.ts";
import { namedVotersOf } from "../sites.ts";
import type { SiteIndex } from "./site-index.ts";
import { transitiveDependencies } from "./terms.ts";

export interface LinkGroup {
  /** The ends of `pairs`, as domain indexes in ascending order. */
  readonly sites: readonly number[];
  /** The linked pairs of sites in the group, as positions in `SiteIndex.pairs`. */
  readonly pairs: readonly number[];
  /** The clusters whose hosts and instances decide on which side the owner of the group continues. */
  readonly clusters: readonly number[];
  /** The voters, arrays and links that decide it too, as domain indexes. */
  readonly domains: readonly number[];
}

export interface ClusterLinkGroup extends LinkGroup {
  /** The quorums of the cluster's management plane. */
  readonly managing: readonly number[];
  /** The quorums with a member on the cluster's hosts, at any depth of nesting. */
  readonly hosted: readonly number[];
}

export interface LinkGroups {
  readonly ofClusters: readonly ClusterLinkGroup[];
  readonly ofQuorums: readonly LinkGroup[];
  /** The groups of the entries of `Model.data`. */
  readonly ofData: readonly LinkGroup[];
}

export function linkGroupsOf(model: Model, index: SiteIndex): LinkGroups {
  const { clusters, quorums, services, data = [] } = model;
  const beneath = clustersBeneathLookup(model);
  const groupOf = (parts: readonly ComponentRef[]): LinkGroup => {
    const pairs = index.pairsBetween(index.sitesOf(parts));
    const reached = parts.flatMap((part) => transitiveDependencies(model, part));
    return {
      sites: [...new Set(pairs.flatMap((pair) => index.pairs[pair].ends))].sort((a, b) => a - b),
      pairs,
      clusters: [...new Set(reached.flatMap(beneath))],
      domains: [
        ...reached.flatMap((part) => (part.kind === "domain" ? part.index : [])),
        ...pairs.flatMap((pair) => index.pairs[pair].links),
      ],
    };
  };
  const ofQuorums = quorums.map(({ members }) => groupOf(members));
  const storesOf = Map.groupBy(model.stores, ({ cluster }) => cluster);
  const ofClusters = clusters.map(({ hosts, management }, cluster): ClusterLinkGroup => {
    const stores = storesOf.get(cluster) ?? [];
    const parts = [...refsTo("host", hosts), ...stores.flatMap(namedVotersOf)];
    const own = groupOf(parts);
    const isStretched = stores.some(
      (store) => store.kind !== "external" && store.arbitration?.sides.length === 2,
    );
    // Stretched storage chooses the side by itself.
    if (own.pairs.length === 0 || isStretched) return { ...own, managing: [], hosted: [] };
    const managing = quorumsOfPlane(services, management);
    const hosted = [...quorums.keys()].filter((quorum) => ofQuorums[quorum].clusters.includes(cluster));
    return { ...groupOf([...parts, ...refsTo("quorum", [...managing, ...hosted])]), managing, hosted };
  });
  const ofData = data.map(({ service, members, failover }) =>
    groupOf([...(members.length > 0 ? members : refsTo("service", [service])), ...failover.needs]),
  );
  return { ofClusters, ofQuorums, ofData };
}

function quorumsOfPlane(services: Model["services"], plane: number): number[] {
  const { terms = [] } = services[plane] ?? {};
  return terms.flatMap(({ parts }) => parts.flatMap(({ kind, index }) => (kind === "quorum" ? index : [])));
}

function refsTo(kind: ComponentRef["kind"], indices: readonly number[]): ComponentRef[] {
  return indices.map((index) => ({ kind, index }));
}

/** Returns a function that lists the cluster of a host or instance, and the clusters on which that runs. */
function clustersBeneathLookup({
  hosts,
  instances,
  groups,
  clusters,
}: Model): (part: ComponentRef) => readonly number[] {
  const known = new Map<number, readonly number[]>();
  const ofInstance = (instance: number): readonly number[] =>
    ofCluster(groups[instances[instance].group].cluster);
  const ofCluster = (cluster: number): readonly number[] =>
    entryIn(known, cluster, () => {
      const carriers = clusters[cluster].hosts.flatMap((host) => hosts[host].nestedIn ?? []);
      return [...new Set([cluster, ...carriers.flatMap(ofInstance)])];
    });
  return ({ kind, index }) => {
    if (kind === "host") return ofCluster(hosts[index].cluster);
    return kind === "instance" ? ofInstance(index) : [];
  };
}
