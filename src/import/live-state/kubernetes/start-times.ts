/** Reads from each pod's conditions how long it took to become ready. */
import { valueAt } from "../../../scenario/paths.ts";
import { arrayOrEmpty, objectOrEmpty, trimmedTextOrEmpty } from "../../../text/json/values.ts";
import { MINUTE } from "../../../text/units.ts";
import type { LiveCluster } from "./live-cluster.ts";

/**
 * The longest plausible start time. A pod that seems to have taken longer is assumed to have been ready
 * earlier, and then to have lost and regained its readiness.
 */
const START_TIME_MAX = 30 * MINUTE;

export function addPodStartDurations(cluster: LiveCluster): void {
  for (const live of cluster.movablePods) {
    const { conditions, containerStatuses } = objectOrEmpty(valueAt(live.raw, ["status"]));
    const hasRestarted = arrayOrEmpty(containerStatuses).some((container) =>
      valueAt(container, ["restartCount"]),
    );
    const metAt = (name: string): number => {
      const met = arrayOrEmpty(conditions)
        .map(objectOrEmpty)
        .find(({ type, status }) => type === name && status === "True");
      return Date.parse(trimmedTextOrEmpty(met?.lastTransitionTime)) / 1000;
    };
    // After a container restart, the Ready condition no longer shows when the pod first became ready. The
    // time at which the init containers finished is then used as a lower bound.
    const observedStart = (hasRestarted ? ["Initialized"] : ["Ready", "Initialized"])
      .map((condition) => metAt(condition) - metAt("PodScheduled"))
      .find((seconds) => seconds <= START_TIME_MAX);
    if (observedStart !== undefined) cluster.describe(live, { observedStart });
  }
}
