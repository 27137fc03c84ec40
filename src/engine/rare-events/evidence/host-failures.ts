/** Lists the timed failures that take down the hosts of each cluster. */

import { groupByKey } from "../../../text/format/grouped.ts";
import type { PlacedGroups } from "./placed-groups.ts";
import type { TimedSource, TimedSources } from "./timed-sources.ts";

export interface HostFailure extends TimedSource {
  /** The hosts of the cluster that the failure takes down. */
  readonly hosts: readonly number[];
}

export class HostFailures {
  private readonly placed: PlacedGroups;
  private readonly timed: TimedSources;
  private readonly byCluster = new Map<number, HostFailure[][]>();

  constructor(placed: PlacedGroups, timed: TimedSources) {
    this.placed = placed;
    this.timed = timed;
  }

  /** Returns the failures of a cluster, by class. */
  of(cluster: number): HostFailure[][] {
    const known = this.byCluster.get(cluster);
    if (known !== undefined) return known;
    const { simulation, sourcesTakingDown } = this.placed;
    const hits = simulation.context.model.clusters[cluster].hosts.flatMap((host) =>
      sourcesTakingDown(host).map((source) => ({ source, host })),
    );
    const failures = groupByKey(hits, ({ source }) => source).flatMap(([source, hit]) => {
      const failure = this.timed.of(source);
      return failure === undefined ? [] : { ...failure, hosts: hit.map(({ host }) => host) };
    });
    const byClass = groupByKey(failures, ({ sourceClass }) => sourceClass).map(([, alike]) => alike);
    this.byCluster.set(cluster, byClass);
    return byClass;
  }
}
