/**
 * The schemas of the objects that route requests to workloads, such as Services, Ingresses and webhook
 * configurations.
 */
import { z } from "zod";
import { LENIENT_KUBERNETES_LABELS, optionalList } from "../kubernetes.ts";
import { LABEL_SELECTOR } from "../kubernetes-selectors.ts";
import {
  METADATA,
  missingOrNull,
  NAME_AND_NAMESPACE_FIELDS,
  optionalText,
  portOrZero,
  textOrEmpty,
} from "./schemas.ts";

export const SERVICE = z.object({
  metadata: z.object({
    ...NAME_AND_NAMESPACE_FIELDS,
    ownerReferences: z.array(z.unknown()).optional().catch(undefined),
  }),
  spec: missingOrNull(
    z.object({
      type: optionalText,
      selector: LENIENT_KUBERNETES_LABELS,
      ports: optionalList(
        z.object({
          name: textOrEmpty,
          port: portOrZero,
          protocol: textOrEmpty,
          targetPort: z.union([z.number(), textOrEmpty]),
        }),
      ).catch([]),
      clusterIP: textOrEmpty.optional(),
      clusterIPs: z.array(textOrEmpty).optional().catch(undefined),
      externalIPs: z.array(textOrEmpty).optional().catch(undefined),
      loadBalancerIP: textOrEmpty.optional(),
      externalName: textOrEmpty,
      externalTrafficPolicy: textOrEmpty,
      internalTrafficPolicy: textOrEmpty,
    }),
  ),
  status: z
    .object({ loadBalancer: z.object({ ingress: optionalList(z.object({ ip: textOrEmpty })) }) })
    .optional()
    .catch(undefined),
});

export const CONFIG_MAP = z.object({ metadata: METADATA, data: z.record(z.string(), textOrEmpty).catch({}) });

export const INGRESS_CLASS_ANNOTATION = "kubernetes.io/ingress.class";
export const DEFAULT_INGRESS_CLASS_ANNOTATION = "ingressclass.kubernetes.io/is-default-class";

const ANNOTATED = z.object({
  ...NAME_AND_NAMESPACE_FIELDS,
  annotations: missingOrNull(z.record(z.string(), z.union([z.boolean().transform(String), textOrEmpty]))),
});
const BACKEND = missingOrNull(
  z.object({ service: missingOrNull(z.object({ name: optionalText })), serviceName: optionalText }),
);

export const INGRESS = z.object({
  metadata: ANNOTATED,
  spec: missingOrNull(
    z.object({
      ingressClassName: optionalText,
      defaultBackend: BACKEND,
      backend: BACKEND,
      rules: optionalList(
        z.object({
          host: textOrEmpty.optional(),
          http: missingOrNull(z.object({ paths: optionalList(z.object({ backend: BACKEND })) })),
        }),
      ),
    }),
  ),
});

/**
 * The schema of an IngressClass, a GatewayClass or a Gateway, each of which identifies a controller directly
 * or through its class.
 */
export const CONTROLLER_CLASS = z.object({
  metadata: ANNOTATED,
  spec: missingOrNull(
    z.object({ controller: optionalText, controllerName: optionalText, gatewayClassName: optionalText }),
  ),
});

const TARGET = z.object({
  ...NAME_AND_NAMESPACE_FIELDS,
  kind: optionalText,
  weight: missingOrNull(z.number()),
});

export const GATEWAY_ROUTE = z.object({
  metadata: METADATA,
  spec: missingOrNull(
    z.object({
      parentRefs: optionalList(TARGET),
      rules: optionalList(z.object({ backendRefs: optionalList(TARGET) })),
    }),
  ),
});

export const OPENSHIFT_ROUTE = z.object({
  metadata: METADATA,
  spec: missingOrNull(z.object({ to: missingOrNull(TARGET), alternateBackends: optionalList(TARGET) })),
  status: missingOrNull(z.object({ ingress: optionalList(z.object({ routerName: optionalText })) })),
});

const words = optionalList(textOrEmpty);

export const WEBHOOK_CONFIGURATION = z.object({
  apiVersion: optionalText,
  metadata: METADATA,
  webhooks: optionalList(
    z.object({
      failurePolicy: optionalText,
      matchConditions: optionalList(z.unknown()),
      clientConfig: missingOrNull(z.object({ service: missingOrNull(METADATA) })),
      namespaceSelector: missingOrNull(LABEL_SELECTOR),
      objectSelector: missingOrNull(LABEL_SELECTOR),
      rules: optionalList(
        z.object({ apiGroups: words, operations: words, resources: words, scope: optionalText }),
      ),
    }),
  ),
});

export type ServiceManifest = z.infer<typeof SERVICE>;
export type ConfigMapManifest = z.infer<typeof CONFIG_MAP>;
export type IngressManifest = z.infer<typeof INGRESS>;
