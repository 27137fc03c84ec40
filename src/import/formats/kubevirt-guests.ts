/** Parses KubeVirt's VMs, instances, pools and instance types, and merges them into one record per VM. */

import { z } from "zod";
import { valueAt } from "../../scenario/paths.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { type ObjectListing, parseMatchingItems } from "../files/listing.ts";
import type { Inventory, Vm } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import {
  KUBERNETES_LABELS,
  KUBERNETES_METADATA,
  kubernetesKindPredicate,
  OPTIONAL_NONZERO_QUANTITY,
  optionalList,
} from "./kubernetes.ts";
import { LABEL_SELECTOR, NODE_SELECTOR_TERM } from "./kubernetes-selectors.ts";
import { TOLERATION } from "./kubernetes-taints.ts";

const text = z.string().optional();
const count = z.number().optional();
const anyList = optionalList(z.unknown());
const SIZE = z.object({ cpu: OPTIONAL_NONZERO_QUANTITY, memory: OPTIONAL_NONZERO_QUANTITY }).optional();
/** The maximum number of replicas in a VM pool or replica set that the import expands to individual VMs. */
const REPLICAS_MAX = 10_000;

const POD_TERM = z.object({
  topologyKey: z.string(),
  labelSelector: LABEL_SELECTOR.nullish(),
  namespaces: optionalList(z.string()),
  namespaceSelector: LABEL_SELECTOR.nullish(),
  matchLabelKeys: optionalList(z.string()),
  mismatchLabelKeys: optionalList(z.string()),
  whenUnsatisfiable: text,
  nodeTaintsPolicy: text,
});

export type GuestPodAffinityTerm = z.infer<typeof POD_TERM>;

/** Returns the schema of an object that may be missing or null, in which case its fields have defaults. */
function orEmpty<T>(shape: z.ZodType<T>): z.ZodType<T> {
  return z.preprocess((value) => value ?? {}, shape).prefault({});
}

const POD_AFFINITY = orEmpty(
  z.object({
    requiredDuringSchedulingIgnoredDuringExecution: optionalList(POD_TERM),
    preferredDuringSchedulingIgnoredDuringExecution: optionalList(z.object({ podAffinityTerm: POD_TERM })),
  }),
);

const SPEC = z.object({
  domain: orEmpty(
    z.object({
      cpu: z
        .object({
          sockets: count,
          cores: count,
          threads: count,
          model: text,
          features: z.array(z.object({ name: text, policy: text })).nullish(),
          dedicatedCpuPlacement: z.boolean().optional(),
        })
        .optional(),
      memory: z
        .object({ guest: OPTIONAL_NONZERO_QUANTITY, hugepages: z.object({ pageSize: text }).nullish() })
        .optional(),
      resources: z.object({ requests: SIZE, limits: SIZE }).optional(),
      firmware: z.object({ uuid: text }).optional(),
      devices: orEmpty(
        z.object({
          disks: optionalList(z.object({ cdrom: z.unknown().optional() })),
          gpus: anyList,
          hostDevices: anyList,
          interfaces: optionalList(z.object({ sriov: z.unknown().optional() })),
        }),
      ),
    }),
  ),
  evictionStrategy: text,
  priorityClassName: text,
  schedulerName: text,
  architecture: text,
  tolerations: optionalList(TOLERATION),
  volumes: optionalList(
    z.object({
      hostDisk: z.unknown().optional(),
      containerDisk: z.unknown().optional(),
      emptyDisk: z.unknown().optional(),
      ephemeral: z.unknown().optional(),
      persistentVolumeClaim: z.object({ claimName: text }).nullish(),
      dataVolume: z.object({ name: text }).nullish(),
    }),
  ),
  nodeSelector: KUBERNETES_LABELS,
  topologySpreadConstraints: optionalList(POD_TERM),
  affinity: orEmpty(
    z.object({
      nodeAffinity: orEmpty(
        z.object({
          requiredDuringSchedulingIgnoredDuringExecution: z
            .object({ nodeSelectorTerms: optionalList(NODE_SELECTOR_TERM) })
            .nullish(),
          preferredDuringSchedulingIgnoredDuringExecution: optionalList(
            z.object({ weight: z.number().default(1), preference: orEmpty(NODE_SELECTOR_TERM) }),
          ),
        }),
      ),
      podAffinity: POD_AFFINITY,
      podAntiAffinity: POD_AFFINITY,
    }),
  ),
});

const STATUS = orEmpty(
  z.object({
    phase: text,
    printableStatus: text,
    nodeName: text,
    interfaces: optionalList(z.object({ ipAddress: text })),
    topologyHints: z.object({ tscFrequency: count }).nullish(),
    conditions: optionalList(z.object({ type: text, status: text, reason: text })),
  }),
);

const INSTANCE = z.object({ metadata: KUBERNETES_METADATA, spec: SPEC, status: STATUS });

const MACHINE_SPEC = z.object({
  running: z.boolean().optional(),
  runStrategy: text,
  instancetype: z.object({ name: text, kind: text }).optional(),
  template: z.object({ metadata: orEmpty(z.object({ labels: KUBERNETES_LABELS })), spec: SPEC }),
});
const MACHINE = z.object({ metadata: KUBERNETES_METADATA, spec: MACHINE_SPEC, status: STATUS });

const replicas = z.number().int().min(0).max(REPLICAS_MAX).default(1);
const POOL = z.object({
  metadata: KUBERNETES_METADATA,
  spec: z.object({ replicas, virtualMachineTemplate: z.object({ spec: MACHINE_SPEC }) }),
});
const REPLICA_SET = z.object({ metadata: KUBERNETES_METADATA, spec: MACHINE_SPEC.extend({ replicas }) });

const TYPE = z.object({
  metadata: KUBERNETES_METADATA,
  spec: z.object({
    cpu: z.object({ guest: z.number() }),
    memory: z.object({ guest: OPTIONAL_NONZERO_QUANTITY }),
    nodeSelector: KUBERNETES_LABELS,
  }),
});

type Machine = z.infer<typeof MACHINE>;
type InstanceType = z.infer<typeof TYPE>["spec"];

/**
 * A KubeVirt VM, described by its running VirtualMachineInstance if there is one and otherwise by its
 * template.
 */
export interface KubevirtGuest extends z.infer<typeof INSTANCE> {
  /** The labels of the VM's pod, which are the ones that affinity rules select. */
  readonly podLabels: Readonly<Record<string, string>>;
  readonly runs: boolean;
  readonly uids: readonly (string | undefined)[];
  readonly type?: InstanceType | "unknown";
  /** The run strategy, if the VM's VirtualMachine is listed. */
  readonly runStrategy?: string;
  /** True if no controller starts the VM again after its host fails. */
  readonly isUnmanaged: boolean;
}

/** A running KubeVirt VM, with its entry in the inventory. */
export interface RunningGuest {
  readonly guest: KubevirtGuest;
  readonly vm: Vm;
}

const isInstance = kubernetesKindPredicate("VirtualMachineInstance");

/** Returns the VMs in `listings`, which must all come from one cluster. */
export function kubevirtGuestsIn(listings: readonly ObjectListing[], inventory: Inventory): KubevirtGuest[] {
  const instances = parseMatchingItems(listings, isInstance, INSTANCE);
  const listed = parseMatchingItems(listings, kubernetesKindPredicate("VirtualMachine"), MACHINE);
  noteReplaced([listed, instances], inventory);
  const typeOf = typeFinder(listings);
  const guests = new Map<string, KubevirtGuest>();
  for (const machine of [...listed, ...poolMembers(listings, [...listed, ...instances])]) {
    const { metadata, spec, status } = machine;
    const type = typeOf(machine);
    const template = spec.template.spec;
    guests.set(namespacedNameOf(machine), {
      metadata: { ...metadata, labels: { ...metadata.labels, ...spec.template.metadata.labels } },
      podLabels: podLabelsOf(metadata.name, spec.template.metadata.labels),
      spec: {
        ...template,
        nodeSelector: { ...template.nodeSelector, ...(typeof type === "object" && type.nodeSelector) },
      },
      status,
      runs: isRunning(machine, instances.length > 0),
      uids: [metadata.uid],
      type,
      runStrategy: spec.runStrategy ?? "Always",
      isUnmanaged: /^(Manual|Once)$/.test(spec.runStrategy ?? ""),
    });
  }
  for (const instance of instances) {
    const { metadata, status } = instance;
    const machine = guests.get(namespacedNameOf(instance));
    guests.set(namespacedNameOf(instance), {
      ...instance,
      podLabels: podLabelsOf(metadata.name, metadata.labels),
      uids: [...(machine?.uids ?? []), metadata.uid],
      runs: (status.phase || "Running") === "Running",
      runStrategy: machine?.runStrategy,
      isUnmanaged: machine?.isUnmanaged ?? (listed.length > 0 && metadata.ownerReferences.length === 0),
    });
  }
  return [...guests.values()];
}

export function namespacedNameOf({ metadata }: Pick<KubevirtGuest, "metadata">): string {
  return `${metadata.namespace}/${metadata.name}`;
}

function podLabelsOf(name: string, labels: KubevirtGuest["podLabels"]): KubevirtGuest["podLabels"] {
  return { "kubevirt.io": "virt-launcher", "vm.kubevirt.io/name": name, ...labels };
}

/**
 * Infers whether a VM is running when its VirtualMachineInstance is not in the files. If the files list other
 * VirtualMachineInstances (`hasInstances`), a VM with a `printableStatus` counts as running only if that
 * status is Running, Migrating or Paused.
 */
function isRunning({ spec, status: { printableStatus } }: Machine, hasInstances: boolean): boolean {
  if (printableStatus === undefined) return spec.running ?? spec.runStrategy !== "Halted";
  return hasInstances ? /^(Running|Migrating|Paused)$/.test(printableStatus) : !/^Stop/.test(printableStatus);
}

/** Returns the VMs of the pools and replica sets whose members are not among the `listed` objects. */
function poolMembers(
  listings: readonly ObjectListing[],
  listed: readonly Pick<KubevirtGuest, "metadata">[],
): Machine[] {
  const owners = new Set(
    listed.flatMap(({ metadata: { namespace, name, ownerReferences } }) =>
      [/^(.*)-\d+$/.exec(name)?.[1], ...ownerReferences.map((owner) => owner.name)].map(
        (owner) => `${namespace}/${owner ?? ""}`,
      ),
    ),
  );
  const pools = parseMatchingItems(listings, kubernetesKindPredicate("VirtualMachinePool"), POOL).map(
    ({ metadata, spec }) => ({
      metadata,
      spec: { ...spec.virtualMachineTemplate.spec, replicas: spec.replicas },
    }),
  );
  return [
    ...pools,
    ...parseMatchingItems(listings, kubernetesKindPredicate("VirtualMachineInstanceReplicaSet"), REPLICA_SET),
  ]
    .filter((pool) => !owners.has(namespacedNameOf(pool)))
    .flatMap(({ metadata, spec }) =>
      Array.from({ length: spec.replicas }, (_, i) => ({
        metadata: { ...metadata, name: `${metadata.name}-${i}`, uid: undefined },
        spec,
        status: { conditions: [], interfaces: [] },
      })),
    );
}

/**
 * Returns a function that looks up a VM's instance type. The lookup prefers a cluster-wide type unless the VM
 * asks for a namespaced one.
 */
function typeFinder(listings: readonly ObjectListing[]): (machine: Machine) => KubevirtGuest["type"] {
  const types = new Map<string, InstanceType>();
  for (const type of parseMatchingItems(
    listings,
    kubernetesKindPredicate("VirtualMachineInstancetype"),
    TYPE,
  ))
    types.set(namespacedNameOf(type), type.spec);
  for (const type of parseMatchingItems(
    listings,
    kubernetesKindPredicate("VirtualMachineClusterInstancetype"),
    TYPE,
  ))
    types.set(type.metadata.name, type.spec);
  return ({ metadata, spec: { instancetype } }) => {
    if (instancetype === undefined) return undefined;
    const { name = "", kind = "" } = instancetype;
    const local = types.get(`${metadata.namespace}/${name}`);
    return (/^VirtualMachineInstancetypes?$/i.test(kind) ? local : (types.get(name) ?? local)) ?? "unknown";
  };
}

function noteReplaced(
  kinds: readonly (readonly (Pick<KubevirtGuest, "metadata"> & { status?: object })[])[],
  inventory: Inventory,
): void {
  const identityOf = (object: (typeof kinds)[number][number]): string =>
    `${object.metadata.uid} ${valueAt(object, ["status", "nodeName"])}`;
  const keys = kinds.flatMap((objects) =>
    groupByKey(objects, namespacedNameOf)
      .filter(([, same]) => new Set(same.map(identityOf)).size > 1)
      .map(([key]) => key),
  );
  addNote(
    inventory,
    "conflicting-kubevirt-vms",
    [...new Set(keys)].map((name) => ({ name })),
  );
}
