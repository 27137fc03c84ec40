/** Reads from each pod's conditions how long it took to become ready. */
import { valueAt } from "../../../scenario/paths.ts";
import { fieldsOf, itemsOf, textOf } from "../../../text/json/values.ts";
import { MINUTE } from "../../../text/units.ts";
import type { LiveCluster } from "./live-cluster.ts";

/** It is assumed that a pod that became ready later than this had been ready before, and lost that state. */
const START_TIME_MAX = 30 * MINUTE;

export function addStartTimes(cluster: LiveCluster): void {
  for (const live of cluster.movablePods) {
    const { conditions, containerStatuses } = fieldsOf(valueAt(live.raw, ["status"]));
    const hasRestarted = itemsOf(containerStatuses).some((container) => valueAt(container, ["restartCount"]));
    const metAt = (name: string): number => {
      const met = itemsOf(conditions)
        .map(fieldsOf)
        .find(({ type, status }) => type === name && status === "True");
      return Date.parse(textOf(met?.lastTransitionTime)) / 1000;
    };
    // The end of the init containers is a lower bound, which a later loss of readiness does not move.
    const observedStart = (hasRestarted ? ["Initialized"] : ["Ready", "Initialized"])
      .map((condition) => metAt(condition) - metAt("PodScheduled"))
      .find((seconds) => seconds <= START_TIME_MAX);
    if (observedStart !== undefined) cluster.describe(live, { observedStart });
  }
}
