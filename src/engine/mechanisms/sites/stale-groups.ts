/** Tracks the link groups whose sides must be chosen again, so that a change does no work for the others. */
import { BitSet } from "../../../kernel/bit-set.ts";
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import type { GroupSides } from "./group-sides.ts";

export class StaleGroups {
  private readonly groups: readonly GroupSides[];
  private readonly stale: BitSet;
  /** The positions in `groups` of those that each cluster and each domain affects. */
  private readonly ofCluster: number[][];
  private readonly ofDomain: number[][];

  constructor({ model, engine }: MechanismContext, groups: readonly GroupSides[]) {
    this.groups = groups;
    this.stale = new BitSet(groups.length, (words) => engine.arrays.int32(words));
    this.ofCluster = model.clusters.map(() => []);
    this.ofDomain = model.domains.map(() => []);
    for (const [position, { group }] of groups.entries()) {
      for (const cluster of group.clusters) this.ofCluster[cluster].push(position);
      for (const domain of group.domains) this.ofDomain[domain].push(position);
    }
  }

  get isAnyStale(): boolean {
    return this.stale.count > 0;
  }

  markAll(): void {
    for (const position of this.groups.keys()) this.stale.set(position, true);
  }

  markCluster(cluster: number): void {
    for (const position of this.ofCluster[cluster]) this.stale.set(position, true);
  }

  /** Marks the groups that `cluster` affects and that are partitioned now. */
  markPartitioned(cluster: number): void {
    for (const position of this.ofCluster[cluster])
      if (this.groups[position].isPartitioned) this.stale.set(position, true);
  }

  markDomain(domain: number): void {
    for (const position of this.ofDomain[domain]) this.stale.set(position, true);
  }

  /** Unmarks and returns the first stale group after the position `last`, or returns `NONE`. */
  takeAfter(last: number): number {
    const position = this.stale.next(last + 1);
    if (position !== NONE) this.stale.set(position, false);
    return position;
  }
}
