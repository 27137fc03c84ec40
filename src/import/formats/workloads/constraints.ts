/** Reads the anti-affinity and topology spread of a workload. */

import type { InventoryPodRule, InventoryWorkload } from "../../applications.ts";
import type { KubernetesNode } from "../../node.ts";
import {
  exactLabelRequirements,
  HOSTNAME_LABEL,
  type LabelRequirement,
  labelRequirementsOf,
} from "../kubernetes-selectors.ts";
import {
  addNoteOnObjects,
  displayNameOf,
  namespaceOf,
  podLabelsOf,
  type WorkloadNoteRecorder,
} from "./objects.ts";
import type { PodTemplateSpec, WorkloadManifest } from "./schemas.ts";
import { ALL_NAMESPACES, NO_NAMESPACE, type WorkloadIndex } from "./workload-index.ts";

type PodAffinity = NonNullable<PodTemplateSpec["affinity"]>["podAffinity"];
type PodTerm = NonNullable<PodAffinity>["requiredDuringSchedulingIgnoredDuringExecution"][number];

type SelectingTerm = Pick<PodTerm, "topologyKey" | "labelSelector" | "matchLabelKeys"> & Partial<PodTerm>;

/** Matches the labels that controllers give to all pods of one revision. */
const REVISION_LABEL = /pod-template-hash$|^controller-revision-hash$/;

/**
 * Returns the pod affinity, anti-affinity and topology spread rules of the workload `index.workloads[id]`.
 */
export function podConstraintsOf(
  id: number,
  index: WorkloadIndex,
  nodes: readonly KubernetesNode[],
  notes: WorkloadNoteRecorder,
): Pick<InventoryWorkload, "apart" | "near" | "preferApart" | "spread"> {
  const workload = index.workloads[id];
  if (workload.kind === "DaemonSet") return { apart: [], near: [], preferApart: [], spread: [] };
  const { affinity, topologySpreadConstraints, containers, hostNetwork } = workload.spec.template.spec;
  const name = displayNameOf(workload);
  const rulesOf = (term: SelectingTerm, isPreference: boolean): InventoryPodRule[] => {
    const { topologyKey: over, matchLabelKeys } = term;
    const selected = selectedBy(term, workload, index);
    const isPerRevision = matchLabelKeys.some((key) => REVISION_LABEL.test(key));
    const among = isPerRevision ? selected.filter((other) => other === id) : selected;
    if (among.length === 0) notes.unused("unmatched placement rule", name);
    else if (over === HOSTNAME_LABEL || nodes.some(({ labels }) => Object.hasOwn(labels, over)))
      return [{ over, among, isPerRevision }];
    else addNoteOnObjects(notes, "unknown-topology-key", [workload], { isHarmless: isPreference });
    return [];
  };
  const [attracting, wished] = termsOf(affinity?.podAffinity);
  if (wished.length > 0) notes.unused("preferred pod affinity rule", name);
  const [required, preferred] = termsOf(affinity?.podAntiAffinity);
  // Two pods that bind the same port of their node cannot share a node.
  const bindsPort = containers.some(({ ports }) => ports.some(({ hostPort }) => hostPort || hostNetwork));
  return {
    apart: [
      ...required.flatMap((term) => rulesOf(term, false)),
      ...(bindsPort ? [{ over: HOSTNAME_LABEL, among: [id] }] : []),
    ],
    near: attracting.flatMap((term) => rulesOf(term, false)),
    preferApart: preferred.flatMap((term) => rulesOf(term, true)),
    spread: topologySpreadConstraints.flatMap((constraint) =>
      rulesOf(constraint, constraint.whenUnsatisfiable === "ScheduleAnyway").map((rule) => ({
        ...rule,
        skew: constraint.maxSkew ?? 1,
        strict: constraint.whenUnsatisfiable !== "ScheduleAnyway",
        honorsTaints: constraint.nodeTaintsPolicy === "Honor",
        minDomains: constraint.minDomains,
      })),
    ),
  };
}

/**
 * Returns the workloads that `term` selects. Like the API server, it first extends the selector with the
 * labels of `workload` that `matchLabelKeys` and `mismatchLabelKeys` name.
 */
function selectedBy(
  term: SelectingTerm,
  workload: WorkloadManifest,
  index: WorkloadIndex,
): readonly number[] {
  const { labelSelector, namespaces = [], namespaceSelector, matchLabelKeys, mismatchLabelKeys = [] } = term;
  if (labelSelector === undefined || mismatchLabelKeys.some((key) => REVISION_LABEL.test(key))) return [];
  const own = exactLabelRequirements(podLabelsOf(workload));
  const requirements = [
    ...labelRequirementsOf(labelSelector),
    ...own.filter(({ key }) => matchLabelKeys.includes(key)),
    ...own.flatMap((label): LabelRequirement[] =>
      mismatchLabelKeys.includes(label.key) ? [{ ...label, operator: "NotIn" }] : [],
    ),
  ];
  const listed = index.matching(requirements, [
    NO_NAMESPACE,
    ...(namespaces.length > 0 ? namespaces : [namespaceOf(workload.metadata)]),
  ]);
  if (namespaceSelector === undefined) return listed;
  const labeled = index.matching(requirements, [ALL_NAMESPACES], namespaceSelector);
  return namespaces.length === 0 ? labeled : [...new Set([...listed, ...labeled])];
}

function termsOf(affinity: PodAffinity): [required: PodTerm[], preferred: PodTerm[]] {
  return [
    affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [],
    affinity?.preferredDuringSchedulingIgnoredDuringExecution.map(({ podAffinityTerm }) => podAffinityTerm) ??
      [],
  ];
}
