/**
 * The schemas of workloads and the objects that accompany them. A container's environment and arguments can
 * hold secrets, so the schemas of these two fields never fail, and the import never copies their values to
 * its output.
 */

import { z } from "zod";
import { LENIENT_KUBERNETES_LABELS, optionalList, RESOURCE_QUANTITY } from "../kubernetes.ts";
import { LABEL_SELECTOR, NODE_SELECTOR_TERM } from "../kubernetes-selectors.ts";
import { TOLERATION } from "../kubernetes-taints.ts";

/** Returns the schema of a field that may be missing or null, as templates often leave fields empty. */
export function missingOrNull<T>(schema: z.ZodType<T>): z.ZodType<T | undefined> {
  return schema.nullish().transform((value) => value ?? undefined);
}

/** The schema of an optional string. */
export const optionalText = missingOrNull(z.string());
/** The schema of an optional Boolean. */
export const optionalBoolean = missingOrNull(z.boolean());
/** The schema of an optional whole number that is not negative. */
export const optionalCount = missingOrNull(z.int32().min(0));
const seconds = missingOrNull(z.number());

const NOT_AN_AMOUNT = "expected a whole number, or a percentage such as 25%";
const POD_AMOUNT = missingOrNull(
  z.union([z.int32().min(0), z.string().regex(/^\d{1,9}%?$/, NOT_AN_AMOUNT)], NOT_AN_AMOUNT),
);

export const NAME_AND_NAMESPACE_FIELDS = {
  name: z.union([z.string(), z.number()], "expected a name").transform(String),
  namespace: optionalText,
};
export const METADATA = z.object(NAME_AND_NAMESPACE_FIELDS);
export const LABELED_METADATA = z.object({ ...NAME_AND_NAMESPACE_FIELDS, labels: LENIENT_KUBERNETES_LABELS });

const SIZE = missingOrNull(
  z
    .object({ cpu: missingOrNull(RESOURCE_QUANTITY), memory: missingOrNull(RESOURCE_QUANTITY) })
    .catchall(missingOrNull(RESOURCE_QUANTITY).catch(undefined)),
);
export const CONTAINER_RESOURCES = missingOrNull(z.object({ requests: SIZE, limits: SIZE }));
const PROBE = missingOrNull(z.object({ initialDelaySeconds: seconds }));

/** The schema of a string that never fails: any other value becomes the empty string. */
export const textOrEmpty = z.string().catch("");
/** The schema of a port number that never fails: a value that cannot be converted to a number becomes 0. */
export const portOrZero = z.coerce.number().catch(0);
const READ_ONLY = z.boolean().catch(false);
const REFERENCE = missingOrNull(
  z.object({ name: textOrEmpty, key: textOrEmpty, optional: optionalBoolean }),
).catch(undefined);
const MOUNTED_MAP = missingOrNull(
  z.object({
    name: textOrEmpty,
    optional: optionalBoolean,
    items: optionalList(z.object({ key: textOrEmpty })),
  }),
).catch(undefined);
const VARIABLE = z.object({
  name: textOrEmpty,
  value: textOrEmpty,
  valueFrom: missingOrNull(
    z.object({
      configMapKeyRef: REFERENCE,
      secretKeyRef: REFERENCE,
      fieldRef: missingOrNull(z.object({ fieldPath: textOrEmpty })),
    }),
  ),
});

function byNameAndImage(a: Record<"name" | "image", string>, b: Record<"name" | "image", string>): number {
  const [first, second] = [a, b].map(({ name, image }) => `${name} ${image}`);
  return Number(first > second) - Number(first < second);
}

const CONTAINER = z.object({
  name: textOrEmpty,
  image: textOrEmpty,
  command: optionalList(textOrEmpty).catch([]),
  args: optionalList(textOrEmpty).catch([]),
  env: optionalList(VARIABLE.catch(VARIABLE.parse({}))).catch([]),
  envFrom: optionalList(z.object({ configMapRef: REFERENCE, secretRef: REFERENCE })).catch([]),
  resources: CONTAINER_RESOURCES,
  restartPolicy: optionalText,
  readinessProbe: PROBE,
  startupProbe: PROBE,
  lifecycle: missingOrNull(z.object({ preStop: missingOrNull(z.object({})) })).catch(undefined),
  ports: optionalList(
    z.object({
      name: textOrEmpty,
      hostPort: optionalCount,
      containerPort: portOrZero,
      protocol: textOrEmpty,
    }),
  ),
  volumeMounts: optionalList(
    z.object({ name: textOrEmpty, mountPath: textOrEmpty, readOnly: READ_ONLY }),
  ).catch([]),
});

/** The kinds of volume, other than claims and host paths, whose data outlives a pod. */
export const PERSISTENT_VOLUME_SOURCE_KINDS = [
  "nfs",
  "csi",
  "iscsi",
  "fc",
  "rbd",
  "cephfs",
  "glusterfs",
  "cinder",
  "vsphereVolume",
  "flexVolume",
  "portworxVolume",
  "awsElasticBlockStore",
  "azureDisk",
  "azureFile",
  "gcePersistentDisk",
] as const;
const VOLUME_SOURCE = missingOrNull(z.object({ readOnly: READ_ONLY }).catch({ readOnly: false }));
/** It keeps the other fields, because `volume-sources.ts` finds the server among them. */
const INLINE_SOURCE = missingOrNull(z.looseObject({ readOnly: READ_ONLY }).catch({ readOnly: false }));
const INLINE_VOLUMES = Object.fromEntries(
  PERSISTENT_VOLUME_SOURCE_KINDS.map((key) => [key, INLINE_SOURCE]),
) as Record<(typeof PERSISTENT_VOLUME_SOURCE_KINDS)[number], typeof INLINE_SOURCE>;

const NODE_SELECTOR = missingOrNull(z.object({ nodeSelectorTerms: optionalList(NODE_SELECTOR_TERM) }));

const POD_TERM = z.object({
  topologyKey: z.string(),
  labelSelector: missingOrNull(LABEL_SELECTOR),
  namespaces: optionalList(z.string()),
  namespaceSelector: missingOrNull(LABEL_SELECTOR),
  matchLabelKeys: optionalList(z.string()),
  mismatchLabelKeys: optionalList(z.string()),
});

export const POD_AFFINITY = missingOrNull(
  z.object({
    requiredDuringSchedulingIgnoredDuringExecution: optionalList(POD_TERM),
    preferredDuringSchedulingIgnoredDuringExecution: optionalList(z.object({ podAffinityTerm: POD_TERM })),
  }),
);

export const NODE_AFFINITY = missingOrNull(
  z.object({
    requiredDuringSchedulingIgnoredDuringExecution: NODE_SELECTOR,
    preferredDuringSchedulingIgnoredDuringExecution: optionalList(z.unknown()),
  }),
);

export const POD_SPEC = z.object({
  // The order of containers says nothing about their roles, so nothing may depend on it.
  containers: optionalList(CONTAINER).transform((all) => all.toSorted(byNameAndImage)),
  initContainers: optionalList(CONTAINER),
  resources: CONTAINER_RESOURCES,
  overhead: SIZE,
  priority: missingOrNull(z.int32()),
  preemptionPolicy: optionalText,
  tolerations: optionalList(TOLERATION),
  nodeName: optionalText,
  priorityClassName: optionalText,
  schedulerName: optionalText,
  hostNetwork: optionalBoolean,
  terminationGracePeriodSeconds: missingOrNull(z.coerce.number()).catch(undefined),
  nodeSelector: LENIENT_KUBERNETES_LABELS,
  affinity: missingOrNull(
    z.object({
      nodeAffinity: NODE_AFFINITY,
      podAffinity: POD_AFFINITY,
      podAntiAffinity: POD_AFFINITY,
    }),
  ),
  topologySpreadConstraints: optionalList(
    z.object({
      topologyKey: z.string(),
      maxSkew: missingOrNull(z.int32().min(1)),
      minDomains: missingOrNull(z.int32().min(1)),
      matchLabelKeys: optionalList(z.string()),
      whenUnsatisfiable: missingOrNull(z.enum(["DoNotSchedule", "ScheduleAnyway"])),
      labelSelector: missingOrNull(LABEL_SELECTOR),
      nodeTaintsPolicy: missingOrNull(z.enum(["Honor", "Ignore"])),
    }),
  ),
  volumes: optionalList(
    z.object({
      name: textOrEmpty,
      persistentVolumeClaim: missingOrNull(z.object({ claimName: z.string(), readOnly: READ_ONLY })),
      hostPath: VOLUME_SOURCE,
      emptyDir: VOLUME_SOURCE,
      ...INLINE_VOLUMES,
      configMap: MOUNTED_MAP,
      secret: missingOrNull(z.object({ secretName: textOrEmpty })).catch(undefined),
      projected: missingOrNull(
        z.object({ sources: optionalList(z.object({ configMap: MOUNTED_MAP })) }),
      ).catch(undefined),
    }),
  ),
});

export const CLAIM = z.object({
  metadata: METADATA,
  spec: missingOrNull(
    z.object({
      accessModes: optionalList(z.string()),
      storageClassName: optionalText,
      volumeName: optionalText,
      resources: missingOrNull(
        z.object({ requests: missingOrNull(z.object({ storage: missingOrNull(RESOURCE_QUANTITY) })) }),
      ),
    }),
  ),
});

export const WORKLOAD = z.object({
  status: missingOrNull(z.object({ replicas: optionalCount, observedGeneration: optionalCount })).catch(
    undefined,
  ),
  metadata: METADATA,
  spec: z.object({
    replicas: optionalCount,
    selector: missingOrNull(LABEL_SELECTOR),
    template: z.object({
      metadata: missingOrNull(z.object({ labels: LENIENT_KUBERNETES_LABELS })),
      spec: POD_SPEC,
    }),
    strategy: missingOrNull(
      z.object({
        type: missingOrNull(z.enum(["RollingUpdate", "Recreate"])),
        rollingUpdate: missingOrNull(z.object({ maxSurge: POD_AMOUNT, maxUnavailable: POD_AMOUNT })),
      }),
    ),
    updateStrategy: missingOrNull(
      z.object({
        type: optionalText,
        rollingUpdate: missingOrNull(z.object({ partition: optionalCount, maxUnavailable: POD_AMOUNT })),
      }),
    ),
    podManagementPolicy: missingOrNull(z.enum(["OrderedReady", "Parallel"])),
    ordinals: missingOrNull(z.object({ start: optionalCount })),
    volumeClaimTemplates: optionalList(CLAIM),
  }),
});

export const POD = z.object({
  metadata: z.object({
    ...NAME_AND_NAMESPACE_FIELDS,
    labels: LENIENT_KUBERNETES_LABELS,
    deletionTimestamp: missingOrNull(z.unknown()),
    ownerReferences: optionalList(
      z.object({ kind: optionalText, name: z.string(), controller: optionalBoolean }),
    ),
  }),
  spec: missingOrNull(POD_SPEC),
  status: missingOrNull(
    z.object({
      phase: optionalText,
      conditions: optionalList(z.object({ type: optionalText, status: z.coerce.string() })).catch([]),
    }),
  ),
});

export const DISRUPTION_BUDGET = z.object({
  metadata: METADATA,
  spec: z.object({
    selector: missingOrNull(LABEL_SELECTOR),
    minAvailable: POD_AMOUNT,
    maxUnavailable: POD_AMOUNT,
    unhealthyPodEvictionPolicy: missingOrNull(z.enum(["IfHealthyBudget", "AlwaysAllow"])),
  }),
});

const present = missingOrNull(z.object({}));

/** The keys by which a StorageClass, and then each of its volumes, selects pools of Ceph. */
const CEPH_PARAMETERS = {
  clusterID: optionalText,
  pool: optionalText,
  dataPool: optionalText,
  fsName: optionalText,
  topologyConstrainedPools: optionalText,
};

export const PERSISTENT_VOLUME = z.object({
  metadata: z.object({ ...NAME_AND_NAMESPACE_FIELDS, labels: LENIENT_KUBERNETES_LABELS }),
  spec: z.object({
    accessModes: optionalList(z.string()),
    claimRef: missingOrNull(z.object({ name: optionalText, namespace: optionalText })),
    nodeAffinity: missingOrNull(z.object({ required: NODE_SELECTOR })),
    storageClassName: optionalText,
    csi: missingOrNull(
      z.object({
        driver: optionalText,
        volumeAttributes: missingOrNull(z.object(CEPH_PARAMETERS)).catch(undefined),
      }),
    ),
    hostPath: missingOrNull(z.object({})),
    local: present,
    nfs: present,
  }),
});

export const DEFAULT_STORAGE_CLASS_ANNOTATION = "storageclass.kubernetes.io/is-default-class";

export const STORAGE_CLASS = z.object({
  metadata: z.object({
    ...NAME_AND_NAMESPACE_FIELDS,
    annotations: missingOrNull(
      z.object({ [DEFAULT_STORAGE_CLASS_ANNOTATION]: missingOrNull(z.coerce.string()) }),
    ),
  }),
  provisioner: optionalText,
  parameters: missingOrNull(
    z.object({
      numberOfReplicas: missingOrNull(z.coerce.number().int().min(1).max(20)),
      ...CEPH_PARAMETERS,
    }),
  ).catch(undefined),
  allowedTopologies: optionalList(
    z.object({ matchLabelExpressions: optionalList(z.object({ key: z.string() })) }),
  ),
});

const SHARDS = z.int().min(0).max(50).default(0);

/** It keeps unknown fields, because `rook-pool-fields.ts` reports them. */
const CEPH_POOL_SPEC = z.looseObject({
  name: optionalText,
  failureDomain: optionalText,
  deviceClass: optionalText,
  replicated: missingOrNull(
    z.looseObject({ size: SHARDS, replicasPerFailureDomain: SHARDS, subFailureDomain: optionalText }),
  ),
  erasureCoded: missingOrNull(
    z.looseObject({
      dataChunks: SHARDS,
      codingChunks: SHARDS,
      crushNumFailureDomains: SHARDS,
      crushOSDsPerFailureDomain: SHARDS,
    }),
  ),
  parameters: missingOrNull(z.looseObject({ min_size: z.coerce.number().pipe(SHARDS.unwrap()).optional() })),
});

export const CEPH_BLOCK_POOL = z.object({ metadata: METADATA, spec: CEPH_POOL_SPEC });

export const CEPH_FILESYSTEM = z.object({
  metadata: METADATA,
  spec: z.object({
    metadataPool: missingOrNull(CEPH_POOL_SPEC),
    dataPools: optionalList(CEPH_POOL_SPEC),
  }),
});

export const PRIORITY_CLASS = z.object({
  metadata: METADATA,
  value: missingOrNull(z.int32()),
  globalDefault: optionalBoolean,
  preemptionPolicy: optionalText,
});

export const AUTOSCALER = z.object({
  metadata: METADATA,
  spec: z.object({
    scaleTargetRef: missingOrNull(z.object({ kind: optionalText, name: NAME_AND_NAMESPACE_FIELDS.name })),
    minReplicas: optionalCount,
    minReplicaCount: optionalCount,
  }),
});

export type PodLabels = Readonly<Record<string, string>>;
export type ObjectIdentity = z.infer<typeof METADATA>;
export type PodTemplateSpec = z.infer<typeof POD_SPEC>;
export type PodManifest = z.infer<typeof POD>;
export type BudgetManifest = z.infer<typeof DISRUPTION_BUDGET>;
export type ClaimManifest = z.infer<typeof CLAIM>;
export type VolumeManifest = z.infer<typeof PERSISTENT_VOLUME>;
export type StorageClassManifest = z.infer<typeof STORAGE_CLASS>;
export type CephParameters = Partial<z.infer<z.ZodObject<typeof CEPH_PARAMETERS>>>;
export type CephPoolManifest = z.infer<typeof CEPH_BLOCK_POOL>;
export type CephPoolSpec = z.infer<typeof CEPH_POOL_SPEC>;
export type CephFilesystemManifest = z.infer<typeof CEPH_FILESYSTEM>;
export type PriorityClassManifest = z.infer<typeof PRIORITY_CLASS>;
export type WorkloadManifest = z.infer<typeof WORKLOAD> & {
  readonly kind: "Deployment" | "StatefulSet" | "DaemonSet";
  /**
   * Set if the workload has no manifest of its own in the files, and is derived from an operator's resource
   * or from live pods.
   */
  readonly isDerived?: true;
  /**
   * Set if the workload stands for the pods of a Job, or for a pod without a controller. Only `whatif` has
   * such workloads.
   */
  readonly transient?: "Job" | "Pod";
  /** The names of each replica's PersistentVolumeClaims. It is set if they are known only from live pods. */
  readonly claimsOfReplicas?: readonly (readonly string[])[];
  /** What the operator's resource says about the workload, if the files have that resource. */
  readonly operated?: {
    /** The disruption budget that the operator creates. Without a selector, it covers this workload. */
    readonly budget?: Partial<BudgetManifest["spec"]>;
    readonly isSynchronous?: boolean;
    /** The minimum number of standbys that the primary needs in order to accept writes. */
    readonly requiredStandbys?: number;
    /**
     * The values for the scenario key `failover` that differ from the defaults of the failover manager, such
     * as Patroni.
     */
    readonly failover?: Readonly<Record<string, unknown>>;
    /** The number of pods that hold data and can be lost without an outage. */
    readonly spare?: number;
    /**
     * The product's rack awareness. `key` is the node label that names the rack, and `copies` is the number
     * of data copies that are spread over the racks.
     */
    readonly rack?: { readonly key: string; readonly copies: number };
  };
};
