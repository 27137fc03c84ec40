/** Reads the Elasticsearch clusters of Elastic Cloud on Kubernetes (ECK). */
import { z } from "zod";
import { majoritySize } from "../../../../model/structure/terms.ts";
import { sumBy } from "../../../../statistics/sum.ts";
import { optionalList } from "../../kubernetes.ts";
import { HOSTNAME_LABEL } from "../../kubernetes-selectors.ts";
import {
  CLAIM,
  CONTAINER_RESOURCES,
  DISRUPTION_BUDGET,
  METADATA,
  missingOrNull,
  optionalCount,
  optionalText,
  POD_SPEC,
} from "../schemas.ts";
import { type OperatorReader, podAntiAffinityOver, selectorFor, ZONE_KEY } from "./operator.ts";
import { replicatedDataRequirementBuilder } from "./racks.ts";

const ROLES = missingOrNull(z.union([z.array(z.string()), z.string()]));
const NODE_SET = z.object({
  name: z.string(),
  count: optionalCount,
  config: missingOrNull(
    z.object({
      "node.roles": ROLES,
      "node.master": z.unknown().optional(),
      "node.data": z.unknown().optional(),
      node: missingOrNull(z.object({ roles: ROLES })),
    }),
  ),
  zoneAwareness: missingOrNull(z.object({ topologyKey: optionalText })),
  podTemplate: missingOrNull(z.object({ spec: missingOrNull(POD_SPEC) })),
  volumeClaimTemplates: optionalList(CLAIM.pick({ spec: true })),
});
const ELASTICSEARCH = z.object({
  metadata: METADATA,
  spec: z.object({
    nodeSets: optionalList(NODE_SET),
    podDisruptionBudget: missingOrNull(
      z.object({ metadata: missingOrNull(z.object({})), spec: missingOrNull(DISRUPTION_BUDGET.shape.spec) }),
    ),
  }),
});

const [CLUSTER, MASTER, DATA] = ["cluster-name", "node-master", "node-data"].map(
  (key) => `elasticsearch.k8s.elastic.co/${key}`,
);
/** The memory that ECK requests for an Elasticsearch node by default. The node's default volume is 1 GiB. */
const DEFAULT_RESOURCES = CONTAINER_RESOURCES.parse({ requests: { memory: "2Gi" } });

export const elastic: OperatorReader = {
  kinds: { Elasticsearch: /^elasticsearch\.k8s\.elastic\.co\// },
  irrelevant:
    "http transport auth secureSettings monitoring volumeClaimDeletePolicy updateStrategy config.node.store* config.xpack*",
  read: (read) =>
    read("Elasticsearch", ELASTICSEARCH).flatMap(({ metadata, spec }) =>
      spec.nodeSets.map(({ name, count = 0, config, zoneAwareness, podTemplate, volumeClaimTemplates }) => {
        const roles = config?.["node.roles"] ?? config?.node?.roles;
        const has = (role: "master" | "data"): string =>
          String(roles === undefined ? (config?.[`node.${role}`] ?? true) : String(roles).includes(role));
        const [pod, claim] = [podTemplate?.spec, volumeClaimTemplates[0]?.spec];
        const ofCluster = { [CLUSTER]: metadata.name, "common.k8s.elastic.co/type": "elasticsearch" };
        const ofSet = { "elasticsearch.k8s.elastic.co/statefulset-name": `${metadata.name}-es-${name}` };
        const key = zoneAwareness && (zoneAwareness.topologyKey || ZONE_KEY);
        const spreads = pod?.topologySpreadConstraints ?? [];
        // An empty `podDisruptionBudget` map disables the default budget.
        const { metadata: keepsDefault, spec: budget } = spec.podDisruptionBudget ?? {
          metadata: {},
          spec: undefined,
        };
        return {
          metadata: { ...metadata, name: `${metadata.name}-es-${name}` },
          replicas: count,
          labels: { ...ofCluster, ...ofSet, [MASTER]: has("master"), [DATA]: has("data") },
          resources: pod?.containers.some(({ resources }) => resources) ? undefined : DEFAULT_RESOURCES,
          pod: {
            ...pod,
            topologySpreadConstraints:
              key && !spreads.some(({ topologyKey }) => topologyKey === key)
                ? [...spreads, { topologyKey: key, labelSelector: selectorFor(ofSet) }]
                : spreads,
            affinity: pod?.affinity ?? { podAntiAffinity: podAntiAffinityOver(HOSTNAME_LABEL, ofCluster) },
          },
          volume: {
            size: claim?.resources?.requests?.storage ?? 2 ** 30,
            storageClass: claim?.storageClassName,
          },
          services: ["http", "internal-http"].map((suffix) => `${metadata.name}-es-${suffix}`),
          budget: budget ?? (keepsDefault && { selector: selectorFor(ofCluster), maxUnavailable: 1 }),
          rack: key ? { key, copies: 2 } : undefined,
        };
      }),
    ),
  cluster: {
    needs: () => "a majority of the master nodes, and all data nodes but one",
    nameOf: (labels) => labels[MASTER] && labels[CLUSTER],
    define: (members, around) => {
      const [masters, data] = [MASTER, DATA].map((role) =>
        members.filter(({ labels }) =>
          Object.keys(labels).some((key) => key.startsWith(role) && labels[key] === "true"),
        ),
      );
      const ofData = replicatedDataRequirementBuilder(data, around);
      return (names) => {
        const some = (count: number, nodes: typeof members): string =>
          `${count} of ${names.podsOf(nodes.map(({ id }) => id))}`;
        const needs = [
          masters[0] && some(majoritySize(sumBy(masters, ({ count }) => count)), masters),
          data[0] && ofData(names),
        ].filter(Boolean);
        return { needs: needs.length > 0 ? [...new Set(needs)] : some(1, members) };
      };
    },
  },
};
