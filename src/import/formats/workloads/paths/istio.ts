/**
 * Reads the VirtualServices that Istio's gateways publish. Also reads Istio's settings for external
 * authorization.
 */
import { parseDocument } from "yaml";
import { z } from "zod";
import { LENIENT_KUBERNETES_LABELS, optionalList } from "../../kubernetes.ts";
import { exactLabelRequirements } from "../../kubernetes-selectors.ts";
import { CONFIG_MAP } from "../network-schemas.ts";
import { createObjectFinder, type NamedObject, namespaceOf, type ObjectReader } from "../objects.ts";
import { METADATA, missingOrNull, type ObjectIdentity, optionalText, textOrEmpty } from "../schemas.ts";
import { ALL_NAMESPACES, type WorkloadIndex } from "../workload-index.ts";
import { servicesNamedBy } from "./addresses.ts";
import type { AuthServer } from "./traefik.ts";

const GATEWAY = z.object({ metadata: METADATA, spec: z.object({ selector: LENIENT_KUBERNETES_LABELS }) });
const RULES = optionalList(
  z.object({
    route: optionalList(
      z.object({ destination: z.object({ host: textOrEmpty }), weight: missingOrNull(z.number()) }),
    ),
    delegate: missingOrNull(METADATA),
  }),
);
const VIRTUAL_SERVICE = z.object({
  metadata: METADATA,
  spec: z.object({
    gateways: optionalList(textOrEmpty),
    hosts: optionalList(textOrEmpty),
    http: RULES,
    tls: RULES,
    tcp: RULES,
  }),
});
const POLICY = z.object({
  metadata: METADATA,
  spec: missingOrNull(
    z.object({
      action: optionalText,
      provider: missingOrNull(z.object({ name: textOrEmpty })),
      selector: missingOrNull(z.object({ matchLabels: LENIENT_KUBERNETES_LABELS })),
    }),
  ),
});
const SERVER = missingOrNull(z.object({ service: textOrEmpty }));
const MESH = z.object({
  extensionProviders: optionalList(
    z.object({ name: textOrEmpty, envoyExtAuthzHttp: SERVER, envoyExtAuthzGrpc: SERVER }),
  ),
});
/** A policy in this namespace applies to all namespaces. */
const ROOT_NAMESPACE = "istio-system";

export interface IstioRoute extends NamedObject {
  readonly backends: readonly ObjectIdentity[];
  readonly hosts: readonly string[];
  readonly gateway: string;
  /**
   * The proxy workloads that the VirtualService's Gateways select. It is undefined if the files have none of
   * those Gateways.
   */
  readonly proxies?: readonly number[];
}

export function istioRoutes(read: ObjectReader, index: WorkloadIndex): IstioRoute[] {
  const all = read("VirtualService", VIRTUAL_SERVICE);
  const [named, gatewayNamed] = [createObjectFinder(all), createObjectFinder(read("IstioGateway", GATEWAY))];
  return all.flatMap((virtual) => {
    const { metadata, spec } = virtual;
    const names = spec.gateways.filter((name) => name !== "mesh");
    const delegates = spec.http.flatMap(({ delegate }) =>
      delegate ? named(delegate.name, delegate.namespace ?? metadata.namespace) : [],
    );
    const backends = [virtual, ...delegates].flatMap(destinationsOf);
    if (names.length === 0) return [];
    const gateways = names.flatMap((reference) => {
      const [name, namespace] = reference.includes("/")
        ? reference.split("/").reverse()
        : reference.split(".");
      return gatewayNamed(name, namespace ?? metadata.namespace);
    });
    const selected = gateways
      .map((gateway) => exactLabelRequirements(gateway.spec.selector))
      .flatMap((selector) => (selector.length > 0 ? index.matching(selector, [ALL_NAMESPACES]) : []));
    const proxies = gateways.length > 0 ? [...new Set(selected)] : undefined;
    return { metadata, backends, hosts: spec.hosts, gateway: names[0], proxies };
  });
}

function destinationsOf({ metadata, spec }: z.infer<typeof VIRTUAL_SERVICE>): ObjectIdentity[] {
  return [...spec.http, ...spec.tls, ...spec.tcp]
    .flatMap(({ route }) => route.filter(({ weight }) => weight !== 0 || route.length === 1))
    .map(({ destination: { host } }) => {
      const { name = host, namespace = metadata.namespace } = servicesNamedBy(host).at(-1) ?? {};
      return { name, namespace };
    });
}

/** Returns the servers of the CUSTOM authorization policies, each with the workloads that it guards. */
export function istioAuthServers(
  read: ObjectReader,
  index: WorkloadIndex,
): (AuthServer & { readonly guarded: ReadonlySet<number> })[] {
  const policies = read("AuthorizationPolicy", POLICY).filter(({ spec }) => spec?.action === "CUSTOM");
  if (policies.length === 0) return [];
  const providers = read("ConfigMap", CONFIG_MAP).flatMap(({ metadata, data }) =>
    metadata.name.startsWith("istio") && data.mesh ? providersIn(data.mesh) : [],
  );
  return policies.map(({ metadata, spec }) => {
    const provider = providers.find(({ name }) => name === spec?.provider?.name);
    const host = (provider?.envoyExtAuthzHttp ?? provider?.envoyExtAuthzGrpc)?.service ?? "";
    const scope = metadata.namespace === ROOT_NAMESPACE ? ALL_NAMESPACES : namespaceOf(metadata);
    const guarded = new Set(
      index.matching(exactLabelRequirements(spec?.selector?.matchLabels ?? {}), [scope]),
    );
    return { url: host.replace(/.*\//, ""), namespace: metadata.namespace, guarded };
  });
}

/**
 * Returns the extension providers in Istio's mesh configuration. If the configuration is unreadable, it
 * returns an empty list, and the policies' authorization servers are then reported as missing.
 */
function providersIn(mesh: string): z.infer<typeof MESH>["extensionProviders"] {
  try {
    return MESH.parse(parseDocument(mesh).toJS()).extensionProviders;
  } catch {
    return [];
  }
}
