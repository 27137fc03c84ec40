/** Collects the definitions of all import notes. docs/reference/gaps.md is generated from this catalog. */

import { CALL_NOTES } from "./calls.ts";
import { FILE_NOTES } from "./files.ts";
import { KUBEVIRT_NOTES } from "./kubevirt.ts";
import { LOCATION_NOTES } from "./locations.ts";
import { MACHINE_NOTES } from "./machines.ts";
import { NODE_NOTES } from "./nodes.ts";
import { OPENSTACK_NOTES } from "./openstack.ts";
import { PROXMOX_NUTANIX_NOTES } from "./proxmox-nutanix.ts";
import { STORAGE_NOTES } from "./storage.ts";
import { UNUSED_INPUT_NOTES } from "./unused.ts";
import { VSPHERE_NOTES } from "./vsphere.ts";
import { WORKLOAD_NOTES } from "./workloads.ts";

/** The note definitions, grouped by the headings of docs/reference/gaps.md. */
export const NOTES_BY_SUBJECT = {
  Files: FILE_NOTES,
  "Unused input": UNUSED_INPUT_NOTES,
  "Hosts, VMs and rules": MACHINE_NOTES,
  Locations: LOCATION_NOTES,
  Storage: STORAGE_NOTES,
  vSphere: VSPHERE_NOTES,
  OpenStack: OPENSTACK_NOTES,
  "Proxmox VE and Nutanix": PROXMOX_NUTANIX_NOTES,
  KubeVirt: KUBEVIRT_NOTES,
  "Kubernetes nodes": NODE_NOTES,
  "Kubernetes workloads": WORKLOAD_NOTES,
  "Services and calls": CALL_NOTES,
};

export const NOTE_CATALOG = {
  ...FILE_NOTES,
  ...UNUSED_INPUT_NOTES,
  ...MACHINE_NOTES,
  ...LOCATION_NOTES,
  ...STORAGE_NOTES,
  ...VSPHERE_NOTES,
  ...OPENSTACK_NOTES,
  ...PROXMOX_NUTANIX_NOTES,
  ...KUBEVIRT_NOTES,
  ...NODE_NOTES,
  ...WORKLOAD_NOTES,
  ...CALL_NOTES,
};

export type NoteCode = keyof typeof NOTE_CATALOG;

/**
 * The type of the values other than object names that appear in a note's text, or undefined if there are
 * none.
 */
export type NoteDetails<Code extends NoteCode> = Parameters<(typeof NOTE_CATALOG)[Code]["text"]>[1];
