/** Gives one Kubernetes cluster its live state, and runs its checks. */

import type { PlatformCheckName } from "../../../catalog/checks/index.ts";
import type { LiveApplications } from "../../formats/workloads/convert.ts";
import type { GeneratedKubernetesCluster } from "../../write/workloads.ts";
import type { LiveSiteDraft } from "../draft.ts";
import { checkNamespaceSelectors, checkPriorityClasses } from "./admission.ts";
import { newestObjectTimestamp } from "./age.ts";
import { applyDisruptionBudgets } from "./budgets.ts";
import { checkCsiDriversOnNodes, checkDeletedClaims, checkLostVolumes } from "./claims.ts";
import { detectMissingPods } from "./completeness.ts";
import { addDataReplicaAssumption } from "./copies.ts";
import { markUnevictablePods } from "./evictions.ts";
import { recordUnsimulatedFieldGaps } from "./fields.ts";
import { recordJobFailureAllowances } from "./jobs.ts";
import { checkLimitRanges, limitRangesOf } from "./limit-ranges.ts";
import { LiveCluster } from "./live-cluster.ts";
import { recordLonghornLastReplicaRisks } from "./longhorn.ts";
import { recordPodReplacementGaps } from "./namespace-gaps.ts";
import { addNodeLiveState, autoscalerOf } from "./nodes.ts";
import { locateRookData } from "./osd-nodes.ts";
import { addPodGaps } from "./pod-gaps.ts";
import { checkPodSecurity } from "./pod-security.ts";
import { checkQuotas } from "./quotas.ts";
import { checkRevisions } from "./revisions.ts";
import { joinRookServices } from "./rook.ts";
import { addReportedServices } from "./services.ts";
import { addPodStartDurations } from "./start-times.ts";
import { addStaticPodLiveState, addStaticPodServices } from "./static-pods.ts";
import { addPodStopDurations } from "./stop-times.ts";
import { checkVolumeControllers } from "./volume-controllers.ts";
import { addWorkloadLiveState } from "./workloads.ts";

export function addKubernetesLiveState(
  draft: LiveSiteDraft,
  written: GeneratedKubernetesCluster,
  applications: LiveApplications,
  missingInputs: readonly PlatformCheckName[],
): LiveCluster {
  const { manifests, running, services } = applications;
  const index = draft.clusterNamed(written.name);
  const nodes = new Map(
    [...written.nodeNames].map(([node, name]) => [node, draft.hostNamed(written.name, name)]),
  );
  const cluster = new LiveCluster(draft, index, manifests, nodes);
  for (const check of missingInputs) cluster.missingInputs.add(check);
  const limitRanges = limitRangesOf(manifests);
  for (const [i, workload] of written.workloads.entries()) {
    const replicas = draft.membersOf(written.name, written.groupNames[i]);
    addWorkloadLiveState(cluster, workload, running[workload.id], replicas, limitRanges);
  }
  addNodeLiveState(cluster);
  addStaticPodLiveState(cluster);
  addStaticPodServices(cluster);
  addPodStopDurations(cluster);
  addPodStartDurations(cluster);
  const budgets = applyDisruptionBudgets(cluster);
  joinRookServices(cluster, budgets, addReportedServices(cluster, written, services, running));

  // The order of these checks matters: if several find that a pod cannot be replaced, the answer gives the
  // reason of the first.
  checkDeletedClaims(cluster);
  checkLostVolumes(cluster);
  recordJobFailureAllowances(cluster);
  checkLimitRanges(cluster, limitRanges);
  checkPodSecurity(cluster);
  checkPriorityClasses(cluster);
  checkQuotas(cluster);
  checkRevisions(cluster);

  markUnevictablePods(cluster);
  checkNamespaceSelectors(cluster);
  checkCsiDriversOnNodes(cluster, applications.drivers);
  checkVolumeControllers(cluster, applications);
  recordLonghornLastReplicaRisks(cluster, written.source.hypervisors !== undefined);
  const { ceph = [] } = written.source;
  locateRookData(cluster, ceph);
  addDataReplicaAssumption(cluster, ceph);
  addPodGaps(cluster);
  recordPodReplacementGaps(cluster);
  recordUnsimulatedFieldGaps(cluster);
  detectMissingPods(cluster);
  draft.clusters[index] = {
    ...draft.clusters[index],
    missingInputs: cluster.missingInputs,
    autoscaler: autoscalerOf(cluster),
    newestTime: newestObjectTimestamp(cluster),
  };
  return cluster;
}
