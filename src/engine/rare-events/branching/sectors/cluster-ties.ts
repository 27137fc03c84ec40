/** Reads from the dependency graph which clusters a node belongs to, and what it uses outside them. */
import { NONE } from "../../../../kernel/none.ts";
import type { Dependency } from "../../../../model/structure/graph/dependency.ts";
import type { DependencyGraph } from "../../../../model/structure/graph/graph.ts";

/**
 * What a dependency means for sectors:
 * - "consists": the owner belongs to the clusters of its members.
 * - "uses": the owner's sector depends on the members.
 * - "ties": in addition, the clusters of the owner and of the members share a sector.
 * - "ties-all": the model has only one sector.
 * - "none": the dependency stays inside one cluster, or sectors have their own rule for it.
 */
type Tie = "consists" | "uses" | "ties" | "ties-all" | "none";

function tieOf({ model, nodes }: DependencyGraph, { kind, owner }: Dependency): Tie {
  switch (kind) {
    case "term":
    case "majority":
      return "consists";
    case "supply":
    case "storage-path":
    case "impairment":
    case "arrays":
      return "uses";
    case "backing-vm":
    case "replicas":
    case "start":
    case "watchdog":
      return "ties";
    case "management": {
      const { recovery, nodes: monitoring } = model.clusters[owner - nodes.firstCluster];
      const isNeeded =
        recovery.needsManagement || recovery.detection === "management" || monitoring !== undefined;
      return isNeeded ? "ties" : "uses";
    }
    case "primary":
    case "lock":
    case "failover":
    case "servers":
    case "votes":
    case "side":
    case "monitors":
    case "links":
    case "connection":
      return "ties-all";
    case "component":
    case "host":
    case "host-with-storage":
    case "node-agent":
    case "disk":
    case "nearest-disk":
    case "common-cause":
      return "none";
  }
}

/** Returns the nodes of a dependency that can be outside its owner's cluster. */
function outerNodesOf(dependency: Dependency): readonly number[] {
  if (dependency.kind === "replicas") return dependency.witness === NONE ? [] : [dependency.witness];
  return "batteries" in dependency ? [...dependency.members, ...dependency.batteries] : dependency.members;
}

/** Returns the numbers that occur in any of `lists`, in ascending order. */
export function united(lists: readonly (readonly number[])[]): number[] {
  const all = new Set<number>();
  for (const list of lists) for (const number of list) all.add(number);
  return [...all].sort((a, b) => a - b);
}

export class ClusterTies {
  private readonly graph: DependencyGraph;
  private readonly clusters: (readonly number[])[] = [];
  /** Caches `under` for lists of members, which the pods of a workload have in common. */
  private readonly clustersUnder = new Map<readonly number[], number[]>();

  constructor(graph: DependencyGraph) {
    this.graph = graph;
  }

  /** Returns the clusters that contain a node or its members. A failure domain is in none. */
  clustersOf(node: number): readonly number[] {
    this.clusters[node] ??= this.find(node);
    return this.clusters[node];
  }

  /** Returns the clusters of all `nodes`. */
  under(nodes: readonly number[]): number[] {
    const clusters = this.clustersUnder.get(nodes) ?? united(nodes.map((node) => this.clustersOf(node)));
    this.clustersUnder.set(nodes, clusters);
    return clusters;
  }

  /** Returns the nodes that `node` needs directly, and that can be outside its cluster. */
  usedBy(node: number): number[] {
    return this.graph.owned[node].filter((each) => tieOf(this.graph, each) !== "none").flatMap(outerNodesOf);
  }

  /** Returns the clusters of each quorum and k-of-n need of a service that can lose a member. */
  ofRedundantGroups(): number[][] {
    return this.withTie("consists")
      .filter(({ tolerance }) => tolerance > 0)
      .map(({ members }) => this.under(members));
  }

  /** Returns the groups of clusters that dependencies put into one sector. */
  tiedClusters(): number[][] {
    if (this.withTie("ties-all").length > 0) return [[...this.graph.model.clusters.keys()]];
    const tied = this.withTie("ties").map((each) => [
      ...this.clustersOf(each.owner),
      ...this.under(outerNodesOf(each)),
    ]);
    return [...this.ofRedundantGroups(), ...tied];
  }

  private withTie(tie: Tie): Dependency[] {
    return this.graph.dependencies.filter((dependency) => tieOf(this.graph, dependency) === tie);
  }

  private find(node: number): readonly number[] {
    const { model, nodes, sets, owned } = this.graph;
    const instance = model.instances[node - nodes.firstInstance];
    const contained =
      model.hosts[nodes.componentOf(node)] ??
      model.groups[instance?.group] ??
      model.stores[node - nodes.firstDatastore] ??
      sets.store[node - nodes.firstDataSet];
    if (contained !== undefined) return [contained.cluster];
    if (node >= nodes.firstCluster && node < nodes.firstStorageAccess) return [node - nodes.firstCluster];
    const terms = owned[node].filter((dependency) => tieOf(this.graph, dependency) === "consists");
    return united(terms.map(({ members }) => this.under(members)));
  }
}
