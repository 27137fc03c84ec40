/** Counts, in a sample of initial placements, the failures that break a group on their own. */

import type { Model } from "../../../model/model.ts";
import type { Dependency } from "../../../model/structure/graph/dependency.ts";
import { type DependencyGraph, dependencyGraphOf } from "../../../model/structure/graph/graph.ts";
import { SinglePointSearch } from "../../../model/structure/graph/single-points.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { Simulation } from "../../simulation.ts";
import { failuresByNode, isScored } from "./placement-exposure.ts";

/** The seed is fixed, so that the counts depend only on the model. */
const SEED = "initial breaches";
/** The limits on the number of placements, and on the instances that they place in all. */
const SAMPLE_SIZE = { least: 12, most: 100, instances: 20_000 };

export class InitialBreaches {
  private readonly model: Model;
  private readonly graph: DependencyGraph;
  private readonly groups: readonly Dependency[];
  /** For each group and placement, the nodes whose failure breaks the group. */
  private fatal: Map<Dependency, number[][]> | undefined;

  /** Nothing is drawn until one of the `groups` is asked for. */
  constructor(model: Model, groups: readonly Dependency[]) {
    this.model = model;
    this.graph = dependencyGraphOf(model);
    this.groups = groups;
  }

  /** Returns, for each placement, how many of the timed `sources` break `group`. */
  countsOf(group: Dependency, sources: readonly number[]): number[] {
    const { processes } = this.model;
    const { nodes } = this.graph;
    const owners = new Set(
      sources.map((source) =>
        source < processes.length
          ? nodes.ownerOf(processes[source])
          : nodes.firstCommonCause + source - processes.length,
      ),
    );
    this.fatal ??= this.draw();
    return (this.fatal.get(group) ?? []).map((points) => points.filter((point) => owners.has(point)).length);
  }

  private draw(): Map<Dependency, number[][]> {
    const { model, graph } = this;
    const simulation = new Simulation(model);
    const { rate } = failuresByNode(model, graph.nodes);
    const search = new SinglePointSearch(graph, {
      isFollowed: (dependency) => isScored(graph.nodes, dependency),
      isPoint: (node) => rate[node] > 0,
    });
    const affordable = Math.floor(SAMPLE_SIZE.instances / model.instances.length);
    const count = Math.max(SAMPLE_SIZE.least, Math.min(SAMPLE_SIZE.most, affordable));
    const fatal = new Map(this.groups.map((group): [Dependency, number[][]] => [group, []]));
    for (let draw = 0; draw < count; draw++) {
      const pointsOf = search.under({ hostOf: simulation.place(SEED, draw) });
      for (const [{ members, tolerance }, found] of fatal) {
        const hits = groupByKey(members.flatMap(pointsOf), (point) => point);
        found.push(hits.flatMap(([point, { length }]) => (length > tolerance ? point : [])));
      }
    }
    return fatal;
  }
}
