/**
 * The conditions that Nutanix AHV checks before it moves or starts a VM. A `source` in camel case names
 * fields of the Nutanix v4 API.
 */
import { type PlatformCheckTable, WHATIF_ONLY_TREATMENT } from "./definition.ts";

const VMS = "/ahv/config/vms";
const HOSTS = "/config/hosts";

export const NUTANIX_CHECKS = {
  title: "Nutanix",
  checks: {
    migration: {
      topic: "live migration",
      requires: "The VM can be live-migrated, and uses neither its host's CPU model nor a device.",
      input: `${VMS}, isLiveMigrateCapable`,
      source: "isLiveMigrateCapable, isCpuPassthroughEnabled, gpus, pcieDevices",
      simulation: "obeyed",
      isDrainOnly: true,
    },
    rules: {
      topic: "affinity policies",
      requires: "The VM has no category that an affinity policy could select.",
      input: VMS,
      source: "categories",
      simulation: { gap: "affinity-policies" },
    },
    automation: {
      topic: "agent VMs",
      requires: "The answer says when an agent VM is powered off with its host.",
      input: VMS,
      source: "isAgentVm",
      simulation: WHATIF_ONLY_TREATMENT,
    },
    capacity: {
      topic: "capacity",
      requires: "The target has room for the VM's memory.",
      input: HOSTS,
      source: "memorySizeBytes",
      simulation: "obeyed",
    },
    width: {
      topic: "CPU threads",
      requires: "The target has at least as many CPU threads as the VM has vCPUs.",
      input: `${HOSTS}, numberOfCpuThreads`,
      source: "numberOfCpuThreads",
      simulation: "obeyed",
    },
    "host-state": {
      topic: "host states",
      requires: "The target is connected, is not degraded, and is not in or entering maintenance mode.",
      input: `${HOSTS}, maintenanceState`,
      source: "maintenanceState, hypervisor.state, isDegraded",
      simulation: "momentary",
    },
    "data-copies": {
      topic: "data resiliency",
      requires: "Only one host is out of service at a time, as two copies of the data allow.",
      input: HOSTS,
      source: "Nutanix, pre-checks of an upgrade",
      simulation: "obeyed",
    },
    inventory: {
      topic: "unlisted VMs",
      requires: "The exports are complete and consistent.",
      input: VMS,
      source: "totalAvailableResults",
      simulation: "gaps",
    },
  },
  unseen: ["VM-host affinity without categories", "the replication factor", "the data resiliency status"],
} satisfies PlatformCheckTable;
