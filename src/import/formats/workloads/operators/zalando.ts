/** Reads the Patroni clusters of Zalando's Postgres operator, which by default sets no anti-affinity. */
import { z } from "zod";
import { RESOURCE_QUANTITY } from "../../kubernetes.ts";
import {
  METADATA,
  missingOrNull,
  NODE_AFFINITY,
  optionalBoolean,
  optionalCount,
  optionalText,
  POD_SPEC,
} from "../schemas.ts";
import { databaseClusterDefinition, type OperatedPods, type OperatorReader } from "./operator.ts";

const PATRONI = z.object({
  synchronous_mode: optionalBoolean,
  synchronous_mode_strict: optionalBoolean,
  synchronous_node_count: optionalCount,
  failsafe_mode: optionalBoolean,
  ttl: optionalCount,
  loop_wait: optionalCount,
  retry_timeout: optionalCount,
});

const POSTGRESQL = z.object({
  metadata: METADATA,
  spec: POD_SPEC.pick({ resources: true, tolerations: true, topologySpreadConstraints: true }).extend({
    numberOfInstances: optionalCount,
    nodeAffinity: NODE_AFFINITY,
    podPriorityClassName: optionalText,
    volume: missingOrNull(z.object({ size: missingOrNull(RESOURCE_QUANTITY), storageClass: optionalText })),
    patroni: missingOrNull(PATRONI),
  }),
});

/**
 * Converts Patroni's settings to replication and failover settings. The leader renews its lock every
 * `loop_wait`, stops retrying after `retry_timeout`, and loses the lock after `ttl`.
 */
function patroniSettings(patroni: z.infer<typeof PATRONI>): Partial<OperatedPods> {
  const [ttl, loop, retry] = [patroni.ttl || 30, patroni.loop_wait || 10, patroni.retry_timeout || 10];
  return {
    isSynchronous: patroni.synchronous_mode,
    requiredStandbys: patroni.synchronous_mode && patroni.synchronous_mode_strict ? 1 : undefined,
    failover: {
      failsafe: patroni.failsafe_mode || undefined,
      synchronousStandbys: patroni.synchronous_node_count || undefined,
      takes: patroni.ttl || patroni.loop_wait ? `${Math.max(0, ttl - loop)}s..${ttl}s` : undefined,
      lease: patroni.retry_timeout || patroni.loop_wait ? `${retry}s..${retry + loop}s` : undefined,
    },
  };
}

export const zalando: OperatorReader = {
  kinds: { postgresql: /^acid\.zalan\.do\// },
  irrelevant: `teamId users* databases preparedDatabases postgresql dockerImage spilo* tls clone streams *Annotations
    allowedSourceRanges enable*LoadBalancer enableShmVolume *ogicalBackup* initdb pg_hba slots iops throughput`,
  read: (read) =>
    read("postgresql", POSTGRESQL).map(({ metadata, spec }) => ({
      metadata,
      replicas: spec.numberOfInstances ?? 1,
      labels: { application: "spilo", "cluster-name": metadata.name },
      resources: spec.resources,
      pod: {
        tolerations: spec.tolerations,
        topologySpreadConstraints: spec.topologySpreadConstraints,
        priorityClassName: spec.podPriorityClassName,
        affinity: { nodeAffinity: spec.nodeAffinity },
      },
      volume: spec.volume ?? {},
      services: ["", "-repl", "-pooler"].map((suffix) => metadata.name + suffix),
      isOrdered: true,
      // The budget protects the primary until the operator has switched over to a standby. A database with a
      // single instance gets no budget, because the operator moves that instance's pod.
      budget: (spec.numberOfInstances ?? 1) > 1 ? { minAvailable: 1 } : undefined,
      ...(spec.patroni && patroniSettings(spec.patroni)),
    })),
  cluster: {
    ...databaseClusterDefinition("patroni", "spilo-role"),
    nameOf: (labels) => (labels.application === "spilo" ? labels["cluster-name"] : undefined),
  },
};
