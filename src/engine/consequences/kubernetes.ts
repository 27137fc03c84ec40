/**
 * Defines the event handlers for Kubernetes clusters, if the model has any. They run after an event's main
 * handler, so the node controller and the scheduler see hosts and VMs in their new state.
 */

import { NONE } from "../../kernel/none.ts";
import { nestedHostByInstance } from "../../model/structure/nesting.ts";
import type { Mechanisms } from "../mechanisms/all.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import type { NodeControlMechanisms } from "../mechanisms/kubernetes/node-monitor.ts";
import type { PodMechanisms } from "../mechanisms/kubernetes/pod-mechanisms.ts";
import { replicaOfPod } from "../mechanisms/kubernetes/pod-table.ts";
import { INSTANCE_LOST } from "../state/phases.ts";

/**
 * Returns the event handlers for the Kubernetes node controller and for pods, omitting those that the model
 * does not need.
 */
export function kubernetesEventHandlers(context: MechanismContext, mechanisms: Mechanisms): EventHandlers[] {
  const { monitor, kubernetes } = mechanisms;
  if (monitor === undefined) return [];
  const ofNodes = nodeConsequences(context, mechanisms, monitor);
  return kubernetes === undefined
    ? [ofNodes]
    : [
        ofNodes,
        nodeHealthConsequences(context, mechanisms, kubernetes),
        heldDiskConsequences(kubernetes),
        drainConsequences(context, mechanisms, kubernetes),
        podConsequences(context, mechanisms, kubernetes),
        needConsequences(context, kubernetes),
      ];
}

function nodeConsequences(
  { model }: MechanismContext,
  { detection }: Mechanisms,
  { nodes, planes }: NodeControlMechanisms,
): EventHandlers {
  const connectionChanged = (host: number): void => nodes.connectionChanged(host);
  return {
    effectBegan: connectionChanged,
    effectEnded: connectionChanged,
    hostLost: connectionChanged,
    hostTakenOut: connectionChanged,

    hostReturned(host) {
      if (model.clusters[model.hosts[host].cluster].nodes === undefined) return;
      nodes.register(host);
      nodes.connectionChanged(host);
    },

    nodeNotReady: (host) => detection.nodeNotReady(host),
    nodeTainted: (host) => detection.taintChanged(host, true),
    nodeUntainted: (host) => detection.taintChanged(host, false),
    evictionsLimited: (host) => detection.evictionsLimited(host),

    managementReturned: () => planes.resume(),

    controllersRestarted(cluster) {
      if (model.clusters[cluster].nodes === undefined) return;
      nodes.restart(cluster);
      planes.resume();
    },
  };
}

/** Returns the listeners through which pods react to the loss and return of their nodes. */
function nodeHealthConsequences(
  { model, state }: MechanismContext,
  { instances }: Mechanisms,
  kubernetes: PodMechanisms,
): EventHandlers {
  const { pods, replicas, attachments, scheduler, kubelets, evictions } = kubernetes;
  const { plannedDrains, nodeResponders, machineHealth, kubectl } = kubernetes;
  const isNode = nodeFlagsOf(model);
  const forNodes =
    (handler: (node: number) => void) =>
    (host: number): void => {
      if (isNode[host] === 1) handler(host);
    };
  const wakeScheduler = (node: number): void => scheduler.wake(model.hosts[node].cluster);

  function nodeReconnected(node: number): void {
    if (state.isConnected(node)) replicas.stopOrphans(node);
    kubelets.nodeChanged(node);
    attachments.nodeChanged(node);
  }

  function nodeDown(node: number): void {
    instances.loseAllOn(node);
    replicas.stopOrphans(node);
    kubelets.nodeDown(node);
  }

  function setUnready(node: number, isUnready: 0 | 1): void {
    state.isUnready[node] = isUnready;
    // When the node becomes Ready again, skip its terminating pods, because they do not rejoin their Service.
    for (const replica of state.instancesOn(node))
      if (isUnready === 1 || pods.isTerminating[replicas.podOf(replica)] !== 1) instances.refresh(replica);
  }

  return {
    hostLost: forNodes(nodeDown),
    hostTakenOut: forNodes(nodeDown),

    effectEnded(host) {
      machineHealth.wake();
      if (isNode[host] === 1) nodeReconnected(host);
    },

    hostReturned(host) {
      machineHealth.wake();
      if (isNode[host] === 0) return;
      plannedDrains.nodeReturned(host);
      nodeReconnected(host);
    },

    controllersRestarted(cluster) {
      attachments.restart(cluster);
      if (model.clusters[cluster].kubernetes !== undefined) evictions.restart(cluster);
    },

    capacityFreed: () => machineHealth.wake(),
    hostEnabled: () => machineHealth.wake(),
    memberReplaced: () => machineHealth.wake(),
    dataRestored: () => machineHealth.wake(),

    nodeNotReady: forNodes((node) => {
      setUnready(node, 1);
      evictions.nodeNotReady(node);
      nodeResponders.nodeNotReady(node);
      machineHealth.nodeNotReady(node);
      wakeScheduler(node);
    }),

    nodeReady: forNodes((node) => {
      setUnready(node, 0);
      evictions.taintChanged(node);
      nodeResponders.nodeReady(node);
      machineHealth.nodeReady(node);
      wakeScheduler(node);
    }),

    nodeTainted: forNodes((node) => evictions.taintChanged(node)),
    nodeUntainted: forNodes((node) => evictions.taintChanged(node)),

    nodeDeleted(node) {
      evictions.nodeDeleted(node);
      kubectl.nodeDeleted(node);
      wakeScheduler(node);
    },

    outOfServiceChanged(node) {
      attachments.nodeChanged(node);
      wakeScheduler(node);
    },
  };
}

/** Returns the listeners that track whether a hypervisor can detach the disks of a node's VM. */
function heldDiskConsequences({ attachments: { heldDisks } }: PodMechanisms): EventHandlers {
  const wake = (): void => heldDisks.wake();
  return {
    instanceLost: (instance) => heldDisks.instanceLost(instance),
    vmDeleted: (vm) => heldDisks.vmDeleted(vm),
    hostReturned: wake,
    effectEnded: wake,
    instanceWaiting: wake,
    instanceStranded: wake,
    instanceStarting: wake,
  };
}

/** Returns the event handlers for draining Kubernetes nodes and replacing their VMs. */
function drainConsequences(
  { model, state, parts, events }: MechanismContext,
  { restart, failures, maintenance, rollingStages }: Mechanisms,
  { scheduler, drains, plannedDrains, machineHealth }: PodMechanisms,
): EventHandlers {
  const isNode = nodeFlagsOf(model);

  const nodeIn = nestedHostByInstance(model);

  function cordonChanged(node: number): void {
    drains.cordonChanged(node);
    machineHealth.cordonChanged(node);
    scheduler.wake(model.hosts[node].cluster);
  }

  return {
    maintenanceBegan(host) {
      if (isNode[host] === 1) plannedDrains.begin(host);
    },

    cordonChanged,

    maintenanceEnded(host) {
      if (isNode[host] === 1) cordonChanged(host);
      else machineHealth.wake();
    },

    drainProgressed(node) {
      const vm = model.hosts[node].nestedIn;
      maintenance.capacityOrHealthChanged(model.hosts[node].cluster);
      machineHealth.wake();
      if (vm === undefined) return;
      maintenance.capacityOrHealthChanged(state.clusterOf(vm));
      rollingStages.wakeAll();
    },

    vmDeleted: (vm) => restart.delete(vm),

    vmRecreated(vm, host, delay) {
      restart.recreate(vm, host, delay);
      failures.clear(parts.firstInstance + vm);
      failures.clear(nodeIn[vm]);
      events.instanceDiskLost(vm);
    },
  };
}

/** Returns the listeners for the life cycle of a pod. */
function podConsequences(
  { model, state, parts, engine, events }: MechanismContext,
  { instances, renewal, demand, degradation }: Mechanisms,
  kubernetes: PodMechanisms,
): EventHandlers {
  const { pods, replicas, attachments, scheduler, kubelets, workloads } = kubernetes;
  const { updates, evictions, drains, nodeResponders, machineHealth } = kubernetes;
  const isReplica = Uint8Array.from(model.instances, ({ group }) => (model.groups[group].workload ? 1 : 0));
  const forReplicas =
    (handler: (replica: number) => void) =>
    (instance: number): void => {
      if (isReplica[instance] === 1) handler(instance);
    };

  /**
   * Emits `terminationAwaited` if a replica is unavailable and cannot be replaced until its old pod
   * terminates on the unreachable `node`.
   */
  function awaitTermination(replica: number, node: number): void {
    const isHeld = pods.workloadOf(replica).kind === "StatefulSet" || attachments.isHeldByOldPod(replica);
    if (!isHeld || state.available[replica] === 1) return;
    events.terminationAwaited(replica, node);
    if (nodeResponders.areAwaited(node) && state.phase[replica] === INSTANCE_LOST)
      events.operatorCalled(replica);
  }

  return {
    podBound(pod) {
      const replica = replicaOfPod(pod);
      attachments.podsChanged(replica);
      kubelets.sync(pod);
      if (!pods.workloadOf(replica).attachesVolume && replicas.isAwaited(pod))
        events.instanceWaiting(replica);
    },

    podReadinessChanged(pod, isReady) {
      const group = pods.groupOf(pod);
      updates.wake(group);
      drains.budgetChanged(group);
      if (isReady) workloads.wake(group);
    },

    podEvicted(pod) {
      // Read the pod's node first, because deleting the pod can unbind it from that node.
      const node = pods.node[pod];
      workloads.delete(pod);
      awaitTermination(replicaOfPod(pod), node);
    },

    podDeleted(pod) {
      evictions.podDeleted(pod);
      updates.wake(pods.groupOf(pod));
      machineHealth.wake();
    },

    podChanged: (replica) => renewal.podChanged(parts.firstInstance + replica),
    podPreempted: (pod) => workloads.delete(pod),
    podTerminated: (pod) => workloads.remove(pod),

    podRemoved(replica, node) {
      const { group } = model.instances[replica];
      updates.wake(group);
      if (node === NONE) return;
      attachments.podsChanged(replica);
      kubelets.roomFreed(node);
      drains.podRemoved(node);
      scheduler.wake(model.hosts[node].cluster);
    },

    podReplaced(replica) {
      renewal.stopped(parts.firstInstance + replica);
      renewal.renew(parts.firstInstance + replica, "restart");
      demand.instanceMoved(replica);
      instances.refresh(replica);
      degradation.partChanged(parts.firstInstance + replica);
    },

    instanceLost: forReplicas((replica) => {
      pods.incident[replica] = engine.queue.incident;
    }),

    volumeAttached: (replica) => kubelets.syncReplica(replica),
    volumeChanged: (instance) =>
      isReplica[instance] === 1 ? kubelets.syncReplica(instance) : machineHealth.wake(),
    guestLost: forReplicas((replica) => kubelets.restart(replica)),
    guestHung: forReplicas((replica) => kubelets.restart(replica)),

    faultNoticed(process) {
      const { subject, resetBy } = model.processes[process];
      if (resetBy !== undefined && isReplica[subject] === 1) kubelets.restart(subject);
    },

    partChanged(part) {
      const replica = part - parts.firstInstance;
      if (isReplica[replica] === 1) kubelets.report(replicas.podOf(replica));
    },
  };
}

/**
 * Returns the event handlers that track the dependencies that pods need in order to start and to serve
 * traffic.
 */
function needConsequences(
  { parts }: MechanismContext,
  { startNeeds, blocked }: PodMechanisms,
): EventHandlers {
  const check = (instance: number): void => blocked.check(instance);
  const nodeChanged = (node: number): void => blocked.shares.nodeChanged(node);
  return {
    hostLost: nodeChanged,
    hostTakenOut: nodeChanged,
    hostReturned: nodeChanged,
    effectBegan: nodeChanged,
    effectEnded: nodeChanged,
    nodeNotReady: nodeChanged,
    nodeReady: nodeChanged,
    nodeDeleted: nodeChanged,
    drainBegan: nodeChanged,
    cordonChanged: nodeChanged,
    maintenanceEnded: nodeChanged,
    instanceRunning: check,
    instanceLost: check,
    podReplaced: check,

    partChanged(part, isUp) {
      startNeeds.partChanged(part, isUp);
      blocked.availabilityChanged(part - parts.firstInstance);
    },
  };
}

/** Returns one flag per host, which is 1 if the host is a node of a Kubernetes cluster. */
function nodeFlagsOf({ hosts, clusters }: MechanismContext["model"]): Uint8Array {
  return Uint8Array.from(hosts, ({ cluster }) => (clusters[cluster].kubernetes ? 1 : 0));
}
