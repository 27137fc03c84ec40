/** Finds the newest time that the objects of a cluster record. The export was made no earlier. */
import { valueAt } from "../../../scenario/paths.ts";
import { arrayOrEmpty, objectOrEmpty } from "../../../text/json/values.ts";
import type { LiveCluster } from "./live-cluster.ts";

/**
 * The timestamps of a condition. They date an export well, because a kubelet renews the heartbeat of its
 * node's conditions at least every five minutes.
 */
const TIMES_OF_CONDITIONS = ["lastHeartbeatTime", "lastTransitionTime", "lastUpdateTime"];

/**
 * Returns the newest timestamp of any object in the cluster, in milliseconds since 1970, or undefined if no
 * object has one.
 */
export function newestObjectTimestamp({ nodes, manifests }: LiveCluster): number | undefined {
  const objects = [
    ...[...nodes.keys()].map(({ raw }) => raw),
    ...manifests.listings.flatMap(({ items }) => items),
  ];
  const newest = objects
    .flatMap(timesOf)
    .filter(Number.isFinite)
    .reduce((latest, time) => Math.max(time, latest), 0);
  return newest > 0 ? newest : undefined;
}

function timesOf(object: unknown): number[] {
  const conditions = arrayOrEmpty(valueAt(object, ["status", "conditions"])).map(objectOrEmpty);
  const written = [
    valueAt(object, ["metadata", "creationTimestamp"]),
    ...conditions.flatMap((condition) => TIMES_OF_CONDITIONS.map((key) => condition[key])),
  ];
  return written.flatMap((time) =>
    typeof time === "string" && /^\d{4}-.*(Z|[+-]\d\d:\d\d)$/.test(time) ? Date.parse(time) : [],
  );
}
