/**
 * Divides a model into sectors: groups of clusters whose failures importance sampling forces and weights
 * separately. Clusters share a sector if a failure in one can make a failure in the other much worse. Harm to
 * another sector is counted only when the failure occurs naturally, so a short run can miss such harm from a
 * rare failure.
 */
import type { Model } from "../../../../model/model.ts";
import { ComponentNumbering } from "../../../../model/parts.ts";
import { hasSloExcludingDowntime } from "../../../../model/services.ts";
import { type DependencyGraph, dependencyGraphOf } from "../../../../model/structure/graph/graph.ts";
import { ClusterTies, united } from "./cluster-ties.ts";
import { congestedCrewsOf } from "./crew-waits.ts";

export interface Sectors {
  readonly count: number;
  /**
   * The name of each sector, taken from its first cluster. If the model has only one sector, its name is the
   * empty string.
   */
  readonly names: readonly string[];
  /**
   * For each component, common cause and cluster, indexed by `ComponentNumbering`, the sectors that contain
   * it or depend on it. Each list has at least one entry, and the first is called the home sector.
   */
  readonly ofPart: readonly (readonly number[])[];
  /**
   * For each sector, the clusters that belong to it, and the other clusters whose routine work can affect it.
   */
  readonly influences: readonly (readonly number[])[];
}

const known = new WeakMap<Model, Sectors>();

/** Returns the sectors of `model`, which are computed once per model and cached. */
export function sectorsOf(model: Model): Sectors {
  const sectors = known.get(model) ?? divide(model);
  known.set(model, sectors);
  return sectors;
}

/** Returns the sectors that each source of failure reaches, in the order of `FailureSourceNumbers`. */
export function sectorsByFailureSource(model: Model): (readonly number[])[] {
  const { ofPart } = sectorsOf(model);
  const parts = new ComponentNumbering(model);
  const ofProcess = model.processes.map((process) => ofPart[parts.ownerOf(process)]);
  const ofVictims = ({ processes }: { processes: readonly number[] }): number[] =>
    united(processes.map((process) => ofProcess[process]));
  const ofCommonCause = ofPart.slice(parts.firstCommonCause, parts.firstCluster);
  const ofInstance = ofPart.slice(parts.firstInstance, parts.firstDomain);
  return [
    ofProcess,
    ofCommonCause,
    ofProcess,
    model.badChanges.map(ofVictims),
    model.operatorErrors.map(ofVictims),
    ofCommonCause,
    ofInstance,
    ofInstance,
    ofProcess,
  ].flat();
}

/** Returns whether a quorum or a k-of-n need of a service has members in several clusters. */
export function hasRedundancyAcrossClusters(model: Model): boolean {
  return new ClusterTies(dependencyGraphOf(model)).ofRedundantGroups().some(({ length }) => length > 1);
}

function divide(model: Model): Sectors {
  const leaders = model.clusters.map((_, cluster) => cluster);
  if (leaders.length < 2) return undivided(model);
  const graph = dependencyGraphOf(model);
  const ties = new ClusterTies(graph);
  const leaderOf = (cluster: number): number => {
    while (leaders[cluster] !== cluster) cluster = leaders[cluster];
    return cluster;
  };
  for (const group of [...ties.tiedClusters(), ...otherTiedClusters(graph, ties)]) {
    const tied = united([group.map(leaderOf)]);
    for (const leader of tied) leaders[leader] = tied[0];
  }
  const firsts = leaders.filter((leader, cluster) => leader === cluster);
  if (firsts.length < 2) return undivided(model);
  const ofCluster = leaders.map((_, cluster) => firsts.indexOf(leaderOf(cluster)));
  const ofPart = sectorsOfParts(graph, ties, ofCluster);
  return {
    count: firsts.length,
    names: firsts.map((cluster) => model.clusters[cluster].name),
    ofPart,
    influences: influencesOn(graph, ties, ofCluster, ofPart),
  };
}

function undivided(model: Model): Sectors {
  const ofPart = new Array<number[]>(new ComponentNumbering(model).firstCluster + model.clusters.length);
  return { count: 1, names: [""], ofPart: ofPart.fill([0]), influences: [[...model.clusters.keys()]] };
}

function victimsOf({ model, nodes }: DependencyGraph, processes: readonly number[]): number[] {
  return processes.map((process) => nodes.ownerOf(model.processes[process]));
}

/** Returns the groups of clusters that must share a sector for a reason other than a dependency. */
function otherTiedClusters(graph: DependencyGraph, ties: ClusterTies): (readonly number[])[] {
  const { model, nodes } = graph;
  const { clusters, services, commonCauses, crews } = model;
  const all = [...clusters.keys()];
  const isMonitored = crews.some(({ alarms }) => alarms !== undefined && alarms.service >= 0);
  if (model.data !== undefined || isMonitored) return [all];
  return [
    ...congestedCrewsOf(model).map(({ queue }) =>
      queue.some((process) => model.processes[process].owner === "domain")
        ? all
        : ties.under(victimsOf(graph, queue)),
    ),
    // If a service's SLO ignores some downtime, such as maintenance, all its clusters share a sector. An
    // ignored outage can hide the start of an outage that counts.
    ...services.flatMap((service, index) =>
      hasSloExcludingDowntime(service) ? [ties.clustersOf(nodes.firstService + index)] : [],
    ),
    ...commonCauses.flatMap(({ trigger, processes }) => {
      if (trigger === undefined || trigger.owner === "domain") return [];
      const victims = victimsOf(graph, processes);
      if (victims.some((victim) => ties.clustersOf(victim).length === 0)) return [all];
      return [
        ties.under([
          ...victims,
          ...trigger.subjects.map((index) => nodes.of({ kind: trigger.owner, index })),
        ]),
      ];
    }),
  ];
}

function range(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, offset) => from + offset);
}

function sectorsOfParts(graph: DependencyGraph, ties: ClusterTies, ofCluster: readonly number[]): number[][] {
  const { model, nodes } = graph;
  const alone = ofCluster.map((sector) => [sector]);
  const ownSectorsOf = (node: number): number[] =>
    united(ties.clustersOf(node).map((cluster) => alone[cluster]));
  const ofPart = range(0, nodes.count).map(ownSectorsOf);
  /**
   * Records that `sector` depends on `part` and on everything that `part` needs. A component in a cluster is
   * skipped, because it has sectors of its own.
   */
  const depend = (part: number, sector: number): void => {
    if (ties.clustersOf(part).length > 0 || ofPart[part].includes(sector)) return;
    ofPart[part].push(sector);
    for (const needed of ties.usedBy(part)) depend(needed, sector);
  };
  const servicesAndQuorums = [
    ...range(nodes.firstService, nodes.count),
    ...range(nodes.firstQuorum, nodes.firstService),
  ];
  // The first user of a component decides its home sector.
  const users = [
    ...range(0, nodes.firstInstance).flatMap((host) => [host, nodes.firstStorageAccess + host]),
    ...servicesAndQuorums,
    ...range(nodes.firstDatastore, nodes.length),
    ...range(nodes.firstCluster, nodes.firstStorageAccess),
    ...range(nodes.firstInstance, nodes.firstDomain),
  ];
  for (const user of users)
    for (const sector of ownSectorsOf(user)) for (const needed of ties.usedBy(user)) depend(needed, sector);
  for (const [domain, { level }] of model.domains.entries())
    for (const sector of level === "backup" ? ofCluster : []) depend(nodes.firstDomain + domain, sector);
  const reachedBy = (processes: readonly number[]): number[] =>
    united(victimsOf(graph, processes).map((victim) => ofPart[victim]));
  for (const { trigger, processes } of model.commonCauses)
    for (const sector of trigger?.owner === "domain" ? reachedBy(processes) : [])
      for (const domain of trigger?.subjects ?? []) depend(nodes.firstDomain + domain, sector);
  for (const part of [...servicesAndQuorums, ...range(nodes.firstDomain, nodes.firstQuorum)])
    if (ofPart[part].length === 0) depend(part, 0);
  return [...ofPart, ...model.commonCauses.map(({ processes }) => reachedBy(processes)), ...alone];
}

/**
 * Returns, for each sector, the clusters whose routine work can affect it. A cluster can do so through a
 * management plane, a shared rollout or a service that needs both the cluster and the sector.
 */
function influencesOn(
  { model, nodes }: DependencyGraph,
  ties: ClusterTies,
  ofCluster: readonly number[],
  ofPart: Sectors["ofPart"],
): number[][] {
  const direct = [...new Set(ofCluster)].map((sector) => new Set([sector]));
  const add = (affected: readonly number[], clusters: readonly number[]): void => {
    for (const sector of affected) for (const cluster of clusters) direct[sector].add(ofCluster[cluster]);
  };
  for (const [cluster, sector] of ofCluster.entries())
    add([sector], ties.under(ties.usedBy(nodes.firstCluster + cluster)));
  for (const service of range(nodes.firstService, nodes.count))
    add(ofPart[service], ties.clustersOf(service));
  for (const { stages } of model.changes) {
    const changed = stages.flatMap(({ kind, subjects }) =>
      subjects.map((index) => nodes.of({ kind, index })),
    );
    add(united(changed.map((part) => ofPart[part])), ties.under(changed));
  }
  return direct.map((sectors) => {
    const reached = new Set(sectors);
    for (const sector of reached) for (const further of direct[sector]) reached.add(further);
    return [...ofCluster.keys()].filter((cluster) => reached.has(ofCluster[cluster]));
  });
}
