/** Reads the servers of the Keycloak operator, each of which has a database and by default an Ingress. */
import { z } from "zod";
import {
  CONTAINER_RESOURCES,
  METADATA,
  missingOrNull,
  optionalBoolean,
  optionalCount,
  optionalText,
  POD_SPEC,
  textOrEmpty,
} from "../schemas.ts";
import type { OperatorReader } from "./operator.ts";

const KEYCLOAK = z.object({
  metadata: METADATA,
  spec: z.object({
    instances: optionalCount,
    resources: CONTAINER_RESOURCES,
    scheduling: missingOrNull(POD_SPEC),
    unsupported: missingOrNull(
      z.object({ podTemplate: missingOrNull(z.object({ spec: missingOrNull(POD_SPEC) })) }),
    ),
    db: missingOrNull(z.object({ url: textOrEmpty, host: textOrEmpty })),
    ingress: missingOrNull(z.object({ enabled: optionalBoolean, className: optionalText })),
  }),
});

/** The memory that the operator requests by default. */
const DEFAULT_RESOURCES = CONTAINER_RESOURCES.parse({ requests: { memory: "1700Mi" } });

function statedFields(spec: object = {}): object {
  return Object.fromEntries(Object.entries(spec).filter(([, value]) => Object.keys(value ?? {}).length > 0));
}

export const keycloak: OperatorReader = {
  kinds: { Keycloak: /^k8s\.keycloak\.org\// },
  irrelevant: `hostname http httpManagement proxy features additionalOptions bootstrapAdmin truststores tracing transaction
    startOptimized networkPolicy serviceMonitor tlsSecret db.*`,
  read: (read) =>
    read("Keycloak", KEYCLOAK).map(
      ({ metadata, spec: { instances = 1, resources, scheduling, unsupported, db, ingress } }) => ({
        metadata,
        replicas: instances,
        labels: {
          app: "keycloak",
          "app.kubernetes.io/component": "server",
          "app.kubernetes.io/instance": metadata.name,
          "app.kubernetes.io/managed-by": "keycloak-operator",
        },
        resources: resources ?? DEFAULT_RESOURCES,
        pod: {
          // The operator's default topology spread over zones and nodes is not added. Like the scheduler's
          // default spread, it is only a preference.
          ...scheduling,
          ...statedFields(unsupported?.podTemplate?.spec),
          containers: [
            {
              env: [
                db?.url ? { name: "KC_DB_URL", value: db.url } : { name: "KC_DB_URL_HOST", value: db?.host },
              ],
            },
          ],
        },
        services: [`${metadata.name}-service`],
        ingress:
          ingress?.enabled === false
            ? undefined
            : { name: `${metadata.name}-ingress`, className: ingress?.className },
      }),
    ),
};
