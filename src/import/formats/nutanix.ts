/**
 * Reads the pages of `/api/vmm/v4.0/ahv/config/vms` and `/api/clustermgmt/v4.0/config/hosts` from the Nutanix
 * v4 API.
 */

import { z } from "zod";
import type { RawMap } from "../../scenario/paths.ts";
import { type ObjectListing, parseMatchingItems } from "../files/listing.ts";
import {
  addCluster,
  addVm,
  findOrAddHost,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  type Vm,
} from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import { addVmRestriction, recordMissingCheckInputs } from "../restrictions.ts";
import { type EnumeratedField, noteUnknownValues } from "./enumerations.ts";
import type { ImportFormat } from "./format.ts";

const text = z.string().optional();
const number = z.number().positive().optional();
const anyList = z.array(z.unknown()).nullish();
const reference = z.object({ extId: z.string() }).nullish();

const HOST = z.object({
  extId: z.string(),
  hostName: z.string(),
  cluster: z.object({ uuid: z.string(), name: text }),
  numberOfCpuCores: number,
  numberOfCpuSockets: number,
  numberOfCpuThreads: number,
  memorySizeBytes: number,
  maintenanceState: text,
  hypervisor: z.object({ state: text, acropolisConnectionState: text }).nullish(),
  nodeStatus: text,
  isDegraded: z.boolean().optional(),
});

const VM = z.object({
  extId: z.string(),
  name: z.string(),
  biosUuid: text,
  cluster: reference,
  host: reference,
  powerState: text,
  numSockets: number,
  numCoresPerSocket: number,
  numThreadsPerCore: number,
  memorySizeBytes: number,
  isAgentVm: z.boolean().optional(),
  isLiveMigrateCapable: z.boolean().optional(),
  isVcpuHardPinningEnabled: z.boolean().optional(),
  isCpuPassthroughEnabled: z.boolean().optional(),
  gpus: z.array(z.object({ mode: text })).nullish(),
  pcieDevices: anyList,
  categories: anyList,
  protectionType: text,
});

/**
 * The states of a Nutanix host that quorate understands. Any other, such as one of an HA failover, is
 * reported as unknown.
 */
const VALUES = {
  nodeStatus: { field: "nodeStatus", values: ["NORMAL", "TO_BE_REMOVED", "OK_TO_BE_REMOVED"] },
  state: {
    field: "hypervisor.state",
    values: [
      "ACROPOLIS_NORMAL",
      "ENTERING_MAINTENANCE_MODE",
      "ENTERED_MAINTENANCE_MODE",
      "ENTERING_MAINTENANCE_MODE_FROM_HA_FAILOVER",
    ],
  },
  connection: { field: "acropolisConnectionState", values: ["CONNECTED", "DISCONNECTED"] },
  gpuMode: { field: "gpus.mode", values: ["VIRTUAL", "PASSTHROUGH_GRAPHICS", "PASSTHROUGH_COMPUTE"] },
} satisfies Record<string, EnumeratedField>;

const isHost = (item: RawMap) => "extId" in item && "hostName" in item;
const isVm = (item: RawMap) => "extId" in item && "numSockets" in item;

export const nutanix: ImportFormat = {
  title: "Nutanix",
  unusedNote: "not-used-nutanix",
  knowsListing: ({ items }) => items.some((item) => isHost(item) || isVm(item)),
  irrelevant: [
    {
      reason: "Identifiers, descriptions and timestamps do not affect placement or recovery.",
      fields: [
        /(^|\.)\$\w+$/,
        /Time(Usecs)?$/,
        "links",
        "tenantId",
        "description",
        "generationUuid",
        "ownershipInfo",
        "source",
        "project",
        "nodeSerial",
        "blockModel",
      ],
    },
    {
      reason: "The virtual hardware and software of a guest do not determine where it can run.",
      fields: [
        "bootConfig",
        "cdRoms",
        "nics",
        "serialPorts",
        "guestTools",
        "guestCustomization",
        "machineType",
        "hardwareClockTimezone",
        "vtpmConfig",
        /^is(Branding|VgaConsole|GpuConsole|CpuHotplug|ScsiController)Enabled$/,
      ],
    },
    {
      reason: "Hosts are sized by their cores and memory, and addresses are not modeled.",
      fields: [/^cpu(Capacity|Frequency)Hz$/, "ipmi", "isSecureBooted"],
    },
  ],
  read({ listings }, inventory) {
    const clusters = new Map<string, InventoryCluster>();
    const clusterOf = (id: string, name = `nutanix-${id.slice(-6)}`) => {
      const sizesIn = { hosts: "the response of /api/clustermgmt/v4.0/config/hosts" };
      return clusters.getOrInsertComputed(id, () =>
        addCluster(inventory, { name, platform: "nutanix", sizesIn }),
      );
    };
    const [hosts, vms] = [allPages(listings, isHost, HOST), allPages(listings, isVm, VM)];
    noteUnusedSettings(hosts, vms, inventory);
    for (const { extId: id, hostName: name, cluster, ...size } of hosts)
      clusterOf(cluster.uuid, cluster.name).hosts.push({
        name,
        id,
        state: stateOf(size),
        cores: size.numberOfCpuCores,
        sockets: size.numberOfCpuSockets,
        threadsPerCore: Number(size.numberOfCpuThreads) / Number(size.numberOfCpuCores),
        memory: size.memorySizeBytes,
        place: {},
      });
    for (const listedVm of vms) {
      const { numSockets = 1, numCoresPerSocket = 1, numThreadsPerCore = 1, isAgentVm } = listedVm;
      const runs = listedVm.powerState === "ON";
      const cluster = runs && listedVm.cluster ? clusterOf(listedVm.cluster.extId) : undefined;
      const id = listedVm.host?.extId;
      const vm: Vm = {
        name: listedVm.name,
        ids: [listedVm.extId, listedVm.biosUuid ?? listedVm.extId],
        host: cluster && id ? hostWithId(cluster, id) : undefined,
        cpu: numSockets * numCoresPerSocket * numThreadsPerCore,
        memory: listedVm.memorySizeBytes,
        isAgent: isAgentVm,
        // An agent VM is tied to its host, so it is neither migrated nor restarted elsewhere.
        settings: {
          recovery: isAgentVm ? "none" : undefined,
          migration: isAgentVm || listedVm.isLiveMigrateCapable === false ? "none" : undefined,
        },
      };
      addVm(inventory, cluster, vm, runs ? undefined : "powered off");
      if (cluster !== undefined && !isAgentVm) checkVm(cluster, vm, listedVm);
      if (listedVm.cluster) checkPowerState(clusters.get(listedVm.cluster.extId), listedVm);
    }
    checkValues(hosts, vms, inventory);
    for (const host of hosts) checkHost(clusterOf(host.cluster.uuid), host);
    for (const cluster of clusters.values()) {
      recordMissingCheckInputs(cluster, { "host-state": hosts.length > 0 });
      limitMaintenance(cluster);
    }
  },
};

/**
 * The minimum number of hosts that a cluster needs to keep three copies of its data, which lets it tolerate
 * two hosts being out.
 */
const THREE_COPIES_HOSTS_MIN = 5;

function limitMaintenance({ name, hosts, facts }: InventoryCluster): void {
  const usable = hosts.filter(({ state }) => state === undefined);
  const maySpareTwo = hosts.length >= THREE_COPIES_HOSTS_MIN;
  facts.reserves.push({
    check: "data-copies",
    hosts: usable,
    spare: 1 - (hosts.length - usable.length),
    step: "drain",
    outcome: maySpareTwo ? "unknown" : "blocked",
    subject: name,
    messageSuffix: `can spare only one host at a time${maySpareTwo ? ", unless it keeps three copies of its data" : ""}`,
  });
}

function checkVm(cluster: InventoryCluster, vm: Vm, listed: z.infer<typeof VM>): void {
  const { isLiveMigrateCapable, isCpuPassthroughEnabled, gpus, pcieDevices } = listed;
  recordMissingCheckInputs(cluster, { migration: isLiveMigrateCapable !== undefined });
  if (isLiveMigrateCapable === true) return;
  if (isCpuPassthroughEnabled) addVmRestriction(vm, "migration", "immovable", "uses CPU passthrough");
  if (pcieDevices?.length || gpus?.some(({ mode }) => mode?.startsWith("PASSTHROUGH")))
    addVmRestriction(vm, "migration", "immovable", "has a passthrough device");
  if (isLiveMigrateCapable === false)
    addVmRestriction(vm, "migration", "immovable", "cannot be live-migrated");
}

/**
 * Records an open question in `cluster.facts.doubts` if `vm` is neither on nor off. Such a VM is left out of
 * the model, but may still occupy its host.
 */
function checkPowerState(cluster: InventoryCluster | undefined, vm: z.infer<typeof VM>): void {
  const { name, powerState = "unknown", host } = vm;
  if (cluster === undefined || powerState === "ON" || powerState === "OFF") return;
  const known = cluster.hosts.find(({ id }) => id === host?.extId);
  const text = `${name} is in the state ${powerState}, so it may still have to move.`;
  cluster.facts.doubts.push({ check: "inventory", text, hosts: known && [known] });
}

function checkValues(
  hosts: readonly z.infer<typeof HOST>[],
  vms: readonly z.infer<typeof VM>[],
  inventory: Inventory,
): void {
  for (const { hostName, nodeStatus, hypervisor } of hosts)
    noteUnknownValues(inventory, "host", hostName, [
      [VALUES.nodeStatus, nodeStatus],
      [VALUES.state, hypervisor?.state],
      [VALUES.connection, hypervisor?.acropolisConnectionState],
    ]);
  for (const { name, gpus } of vms.filter(({ powerState }) => powerState === "ON"))
    noteUnknownValues(inventory, "VM", name, gpus?.map(({ mode }) => [VALUES.gpuMode, mode]) ?? []);
}

function checkHost(cluster: InventoryCluster, host: z.infer<typeof HOST>): void {
  const { hostName, maintenanceState, hypervisor, nodeStatus = "NORMAL", isDegraded } = host;
  recordMissingCheckInputs(cluster, { "host-state": (maintenanceState ?? hypervisor?.state) !== undefined });
  const isLeaving = nodeStatus.endsWith("TO_BE_REMOVED");
  if (!isDegraded && !isLeaving) return;
  const text = `${hostName} is ${isDegraded ? "degraded" : "being removed"}, so the cluster may not spare another host.`;
  cluster.facts.doubts.push({ check: "host-state", text });
}

/** Returns the matching items of all pages without duplicates. */
function allPages<T extends { extId: string }>(
  listings: readonly ObjectListing[],
  isWanted: (item: RawMap) => boolean,
  shape: z.ZodType<T>,
): T[] {
  return [
    ...new Map(parseMatchingItems(listings, isWanted, shape).map((item) => [item.extId, item])).values(),
  ];
}

/**
 * Returns the cluster's host with this ID, adding it if only VMs refer to it. An added host is named `host-`
 * plus the first 8 characters of the ID, or plus the whole ID if that name is taken.
 */
function hostWithId(cluster: InventoryCluster, id: string): InventoryHost {
  const known = cluster.hosts.find((host) => host.id === id);
  if (known !== undefined) return known;
  const short = `host-${id.slice(0, 8)}`;
  const isTaken = cluster.hosts.some(({ name }) => name === short);
  return Object.assign(findOrAddHost(cluster, isTaken ? `host-${id}` : short), { id });
}

function stateOf({
  maintenanceState,
  hypervisor,
}: Pick<z.infer<typeof HOST>, "maintenanceState" | "hypervisor">): InventoryHost["state"] {
  if (hypervisor?.acropolisConnectionState === "DISCONNECTED") return "disconnected";
  const isNormal =
    /^normal$/i.test(maintenanceState || "normal") && !hypervisor?.state?.includes("MAINTENANCE");
  return isNormal ? undefined : "in maintenance";
}

function noteUnusedSettings(
  hosts: readonly z.infer<typeof HOST>[],
  vms: readonly z.infer<typeof VM>[],
  inventory: Inventory,
): void {
  const running = vms.filter(({ powerState }) => powerState === "ON");
  const inMaintenance = hosts.filter((host) => stateOf(host) !== undefined);
  addNote(
    inventory,
    "offline-hosts",
    inMaintenance.map(({ hostName }) => ({ name: hostName })),
  );
  addNote(
    inventory,
    "nutanix-vms-not-running",
    vms.filter(({ powerState = "" }) => !/^(ON|OFF)$/.test(powerState)),
  );
  addNote(
    inventory,
    "nutanix-host-devices",
    running.filter((vm) => vm.gpus?.length || vm.pcieDevices?.length || vm.isVcpuHardPinningEnabled),
  );
  addNote(
    inventory,
    "protection-policies",
    running.filter(({ protectionType = "" }) => /^(PD|RULE)_PROTECTED$/.test(protectionType)),
  );
  addNote(
    inventory,
    "affinity-policies",
    running.filter(({ categories }) => categories?.length),
  );
}
