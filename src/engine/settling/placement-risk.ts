/**
 * Scores a placement by the chance that equipment failures take each service down. Unlike the exposure, the
 * score also rises if fewer failures than before suffice, such as two racks in place of three.
 */
import { entryIn } from "../../kernel/entry-in.ts";
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import type { Dependency } from "../../model/structure/graph/dependency.ts";
import { type DependencyGraph, dependencyGraphOf } from "../../model/structure/graph/graph.ts";
import { nodeOfMember, type Placement } from "../../model/structure/graph/placement.ts";
import { SinglePointSearch } from "../../model/structure/graph/single-points.ts";
import { sumBy } from "../../statistics/sum.ts";
import { failuresByNode, isScored } from "../rare-events/evidence/placement-exposure.ts";

/** The assumed time for which a failure takes down an instance that restarts elsewhere, in seconds. */
const RESTART_SECONDS = 300;
/** A group that tolerates more losses than this is taken to fail only through its single points. */
const TOLERANCE_MAX = 8;

type PointsOf = (node: number) => readonly number[];

export class PlacementRiskScorer {
  private readonly graph: DependencyGraph;
  /** The share of time for which each node is failed: first until its repair, and then until a restart. */
  private readonly weights: readonly Float64Array[];
  private readonly search: SinglePointSearch;

  constructor(model: Model) {
    this.graph = dependencyGraphOf(model);
    const { nodes } = this.graph;
    const { rate, unavailability } = failuresByNode(model, nodes);
    this.weights = [unavailability, rate.map((each) => each * RESTART_SECONDS)];
    this.search = new SinglePointSearch(this.graph, {
      isFollowed: (dependency) => isScored(nodes, dependency),
      isPoint: (node) => rate[node] > 0,
    });
  }

  /** Returns two scores for each service: one if nothing restarts, and one if everything does. */
  of(placement: Placement): number[] {
    const { model, nodes } = this.graph;
    const pointsOf = this.search.under(placement);
    const chances = new Map<Dependency, number[]>();
    return model.services.flatMap((_, service) => {
      const root = nodes.firstService + service;
      const ofGroups = this.groupsNeededBy(root, placement).map((group) => {
        return entryIn(chances, group, () => this.chancesOfLoss(group, placement, pointsOf));
      });
      return this.weights.map(
        (weight, i) => sumBy(pointsOf(root), (point) => weight[point]) + sumBy(ofGroups, (each) => each[i]),
      );
    });
  }

  /** Returns the redundant groups without any one of which `root` is down. */
  private groupsNeededBy(root: number, placement: Placement): Dependency[] {
    const { graph } = this;
    const groups: Dependency[] = [];
    const needed = new Set([root]);
    for (const node of needed)
      for (const dependency of node === NONE ? [] : graph.owned[node]) {
        if (!isScored(graph.nodes, dependency) || dependency.tolerance > TOLERANCE_MAX) continue;
        if (dependency.tolerance > 0) groups.push(dependency);
        else
          for (const member of dependency.members)
            needed.add(nodeOfMember(graph, dependency, member, placement));
      }
    return groups;
  }

  /** Returns, for each kind of weight, the chance that `group` is lost to two or more failures at once. */
  private chancesOfLoss(group: Dependency, placement: Placement, pointsOf: PointsOf): number[] {
    const victimsOfPoint = new Map<number, number[]>();
    for (const member of group.members) {
      const node = nodeOfMember(this.graph, group, member, placement);
      for (const point of node === NONE ? [] : pointsOf(node))
        victimsOfPoint.set(point, [...(victimsOfPoint.get(point) ?? []), member]);
    }
    const alike = new Map<string, { readonly victims: number; readonly points: number[] }>();
    for (const [point, victims] of victimsOfPoint) {
      if (victims.length > group.tolerance) continue;
      const known = alike.get(victims.join()) ?? { victims: victims.length, points: [] };
      known.points.push(point);
      alike.set(victims.join(), known);
    }
    const lost = group.tolerance + 1;
    return this.weights.map((weight) => {
      // The chance of each number of victims. The last entry stands for that number or more.
      const chances = new Float64Array(lost + 1);
      chances[0] = 1;
      for (const { victims, points } of alike.values()) {
        const failed = Math.min(
          1,
          sumBy(points, (point) => weight[point]),
        );
        for (let count = lost - 1; count >= 0; count--) {
          chances[Math.min(lost, count + victims)] += chances[count] * failed;
          chances[count] *= 1 - failed;
        }
      }
      return chances[lost];
    });
  }
}
