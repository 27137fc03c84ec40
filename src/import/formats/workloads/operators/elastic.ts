/** Reads the Elasticsearch clusters of Elastic Cloud on Kubernetes (ECK). */
import { z } from "zod";
import { majority } from "../../../../model/terms.ts";
import { sum } from "../../../inventory.ts";
import { optionalList } from "../../kubernetes.ts";
import { HOSTNAME_LABEL } from "../../kubernetes-selectors.ts";
import { CLAIM, METADATA, maybe, POD_SPEC, RESOURCES, whole } from "../schemas.ts";
import { apartOver, type Operator } from "./operator.ts";

const ROLES = maybe(z.union([z.array(z.string()), z.string()]));
const NODE_SET = z.object({
  name: z.string(),
  count: whole,
  config: maybe(
    z.object({
      "node.roles": ROLES,
      "node.master": z.unknown().optional(),
      "node.data": z.unknown().optional(),
      node: maybe(z.object({ roles: ROLES })),
    }),
  ),
  podTemplate: maybe(z.object({ spec: maybe(POD_SPEC) })),
  volumeClaimTemplates: optionalList(CLAIM.pick({ spec: true })),
});
const ELASTICSEARCH = z.object({ metadata: METADATA, spec: z.object({ nodeSets: optionalList(NODE_SET) }) });

const [CLUSTER, MASTER, DATA] = ["cluster-name", "node-master", "node-data"].map(
  (key) => `elasticsearch.k8s.elastic.co/${key}`,
);
/** ECK gives a node 2 GiB of memory and a volume of 1 GiB by default. */
const DEFAULT_RESOURCES = RESOURCES.parse({ requests: { memory: "2Gi" } });

export const elastic: Operator = {
  kinds: { Elasticsearch: /^elasticsearch\.k8s\.elastic\.co\// },
  read: (read) =>
    read("Elasticsearch", ELASTICSEARCH).flatMap(({ metadata, spec }) =>
      spec.nodeSets.map(({ name, count = 0, config, podTemplate, volumeClaimTemplates }) => {
        const roles = config?.["node.roles"] ?? config?.node?.roles;
        const has = (role: "master" | "data"): string =>
          String(roles === undefined ? (config?.[`node.${role}`] ?? true) : String(roles).includes(role));
        const [pod, claim] = [podTemplate?.spec, volumeClaimTemplates[0]?.spec];
        const ofCluster = { [CLUSTER]: metadata.name, "common.k8s.elastic.co/type": "elasticsearch" };
        return {
          metadata: { ...metadata, name: `${metadata.name}-es-${name}` },
          replicas: count,
          labels: { ...ofCluster, [MASTER]: has("master"), [DATA]: has("data") },
          resources: pod?.containers.some(({ resources }) => resources) ? undefined : DEFAULT_RESOURCES,
          pod: {
            ...pod,
            affinity: pod?.affinity ?? { podAntiAffinity: apartOver(HOSTNAME_LABEL, ofCluster) },
          },
          volume: {
            size: claim?.resources?.requests?.storage ?? 2 ** 30,
            storageClass: claim?.storageClassName,
          },
          services: ["http", "internal-http"].map((suffix) => `${metadata.name}-es-${suffix}`),
          hasBudget: true,
        };
      }),
    ),
  cluster: {
    needs: "a majority of the master nodes, and all data nodes but one",
    nameOf: (labels) => labels[MASTER] && labels[CLUSTER],
    define:
      (members) =>
      ({ podsOf }) => {
        const needs = [MASTER, DATA].flatMap((role) => {
          const nodes = members.filter(({ labels }) =>
            Object.keys(labels).some((key) => key.startsWith(role) && labels[key] === "true"),
          );
          const total = sum(nodes, ({ count }) => count);
          const needed = role === MASTER ? majority(total) : Math.max(1, total - 1);
          return total === 0 ? [] : `${needed} of ${podsOf(nodes.map(({ id }) => id))}`;
        });
        return {
          needs: needs.length > 0 ? [...new Set(needs)] : `1 of ${podsOf(members.map(({ id }) => id))}`,
        };
      },
  },
};
