/**
 * The table of checks for vSphere. A `source` in camel case is the name of a fault or property in the vSphere
 * API.
 */
import { type PlatformCheckTable, WHATIF_ONLY_TREATMENT } from "./definition.ts";

const RESOURCE_MANAGEMENT = "vSphere Resource Management 8.0, GUID-8F705E83";

export const VSPHERE_CHECKS = {
  title: "vSphere",
  checks: {
    datastores: {
      topic: "datastores",
      requires: "The target mounts the datastore of the VM's files.",
      input: "vDatastore, Hosts",
      source: "CannotAccessVmConfig",
      simulation: "obeyed",
    },
    disks: {
      topic: "disks",
      requires: "The target reaches every disk of the VM, including raw device mappings.",
      input: "vDisk",
      source: "CannotAccessVmDisk, RDMPointsToInaccessibleDisk",
      simulation: "obeyed",
    },
    media: {
      topic: "CD drives",
      requires:
        "No CD or floppy drive is connected to a client, a host's drive or an image that the target lacks.",
      input: "vCD",
      source: "CannotAccessVmDevice, RemoteDeviceNotSupported, ToolsInstallationInProgress",
      simulation: "obeyed",
      isDrainOnly: true,
    },
    networks: {
      topic: "networks",
      requires:
        "The target has each connected port group with the same VLAN, and is in each distributed switch of the VM.",
      input: "vNetwork, vPort, dvSwitch",
      source: "CannotAccessNetwork",
      simulation: "obeyed",
    },
    cpu: {
      topic: "CPU generations",
      requires: "The target has the same CPU vendor, and at least the EVC mode that the VM requires.",
      input: "vHost, Max EVC",
      source: "FeatureRequirementsNotMet, minRequiredEVCModeKey",
      simulation: "obeyed",
    },
    capacity: {
      topic: "real memory use",
      requires: "The target has room for the VM's reservations, and for the memory that the VM uses.",
      input: "vMemory",
      source: "InsufficientMemoryResourcesFault, InsufficientCpuResourcesFault",
      simulation: "obeyed",
    },
    "host-rules": {
      topic: "VM-host rules",
      requires: "No mandatory VM-host rule excludes the target.",
      input: "govc",
      source: "VmHostAffinityRuleViolation",
      simulation: "obeyed",
    },
    rules: {
      topic: "VM-VM rules",
      requires: "VMs that are kept apart find separate hosts, and VMs that are kept together find one.",
      input: "vInfo, Cluster rule(s)",
      source: "RuleViolation",
      simulation: "obeyed",
    },
    "shared-buses": {
      topic: "shared buses",
      requires: "No SCSI controller of the VM uses virtual bus sharing.",
      input: "vDisk, Shared Bus",
      source: "SharedBusControllerNotSupported",
      simulation: "obeyed",
      isDrainOnly: true,
    },
    usb: {
      topic: "USB devices",
      requires: "No USB device of a host is connected to the VM.",
      input: "vUSB",
      source: "vSphere VM Administration 7.0, GUID-6D2A3FFF",
      simulation: WHATIF_ONLY_TREATMENT,
      isDrainOnly: true,
    },
    uplinks: {
      topic: "uplinks",
      requires: "No connected port group is on a standard switch without an uplink.",
      input: "vNIC, Switch",
      source: "VMOnVirtualIntranet",
      simulation: "obeyed",
      isDrainOnly: true,
    },
    migration: {
      topic: "vMotion support",
      requires: "Both hosts support vMotion.",
      input: "vHost, VMotion support",
      source: "VMotionNotSupported",
      simulation: "obeyed",
      isDrainOnly: true,
    },
    width: {
      topic: "CPU threads",
      requires: "The target has at least as many CPU threads as the VM has vCPUs.",
      input: "vHost, HT Active",
      source: "NotEnoughCpus, NotEnoughLogicalCpus",
      simulation: "obeyed",
    },
    "hardware-version": {
      topic: "hardware versions",
      requires: "The target's ESXi release supports the VM's hardware version.",
      input: "vInfo, HW version; vHost, ESX Version",
      source: "VirtualHardwareVersionNotSupported",
      simulation: "obeyed",
    },
    "host-state": {
      topic: "host states",
      requires: "The target is connected, and is not in maintenance mode.",
      input: "vHost, in Maintenance Mode",
      source: "NoActiveHostInCluster, numEffectiveHosts",
      simulation: "momentary",
    },
    "vm-state": {
      topic: "VM states",
      requires: "The VM is connected, and shows no sign of Fault Tolerance or of a passthrough device.",
      input: "vInfo, Connection state and FT State",
      source: "InvalidState, FaultToleranceAntiAffinityViolated, DeviceNotSupported",
      simulation: "momentary",
    },
    admission: {
      topic: "admission control",
      requires: "The remaining hosts keep the failover level that HA reserves.",
      input: "vCluster, AdmissionControlEnabled",
      source: RESOURCE_MANAGEMENT,
      simulation: "obeyed",
      isDrainOnly: true,
    },
    automation: {
      topic: "HA and DRS",
      requires: "The answer says when HA does not restart a VM, or DRS does not move it.",
      input: "vCluster",
      source: `DrsDisabledOnVm; ${RESOURCE_MANAGEMENT}`,
      simulation: "obeyed",
    },
    "data-copies": {
      topic: "vSAN objects",
      requires: "vSAN can keep every object accessible on the remaining hosts.",
      input: "vDatastore",
      source: "vSAN Administration 8.0, GUID-521EA4BC",
      simulation: "obeyed",
    },
    inventory: {
      topic: "unlisted VMs",
      requires: "The export is complete and consistent.",
      input: "an unfiltered vInfo",
      source: "The counts in vCluster and vHost",
      simulation: "gaps",
    },
  },
  unseen: [
    "PCI devices",
    "CPU affinity",
    "serial ports",
    "vMotion interfaces and licenses",
    "encryption keys",
    "vSAN's policies and health",
  ],
  manualRestart: "HA is off in its cluster, so someone must restart it.",
} satisfies PlatformCheckTable;
