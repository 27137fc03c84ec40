/**
 * The events of Kubernetes clusters, which are part of `Events`. A `node` is a host index, a `replica` is an
 * instance index, and a `pod` is an index into the `PodTable`.
 */
import type { MachineReplacementObstacle } from "../../../model/kubernetes.ts";

export class KubernetesEvents {
  /** The controllers of a cluster have a new leader after an outage of its management plane. */
  controllersRestarted(_cluster: number): void {}
  /** The lease of a node has expired. */
  nodeNotReady(_node: number): void {}
  /** A node has registered, or is ready again after being NotReady. */
  nodeReady(_node: number): void {}
  /** A NotReady node has received the NoExecute taint, so the toleration periods of its pods begin. */
  nodeTainted(_node: number): void {}
  /** A node that is still NotReady has lost its NoExecute taint. */
  nodeUntainted(_node: number): void {}
  /**
   * The node controller has delayed or suspended the tainting of a NotReady node, because too many nodes are
   * NotReady.
   */
  evictionsLimited(_node: number): void {}
  /** The Node object of a node has been deleted. */
  nodeDeleted(_node: number): void {}
  /** A node has gained or lost the out-of-service taint. */
  outOfServiceChanged(_node: number, _isTainted: boolean): void {}
  /** A request to keep a node cordoned has been added or withdrawn. */
  cordonChanged(_node: number): void {}
  /** A node has been cordoned, and its pods are about to be evicted. */
  drainBegan(_node: number): void {}
  /** A drain has finished a round of evictions, has completed, or has reached its time limit. */
  drainProgressed(_node: number): void {}
  /** The drain of a node is complete or was canceled. */
  drainEnded(_node: number): void {}

  /**
   * Cluster API is postponing the replacement of a node's machine, because of the state of the other machines
   * or of the platform that runs its VM.
   */
  replacementWithheld(_node: number, _reason: MachineReplacementObstacle): void {}
  /**
   * The VM of a node has been deleted, and its replacement will be powered on at `_host` after `_delay`
   * seconds.
   */
  vmRecreated(_vm: number, _host: number, _delay: number): void {}
  /** Cluster API has deleted `vm`, and no host has room for its successor. */
  vmDeleted(_vm: number): void {}

  /** The scheduler has bound a pod to a node. */
  podBound(_pod: number): void {}
  /** A pod has become ready or unready. */
  podReadinessChanged(_pod: number, _isReady: boolean): void {}
  /** A pod must be deleted, because its toleration of the node's taint has ended. */
  podEvicted(_pod: number): void {}
  /** A pod must make room for a pod of the replica `by`, which has a higher priority. */
  podPreempted(_pod: number, _by: number): void {}
  /** A pod has been marked for deletion. */
  podDeleted(_pod: number): void {}
  /** The instance that represents a replica now tracks a different pod of that replica, or no pod. */
  podChanged(_replica: number): void {}
  /** The kubelet has confirmed that the containers of a terminating pod have stopped. */
  podTerminated(_pod: number): void {}
  /** A pod of a replica has been removed from the API. `node` is the node that it was bound to, or -1. */
  podRemoved(_replica: number, _node: number): void {}
  /**
   * A replica has switched, without an interruption, from its pod on the node `_source` to another running
   * pod.
   */
  podReplaced(_replica: number, _source: number): void {}
  /** A replica cannot start until its old pod on an unreachable node is gone. */
  terminationAwaited(_replica: number, _node: number): void {}
  /** A StatefulSet creates no pod for a replica, because the replica `earlier` is not ready. */
  predecessorAwaited(_replica: number, _earlier: number): void {}
  /** The pod of a replica cannot start, because the component `part` is down. */
  dependencyAwaited(_replica: number, _part: number): void {}

  /** The pod of a replica waits for its volume to be detached from another node. */
  detachAwaited(_replica: number, _node: number): void {}
  /** The volume of a replica has been attached to a node that one of the replica's pods is bound to. */
  volumeAttached(_replica: number): void {}
}
