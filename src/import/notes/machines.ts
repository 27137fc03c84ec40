/** Defines the notes on hosts, VMs and placement rules, on any platform. */
import type { NoteDefinition, NoteDefinitions } from "./definition.ts";

/**
 * Returns the remedy for missing sizes. `source` is the sheet or command that provides them, if the format
 * has one.
 */
function sizeRemedy(source: string | undefined): string | null {
  return source === undefined ? null : `Add ${source}.`;
}

const UNKNOWN_VALUES = {
  kind: "check",
  affects: ["estimate", "sizing"],
  verdict: { touches: "objects" },
  text: (subject, { field, value, known }: Record<"field" | "value" | "known", string>) =>
    `The value "${value}" in "${field}" of ${subject} is none of those that quorate understands (${known}).`,
  remedy: "Export again, or replace the value.",
} satisfies Omit<NoteDefinition, "objects">;

export const MACHINE_NOTES = {
  "unknown-vm-values": { ...UNKNOWN_VALUES, objects: "VM" },
  "unknown-host-values": { ...UNKNOWN_VALUES, objects: "host" },
  "unknown-cluster-values": { ...UNKNOWN_VALUES, objects: "cluster" },
  "unknown-rule-values": { ...UNKNOWN_VALUES, objects: "rule" },
  "clusters-without-hosts": {
    gapName: "excluded-cluster-list-none",
    kind: "check",
    objects: "VM",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    isListedLate: true,
    text: (subject) => `Excluded a cluster with ${subject} because the exports list none of its hosts.`,
    remedy: null,
  },
  "manual-recovery": {
    kind: "assumed",
    objects: "cluster",
    affects: ["estimate"],
    verdict: "cautious",
    text: (subject) => `In ${subject}, recovery from a host failure is manual.`,
    remedy: 'If you use Masakari or fencing, set "recovery" (see quorate platforms).',
    key: "recovery",
  },
  "assumed-controllers": {
    kind: "assumed",
    objects: "none",
    affects: ["estimate", "sizing"],
    verdict: "both readings",
    text: () =>
      "OpenStack has three controllers in addition to its hypervisors, spread over the same locations.",
    remedy: null,
    groupKeys: ["count|in"],
  },
  "peak-load": {
    kind: "assumed",
    objects: "cluster",
    affects: ["estimate", "sizing"],
    verdict: "irrelevant",
    text: (subject) =>
      `The exports do not give the peak CPU load of ${subject}, but at most that of one moment.`,
    remedy: 'Set "demand" to the peak.',
    key: "demand",
  },
  "assumed-vcenter": {
    gapName: "vcenter-runs-one-additional",
    kind: "assumed",
    objects: "none",
    affects: ["estimate", "sizing"],
    verdict: { premise: "omitted" },
    isListedLate: true,
    text: () => "vCenter runs as one additional VM in the first vSphere cluster.",
    remedy: null,
  },
  "reduced-vm-sizes": {
    kind: "rounded",
    objects: "VM",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    text: (subject) => `Reduced the size of ${subject} to fit on a host.`,
    remedy: null,
    groupKeys: ["cpu|memory"],
  },
  "unsimulated-checks": {
    kind: "left out",
    objects: "VM",
    affects: ["estimate"],
    verdict: "exact",
    isListedLate: true,
    text: (subject, { topics }: { topics: string }) =>
      `What may keep ${subject} from moving or restarting: ${topics}.`,
    remedy: 'Run "quorate whatif" on the exports, which applies these checks.',
  },
  "unknown-threads": {
    kind: "assumed",
    objects: "VM",
    affects: ["estimate", "sizing"],
    verdict: "both readings",
    text: (subject) =>
      `Hosts are assumed to lack hyperthreading, so some have too few CPU threads for ${subject}.`,
    remedy: 'Export the threads of the hosts, or set their "threadsPerCore".',
  },
  "missing-disk-sizes": {
    kind: "assumed",
    objects: "VM",
    affects: ["estimate", "sizing"],
    verdict: "irrelevant",
    text: (subject, { gigabytes }: { gigabytes: number }) =>
      `The exports do not give the disk size of ${subject}, so ${gigabytes} GB each are assumed.`,
    remedy: 'Set "disk".',
    groupKeys: ["disk"],
  },
  "relaxed-limits": {
    kind: "check",
    objects: "cluster",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    text: (subject) =>
      `Relaxed the overcommit or admission control limits of ${subject} so that all running VMs can be placed.`,
    remedy: null,
    key: "overcommit",
  },
  "cpu-bound-restarts": {
    kind: "assumed",
    objects: "VM",
    affects: ["estimate"],
    verdict: "cautious",
    text: (subject) =>
      `Kept ${subject} on the hosts that have their present CPU features, although a restart may not need these.`,
    remedy: 'Set "in" if the VMs may start on any host.',
    groupKeys: ["in"],
  },
  "ignored-zones": {
    kind: "rounded",
    objects: "VM",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    text: (subject) =>
      `Allowed ${subject} to restart in any zone, because VMs with the same rule or role span zones.`,
    remedy: null,
    groupKeys: ["in"],
  },
  "zone-rules-per-host": {
    gapName: "applied-per-host-instead",
    kind: "rounded",
    objects: "rule",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects", isWaivable: true },
    isListedLate: true,
    text: (subject) =>
      `Applied ${subject} per host instead of per zone, because the hosts are not in several known zones.`,
    remedy: null,
  },
  "softened-rules": {
    kind: "rounded",
    objects: "rule",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    text: (subject) =>
      `Treated ${subject} as soft anti-affinity because there are more VMs than hosts or zones.`,
    remedy: null,
    groupKeys: ["apart|spread"],
  },
  "rules-with-too-few-vms": {
    gapName: "too-few-running-vms",
    kind: "left out",
    objects: "rule",
    affects: ["estimate", "sizing"],
    verdict: "irrelevant",
    isListedLate: true,
    text: (subject) => `${subject} with too few running VMs.`,
    remedy: null,
  },
  "affinity-rules": {
    kind: "left out",
    objects: "rule",
    noun: "VM-VM affinity rule",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    text: (subject) => `${subject}. Only a rule that keeps VMs without anti-affinity on one host is modeled.`,
    remedy: null,
  },
  "soft-host-rules": {
    kind: "left out",
    objects: "rule",
    noun: "soft VM-host affinity rule",
    affects: ["estimate", "sizing"],
    verdict: "irrelevant",
    text: (subject) =>
      `${subject}. A preference is modeled only if its hosts are exported, and if failback is on.`,
    remedy: null,
    groupKeys: ["in", "prefer"],
  },
  "unsatisfiable-rules": {
    gapName: "no-host-satisfies",
    kind: "left out",
    objects: "rule",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    check: "host-rules",
    isListedLate: true,
    text: (subject) => `${subject} that no host in the exports satisfies.`,
    remedy: null,
  },
  "overlapping-rules": {
    kind: "left out",
    objects: "rule",
    noun: "anti-affinity rule",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    text: (subject) => `${subject} whose VMs all have a stronger rule. Each VM keeps only one.`,
    remedy: null,
  },
  "partial-rules": {
    kind: "rounded",
    objects: "rule",
    affects: ["estimate", "sizing"],
    verdict: "exact",
    text: (subject) =>
      `Applied ${subject} only partially, because some of the VMs have other rules or roles.`,
    remedy: null,
  },
  "too-many-vms-to-list": {
    gapName: "vms-too-many-list",
    variant: 2,
    kind: "left out",
    objects: "none",
    affects: ["estimate"],
    verdict: "irrelevant",
    isListedLate: true,
    text: () => "The VMs are too many to list, so services cannot name them.",
    remedy: null,
  },
  "too-many-vms-to-list-hosts": {
    gapName: "vms-too-many-list",
    variant: 1,
    kind: "left out",
    objects: "none",
    affects: ["estimate"],
    verdict: "irrelevant",
    isListedLate: true,
    text: () =>
      "The VMs are too many to list their hosts, so a VM that a service names starts on a random host.",
    remedy: null,
  },
  "missing-vm-sizes": {
    kind: "check",
    objects: "VM",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    check: "capacity",
    text: (subject, _source: string | undefined) =>
      `The exports do not give the size of ${subject}, so 2 vCPUs and 4 GiB are assumed.`,
    remedy: sizeRemedy,
    groupKeys: ["cpu", "memory"],
  },
  "missing-host-memory": {
    gapName: "missing-host-sizes",
    variant: 1,
    kind: "check",
    objects: "host",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    check: "capacity",
    text: (subject, _source: string | undefined) =>
      `The exports do not give the memory of ${subject}, so sufficient capacity is assumed.`,
    remedy: sizeRemedy,
    groupKeys: ["memory"],
  },
  "missing-host-sizes": {
    variant: 2,
    kind: "check",
    objects: "host",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    check: "capacity",
    text: (subject, _source: string | undefined) =>
      `The exports do not give the size of ${subject}, so sufficient capacity is assumed.`,
    remedy: sizeRemedy,
    groupKeys: ["memory", "cpu"],
  },
} satisfies NoteDefinitions;
