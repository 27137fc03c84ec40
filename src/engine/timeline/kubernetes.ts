/** Records the events of Kubernetes nodes and pods in the timeline. */
import { NONE } from "../../kernel/none.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import { replicaOfPod } from "../mechanisms/kubernetes/pod-table.ts";
import type { TimelineRecorder } from "./timeline.ts";

/** Returns a listener that adds the events of Kubernetes nodes and pods to `timeline`. */
export function kubernetesTimelineHandlers(
  { parts }: MechanismContext,
  timeline: TimelineRecorder,
): EventHandlers {
  return {
    outOfServiceChanged: (node, isTainted) =>
      timeline.noted(isTainted ? "node out of service" : "node in service", node),
    replacementWithheld: (node, reason) => timeline.noted(`replacement waits for ${reason}`, node),
    podEvicted: (pod) => timeline.noted("pod evicted", replicaOfPod(pod), NONE),
    podPreempted: (pod, by) => timeline.noted("pod preempted", replicaOfPod(pod), parts.firstInstance + by),
    podReplaced: (replica) => timeline.noted("pod replaced", replica),
    predecessorAwaited: (replica, earlier) =>
      timeline.noted("predecessor awaited", replica, parts.firstInstance + earlier),
  };
}
