/** What the restart of each instance depends on, in arrays that a mass outage reads for every instance. */
import { NONE } from "../../kernel/none.ts";
import { isReplacedAfterEviction } from "../../model/kubernetes.ts";
import type { MechanismContext } from "../mechanisms/context.ts";

export interface RestartNeeds {
  readonly cluster: Int32Array;
  /** The component index of the management plane that a restart needs, or -1. */
  readonly management: Int32Array;
  /** The component index of the Kubernetes API that replaces a pod after its eviction, or -1. */
  readonly evictor: Int32Array;
  /** Holds 1 if the instance must wait for its original host, because nothing restarts it elsewhere. */
  readonly isBoundToHost: Uint8Array;
  readonly hangsWithHost: Uint8Array;
}

export function restartNeedsOf({ model, state, parts }: MechanismContext): RestartNeeds {
  const groups = model.instances.map((_, instance) => state.groupOf(instance));
  const managementOf = (cluster: number): number => {
    const { management } = model.clusters[cluster];
    return management === NONE ? NONE : parts.firstService + management;
  };
  return {
    cluster: Int32Array.from(groups, ({ cluster }) => cluster),
    management: Int32Array.from(groups, ({ cluster }) => {
      const { needsManagement, detection } = model.clusters[cluster].recovery;
      return needsManagement || detection === "management" ? managementOf(cluster) : NONE;
    }),
    evictor: Int32Array.from(groups, ({ cluster, workload }) =>
      workload !== undefined && isReplacedAfterEviction(workload) ? managementOf(cluster) : NONE,
    ),
    isBoundToHost: Uint8Array.from(groups, ({ restartsElsewhere }, instance) =>
      Number(!restartsElsewhere || state.recoveryOf(instance).by === "nobody"),
    ),
    hangsWithHost: Uint8Array.from(groups, ({ hangsWithHost }) => Number(hangsWithHost)),
  };
}
