/** Reads the databases and poolers of CloudNativePG (api/v1/cluster_types.go). */

import { z } from "zod";
import { AUTOMATIC_FAILOVER_DEFAULTS, FAILOVER_MANAGER_DEFAULTS } from "../../../../catalog/failover.ts";
import type { SourcedDefault } from "../../../../catalog/sourced-default.ts";
import type { RawMap } from "../../../../scenario/paths.ts";
import { RESOURCE_QUANTITY } from "../../kubernetes.ts";
import { HOSTNAME_LABEL } from "../../kubernetes-selectors.ts";
import {
  CLAIM,
  METADATA,
  missingOrNull,
  NODE_AFFINITY,
  optionalBoolean,
  optionalCount,
  optionalText,
  POD_AFFINITY,
  POD_SPEC,
} from "../schemas.ts";
import { databaseClusterDefinition, type OperatorReader, podAntiAffinityOver } from "./operator.ts";

const HIBERNATION = "cnpg.io/hibernation";

const CLUSTER = z.object({
  metadata: METADATA.extend({
    annotations: missingOrNull(z.object({ [HIBERNATION]: z.unknown().optional() })),
  }),
  spec: POD_SPEC.pick({ resources: true, priorityClassName: true, topologySpreadConstraints: true }).extend({
    instances: optionalCount,
    enablePDB: optionalBoolean,
    minSyncReplicas: optionalCount,
    maxSyncReplicas: optionalCount,
    failoverDelay: optionalCount,
    livenessProbeTimeout: optionalCount,
    probes: missingOrNull(
      z.object({
        liveness: missingOrNull(
          z.object({ isolationCheck: missingOrNull(z.object({ enabled: optionalBoolean })) }),
        ),
      }),
    ),
    postgresql: missingOrNull(
      z.object({
        synchronous: missingOrNull(z.object({ number: optionalCount, dataDurability: optionalText })),
      }),
    ),
    storage: missingOrNull(
      z.object({
        size: missingOrNull(RESOURCE_QUANTITY),
        storageClass: optionalText,
        pvcTemplate: CLAIM.shape.spec,
      }),
    ),
    affinity: missingOrNull(
      POD_SPEC.pick({ nodeSelector: true, tolerations: true }).extend({
        nodeAffinity: NODE_AFFINITY,
        enablePodAntiAffinity: optionalBoolean,
        podAntiAffinityType: optionalText,
        topologyKey: optionalText,
        additionalPodAntiAffinity: POD_AFFINITY,
        additionalPodAffinity: POD_AFFINITY,
      }),
    ),
  }),
});

function failoverOf({
  failoverDelay,
  livenessProbeTimeout,
  probes,
}: z.infer<typeof CLUSTER>["spec"]): RawMap {
  const defaults = { ...AUTOMATIC_FAILOVER_DEFAULTS, ...FAILOVER_MANAGER_DEFAULTS["cloudnative-pg"] };
  const delayed = (key: string): string | undefined =>
    failoverDelay
      ? String((defaults[key] as SourcedDefault).value).replace(/\d+/g, (seconds) =>
          String(Number(seconds) + failoverDelay),
        )
      : undefined;
  // The liveness probe runs every 10 s, so an isolated primary stops within the last 10 s of its timeout.
  const lease = livenessProbeTimeout
    ? `${Math.max(0, livenessProbeTimeout - 10)}s..${livenessProbeTimeout}s`
    : undefined;
  return {
    takes: delayed("takes"),
    databaseTakes: delayed("databaseTakes"),
    ...(probes?.liveness?.isolationCheck?.enabled === false ? { lease: "never", fencing: false } : { lease }),
  };
}

export const cloudNativePg: OperatorReader = {
  kinds: { Cluster: /^postgresql\.cnpg\.io\// },
  irrelevant: `description bootstrap backup plugins externalClusters certificates monitoring managed superuserSecret
    enableSuperuserAccess imageCatalogRef inheritedMetadata serviceAccountTemplate seccompProfile podSecurityContext postgresUID postgresGID
    parameters pg_hba pg_ident ldap shared_preload_libraries extensions enableAlterSystem syncReplicaElectionConstraint synchronous.method
    replicationSlots resizeInUseVolumes primaryUpdate* startDelay stopDelay smartShutdownTimeout switchoverDelay isolationCheck.*Timeout`,
  read: (read) =>
    read("Cluster", CLUSTER).map(({ metadata, spec }) => {
      const { affinity, storage, resources, priorityClassName, topologySpreadConstraints } = spec;
      const labels = { "cnpg.io/cluster": metadata.name, "cnpg.io/podRole": "instance" };
      const apart = podAntiAffinityOver(
        affinity?.topologyKey || HOSTNAME_LABEL,
        labels,
        affinity?.podAntiAffinityType === "required",
      );
      const podAntiAffinity = affinity?.enablePodAntiAffinity === false ? {} : apart;
      for (const [key, terms] of Object.entries(affinity?.additionalPodAntiAffinity ?? {}))
        podAntiAffinity[key] = [...(podAntiAffinity[key] ?? []), ...terms];
      const { instances = 1, postgresql: { synchronous } = {} } = spec;
      // The operator switches the primary over to a standby when its node is cordoned. A single instance has
      // no standby, so its disruption budget blocks the drain.
      const budget = instances > 1 ? { maxUnavailable: 1 } : { minAvailable: 1 };
      return {
        metadata,
        replicas: metadata.annotations?.[HIBERNATION] === "on" ? 0 : instances,
        labels,
        resources,
        pod: {
          ...affinity,
          priorityClassName,
          topologySpreadConstraints,
          affinity: { ...affinity, podAntiAffinity, podAffinity: affinity?.additionalPodAffinity },
        },
        volume: {
          size: storage?.size ?? storage?.pvcTemplate?.resources?.requests?.storage,
          storageClass: storage?.storageClass ?? storage?.pvcTemplate?.storageClassName,
        },
        services: ["rw", "ro", "r"].map((suffix) => `${metadata.name}-${suffix}`),
        budget: spec.enablePDB === false ? undefined : budget,
        isSynchronous: Boolean(spec.minSyncReplicas || spec.maxSyncReplicas || synchronous),
        requiredStandbys: synchronous?.dataDurability === "preferred" ? undefined : synchronous?.number,
        failover: failoverOf(spec),
      };
    }),
  cluster: {
    ...databaseClusterDefinition("cloudnative-pg", "cnpg.io/instanceRole"),
    promotedBy: /(^|\/)cloudnative-pg$/,
    nameOf: (labels) => (labels["cnpg.io/poolerName"] ? undefined : labels["cnpg.io/cluster"]),
  },
  callOf: (labels) => labels["cnpg.io/poolerName"] && `${labels["cnpg.io/cluster"]}-rw`,
};
