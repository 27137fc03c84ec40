/**
 * Reads the entry points of a cluster, such as Ingresses and Gateways, each with its backends and its
 * controller.
 */

import { exactLabelRequirements } from "../../kubernetes-selectors.ts";
import type { Manifests } from "../manifests.ts";
import {
  CONTROLLER_CLASS,
  DEFAULT_INGRESS_CLASS_ANNOTATION,
  GATEWAY_ROUTE,
  INGRESS_CLASS_ANNOTATION,
  type IngressManifest,
  OPENSHIFT_ROUTE,
} from "../network-schemas.ts";
import { createObjectFinder, type NamedObject, namespaceOf } from "../objects.ts";
import type { ObjectIdentity, PodLabels } from "../schemas.ts";
import { ALL_NAMESPACES, type WorkloadIndex } from "../workload-index.ts";
import { istioRoutes } from "./istio.ts";
import { ingressClassPatternOf } from "./products.ts";
import { type AuthServer, TraefikRouting } from "./traefik.ts";

export interface EntryPoint extends NamedObject {
  /** The suffix for the name of the entry point's service, such as "ingress". */
  readonly suffix: string;
  readonly backends: readonly ObjectIdentity[];
  /**
   * The ingress class or gateway that serves the entry point, with the exported workloads that implement it.
   */
  readonly controller?: { readonly name: string; readonly workloads: readonly number[] };
  /** The public host names of the entry point. */
  readonly hosts?: readonly string[];
  readonly authServers?: readonly AuthServer[];
  readonly namesLast?: boolean;
}

const SUFFIXES = new Map<unknown, string>([
  ["LoadBalancer", "lb"],
  ["NodePort", "nodeport"],
]);
const GATEWAY_LABELS = ["gateway.networking.k8s.io/gateway-name", "istio.io/gateway-name"];
const ENVOY_LABEL = "gateway.envoyproxy.io/owning-gateway";
const ROUTER_LABEL = "ingresscontroller.operator.openshift.io/deployment-ingresscontroller";
const AUTH_URL_KEY = /(ingress\.kubernetes\.io|haproxy-ingress\.github\.io)\/auth-url$/;
const MIDDLEWARES_KEY = "traefik.ingress.kubernetes.io/router.middlewares";

/**
 * Looks up the controller workloads that implement an ingress class or a gateway. Each function returns
 * workload IDs.
 */
interface ControllerLookup {
  readonly defaultClass: NamedObject | undefined;
  readonly ofClass: (name: string | undefined) => readonly number[];
  readonly ofGateway: (gateway: ObjectIdentity) => readonly number[];
  readonly labeled: (labels: PodLabels) => readonly number[];
}

function controllersIn(read: Manifests["read"], index: WorkloadIndex): ControllerLookup {
  const [ingressClasses, gatewayClasses, gateways] = ["IngressClass", "GatewayClass", "Gateway"].map((kind) =>
    read(kind, CONTROLLER_CLASS),
  );
  const defaultClass = ingressClasses.find(
    ({ metadata }) => metadata.annotations?.[DEFAULT_INGRESS_CLASS_ANNOTATION] === "true",
  );
  const [classNamed, gatewayNamed] = [
    createObjectFinder([...ingressClasses, ...gatewayClasses]),
    createObjectFinder(gateways),
  ];
  const controllers = index.workloads.flatMap((workload, id) => {
    const words = workload.spec.template.spec.containers
      .flatMap(({ command, args }) => [...command, ...args])
      .join(" ");
    const [own, classes] = [
      /[-.]ingress[-.]?class[= ](\S+)/i.exec(words)?.[1],
      ingressClassPatternOf(workload),
    ];
    return classes === undefined ? [] : { id, classes, own };
  });
  const ofClass = (name: string | undefined): number[] => {
    const { controller, controllerName } = classNamed(name)[0]?.spec ?? {};
    // If no ingress class is named, all ingress controllers except Cilium match, provided that they are the
    // same product. Cilium is left out because it usually provides only the pod network.
    const likely = controllers.filter(({ classes }) =>
      name ? classes.test(controller ?? controllerName ?? name) : !classes.test("cilium"),
    );
    if (!name && new Set(likely.map(({ classes }) => classes)).size > 1) return [];
    const named = controllers.filter(({ own }) => name && own === name);
    return (named.length > 0 ? named : likely.filter(({ own }) => !name || !own || likely.length === 1)).map(
      ({ id }) => id,
    );
  };
  const labeled = (labels: PodLabels, scope = ALL_NAMESPACES): readonly number[] =>
    index.matching(exactLabelRequirements(labels), [scope]);
  const ofGateway = ({ name, namespace }: ObjectIdentity): readonly number[] => {
    const scope = namespaceOf({ namespace });
    const own = [
      ...GATEWAY_LABELS.flatMap((key) => labeled({ [key]: name }, scope)),
      ...labeled({ [`${ENVOY_LABEL}-name`]: name, [`${ENVOY_LABEL}-namespace`]: scope }),
    ];
    return own.length > 0 ? own : ofClass(gatewayNamed(name, namespace)[0]?.spec?.gatewayClassName ?? name);
  };
  return { defaultClass, ofClass, ofGateway, labeled };
}

export function entryPointsOf({ services, ingresses, read }: Manifests, index: WorkloadIndex): EntryPoint[] {
  const { defaultClass, ofClass, ofGateway, labeled } = controllersIn(read, index);
  const traefik = new TraefikRouting(read);
  const authServersOf = ({ annotations = {}, namespace }: IngressManifest["metadata"]): AuthServer[] => [
    ...Object.entries(annotations).flatMap(([key, url]) =>
      AUTH_URL_KEY.test(key) && url ? { url, namespace } : [],
    ),
    ...traefik.authServersOf(
      (annotations[MIDDLEWARES_KEY]?.match(/[^\s,]+/g) ?? []).map((name) => ({ name, namespace })),
    ),
  ];
  return [
    ...ingresses.map(({ metadata, spec }) => {
      const name =
        spec?.ingressClassName ||
        metadata.annotations?.[INGRESS_CLASS_ANNOTATION] ||
        defaultClass?.metadata.name;
      const paths = spec?.rules.flatMap(({ http }) => http?.paths ?? []) ?? [];
      const backends = [...paths.map(({ backend }) => backend), spec?.defaultBackend, spec?.backend]
        .flatMap((backend) => backend?.service?.name ?? backend?.serviceName ?? [])
        .map((service) => ({ name: service, namespace: metadata.namespace }));
      return {
        metadata,
        suffix: "ingress",
        hosts: spec?.rules.flatMap(({ host }) => host || []),
        authServers: authServersOf(metadata),
        backends,
        controller: { name: name ? `class ${name}` : "default class", workloads: ofClass(name) },
      };
    }),
    ...["HTTPRoute", "GRPCRoute"]
      .flatMap((kind) => read(kind, GATEWAY_ROUTE))
      .flatMap(({ metadata, spec }) => {
        const parents = targetsOf(spec?.parentRefs, "Gateway", metadata);
        // A route that has parents but no Gateway among them belongs to a service mesh, and is no entry
        // point.
        if (parents.length === 0 && spec?.parentRefs.length) return [];
        const backends = targetsOf(
          spec?.rules.flatMap(({ backendRefs }) => backendRefs),
          "Service",
          metadata,
        );
        const controller = {
          name: `Gateway ${parents[0]?.name ?? "of the route"}`,
          workloads: [...new Set(parents.flatMap(ofGateway))],
        };
        return { metadata, suffix: "route", backends, controller };
      }),
    ...read("Route", OPENSHIFT_ROUTE).map(({ metadata, spec, status }) => {
      const router = status?.ingress[0]?.routerName ?? "default";
      const own = labeled({ [ROUTER_LABEL]: router });
      const backends = targetsOf([spec?.to ?? [], spec?.alternateBackends ?? []].flat(), "Service", metadata);
      return {
        metadata,
        suffix: "route",
        backends,
        controller: { name: `router ${router}`, workloads: own.length > 0 ? own : ofClass("openshift") },
      };
    }),
    ...traefik.routes.map((route) => ({
      ...route,
      suffix: "ingressroute",
      namesLast: true,
      controller: { name: "Traefik", workloads: ofClass("traefik") },
    })),
    ...istioRoutes(read, index).map(({ gateway, proxies, ...route }) => ({
      ...route,
      suffix: "virtualservice",
      namesLast: true,
      controller: { name: `Gateway ${gateway}`, workloads: proxies ?? ofClass("istio") },
    })),
    ...services.flatMap(({ metadata, spec }) => {
      const suffix = SUFFIXES.get(spec?.type);
      return suffix === undefined ? [] : { metadata, suffix, backends: [metadata] };
    }),
  ];
}

/**
 * Returns the name and namespace of each reference that has the `wanted` kind and a nonzero weight. A
 * reference without a namespace gets the namespace of `owner`.
 */
function targetsOf(
  references: readonly (ObjectIdentity & { kind?: string; weight?: number })[] | undefined,
  wanted: string,
  owner: ObjectIdentity,
): ObjectIdentity[] {
  return (references ?? [])
    .filter(({ kind, weight }) => (kind || wanted) === wanted && weight !== 0)
    .map(({ name, namespace = owner.namespace }) => ({ name, namespace }));
}
