/**
 * Defines the notes on the parts of the input that no format reads. The unused input of each format is
 * reported as a separate gap.
 */
import type { NoteDefinition, NoteDefinitions } from "./definition.ts";

interface UnusedInput {
  /** The unused parts in words, such as "2 columns (Owner, Pinned) and 1 sheet (vUSB)". */
  readonly parts: string;
  /** Whether `parts` omits some names. The header of the estate then has the full list. */
  readonly isShortened?: boolean;
}

/** The definition of a note on unused input. */
export interface UnusedInputNote extends NoteDefinition {
  readonly text: (subject: string, details: UnusedInput) => string;
}

function notUsedFrom(source: string): UnusedInputNote {
  return {
    kind: "check",
    objects: "none",
    affects: ["estimate", "sizing"],
    verdict: { premise: "unused" },
    isListedLate: true,
    text: (_, { parts, isShortened }) =>
      `Not used from ${source}: ${parts}.${isShortened ? ' estate.yaml lists them under "Excluded".' : ""}`,
    remedy: null,
  };
}

export const UNUSED_INPUT_NOTES = {
  "not-used-proxmox-ve": notUsedFrom("Proxmox VE"),
  "not-used-govc": notUsedFrom("govc"),
  "not-used-netbox": notUsedFrom("NetBox"),
  "not-used-rvtools": notUsedFrom("RVTools"),
  "not-used-observed-calls": notUsedFrom("observed calls"),
  "not-used-kubernetes-workloads": notUsedFrom("Kubernetes workloads"),
  "not-used-kubevirt": notUsedFrom("KubeVirt"),
  "not-used-kubernetes-nodes": notUsedFrom("Kubernetes nodes"),
  "not-used-ceph": notUsedFrom("Ceph"),
  "not-used-nutanix": notUsedFrom("Nutanix"),
  "not-used-openstack": notUsedFrom("OpenStack"),
  "not-used-location-table": notUsedFrom("the location table"),
  "not-used-folder": notUsedFrom("the folder"),
} satisfies NoteDefinitions;

export type UnusedInputCode = keyof typeof UNUSED_INPUT_NOTES;
