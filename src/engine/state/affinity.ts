/** The affinity group of each instance, and the host on which each group was last placed. */
import type { StateArrays } from "../../kernel/arrays.ts";
import { NONE } from "../../kernel/none.ts";
import type { AffinityGroup } from "../../model/rules.ts";

export class AffinityGroupTracker {
  /** For each instance, the index of its affinity group in the model, or -1. */
  readonly groupOf: Int32Array;
  private readonly groups: readonly AffinityGroup[];
  private readonly lastHost: Int32Array;

  constructor(groups: readonly AffinityGroup[], instances: number, arrays: StateArrays) {
    this.groups = groups;
    this.groupOf = new Int32Array(instances).fill(NONE);
    for (const [group, { instances: members }] of groups.entries())
      for (const instance of members) this.groupOf[instance] = group;
    this.lastHost = arrays.int32(groups.length).fill(NONE);
  }

  /**
   * Returns the members of the affinity group of `instance`, including itself, or undefined if it has none.
   */
  membersOf(instance: number): readonly number[] | undefined {
    const group = this.groupOf[instance];
    return group === NONE ? undefined : this.groups[group].instances;
  }

  /**
   * Returns the host on which a member of the affinity group of `instance` was last placed, or -1 if none has
   * been placed. The instance must be in a group.
   */
  lastHostOf(instance: number): number {
    return this.lastHost[this.groupOf[instance]];
  }

  attached(instance: number, host: number): void {
    if (this.groupOf[instance] !== NONE) this.lastHost[this.groupOf[instance]] = host;
  }
}
