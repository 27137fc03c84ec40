/**
 * Gives each pod the time that its preStop hooks take, and adds a remark about each pod that may be slow to
 * stop.
 */
import { fixed } from "../../../kernel/distributions.ts";
import { valueAt } from "../../../scenario/paths.ts";
import { formatDuration } from "../../../text/format/format.ts";
import { arrayOrEmpty, objectOrEmpty } from "../../../text/json/values.ts";
import { HOUR } from "../../../text/units.ts";
import { DEFAULT_GRACE_PERIOD } from "../../formats/workloads/convert.ts";
import { maxOf } from "../../inventory.ts";
import type { LiveCluster } from "./live-cluster.ts";

/**
 * The cap on the simulated time that a pod takes to stop, in seconds. A longer time would make a drain count
 * as blocked.
 */
const STOP_TIME_MAX = HOUR;

export function addPodStopDurations(cluster: LiveCluster): void {
  for (const live of cluster.movablePods) {
    const spec = objectOrEmpty(valueAt(live.raw, ["spec"]));
    const grace = live.pod.spec?.terminationGracePeriodSeconds ?? DEFAULT_GRACE_PERIOD;
    const hooks = [...arrayOrEmpty(spec.containers), ...arrayOrEmpty(spec.initContainers)].flatMap(
      (container) => valueAt(container, ["lifecycle", "preStop"]) ?? [],
    );
    const seconds = Math.min(
      grace,
      maxOf(hooks, (hook) => sleepOf(hook) ?? grace),
    );
    if (seconds > 0) cluster.vary(live, { workload: { stop: fixed(Math.min(seconds, STOP_TIME_MAX)) } });
    if (grace <= DEFAULT_GRACE_PERIOD) continue;
    const { label } = live.imported;
    const isKnown = hooks.length > 0 && hooks.every((hook) => sleepOf(hook) !== undefined);
    const text = isKnown
      ? `A pod of ${label} takes at least ${formatDuration(seconds)} to stop, because of its preStop hook.`
      : `A pod of ${label} may take up to ${formatDuration(grace)} to stop${hooks.length > 0 ? ", which is assumed for its preStop hook" : ""}.`;
    cluster.doubt([live], "scheduling", text, { isRemark: true, subject: label, step: "drain" });
  }
}

/** Returns the seconds that a hook takes, if it does nothing but sleep. */
function sleepOf(hook: unknown): number | undefined {
  const command = arrayOrEmpty(valueAt(hook, ["exec", "command"])).join(" ");
  const seconds =
    valueAt(hook, ["sleep", "seconds"]) ?? /^(?:\S*sh -c )?\S*sleep (\d+)s?;?$/.exec(command.trim())?.[1];
  return Number.isFinite(Number(seconds)) ? Number(seconds) : undefined;
}
