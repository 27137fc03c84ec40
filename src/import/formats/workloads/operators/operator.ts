/**
 * Defines the interface for reading a Kubernetes operator's custom resources, and builds the StatefulSets,
 * Services and Ingresses that represent them.
 */

import type { z } from "zod";
import { FAILOVER_MANAGER_POLICIES } from "../../../../catalog/failover.ts";
import type { FailoverManager } from "../../../../model/service-data.ts";
import type { InventoryService, ServiceKeysBuilder } from "../../../applications.ts";
import { INGRESS, type IngressManifest, SERVICE, type ServiceManifest } from "../network-schemas.ts";
import type { ObjectReader } from "../objects.ts";
import {
  type BudgetManifest,
  type CONTAINER_RESOURCES,
  type ObjectIdentity,
  type PodLabels,
  type PodManifest,
  type PodTemplateSpec,
  WORKLOAD,
  type WorkloadManifest,
} from "../schemas.ts";

export const ZONE_KEY = "topology.kubernetes.io/zone";

/** The reader of one Kubernetes operator's custom resources. */
export interface OperatorReader {
  /** Maps each kind of custom resource that `read` parses to a pattern for its API group. */
  readonly kinds: Readonly<Record<string, RegExp>>;
  readonly read: (read: ObjectReader) => OperatedPods[];
  /** The fields of a resource's `spec` that have no bearing on the model, separated by white space. */
  readonly irrelevant: string;
  /**
   * Returns the name of a Service that pods with these labels are known to call, although their settings do
   * not mention it.
   */
  readonly callOf?: (labels: PodLabels) => string | undefined;
  /**
   * Describes how the operator's pods form a cluster, such as a database with a primary. It is absent if one
   * replica of each workload suffices.
   */
  readonly cluster?: {
    /** Returns the name of the database or other cluster to which pods with these labels belong, if any. */
    readonly nameOf: (labels: PodLabels) => string | undefined;
    readonly define: (
      members: readonly OperatedClusterWorkload[],
      around: OperatedClusterContext,
    ) => ServiceKeysBuilder;
    /**
     * Returns a phrase that says how many members the cluster is assumed to need. It completes the sentence
     * "The need is ...".
     */
    readonly needs: (members: readonly OperatedClusterWorkload[]) => string;
    /**
     * Matches the operator's image. It is set only if the operator itself performs the failovers and creates
     * the pods.
     */
    readonly promotedBy?: RegExp;
  };
}

/**
 * Gives the definition of an operator-managed cluster, such as a database, access to the other services that
 * it can refer to.
 */
export interface OperatedClusterContext {
  /**
   * Returns the service of the operator that performs the failovers, or undefined if that operator is not in
   * the input files.
   */
  readonly operator: () => InventoryService | undefined;
  /** Adds an internal service for one part of the database or other cluster that the operator manages. */
  readonly addPart: (suffix: string, define: ServiceKeysBuilder) => InventoryService;
}

/** One workload of a database or other cluster. */
export interface OperatedClusterWorkload extends Pick<WorkloadManifest, "operated"> {
  readonly id: number;
  readonly count: number;
  readonly labels: PodLabels;
  /** The live pod of each replica, or undefined for a replica without one. */
  readonly pods: readonly (PodManifest | undefined)[];
  /** The rack of each replica, if the software that the workload runs is rack-aware. */
  readonly racks?: readonly (string | undefined)[];
}

/** A set of identical pods that an operator runs. `metadata` names their StatefulSet or other owner. */
export interface OperatedPods extends NonNullable<WorkloadManifest["operated"]> {
  readonly metadata: ObjectIdentity;
  readonly replicas: number;
  /**
   * Whether each pod starts only after the previous ones are ready, as with the OrderedReady policy of a
   * StatefulSet.
   */
  readonly isOrdered?: boolean;
  readonly labels: PodLabels;
  /**
   * Fields of the pod template's spec. They may be incomplete, because `WORKLOAD` parses them again and fills
   * in the defaults.
   */
  readonly pod?: { readonly [Key in keyof PodTemplateSpec]?: unknown };
  readonly resources?: z.infer<typeof CONTAINER_RESOURCES>;
  readonly volume?: { readonly size?: number; readonly storageClass?: string };
  /** The names of the Services in front of the pods. `ingress`, if set, routes to the first of them. */
  readonly services: readonly string[];
  readonly ingress?: { readonly name: string; readonly className?: string };
}

/** Returns the StatefulSet that represents a set of pods that an operator runs. */
export function operatedStatefulSetOf(pods: OperatedPods): WorkloadManifest {
  const {
    metadata,
    replicas,
    labels,
    pod,
    resources,
    volume,
    isOrdered,
    services: _,
    ingress: _ingress,
    ...operated
  } = pods;
  const claim = {
    storageClassName: volume?.storageClass,
    resources: { requests: { storage: volume?.size } },
  };
  const spec = {
    replicas,
    podManagementPolicy: isOrdered ? undefined : "Parallel",
    template: {
      metadata: { labels },
      spec: { ...pod, containers: [{ resources }, pod?.containers ?? []].flat() },
    },
    volumeClaimTemplates: volume && [{ metadata: { name: "data" }, spec: claim }],
  };
  return {
    ...WORKLOAD.parse({ metadata, spec }),
    kind: "StatefulSet",
    isDerived: true,
    operated,
  };
}

export function operatedServicesOf({ metadata, services, labels }: OperatedPods): ServiceManifest[] {
  return services.map((name) =>
    SERVICE.parse({ metadata: { ...metadata, name }, spec: { selector: labels } }),
  );
}

export function operatedIngressesOf({ metadata, services, ingress }: OperatedPods): IngressManifest[] {
  if (ingress === undefined) return [];
  const spec = { ingressClassName: ingress.className, defaultBackend: { serviceName: services[0] } };
  return [INGRESS.parse({ metadata: { ...metadata, name: ingress.name }, spec })];
}

/**
 * Returns a `podAntiAffinity` value that keeps the pods with these labels in different domains of
 * `topologyKey`.
 */
export function podAntiAffinityOver(
  topologyKey: string,
  matchLabels: PodLabels,
  isRequired = false,
): Partial<Record<string, readonly object[]>> {
  const term = { topologyKey, labelSelector: { matchLabels } };
  return isRequired
    ? { requiredDuringSchedulingIgnoredDuringExecution: [term] }
    : { preferredDuringSchedulingIgnoredDuringExecution: [{ podAffinityTerm: term }] };
}

/** Returns a selector for the pods with these labels. */
export function selectorFor(matchLabels: PodLabels): NonNullable<BudgetManifest["spec"]["selector"]> {
  return { matchLabels, matchExpressions: [] };
}

/**
 * Returns the cluster definition for a database whose failover needs the Kubernetes API. `roleKey` is the pod
 * label whose value identifies the primary.
 */
export function databaseClusterDefinition(
  manager: FailoverManager,
  roleKey: string,
): Omit<NonNullable<OperatorReader["cluster"]>, "nameOf"> {
  const hasRole = (count: number): boolean =>
    count > 1 || !FAILOVER_MANAGER_POLICIES[manager].stopsOnlyIfIsolated;
  return {
    needs: ([{ count }]) =>
      count > 1
        ? `a primary, which ${manager} fails over through the Kubernetes API`
        : `its only instance${hasRole(count) ? `, whose lock ${manager} keeps in the Kubernetes API` : ""}`,
    define:
      ([{ id, count, pods, operated = {} }], around) =>
      ({ podsOf, nameOf, api }) => {
        const all = podsOf([id]);
        if (!hasRole(count)) return { needs: `1 of ${all}` };
        const { isSynchronous, requiredStandbys, failover } = operated;
        const operator = around.operator();
        const primary = pods.findIndex((pod) =>
          /^(primary|master)$/.test(pod?.metadata.labels[roleKey] ?? ""),
        );
        return {
          ...(primary > 0 ? { primary: `${all}-${primary + 1}`, standbys: all } : { primary: all }),
          needs: requiredStandbys ? `${Math.min(count, requiredStandbys + 1)} of ${all}` : undefined,
          replication: isSynchronous ? "synchronous" : undefined,
          failover: { manager, needs: api, promotionNeeds: operator && nameOf(operator), ...failover },
        };
      },
  };
}
