/** Reads the Kafka clusters of Strimzi, with node pools or with ZooKeeper. */
import { z } from "zod";
import { sumBy } from "../../../../statistics/sum.ts";
import { optionalList, RESOURCE_QUANTITY } from "../../kubernetes.ts";
import { createObjectFinder } from "../objects.ts";
import {
  CONTAINER_RESOURCES,
  LABELED_METADATA,
  METADATA,
  missingOrNull,
  optionalCount,
  optionalText,
  POD_SPEC,
} from "../schemas.ts";
import { type OperatedPods, type OperatorReader, selectorFor } from "./operator.ts";
import { replicatedDataRequirementBuilder } from "./racks.ts";

const DISK = z.object({ type: optionalText, size: missingOrNull(RESOURCE_QUANTITY), class: optionalText });
const NODES = z.object({
  replicas: optionalCount,
  roles: optionalList(z.string()),
  resources: CONTAINER_RESOURCES,
  storage: missingOrNull(DISK.extend({ volumes: optionalList(DISK) })),
  template: missingOrNull(
    z.object({
      pod: missingOrNull(POD_SPEC),
      podDisruptionBudget: missingOrNull(z.object({ maxUnavailable: optionalCount })),
    }),
  ),
  rack: missingOrNull(z.object({ topologyKey: optionalText })),
  config: missingOrNull(
    z.object({
      "default.replication.factor": missingOrNull(z.coerce.number()),
      "min.insync.replicas": missingOrNull(z.coerce.number()),
      "offsets.topic.replication.factor": missingOrNull(z.coerce.number()),
      "transaction.state.log.replication.factor": missingOrNull(z.coerce.number()),
      "transaction.state.log.min.isr": missingOrNull(z.coerce.number()),
    }),
  ),
});
const POOL = z.object({ metadata: LABELED_METADATA, spec: NODES });
const KAFKA = z.object({
  metadata: METADATA,
  spec: z.object({ kafka: missingOrNull(NODES), zookeeper: missingOrNull(NODES) }),
});

const [CLUSTER, NAME, CONTROLLER, BROKER] = ["cluster", "name", "controller-role", "broker-role"].map(
  (key) => `strimzi.io/${key}`,
);

/**
 * Returns the number of replicas that every topic can lose and still accept writes. This includes the
 * internal topics for offsets and transactions.
 */
function spareBrokers(config: NonNullable<z.infer<typeof NODES>["config"]>): number {
  const inSync = config["min.insync.replicas"] ?? 1;
  const spare = Math.min(
    (config["default.replication.factor"] ?? inSync + 1) - inSync,
    (config["offsets.topic.replication.factor"] ?? Infinity) - inSync,
    (config["transaction.state.log.replication.factor"] ?? Infinity) -
      (config["transaction.state.log.min.isr"] ?? 2),
  );
  return Math.max(0, Math.floor(spare));
}

function podsOf(
  { metadata, spec: { kafka } }: z.infer<typeof KAFKA>,
  pool: string,
  nodes: z.infer<typeof NODES>,
): OperatedPods {
  const { replicas = 0, roles, storage } = nodes;
  const isZooKeeper = pool === "zookeeper" && roles.length === 0;
  const isBroker = roles.includes("broker") || (roles.length === 0 && !isZooKeeper);
  const shared = isZooKeeper ? undefined : kafka;
  const disks = [storage ?? [], storage?.volumes ?? []]
    .flat()
    .filter(({ type }) => type === "persistent-claim");
  const { "default.replication.factor": copies } = kafka?.config ?? {};
  const ofAllPools = { [NAME]: `${metadata.name}-${isZooKeeper ? "zookeeper" : "kafka"}` };
  const key = isBroker ? kafka?.rack?.topologyKey : undefined;
  return {
    metadata: { ...metadata, name: `${metadata.name}-${pool}` },
    replicas,
    labels: {
      [CLUSTER]: metadata.name,
      ...ofAllPools,
      [CONTROLLER]: String(roles.includes("controller")),
      [BROKER]: String(isBroker),
      "strimzi.io/kind": "Kafka",
      "strimzi.io/pool-name": pool,
    },
    resources: nodes.resources ?? shared?.resources,
    pod: nodes.template?.pod ?? shared?.template?.pod,
    volume: disks[0] && { size: sumBy(disks, ({ size }) => size), storageClass: disks[0].class },
    services: isBroker ? ["bootstrap", "brokers"].map((suffix) => `${metadata.name}-kafka-${suffix}`) : [],
    budget: {
      selector: selectorFor(ofAllPools),
      maxUnavailable: (shared ?? nodes).template?.podDisruptionBudget?.maxUnavailable ?? 1,
    },
    rack: key ? { key, copies: copies || 3 } : undefined,
    spare: kafka?.config && spareBrokers(kafka.config),
  };
}

export const strimzi: OperatorReader = {
  kinds: { Kafka: /^kafka\.strimzi\.io\//, KafkaNodePool: /^kafka\.strimzi\.io\// },
  irrelevant: `listeners authorization metadataVersion metricsConfig jvmOptions jmxOptions quotas entityOperator kafkaExporter
    cruiseControl clusterCa clientsCa deleteClaim kraftMetadata volumes.id config.log.* config.num.* config.auto.* config.compression.type
    config.*.bytes config.ssl.* config.replica.selector.class *Service *Ingress *Route *Container`,
  read(read) {
    const clusters = read("Kafka", KAFKA);
    const named = createObjectFinder(clusters);
    const pools = read("KafkaNodePool", POOL).map(({ metadata: { name, namespace, labels }, spec }) => {
      const missing = KAFKA.parse({ metadata: { name: labels[CLUSTER] ?? "kafka", namespace }, spec: {} });
      return { name, spec, cluster: named(labels[CLUSTER], namespace)[0] ?? missing };
    });
    const pooled = new Set(pools.map(({ cluster }) => cluster));
    return [
      ...pools.map(({ cluster, name, spec }) => podsOf(cluster, name, spec)),
      ...clusters.flatMap((cluster) =>
        Object.entries(cluster.spec).flatMap(([part, nodes]) =>
          nodes && !(part === "kafka" && pooled.has(cluster)) ? podsOf(cluster, part, nodes) : [],
        ),
      ),
    ];
  },
  cluster: {
    needs: () =>
      "a quorum of controllers, and enough brokers or racks to keep min.insync.replicas (by default all but one)",
    nameOf: (labels) =>
      labels[CONTROLLER] || labels[BROKER] || /-(kafka|zookeeper)$/.test(labels[NAME] ?? "")
        ? labels[CLUSTER]
        : undefined,
    define: (members, around) => {
      const keepers = members.filter(({ labels }) => labels[NAME]?.endsWith("-zookeeper"));
      const voters =
        keepers.length > 0 ? keepers : members.filter(({ labels }) => labels[CONTROLLER] === "true");
      const brokers = members.filter(
        (member) => !keepers.includes(member) && member.labels[BROKER] !== "false",
      );
      const needed = replicatedDataRequirementBuilder(brokers, around);
      return (names) => ({
        needs: brokers[0] && needed(names),
        quorum: voters[0] && { "kafka-metadata": names.podsOf(voters.map(({ id }) => id)) },
        // KRaft's controller.quorum.fetch.timeout.ms defaults to 2 s. ZooKeeper is assumed to be equally
        // fast.
        "election-timeout": voters[0] && "2s",
      });
    },
  },
};
