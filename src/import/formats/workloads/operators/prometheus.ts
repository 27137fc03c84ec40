/** Reads the Prometheus and Alertmanager resources of the Prometheus operator. */
import { z } from "zod";
import { LENIENT_KUBERNETES_LABELS } from "../../kubernetes.ts";
import { CLAIM, CONTAINER_RESOURCES, METADATA, missingOrNull, optionalCount, POD_SPEC } from "../schemas.ts";
import type { OperatorReader } from "./operator.ts";

const SERVER = z.object({
  metadata: METADATA,
  spec: POD_SPEC.extend({
    replicas: optionalCount,
    shards: missingOrNull(z.int32().min(0).max(1000)),
    podMetadata: missingOrNull(z.object({ labels: LENIENT_KUBERNETES_LABELS })),
    storage: missingOrNull(z.object({ volumeClaimTemplate: missingOrNull(CLAIM.pick({ spec: true })) })),
  }),
});

/** The memory that the operator requests for an Alertmanager by default. */
const ALERTMANAGER_RESOURCES = CONTAINER_RESOURCES.parse({ requests: { memory: "200Mi" } });

const GROUP = /^monitoring\.coreos\.com\//;

export const prometheusOperator: OperatorReader = {
  kinds: { Prometheus: GROUP, Alertmanager: GROUP },
  irrelevant: `*Selector alerting external* retention* scrape* evaluationInterval enable* enforced* additional* remote* routePrefix
    portName listenLocal secrets configMaps configSecret alertmanagerConfig* walCompression tsdb web query* rules volumeMounts paused`,
  read: (read) =>
    ["Prometheus", "Alertmanager"].flatMap((kind) =>
      read(kind, SERVER).flatMap(({ metadata, spec: { resources, ...spec } }) => {
        const product = kind.toLowerCase();
        const claim = spec.storage?.volumeClaimTemplate?.spec;
        return Array.from({ length: spec.shards || 1 }, (_, shard) => ({
          metadata: { ...metadata, name: `${product}-${metadata.name}${shard > 0 ? `-shard-${shard}` : ""}` },
          replicas: spec.replicas ?? 1,
          labels: {
            ...spec.podMetadata?.labels,
            [product]: metadata.name,
            "app.kubernetes.io/name": product,
            "app.kubernetes.io/instance": metadata.name,
            "operator.prometheus.io/name": metadata.name,
            "app.kubernetes.io/managed-by": "prometheus-operator",
            ...(kind === "Prometheus" && { "operator.prometheus.io/shard": String(shard) }),
          },
          resources: resources ?? (kind === "Alertmanager" ? ALERTMANAGER_RESOURCES : undefined),
          pod: spec,
          volume: claim && { size: claim.resources?.requests?.storage, storageClass: claim.storageClassName },
          services: [`${product}-operated`],
        }));
      }),
    ),
};
