/** Finds what holds up an eviction besides a budget: an admission webhook that is down, or a finalizer. */
import { valueAt } from "../../../scenario/paths.ts";
import { arrayOrEmpty, objectOrEmpty, trimmedTextOrEmpty } from "../../../text/json/values.ts";
import { sanitizeForDisplay } from "../../files/table.ts";
import {
  exactLabelRequirements,
  labelRequirementsOf,
  meetsLabelRequirements,
} from "../../formats/kubernetes-selectors.ts";
import { namespacedKeyOf, namespaceOf } from "../../formats/workloads/objects.ts";
import { type RequiredWebhook, requiredWebhooks } from "../../formats/workloads/paths/webhooks.ts";
import { hasPodFinished, isPodReady } from "../../formats/workloads/pods.ts";
import type { ObjectIdentity, PodLabels, PodManifest } from "../../formats/workloads/schemas.ts";
import { NO_EVICTION_BUDGET } from "./budgets.ts";
import type { LiveCluster, LivePod } from "./live-cluster.ts";

/** The finalizer of a Job's pods. It does not block a drain, because the controller manager removes it. */
const JOB_FINALIZER = "batch.kubernetes.io/job-tracking";
const MAY_BLOCK = { mayBlock: true, step: "drain" } as const;

/**
 * Marks the pods that a webhook or a finalizer keeps from being evicted. Call it after
 * `applyDisruptionBudgets`, whose budgets it can override.
 */
export function markUnevictablePods(cluster: LiveCluster): void {
  cluster.requireKind("evictions", "ValidatingWebhookConfiguration");
  for (const webhook of requiredWebhooks(cluster.manifests.read, "evictions")) checkWebhook(cluster, webhook);
  const liveOf = new Map(cluster.movablePods.map((live) => [live.pod, live]));
  for (const pod of cluster.manifests.pods) checkFinalizers(cluster, pod, liveOf.get(pod));
}

/**
 * Records a gap if `pod` has a finalizer that may block a drain. `live` is undefined for a finished pod,
 * which the model omits but whose deletion kubectl also waits for.
 */
function checkFinalizers(cluster: LiveCluster, pod: PodManifest, live: LivePod | undefined): void {
  const finalizers = arrayOrEmpty(valueAt(cluster.rawOf("Pod", pod), ["metadata", "finalizers"]));
  const finalizer = finalizers.find((name) => name !== JOB_FINALIZER);
  const host = cluster.hostOf(pod.spec?.nodeName);
  if (finalizer === undefined || host === undefined) return;
  const subject = live
    ? `A pod of ${live.imported.label}`
    : `The finished pod ${namespacedKeyOf(pod.metadata)}`;
  const text = `${subject} has the finalizer ${sanitizeForDisplay(trimmedTextOrEmpty(finalizer))}, and the drain waits until a controller removes it.`;
  if (live) cluster.doubt([live], "evictions", text, MAY_BLOCK);
  else if (hasPodFinished(pod))
    cluster.draft.gaps.push({ text, check: "evictions", hosts: [host], ...MAY_BLOCK });
}

function checkWebhook(cluster: LiveCluster, webhook: RequiredWebhook): void {
  const { metadata, clientConfig, matchConditions } = webhook;
  const pods = guardedBy(cluster, webhook);
  if (pods.length === 0 || clientConfig?.service === undefined) return;
  const servers = serversOf(cluster, clientConfig.service);
  const ready = servers.filter(({ pod }) => isPodReady(pod));
  // The expressions in `matchConditions` are not evaluated. If a webhook has such conditions, it is therefore
  // unknown whether an eviction calls the webhook.
  const isConditional = matchConditions.length > 0;
  const need = `Evictions ${isConditional ? "may " : ""}need the webhook ${metadata.name}`;
  if (ready.some((server) => outlastsDrains(cluster, server))) return;
  if (ready.length > 0)
    cluster.doubt(ready, "evictions", `${need}, and the drain evicts all its pods.`, {
      ...MAY_BLOCK,
      needsAll: true,
    });
  else if (servers.length === 0)
    cluster.doubt(pods, "evictions", `${need}, whose server is not in the exports.`, MAY_BLOCK);
  else if (isConditional) cluster.doubt(pods, "evictions", `${need}, which has no ready pod.`, MAY_BLOCK);
  else
    for (const live of pods) {
      const messageSuffix = `cannot be evicted, because the webhook ${metadata.name} has no ready pod`;
      cluster.describe(live, { noEviction: { check: "evictions", messageSuffix } });
      cluster.vary(live, { workload: { budget: NO_EVICTION_BUDGET } });
    }
}

/** Returns whether the given pod's workload keeps a ready pod during any drain. */
function outlastsDrains({ draft }: LiveCluster, { workload, replica }: LivePod): boolean {
  const { minAvailable = 0 } = draft.model.instances[replica].variant?.workload?.budget ?? {};
  return workload.kind === "DaemonSet" || minAvailable > 0;
}

/**
 * Returns the pods whose eviction calls the webhook. The webhook's object selector is matched against an
 * empty set of labels, because it applies to the Eviction object, which kubectl sends without labels.
 */
function guardedBy(cluster: LiveCluster, { objectSelector, namespaceSelector }: RequiredWebhook): LivePod[] {
  if (objectSelector && !meetsLabelRequirements(labelRequirementsOf(objectSelector), {})) return [];
  const requirements = namespaceSelector ? labelRequirementsOf(namespaceSelector) : [];
  return cluster.movablePods.filter(({ imported: { namespace } }) => {
    const labels = objectOrEmpty(
      valueAt(cluster.namespaceNamed(namespace), ["metadata", "labels"]),
    ) as PodLabels;
    return meetsLabelRequirements(requirements, { "kubernetes.io/metadata.name": namespace, ...labels });
  });
}

function serversOf({ manifests, pods }: LiveCluster, identity: ObjectIdentity): LivePod[] {
  const service = manifests.services.find(
    ({ metadata }) => namespacedKeyOf(metadata) === namespacedKeyOf(identity),
  );
  const selector = exactLabelRequirements(service?.spec?.selector ?? {});
  if (selector.length === 0) return [];
  return pods.filter(
    ({ imported, labels }) =>
      imported.namespace === namespaceOf(identity) && meetsLabelRequirements(selector, labels),
  );
}
