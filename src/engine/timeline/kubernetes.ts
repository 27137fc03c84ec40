/** Records the events of Kubernetes nodes and pods in the timeline. */
import { NONE } from "../../kernel/none.ts";
import type { Context } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import { replicaOf } from "../mechanisms/kubernetes/pod-table.ts";
import type { TimelineEvent } from "./names.ts";
import type { Timeline } from "./timeline.ts";

/** Returns the listener that adds those events to `timeline`. */
export function kubernetesTimeline({ state, parts }: Context, timeline: Timeline): EventHandlers {
  const ofNode = (event: TimelineEvent) => (node: number) => timeline.note(event, node, NONE);
  const ofReplica = (event: TimelineEvent) => (replica: number, at: number) =>
    timeline.note(event, parts.firstInstance + replica, at);
  return {
    nodeNotReady: ofNode("node not ready"),
    nodeTainted: ofNode("node tainted"),
    nodeUntainted: ofNode("node untainted"),
    evictionsLimited: ofNode("evictions limited"),
    nodeDeleted: ofNode("node deleted"),
    drainBegan: ofNode("node cordoned"),
    replacementBegan: ofNode("replacement began"),
    outOfServiceChanged: (node, isTainted) =>
      ofNode(isTainted ? "node out of service" : "node in service")(node),
    replacementWithheld: (node, reason) => ofNode(`replacement waits for ${reason}`)(node),
    podEvicted: (pod) => ofReplica("pod evicted")(replicaOf(pod), NONE),
    podPreempted: (pod, by) => ofReplica("pod preempted")(replicaOf(pod), parts.firstInstance + by),
    podReplaced: (replica) => ofReplica("pod replaced")(replica, state.hostOf[replica]),
    terminationAwaited: ofReplica("termination awaited"),
    predecessorAwaited: (replica, earlier) =>
      ofReplica("predecessor awaited")(replica, parts.firstInstance + earlier),
    dependencyAwaited: ofReplica("dependency awaited"),
    detachAwaited: ofReplica("detach awaited"),
    volumeForcedOff: ofReplica("volume forced off"),
  };
}
