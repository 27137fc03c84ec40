/** Gives one Kubernetes cluster its live state, and runs its checks. */

import type { LiveApplications } from "../../formats/workloads/convert.ts";
import type { WrittenKubernetes } from "../../write/workloads.ts";
import type { SiteDraft } from "../draft.ts";
import { checkNamespaceSelectors, checkPriorityClasses } from "./admission.ts";
import { newestTimeOf } from "./age.ts";
import { addBudgets } from "./budgets.ts";
import { checkAttachments, checkDeletedClaims, checkLostVolumes } from "./claims.ts";
import { checkCompleteness } from "./completeness.ts";
import { addDataReplicaAssumption } from "./copies.ts";
import { checkEvictions } from "./evictions.ts";
import { checkFields } from "./fields.ts";
import { checkJobs } from "./jobs.ts";
import { checkLimitRanges, limitRangesOf } from "./limit-ranges.ts";
import { LiveCluster } from "./live-cluster.ts";
import { checkLonghorn } from "./longhorn.ts";
import { checkNamespaceObjects } from "./namespace-gaps.ts";
import { addNodes, autoscalerOf } from "./nodes.ts";
import { addPodGaps } from "./pod-gaps.ts";
import { checkPodSecurity } from "./pod-security.ts";
import { checkQuotas } from "./quotas.ts";
import { checkRevisions } from "./revisions.ts";
import { joinRookServices } from "./rook.ts";
import { addServices } from "./services.ts";
import { addStartTimes } from "./start-times.ts";
import { addStaticPods, addStaticServices } from "./static-pods.ts";
import { addStopTimes } from "./stop-times.ts";
import { addWorkload } from "./workloads.ts";

export function addKubernetes(
  draft: SiteDraft,
  written: WrittenKubernetes,
  { manifests, running, services }: LiveApplications,
): void {
  const index = draft.clusterNamed(written.name);
  const nodes = new Map(
    [...written.nodeNames].map(([node, name]) => [node, draft.hostNamed(written.name, name)]),
  );
  const cluster = new LiveCluster(draft, index, manifests, nodes);
  const limitRanges = limitRangesOf(manifests);
  for (const [i, workload] of written.workloads.entries()) {
    const replicas = draft.membersOf(written.name, written.groupNames[i]);
    addWorkload(cluster, workload, running[workload.id], replicas, limitRanges);
  }
  addNodes(cluster);
  addStaticPods(cluster);
  addStaticServices(cluster);
  addStopTimes(cluster);
  addStartTimes(cluster);
  const budgets = addBudgets(cluster);
  joinRookServices(cluster, budgets, addServices(cluster, written, services, running));

  // The order of these checks matters: if several find that a pod cannot be replaced, the answer gives the
  // reason of the first.
  checkDeletedClaims(cluster);
  checkLostVolumes(cluster);
  checkJobs(cluster);
  checkLimitRanges(cluster, limitRanges);
  checkPodSecurity(cluster);
  checkPriorityClasses(cluster);
  checkQuotas(cluster);
  checkRevisions(cluster);

  checkEvictions(cluster);
  checkNamespaceSelectors(cluster);
  checkAttachments(cluster);
  checkLonghorn(cluster, written.source.hypervisors !== undefined);
  addDataReplicaAssumption(cluster);
  addPodGaps(cluster);
  checkNamespaceObjects(cluster);
  checkFields(cluster);
  checkCompleteness(cluster);
  draft.clusters[index] = {
    ...draft.clusters[index],
    missingInputs: cluster.missingInputs,
    autoscaler: autoscalerOf(cluster),
    newestTime: newestTimeOf(cluster),
  };
}
