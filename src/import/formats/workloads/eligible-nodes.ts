/** Finds the nodes on which a workload may run, and how long its pods stay on an unreachable node. */

import type { KubernetesNode, NodeTaint } from "../../node.ts";
import { addNote } from "../../notes/add.ts";
import {
  exactLabelRequirements,
  HOSTNAME_LABEL,
  type LabelRequirement,
  matchesAnyNodeSelectorTerm,
  meetsLabelRequirements,
} from "../kubernetes-selectors.ts";
import { isTemporaryStateTaint, type Toleration, tolerates } from "../kubernetes-taints.ts";
import { displayNameOf, type WorkloadNoteRecorder } from "./objects.ts";
import type { PodTemplateSpec, WorkloadManifest } from "./schemas.ts";

const UNREACHABLE = "node.kubernetes.io/unreachable";
const CORDONED = "node.kubernetes.io/unschedulable";

const LABELS = new WeakMap<KubernetesNode, KubernetesNode["labels"]>();

/** Returns the labels of `node`, including those that every kubelet sets. Linux is assumed. */
export function labelsOfNode(node: KubernetesNode): KubernetesNode["labels"] {
  return LABELS.getOrInsertComputed(node, () => ({
    [HOSTNAME_LABEL]: node.name,
    "kubernetes.io/os": "linux",
    ...node.labels,
  }));
}

/**
 * Returns two lists of nodes. The `eligible` nodes satisfy the workload's node selector, required node
 * affinity and tolerations. The `tainted` nodes are excluded only by a taint. If no node is eligible and the
 * workload is not a DaemonSet, it adds a note and relaxes the conditions until a node qualifies.
 */
export function eligibleNodes(
  workload: WorkloadManifest,
  pod: PodTemplateSpec | undefined,
  nodes: readonly KubernetesNode[],
  notes: WorkloadNoteRecorder,
): Record<"eligible" | "tainted", readonly KubernetesNode[]> {
  const { nodeName, nodeSelector, affinity, tolerations: own } = workload.spec.template.spec;
  const tolerations = [...own, ...(pod?.tolerations ?? [])];
  const terms =
    affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const name = displayNameOf(workload);
  const untolerated = (node: KubernetesNode, effect: RegExp): NodeTaint[] =>
    node.taints.filter(
      (taint) =>
        effect.test(taint.effect) &&
        !isTemporaryStateTaint(taint) &&
        !tolerations.some((each) => tolerates(each, taint)),
    );
  const tolerated = nodes.filter((node) => untolerated(node, /^No(Schedule|Execute)$/).length === 0);
  const selected = (
    among: readonly KubernetesNode[],
    applies: (requirement: LabelRequirement) => boolean,
  ): KubernetesNode[] => {
    const selector = exactLabelRequirements(nodeSelector).filter(applies);
    const kept = terms.map((term) => ({ ...term, matchExpressions: term.matchExpressions.filter(applies) }));
    const isOpen =
      terms.length === 0 ||
      kept.some(
        (term, i) =>
          terms[i].matchExpressions.length > 0 &&
          term.matchExpressions.length + term.matchFields.length === 0,
      );
    return among.filter(
      (node) =>
        meetsLabelRequirements(selector, labelsOfNode(node)) &&
        (isOpen || matchesAnyNodeSelectorTerm(kept, node.name, labelsOfNode(node))),
    );
  };
  // A pod that names its node bypasses the scheduler.
  let eligible: readonly KubernetesNode[] = nodeName
    ? nodes.filter((node) => node.name === nodeName)
    : selected(tolerated, () => true);
  if (workload.kind === "DaemonSet") return { eligible, tainted: [] };
  if (eligible.length === 0) {
    const isMet = (requirement: LabelRequirement): boolean =>
      nodes.some((node) => meetsLabelRequirements([requirement], labelsOfNode(node)));
    eligible =
      [selected(tolerated, isMet), selected(nodes, isMet), tolerated].find(({ length }) => length > 0) ??
      nodes;
    // In `whatif`, a workload with a live pod needs no note, because the eligible nodes are determined
    // separately for the replacement of each live pod.
    if (!(notes.keepsLiveState && pod)) addNote(notes, "unmet-node-selectors", [{ name }]);
  }
  for (const node of eligible)
    for (const { key } of untolerated(node, /^PreferNoSchedule$/))
      notes.unused("PreferNoSchedule taint", key);
  if (affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution.length)
    notes.unused("preferred node affinity rule", name);
  if (
    [UNREACHABLE, CORDONED].some((key) => own.some((each) => tolerates(each, { key, effect: "NoSchedule" })))
  )
    notes.unused("cordon or lost-node scheduling toleration", name);
  const usable = new Set([...tolerated, ...eligible]);
  return {
    eligible,
    tainted: nodeName
      ? []
      : selected(
          nodes.filter((node) => !usable.has(node)),
          () => true,
        ),
  };
}

/**
 * Returns whether `node` matches the node selector and required node affinity of every one of `specs`, and
 * whether `tolerations` cover all its blocking taints.
 */
export function isNodePermitted(
  node: KubernetesNode,
  specs: readonly PodTemplateSpec[],
  tolerations: readonly Toleration[],
): boolean {
  const labels = labelsOfNode(node);
  const isSelected = ({ nodeSelector, affinity }: PodTemplateSpec): boolean => {
    const terms =
      affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
    return (
      meetsLabelRequirements(exactLabelRequirements(nodeSelector), labels) &&
      (terms.length === 0 || matchesAnyNodeSelectorTerm(terms, node.name, labels))
    );
  };
  const isTolerated = (taint: NodeTaint): boolean =>
    !taint.effect.startsWith("No") ||
    isTemporaryStateTaint(taint) ||
    tolerations.some((each) => tolerates(each, taint));
  return specs.every(isSelected) && node.taints.every(isTolerated);
}

/**
 * Returns how many seconds a pod stays on an unreachable node, or undefined if the admission controller would
 * add the default toleration. The eviction controller uses the first toleration that matches the taint.
 */
export function tolerationSecondsOf(tolerations: readonly Toleration[]): number | undefined {
  const taint = { key: UNREACHABLE, effect: "NoExecute" };
  const first = tolerations.find((toleration) => tolerates(toleration, taint));
  if (first !== undefined) return Math.max(0, first.tolerationSeconds ?? Infinity);
  // A toleration with the right key but a different value does not match the taint, yet it stops the
  // admission controller from adding the default toleration. The pod is then evicted at once.
  return tolerations.some((toleration) => tolerates({ ...toleration, operator: "Exists" }, taint))
    ? 0
    : undefined;
}
