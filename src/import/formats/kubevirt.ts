/**
 * Reads the output of `kubectl get vm,vmi -A -o json` on KubeVirt, Harvester and OpenShift. The hosts are the
 * Kubernetes nodes in the same file or in another one.
 */

import { UsageError } from "../../usage-error.ts";
import { locationOfNode } from "../ceph/crush.ts";
import {
  addCluster,
  addVm,
  findOrAddHost,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  type Vm,
} from "../inventory.ts";
import type { KubernetesNode } from "../node.ts";
import { addNote } from "../notes/add.ts";
import { recordMissingCheckInputs } from "../restrictions.ts";
import { type EnumeratedField, noteUnknownValues } from "./enumerations.ts";
import { clusterNameOfFolder } from "./file-names.ts";
import type { ImportFormat } from "./format.ts";
import { recordHarvesterDrainBehavior } from "./harvester-checks.ts";
import { IRRELEVANT_KUBERNETES_FIELDS, isKubevirtObject } from "./kubernetes.ts";
import { noteUnavailableNodes } from "./kubernetes-nodes.ts";
import { checkVirtHandlers, recordKubevirtVmRestrictions } from "./kubevirt-checks.ts";
import { extractKubevirtClusters, type HostingCluster } from "./kubevirt-clusters.ts";
import { type KubevirtGuest, kubevirtGuestsIn, namespacedNameOf } from "./kubevirt-guests.ts";
import { kubevirtRules } from "./kubevirt-rules.ts";

export const kubevirt: ImportFormat = {
  title: "KubeVirt",
  unusedNote: "not-used-kubevirt",
  knowsListing: (listing) => listing.items.some((item) => isKubevirtObject(item, listing)),
  irrelevant: [
    ...IRRELEVANT_KUBERNETES_FIELDS,
    {
      reason: "A guest's emulated hardware and login settings do not determine where it can run.",
      fields: [
        /spec\.(hostname|subdomain|dnsPolicy|dnsConfig|accessCredentials|networks)$/,
        /spec\.(terminationGracePeriodSeconds|preference|instancetype\.revisionName)$/,
        /\.domain\.(machine|clock|features|chassis|firmware\.\w+|cpu\.maxSockets|memory\.maxGuest)$/,
        /\.devices\.(disks|inputs|rng|tpm|sound|video|autoattach\w+|\w+Multi[qQ]ueue|interfaces\.\w+)$/,
        /\.volumes\.(name|cloudInit\w+|containerDisk|configMap|secret|serviceAccount|sysprep)$/,
        /template\.metadata\.(name|annotations)$/,
      ],
    },
    {
      reason: "Preferred rules and spread constraints are modeled or named as a whole.",
      fields: [/Execution\.weight$/, /topologySpreadConstraints\.maxSkew$/],
    },
    {
      reason: "A VM's remaining status and a pool's selector repeat what is read elsewhere.",
      fields: [/^status\./, "spec.selector", /virtualMachineTemplate\.metadata$/],
    },
  ],
  read({ listings }, inventory) {
    const clusters = extractKubevirtClusters(listings, inventory);
    for (const cluster of clusters) addKubevirtCluster(cluster, clusters.length > 1, inventory);
  },
};

function addKubevirtCluster(source: HostingCluster, isOneOfSeveral: boolean, inventory: Inventory): void {
  const guests = kubevirtGuestsIn(source.listings, inventory);
  const nodes = [...source.nodes.values()];
  if (source.hostNames.size === 0)
    throw new UsageError(
      `${source.listings[0].file}: no VM in this file is assigned to a host; add the hosts (kubectl get nodes -o json) or the running instances (kubectl get vm,vmi -A -o json)`,
    );
  const platform = platformOf([...nodes, ...guests.map(({ metadata }) => metadata)]);
  const sizesIn = {
    hosts: 'the output of "kubectl get nodes -o json"',
    vms: 'the output of "kubectl get vm,vmi -A -o json"',
  };
  const suffix = source.name || clusterNameOfFolder(source.folder);
  const cluster = addCluster(inventory, {
    name: isOneOfSeveral ? `${platform}-${suffix}` : platform,
    platform,
    files: source.listings.map(({ file }) => file),
    nodes,
    sizesIn,
  });
  for (const node of nodes) {
    const { name, cores, memory, allocatable, role } = node;
    cluster.hosts.push({
      name,
      cores,
      memory,
      allocatable: { cpu: allocatable.cpu, memory: allocatable.memory },
      isController: role === "control-plane" || role === "etcd-member",
      place: locationOfNode(node),
    });
  }
  const running = guests.flatMap((guest) => {
    const vm = vmOf(guest, cluster);
    // With the External eviction strategy, another controller decides what happens to the VM, so `whatif`
    // must not report that a drain restarts it.
    if (inventory.keepsLiveState && guest.spec.evictionStrategy === "External")
      vm.settings.eviction = "migrate";
    addVm(inventory, cluster, vm, guest.runs ? undefined : "powered off");
    return guest.runs ? [{ guest, vm }] : [];
  });
  const checked = { cluster, nodeOf: (host?: InventoryHost) => host && source.nodes.get(host.name) };
  for (const each of running) recordKubevirtVmRestrictions(checked, each);
  for (const { guest } of running)
    noteUnknownValues(inventory, "VM", namespacedNameOf(guest), [
      [EVICTION_STRATEGIES, guest.spec.evictionStrategy],
      [RUN_STRATEGIES, guest.runStrategy],
    ]);
  if (platform === "harvester") recordHarvesterDrainBehavior(checked, running);
  if (inventory.keepsLiveState) checkVirtHandlers(cluster);
  const [hasNodes, hasNoClaims] = [nodes.length > 0, cluster.vms.every(({ claims }) => !claims?.length)];
  // The inputs that are marked as missing here can still be supplied by the reader of workloads, which runs
  // later.
  recordMissingCheckInputs(cluster, {
    pods: false,
    quotas: false,
    budgets: false,
    disks: hasNoClaims,
    replicas: hasNoClaims,
    "host-state": hasNodes,
    cpu: hasNodes,
  });
  cluster.rules = kubevirtRules(running, nodes, cluster, inventory);
  noteUnavailableNodes(nodes, inventory);
  const stuck = guests.filter(
    ({ runs, status }) =>
      !runs && !/^(Stop|Succeeded|Terminating)/.test(status.phase ?? status.printableStatus ?? "Stopped"),
  );
  addNote(
    inventory,
    "kubevirt-vms-not-running",
    stuck.map((guest) => ({ name: namespacedNameOf(guest) })),
  );
  for (const guest of stuck) {
    const { nodeName, phase } = guest.status;
    const hosts = cluster.hosts.filter(({ name }) => name === nodeName);
    const text = `${namespacedNameOf(guest)} has the phase ${phase} on ${nodeName}, and is not simulated.`;
    if (hosts.length > 0 && phase !== "Failed")
      cluster.facts.doubts.push({ check: "inventory", text, hosts });
  }
}

function platformOf(objects: readonly Pick<KubernetesNode, "labels">[]): string {
  const has = (prefix: string) =>
    objects.some(({ labels }) => Object.keys(labels).some((key) => key.startsWith(prefix)));
  return has("harvesterhci.io/") ? "harvester" : has("node.openshift.io/") ? "openshift" : "kubevirt";
}

const EVICTIONS = new Map([
  ["LiveMigrate", "migrate"],
  ["LiveMigrateIfPossible", "migrate-if-possible"],
  ["None", "restart"],
]);
const EVICTION_STRATEGIES: EnumeratedField = {
  field: "evictionStrategy",
  values: [...EVICTIONS.keys(), "External"],
};
const RUN_STRATEGIES: EnumeratedField = {
  field: "runStrategy",
  values: ["Always", "RerunOnFailure", "Manual", "Once", "Halted"],
};

/**
 * Converts a KubeVirt VM to an inventory VM. A running VirtualMachineInstance already has the sizes of its
 * instance type filled in. A VM that specifies no CPUs gets one.
 */
function vmOf(guest: KubevirtGuest, cluster: InventoryCluster): Vm {
  const { metadata, spec, status, runs, uids, type } = guest;
  const { cpu, memory, resources: { requests, limits } = {}, firmware } = spec.domain;
  const topology = [cpu?.sockets, cpu?.cores, cpu?.threads].filter(
    (factor) => factor !== undefined && factor > 0,
  ) as number[];
  const specifiedSize = {
    cpu:
      topology.length > 0
        ? topology.reduce((product, factor) => product * factor)
        : Math.ceil(limits?.cpu ?? requests?.cpu ?? 1),
    memory: memory?.guest ?? limits?.memory ?? requests?.memory,
  };
  const migratable = status.conditions.find((condition) => condition.type === "LiveMigratable")?.status;
  return {
    name: metadata.name,
    namespace: metadata.namespace,
    ids: [...uids, firmware?.uuid, metadata.name].filter((id) => id !== undefined),
    host: runs && status.nodeName ? findOrAddHost(cluster, status.nodeName) : undefined,
    ...(type === undefined
      ? specifiedSize
      : type !== "unknown" && { cpu: type.cpu.guest, memory: type.memory.guest }),
    addresses: status.interfaces.flatMap(({ ipAddress }) => ipAddress ?? []),
    requests,
    podLabels: guest.podLabels,
    priorityClass: spec.priorityClassName ? { name: spec.priorityClassName } : undefined,
    claims: spec.volumes.flatMap(
      ({ persistentVolumeClaim, dataVolume }) => persistentVolumeClaim?.claimName ?? dataVolume?.name ?? [],
    ),
    isKnownMigratable: migratable === "True",
    settings: {
      eviction: EVICTIONS.get(spec.evictionStrategy ?? ""),
      migration: migratable === "False" ? "none" : undefined,
      runStrategy: runStrategyOf(guest),
    },
  };
}

/** Returns the run strategy for the estate, or undefined for the default, Always. */
function runStrategyOf({ isUnmanaged, runStrategy }: KubevirtGuest): string | undefined {
  // A VirtualMachineInstance without a VirtualMachine is never restarted, which the strategy Once expresses.
  if (isUnmanaged) return runStrategy ?? "Once";
  return runStrategy === "RerunOnFailure" ? runStrategy : undefined;
}
