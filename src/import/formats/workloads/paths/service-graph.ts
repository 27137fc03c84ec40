/** The services of one cluster, with the calls that the settings of their workloads show. */

import { groupByKey } from "../../../../text/format/grouped.ts";
import type { InventoryCall, InventoryService } from "../../../applications.ts";
import type { RunningWorkload } from "../controllers.ts";
import type { Manifests } from "../manifests.ts";
import type { ServiceManifest } from "../network-schemas.ts";
import { createObjectFinder, type WorkloadNoteRecorder } from "../objects.ts";
import type { ObjectIdentity } from "../schemas.ts";
import { servicesByWorkload } from "../software.ts";
import type { WorkloadIndex } from "../workload-index.ts";
import { CallBackendResolver } from "./backends.ts";
import { CallFinder, type InferredCalls, type ServiceAddress } from "./calls.ts";
import { imageBaseNameOf } from "./products.ts";
import {
  type ClassifiedWorkload,
  dependencyStrength,
  isApiGatewayOrProxy,
  isReverseProxy,
  isTelemetry,
  purposeOf,
} from "./purposes.ts";

/** Matches the names of Services that different kinds of workload share for peer discovery or monitoring. */
const DISCOVERY = /(memberlist|gossip(-ring)?|metrics|discovery)$/;
/**
 * The maximum number of Services that one workload is believed to call. A workload that names more, such as a
 * dashboard, is treated as a directory of links and gets no inferred calls. The number is an assumption.
 */
export const CALLEES_PER_CALLER_MAX = 100;
const ALIASES_MAX = 5;

export interface GraphWorkload extends ClassifiedWorkload, InferredCalls {
  readonly isDirectory: boolean;
}

export class ServiceGraph {
  readonly backends: CallBackendResolver;
  readonly finder: CallFinder;
  readonly workloads: readonly GraphWorkload[];
  /** Maps each Kubernetes Service that is called but has no pods to its callers. */
  readonly unserved = new Map<ServiceManifest, Set<InventoryService>>();
  readonly #targets = new Map<ServiceManifest | undefined, InventoryService | undefined>();
  readonly #named: (name: string, namespace?: string) => ServiceManifest[];

  constructor(
    manifests: Manifests,
    running: readonly RunningWorkload[],
    index: WorkloadIndex,
    notes: WorkloadNoteRecorder,
  ) {
    this.backends = new CallBackendResolver(running, index, notes);
    this.finder = new CallFinder(manifests);
    this.#named = createObjectFinder(manifests.services);
    const selecting = servicesByWorkload(manifests.services, index);
    this.workloads = index.workloads.map((manifest, id) => {
      const inferred = this.finder.of(manifest);
      const named = new Set(
        inferred.mentions.flatMap(({ addresses }) => addresses.map(({ service }) => service)),
      );
      return {
        ...inferred,
        manifest,
        purpose: purposeOf(manifest, selecting[id]),
        isDirectory: named.size > CALLEES_PER_CALLER_MAX,
      };
    });
    // Resolve the Services with the shortest names first. The shortest is usually the main Service, and the
    // first one resolved gives its name to the group of workloads behind it.
    const regular = manifests.services.filter(({ metadata }) => !DISCOVERY.test(metadata.name));
    for (const service of regular.sort((a, b) => a.metadata.name.length - b.metadata.name.length))
      this.targetOf(service);
  }

  /**
   * Returns the proposed service that combines all workloads behind a Kubernetes Service. ExternalName
   * aliases are followed.
   */
  targetOf(service: ServiceManifest | undefined, depth = 0): InventoryService | undefined {
    const targets = this.#targets;
    if (service === undefined || depth > ALIASES_MAX || targets.has(service)) return targets.get(service);
    const alias = service.spec?.externalName;
    targets.set(
      service,
      alias
        ? this.targetOf(this.finder.resolve(alias, service.metadata.namespace), depth + 1)
        : this.backends.of(this.backends.behind(service), service),
    );
    return targets.get(service);
  }

  /**
   * Returns the proposed service that callers of the named Kubernetes Service depend on. It stands for a
   * single pod if the Service selects only that pod.
   */
  serviceOf({ name, namespace }: ObjectIdentity): InventoryService | undefined {
    const [service] = this.#named(name, namespace);
    const whole = this.targetOf(service);
    return whole && this.#narrowest(whole, [{ service }]);
  }

  /**
   * Returns the workload that represents `service`. A member whose purpose is "application" or "store" is
   * preferred to the others.
   */
  workloadOf(service: InventoryService): GraphWorkload {
    const members = service.members.map((id) => this.workloads[id]);
    const [first] = members;
    if (this.backends.clusters.has(service) && !isTelemetry(first)) return { ...first, purpose: "store" };
    return members.find(({ purpose }) => purpose === "application" || purpose === "store") ?? first;
  }

  /** Returns whether `service` inherits the calls that its workloads make. */
  isCaller(service: InventoryService): boolean {
    // The settings of an operator-managed database name other services only as targets for backups or
    // reports, which are not dependencies. A service that represents a single pod (`namesLast`) needs no
    // calls of its own, because it calls the service of the pod's whole workload.
    return !this.backends.clusters.has(service) && !service.namesLast;
  }

  addInferredCalls(): void {
    for (const service of this.backends.services)
      for (const id of this.isCaller(service) ? service.members : [])
        if (!this.workloads[id].isDirectory) this.#addCallsOf(service, id);
  }

  #addCallsOf(caller: InventoryService, id: number): void {
    const workload = this.workloads[id];
    const mentions = workload.mentions.flatMap((mention) => {
      // Addresses of the workload's own Service are dropped, because they serve to find peers and are no
      // dependency.
      const others = mention.addresses.filter(({ service }) => !this.backends.behind(service).includes(id));
      return groupByKey(others, ({ service }) => this.targetOf(service)).map(([target, addresses]) => ({
        ...mention,
        target,
        addresses,
      }));
    });
    const isFrontOfTelemetry =
      isReverseProxy(workload.manifest) &&
      mentions.every(({ target }) => target && isTelemetry(this.workloadOf(target)));
    // A workload whose only callee runs the same program is taken to be a replica that names its primary.
    const isReplica =
      new Set(mentions.map(({ target }) => target)).size === 1 &&
      mentions.every(
        ({ target }) =>
          target && imageBaseNameOf(this.workloadOf(target).manifest) === imageBaseNameOf(workload.manifest),
      );
    const targets = new Set(mentions.flatMap(({ target }) => target ?? []));
    const backends = [...targets].filter(
      (target) =>
        target !== caller &&
        this.workloadOf(target).purpose !== "store" &&
        !isTelemetry(this.workloadOf(target)),
    );
    // A gateway with several backends needs only one of them for each request, and the export does not say
    // which routes matter to its users. Its calls to these backends are therefore marked as assumed instead
    // of required.
    const routes = isApiGatewayOrProxy(workload.manifest) && backends.length > 1 ? backends : [];
    for (const { target, addresses, source, ...evidence } of mentions) {
      if (target === undefined) {
        for (const { service } of addresses)
          if (service.metadata.name !== "kubernetes")
            this.unserved.set(service, (this.unserved.get(service) ?? new Set()).add(caller));
        continue;
      }
      const need = dependencyStrength(workload, this.workloadOf(target), {
        ...evidence,
        isWholesale: evidence.isWholesale && !isReplica,
        isFrontOfTelemetry,
      });
      const isRoute = need === "required" && routes.includes(target);
      if (need && target !== caller)
        addCall(caller, this.#narrowest(target, addresses), { source, need: isRoute ? "assumed" : need });
    }
  }

  /**
   * Returns the service of a single pod if `addresses` name exactly one pod, and otherwise `whole`. If they
   * name several pods, those pods count as alternatives to each other, so the result is also `whole`.
   */
  #narrowest(whole: InventoryService, addresses: readonly ServiceAddress[]): InventoryService {
    const [replica, another] = new Set(
      addresses.flatMap((address) => this.backends.replicaAt(address, whole) ?? []),
    );
    return this.backends.ofReplica(whole, another === undefined ? replica : undefined);
  }

  /**
   * Returns a map with one key for each proposed service behind the Kubernetes Services that `isWanted`
   * accepts. Each value is a function that returns the service to call. If those Kubernetes Services select
   * only one pod, the function returns that pod's service. Otherwise it returns the key.
   */
  targets(isWanted: (service: ServiceManifest) => boolean): Map<InventoryService, () => InventoryService> {
    const served = [...this.#targets].flatMap(([service, whole]) =>
      service && whole && isWanted(service) ? { service, whole } : [],
    );
    return new Map(
      groupByKey(served, ({ whole }) => whole).map(([whole, addresses]) => [
        whole,
        () => this.#narrowest(whole, addresses),
      ]),
    );
  }
}

/**
 * Adds a call from `caller` to `callee`. An existing call is replaced only if the new one is required and the
 * existing one is not.
 */
export function addCall(caller: InventoryService, callee: InventoryService, call: InventoryCall): void {
  const known = caller.calls.get(callee)?.need;
  if (known === undefined || (known !== "required" && call.need === "required"))
    caller.calls.set(callee, call);
}
