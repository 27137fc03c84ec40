/** Reads Traefik's routes, and the authentication servers of its middlewares. */
import { z } from "zod";
import { optionalList } from "../../kubernetes.ts";
import { createObjectFinder, type NamedObject, namespaceOf, type ObjectReader } from "../objects.ts";
import {
  METADATA,
  missingOrNull,
  NAME_AND_NAMESPACE_FIELDS,
  type ObjectIdentity,
  optionalText,
  textOrEmpty,
} from "../schemas.ts";

const TARGET = z.object({
  ...NAME_AND_NAMESPACE_FIELDS,
  kind: optionalText,
  weight: missingOrNull(z.number()),
});
const TARGETS = optionalList(TARGET);
const ROUTE = z.object({
  metadata: METADATA,
  spec: z.object({ routes: optionalList(z.object({ services: TARGETS, middlewares: TARGETS })) }),
});
const TRAEFIK_SERVICE = z.object({
  metadata: METADATA,
  spec: z.object({
    weighted: missingOrNull(z.object({ services: TARGETS })),
    mirroring: missingOrNull(TARGET),
  }),
});
const MIDDLEWARE = z.object({
  metadata: METADATA,
  spec: z.object({
    forwardAuth: missingOrNull(z.object({ address: textOrEmpty })),
    chain: missingOrNull(z.object({ middlewares: TARGETS })),
  }),
});

type TraefikTarget = z.infer<typeof TARGET>;

/**
 * An authentication server that must admit each request. Its `url` is empty if the files lack the object that
 * defines it.
 */
export interface AuthServer {
  readonly url: string;
  readonly namespace: string | undefined;
}

export interface TraefikRoute extends NamedObject {
  readonly backends: readonly ObjectIdentity[];
  readonly authServers: readonly AuthServer[];
}

export class TraefikRouting {
  readonly routes: readonly TraefikRoute[];
  readonly #middlewares: (name: string, namespace?: string) => z.infer<typeof MIDDLEWARE>[];
  /**
   * The middlewares, keyed by the name under which other Traefik providers refer to them, such as
   * `shop-login@kubernetescrd`.
   */
  readonly #qualified: ReadonlyMap<string, z.infer<typeof MIDDLEWARE>>;

  constructor(read: ObjectReader) {
    const middlewares = read("Middleware", MIDDLEWARE);
    this.#middlewares = createObjectFinder(middlewares);
    this.#qualified = new Map(
      middlewares.map((each) => [`${namespaceOf(each.metadata)}-${each.metadata.name}@kubernetescrd`, each]),
    );
    const composites = createObjectFinder(read("TraefikService", TRAEFIK_SERVICE));
    const routes = ["IngressRoute", "IngressRouteTCP"].flatMap((kind) => read(kind, ROUTE));
    this.routes = routes.flatMap(({ metadata, spec }) => {
      const targets = within(
        metadata,
        spec.routes.flatMap(({ services }) => services),
      );
      if (targets.every(({ name }) => name.endsWith("@internal"))) return [];
      const [backends, seen] = [[] as TraefikTarget[], new Set<NamedObject>()];
      for (const target of targets) {
        if (target.weight === 0) continue;
        const [composite] = target.kind === "TraefikService" ? composites(target.name, target.namespace) : [];
        if (composite === undefined) backends.push(target);
        else if (!seen.has(composite)) {
          seen.add(composite);
          const { weighted, mirroring } = composite.spec;
          targets.push(...within(composite.metadata, [weighted?.services ?? [], mirroring ?? []].flat()));
        }
      }
      const used = within(
        metadata,
        spec.routes.flatMap((route) => route.middlewares),
      );
      return { metadata, backends, authServers: this.authServersOf(used) };
    });
  }

  authServersOf(middlewares: readonly ObjectIdentity[]): AuthServer[] {
    const [open, seen, servers] = [[...middlewares], new Set<NamedObject>(), [] as AuthServer[]];
    for (const { name, namespace } of open) {
      const found = this.#qualified.get(name) ?? this.#middlewares(name, namespace).at(0);
      if (found === undefined) servers.push({ url: "", namespace });
      if (found === undefined || seen.has(found)) continue;
      seen.add(found);
      const { forwardAuth, chain } = found.spec;
      if (forwardAuth) servers.push({ url: forwardAuth.address, namespace: found.metadata.namespace });
      open.push(...within(found.metadata, chain?.middlewares ?? []));
    }
    return servers;
  }
}

/** Returns `targets` with each missing namespace set to the namespace of `owner`. */
function within(owner: ObjectIdentity, targets: readonly TraefikTarget[]): TraefikTarget[] {
  return targets.map((target) => ({ ...target, namespace: target.namespace || owner.namespace }));
}
