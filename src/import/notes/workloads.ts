/** Defines the notes on Kubernetes workloads and their volumes. */
import { formatCountWithNoun } from "../../text/format/format.ts";
import { KUBECTL_EXPORT_COMMAND } from "../formats/workloads/export-command.ts";
import type { NoteDefinitions } from "./definition.ts";

/** Whether the files list any PersistentVolume, and any StorageClass. */
export interface ExportedStorageKinds {
  readonly hasVolumes: boolean;
  readonly hasClasses: boolean;
}

/** Asks only for the kinds of object that the files lack. */
function volumeReachRemedy({ hasVolumes, hasClasses }: ExportedStorageKinds): string {
  const missing = [...(hasVolumes ? [] : ["pv"]), ...(hasClasses ? [] : ["storageclass"])];
  return missing.length > 0
    ? `To detect zonal and local volumes, add the output of "kubectl get ${missing.join(",")} -o json".`
    : "None of the PersistentVolumes in the files is bound to their claims.";
}

export const WORKLOAD_NOTES = {
  "overlapping-budgets": {
    gapName: "several-disruption-budgets-select",
    kind: "check",
    objects: "workload",
    affects: ["estimate"],
    verdict: "exact",
    isListedLate: true,
    text: (subject) =>
      `Several disruption budgets select ${subject}. Kubernetes refuses to evict such pods, so drains stall.`,
    remedy: null,
  },
  "unknown-topology-key": {
    gapName: "no-node-topology-key",
    kind: "check",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    isListedLate: true,
    text: (subject) =>
      `No node has the topology key of a placement rule of ${subject}, so the rule is ignored.`,
    remedy: null,
  },
  autoscalers: {
    kind: "assumed",
    objects: "workload",
    noun: "autoscaled workload",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    text: (subject) => `The replicas of ${subject} stay as exported, but at least at the minimum.`,
    remedy: null,
    key: "count",
  },
  "daemonsets-without-nodes": {
    gapName: "excluded-which-no-node",
    kind: "check",
    objects: "other",
    noun: "DaemonSet",
    affects: ["estimate", "sizing"],
    verdict: "irrelevant",
    isListedLate: true,
    text: (subject) => `Excluded ${subject} for which no node is eligible.`,
    remedy: null,
  },
  "missing-nodes": {
    kind: "check",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject) =>
      `Some pods of ${subject} are on nodes that the files do not list, so quorate places them.`,
    remedy: null,
  },
  "stop-times": {
    kind: "check",
    objects: "workload",
    affects: ["estimate"],
    verdict: "exact",
    text: (subject) => `The preStop hook or long terminationGracePeriodSeconds of ${subject} is not used.`,
    remedy: 'Set "stop" to the time that a pod takes to terminate.',
    key: "stop",
  },
  "even-racks": {
    kind: "assumed",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    text: (subject) => `The pods of ${subject} are spread evenly over their racks.`,
    remedy: 'Add the output of "kubectl get pods -A -o json".',
  },
  "missing-priority-classes": {
    kind: "check",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject) => `The files lack the priority class of ${subject}, so 0 is assumed.`,
    remedy: 'Add the output of "kubectl get priorityclass -o json".',
    key: "priority",
  },
  "unmet-node-selectors": {
    kind: "check",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject) =>
      `No node satisfies the node selector, node affinity and tolerations of ${subject}, so the unmet conditions are ignored.`,
    remedy: null,
    key: "in",
  },
  "excluded-workloads": {
    kind: "check",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject) => `Excluded ${subject} whose nodes are not listed or also host KubeVirt VMs.`,
    remedy: null,
  },
  "ambiguous-workload-files": {
    gapName: "objects-fit-several-clusters",
    kind: "check",
    objects: "file",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    isListedLate: true,
    text: (subject) => `The objects in ${subject} fit several clusters and were assigned to the first.`,
    remedy: "Put each cluster's files in a folder of its own.",
  },
  "invalid-objects": {
    kind: "check",
    objects: "other",
    noun: "object",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject) => `Skipped ${subject} with an invalid or missing field.`,
    remedy: "If it is a template or a patch, render it first.",
  },
  "repeated-objects": {
    kind: "check",
    objects: "other",
    noun: "object",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject) => `The files have different versions of ${subject}, and the last is used.`,
    remedy: "Import only one.",
  },
  "operator-settings": {
    kind: "check",
    objects: "other",
    noun: "operator setting",
    affects: ["estimate"],
    verdict: { premise: "unused" },
    text: (subject) => `The import does not read ${subject}.`,
    remedy: "If one affects failover or placement, state its effect in the overlay.",
    isRemedyUnprinted: true,
  },
  "volume-reach": {
    kind: "assumed",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject, _: ExportedStorageKinds) =>
      `The import assumes that every node can attach the volumes of ${subject}.`,
    remedy: volumeReachRemedy,
    key: "storage",
  },
  "missing-claims": {
    kind: "check",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject) => `The files lack a claim of ${subject}, so ReadWriteOnce is assumed.`,
    remedy: 'Add the output of "kubectl get pvc -A -o json".',
    key: "storage",
  },
  "sealed-vaults": {
    kind: "check",
    objects: "workload",
    affects: ["estimate"],
    verdict: { touches: "objects", isWaivable: true },
    text: (subject) =>
      `The exports show no automatic unsealing for ${subject}, so each new pod waits for a person.`,
    remedy: 'If it unseals itself, add its ConfigMap or set "start".',
    key: "start",
  },
  "volume-storage": {
    kind: "assumed",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: "both readings",
    text: (subject) => `The volumes of ${subject} are on storage whose hardware never fails.`,
    remedy: 'Set "storage" to an array or datastore.',
    key: "storage",
  },
  "pod-limits": {
    kind: "rounded",
    objects: "node",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    text: (subject) => `Changed the pod limit of ${subject} to that of the other nodes.`,
    remedy: null,
  },
  "oversized-workloads": {
    gapName: "excluded-pods-fit-no",
    kind: "check",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    isListedLate: true,
    text: (subject) => `Excluded ${subject} whose pods fit on no node, even an empty one.`,
    remedy: null,
  },
  "missing-requests": {
    kind: "rounded",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    text: (subject) => `A missing request counts as 0.001 cores or 1 MiB in ${subject}.`,
    remedy: 'Set "cpu" and "memory".',
    isRemedyUnprinted: true,
    key: "memory",
  },
  "reduced-requests": {
    gapName: "reduced-requests-fit-node",
    kind: "check",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    isListedLate: true,
    text: (subject) => `Reduced the requests of ${subject} to fit on a node.`,
    remedy: null,
  },
  "ceph-copies": {
    kind: "assumed",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: "both readings",
    text: (subject, { copies, isLocated }: { copies: number; isLocated: boolean }) =>
      `The ceph volumes of ${subject} get ${formatCountWithNoun(copies, "copy", "copies")}${isLocated ? "" : ", and every node holds data"}.`,
    remedy: null,
    key: "storage",
  },
  "ceph-erasure": {
    kind: "assumed",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: "both readings",
    text: (subject, { erasure, isLocated }: { erasure: string; isLocated: boolean }) =>
      `The ceph volumes of ${subject} all get the erasure coding ${erasure}${isLocated ? "" : ", and every node holds data"}.`,
    remedy: null,
    key: "storage",
  },
  "unused-ceph-failure-domain": {
    kind: "assumed",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: "both readings",
    text: (subject) =>
      `The ceph volumes of ${subject} are separated only by node, because the pools differ in failureDomain, or the nodes are not hosts in such locations.`,
    remedy: 'Add the output of "ceph osd tree -f json" or a location table, or set "apart".',
    key: "storage",
  },
  "ceph-copies-share-hosts": {
    kind: "assumed",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: "both readings",
    text: (subject) =>
      `The ceph volumes of ${subject} get fewer copies than their pools, because a pool can keep several copies or shards on one node.`,
    remedy: null,
    key: "storage",
  },
  "unused-ceph-erasure": {
    kind: "assumed",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: "both readings",
    text: (subject, { erasure }: { erasure: string }) =>
      `The ceph volumes of ${subject} get copies instead of ${erasure}, because nodes are missing, shards share a node, or another pool, such as that of the metadata, tolerates less.`,
    remedy: null,
    key: "storage",
  },
  "missing-data-pool": {
    kind: "check",
    objects: "other",
    noun: "Ceph data pool",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject) => `The files lack ${subject}, which may use erasure coding. Copies are assumed.`,
    remedy: 'Add the output of "kubectl get cephblockpool -A -o json".',
  },
  "missing-filesystem": {
    kind: "check",
    objects: "other",
    noun: "CephFS pool",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject) => `The files lack ${subject}, which may use erasure coding. Copies are assumed.`,
    remedy: 'Add the output of "kubectl get cephfilesystem -A -o json".',
  },
  "longhorn-copies": {
    kind: "assumed",
    objects: "workload",
    affects: ["estimate", "sizing"],
    verdict: "both readings",
    text: (subject, { copies }: { copies: number }) =>
      `The longhorn volumes of ${subject} all get ${formatCountWithNoun(copies, "copy", "copies")}, on any of the nodes.`,
    remedy: null,
    key: "storage",
  },
  "one-replica-suffices": {
    kind: "assumed",
    objects: "none",
    affects: ["estimate"],
    verdict: { premise: "replicas" },
    text: () =>
      "One replica suffices for a service, unless it is a recognized quorum or an operator's cluster.",
    remedy: 'If the load takes more, set "needs".',
    key: "needs",
  },
  "missing-control-plane": {
    kind: "assumed",
    objects: "none",
    affects: ["estimate"],
    verdict: { premise: "voters" },
    text: () => "Without control plane nodes, the Kubernetes API never fails.",
    remedy: 'Export all nodes, or set "management".',
    isRemedyUnprinted: true,
    key: "clusters.*.management",
  },
  "unrendered-releases": {
    kind: "check",
    objects: "other",
    noun: "release",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject) => `Flux or Argo CD installs ${subject}, whose pods are not in the files.`,
    remedy: `Import the output of "helm template", or of "${KUBECTL_EXPORT_COMMAND}".`,
    namesMax: 50,
  },
} satisfies NoteDefinitions;
