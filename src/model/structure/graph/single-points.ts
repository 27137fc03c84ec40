/** Finds single points of failure: the nodes whose failure alone takes another node down. */
import { NONE } from "../../../kernel/none.ts";
import type { Dependency } from "./dependency.ts";
import type { DependencyGraph } from "./graph.ts";
import { dependsOnPlacement, isUnmet, nodeOfMember, type Placement } from "./placement.ts";

/** The part of the graph that a search examines. */
export interface SinglePointScope {
  readonly isFollowed: (dependency: Dependency) => boolean;
  /** Returns whether the failure of `node` is of interest. */
  readonly isPoint: (node: number) => boolean;
}

interface Found {
  readonly points: readonly number[];
  /** Whether the points are the same in every placement. */
  readonly isFixed: boolean;
  /**
   * The least depth of an unfinished node that the search met again. The points hold only below that node.
   */
  readonly cycleDepth: number;
}

const NO_POINTS: readonly number[] = [];
const UNPLACED: Found = { points: NO_POINTS, isFixed: true, cycleDepth: Infinity };

export class SinglePointSearch {
  private readonly graph: DependencyGraph;
  private readonly scope: SinglePointScope;
  /** For each node that has been searched, its dependencies that are in the scope. */
  private readonly followed: (readonly Dependency[] | undefined)[];
  /** The cached answer for each node, and the last `generation` in which it holds. */
  private readonly known: (Found | undefined)[];
  private readonly knownUntil: Float64Array;
  /** Rises whenever the search turns to another placement. */
  private generation = 0;
  private current: { readonly placement: Placement } | undefined;
  /** A counter for each node. All are 0 except while lists of points are merged. */
  private readonly counts: Int32Array;

  constructor(graph: DependencyGraph, scope: SinglePointScope) {
    this.graph = graph;
    this.scope = scope;
    this.followed = new Array(graph.nodes.length).fill(undefined);
    this.known = new Array(graph.nodes.length).fill(undefined);
    this.knownUntil = new Float64Array(graph.nodes.length);
    this.counts = new Int32Array(graph.nodes.length);
  }

  /**
   * Returns a function that lists the single points of a node, beginning with the node itself. The function
   * caches its answers, so `placement` must not change while it is in use.
   */
  under(placement: Placement): (node: number) => readonly number[] {
    const own = { placement };
    return (node) => {
      if (this.current !== own) this.generation++;
      this.current = own;
      return this.visit(node, placement, 0).points;
    };
  }

  private visit(node: number, placement: Placement, depth: number): Found {
    const { known, knownUntil, generation } = this;
    if (knownUntil[node] >= generation) return known[node] as Found;
    known[node] = { points: NO_POINTS, isFixed: false, cycleDepth: depth };
    knownUntil[node] = generation;
    const found = this.search(node, placement, depth);
    if (found.cycleDepth < depth) {
      knownUntil[node] = 0;
      return found;
    }
    const finished = found.cycleDepth === Infinity ? found : { ...found, cycleDepth: Infinity };
    known[node] = finished;
    if (found.isFixed) knownUntil[node] = Infinity;
    return finished;
  }

  private search(node: number, placement: Placement, depth: number): Found {
    const { graph, scope } = this;
    let points = scope.isPoint(node) ? [node] : NO_POINTS;
    let isFixed = true;
    let cycleDepth = Infinity;
    this.followed[node] ??= graph.owned[node].filter(scope.isFollowed);
    for (const dependency of this.followed[node]) {
      isFixed &&= !dependsOnPlacement(graph, dependency);
      const { members } = dependency;
      const ofMembers = new Array<readonly number[]>(members.length);
      for (let i = 0; i < members.length; i++) {
        const target = nodeOfMember(graph, dependency, members[i], placement);
        const found = target === NONE ? UNPLACED : this.visit(target, placement, depth + 1);
        isFixed &&= found.isFixed;
        cycleDepth = Math.min(cycleDepth, found.cycleDepth);
        ofMembers[i] = found.points;
      }
      points = this.union(points, this.fatalPoints(dependency, ofMembers));
    }
    return { points, isFixed, cycleDepth };
  }

  /** Returns the points that leave a dependency unmet, given the points of each of its members. */
  private fatalPoints(dependency: Dependency, ofMembers: readonly (readonly number[])[]): readonly number[] {
    const { members, kind } = dependency;
    if (members.length === 1 && kind !== "replicas")
      return dependency.tolerance === 0 ? ofMembers[0] : NO_POINTS;
    const { counts } = this;
    const all: number[] = [];
    for (const points of ofMembers) for (const point of points) if (counts[point]++ === 0) all.push(point);
    const candidates = all.filter((point) => counts[point] > dependency.tolerance);
    for (const point of all) counts[point] = 0;
    if (kind !== "replicas") return candidates;
    const lostWith = new Map(candidates.map((point): [number, number[]] => [point, []]));
    for (const [i, points] of ofMembers.entries())
      for (const point of points) lostWith.get(point)?.push(members[i]);
    return candidates.filter((point) => isUnmet(this.graph, dependency, lostWith.get(point)!));
  }

  private union(first: readonly number[], second: readonly number[]): readonly number[] {
    if (first.length === 0 || second.length === 0) return first.length === 0 ? second : first;
    const { counts } = this;
    const united = first.slice();
    for (const point of first) counts[point] = 1;
    for (const point of second) if (counts[point] === 0) united.push(point);
    for (const point of first) counts[point] = 0;
    return united;
  }
}
