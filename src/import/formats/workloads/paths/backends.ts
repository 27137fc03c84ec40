/**
 * Proposes the services that can answer calls: one for each workload, one for each database or other cluster
 * that an operator runs, and one for each set of workloads behind the same Service.
 */

import { majoritySize } from "../../../../model/structure/terms.ts";
import { podServiceName } from "../../../../scenario/load/imported-names.ts";
import { sumBy } from "../../../../statistics/sum.ts";
import { groupByKey } from "../../../../text/format/grouped.ts";
import type { InventoryService } from "../../../applications.ts";
import { exactLabelRequirements, type LabelRequirement } from "../../kubernetes-selectors.ts";
import { narrowCandidates } from "../../narrowed.ts";
import type { RunningWorkload } from "../controllers.ts";
import { mainImageOf } from "../main-container.ts";
import type { ServiceManifest } from "../network-schemas.ts";
import {
  addNoteOnObjects,
  createObjectFinder,
  type NamedObject,
  namespacedKeyOf,
  namespaceOf,
  podLabelsOf,
  replicaCountOf,
  type WorkloadNoteRecorder,
} from "../objects.ts";
import { OPERATOR_READERS } from "../operators/index.ts";
import { podsOfReplicas } from "../pods.ts";
import type { WorkloadManifest } from "../schemas.ts";
import type { WorkloadIndex } from "../workload-index.ts";
import type { ServiceAddress } from "./calls.ts";
import { hasDataStoreImage, quorumEvidenceOf } from "./products.ts";

/**
 * Matches the labels that a controller sets on individual pods, such as a role. They are absent from the pod
 * template.
 */
const POD_STATE = /role$|pod-name$|pod-index$|-active$|ismaster$|-hash$/i;
const POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name";
const POD_INDEX_LABEL = "apps.kubernetes.io/pod-index";

/**
 * Creates and looks up the services that can answer a call: single workloads, groups of workloads behind one
 * Service, and operator-managed clusters such as databases.
 */
export class CallBackendResolver {
  readonly services: InventoryService[] = [];
  /** The services that stand for operator-managed databases and other clusters. */
  readonly clusters = new Set<InventoryService>();
  readonly #running: readonly RunningWorkload[];
  readonly #index: WorkloadIndex;
  readonly #notes: WorkloadNoteRecorder;
  /**
   * Maps the ID of each workload whose pods only an operator can create to the ID of the operator's own
   * workload.
   */
  readonly creators = new Map<number, number>();
  /** The service that a call to each workload depends on, indexed by workload ID. */
  readonly #ofWorkload: InventoryService[] = [];
  readonly #ofSet = new Map<string, InventoryService>();
  readonly #named: (name: string, namespace?: string) => (NamedObject & { id: number })[];

  constructor(running: readonly RunningWorkload[], index: WorkloadIndex, notes: WorkloadNoteRecorder) {
    this.#running = running;
    this.#index = index;
    this.#notes = notes;
    this.#named = createObjectFinder(index.workloads.map(({ metadata }, id) => ({ metadata, id })));
    for (const { cluster } of OPERATOR_READERS) {
      const members = running.flatMap(({ workload, pods, racks }, id) => {
        const [labels, { metadata, operated }] = [podLabelsOf(workload), workload];
        const name = cluster?.nameOf(labels);
        return name
          ? {
              id,
              labels,
              operated,
              racks,
              count: replicaCountOf(workload),
              pods: podsOfReplicas(workload, pods),
              metadata: { ...metadata, name },
            }
          : [];
      });
      const promoter = index.workloads.findIndex((workload) =>
        cluster?.promotedBy?.test(mainImageOf(workload)),
      );
      for (const [, same] of groupByKey(members, ({ metadata }) => namespacedKeyOf(metadata))) {
        const ids = same.map(({ id }) => id);
        const [{ metadata }] = same;
        const define = cluster?.define(same, {
          operator: () => this.#ofWorkload[promoter],
          addPart: (suffix, define) =>
            this.add({ metadata: { ...metadata, name: `${metadata.name}-${suffix}` } }, ids, {
              define,
              role: "internal",
              namesLast: true,
              isPart: true,
            }),
        });
        const service = this.add(same[0], ids, { define });
        if (promoter >= 0) for (const id of ids) this.creators.set(id, promoter);
        this.clusters.add(service);
        for (const id of ids) this.#ofWorkload[id] = service;
        addNoteOnObjects(notes, "operator-needs", [same[0]], {
          details: { needs: cluster?.needs(same) },
          services: [service],
        });
      }
    }
    index.workloads.forEach((workload, id) => {
      const cluster = this.#ofWorkload[id];
      if (cluster === undefined) this.#ofWorkload[id] = this.#addReplicas(workload, [id]);
      else if (cluster.members.length > 1 && !workload.isDerived)
        this.#addReplicas(workload, [id]).role = "internal";
    });
  }

  add(
    { metadata }: NamedObject,
    members: readonly number[],
    others: Partial<InventoryService>,
  ): InventoryService {
    const service = {
      name: metadata.name,
      namespace: namespaceOf(metadata),
      members,
      calls: new Map(),
      ...others,
    };
    this.services.push(service);
    return service;
  }

  /**
   * Returns the service for the interchangeable workloads `ids`. If none exists yet, it is created and named
   * after `object`.
   */
  of(ids: readonly number[], object: NamedObject): InventoryService | undefined {
    if (ids.every((id) => this.#ofWorkload[id] === this.#ofWorkload[ids[0]])) return this.#ofWorkload[ids[0]];
    return this.#ofSet.getOrInsertComputed(String(ids), () => this.#addReplicas(object, ids));
  }

  /**
   * Returns the IDs of the workloads behind `service`. A Service without a selector is matched to the
   * StatefulSet of the same name.
   */
  behind(service: ServiceManifest): readonly number[] {
    const index = this.#index;
    const selector = exactLabelRequirements(service.spec?.selector ?? {});
    const select = (matchExpressions: LabelRequirement[]): readonly number[] =>
      index.selectedBy(service, { matchLabels: {}, matchExpressions });
    const exact = selector.length > 0 ? select(selector) : [];
    // A pod without the named target port gets no traffic.
    const ports =
      service.spec?.ports.map(({ targetPort }) => (typeof targetPort === "string" ? targetPort : "")) ?? [];
    const hasPort = (id: number): boolean =>
      index.workloads[id].spec.template.spec.containers.some((each) =>
        each.ports.some(({ name }) => ports.includes(name)),
      );
    if (exact.length > 0)
      return ports.length > 0 && ports.every(Boolean) ? narrowCandidates(exact, [hasPort]) : exact;
    if (selector.some(({ key }) => !POD_STATE.test(key))) {
      const likely = select(
        selector.map((label) => (POD_STATE.test(label.key) ? { ...label, operator: "DoesNotExist" } : label)),
      );
      return narrowCandidates(likely, [(id) => index.workloads[id].kind === "StatefulSet"]);
    }
    const name = selector[0]?.values[0].replace(/-\d+$/, "") ?? service.metadata.name;
    return this.#named(name, service.metadata.namespace).flatMap(({ id }) =>
      index.workloads[id].kind === "StatefulSet" ? id : [],
    );
  }

  /**
   * Returns the zero-based index of the replica of the service `whole` that the address always reaches, or
   * undefined if the address can reach several replicas.
   */
  replicaAt({ service, pod }: ServiceAddress, whole: InventoryService): number | undefined {
    const { kind, metadata, spec } = this.#index.workloads[whole.members[0]];
    if (whole.members.length > 1 || kind !== "StatefulSet") return undefined;
    // The selector of an operator's Service is ignored, because the operator points the Service at another
    // pod during a failover.
    const isMoved = this.clusters.has(whole) || service.metadata.ownerReferences?.length;
    const selector = (!isMoved && service.spec?.selector) || {};
    const name = pod ?? selector[POD_NAME_LABEL] ?? `${metadata.name}-${selector[POD_INDEX_LABEL]}`;
    const [, stem, ordinal] = /^(.*)-(\d+)$/.exec(name) ?? [];
    const [replica, count] = [Number(ordinal) - (spec.ordinals?.start ?? 0), spec.replicas ?? 1];
    return stem === metadata.name && count > 1 && replica >= 0 && replica < count ? replica : undefined;
  }

  /**
   * Returns the service that stands for the single `replica` of `whole`, creating it if necessary. If
   * `replica` is undefined, it returns `whole`.
   */
  ofReplica(whole: InventoryService, replica: number | undefined): InventoryService {
    if (replica === undefined) return whole;
    const key = `${whole.members}/${replica}`;
    const { metadata, spec } = this.#index.workloads[whole.members[0]];
    const name = podServiceName(metadata.name, replica + (spec.ordinals?.start ?? 0));
    return this.#ofSet.getOrInsertComputed(key, () =>
      this.add({ metadata: { ...metadata, name } }, whole.members, {
        namesLast: true,
        define: ({ podsOf }) => ({ needs: `${podsOf(whole.members)}-${replica + 1}` }),
        calls: new Map([[whole, { source: "its workload", need: "required" }]]),
      }),
    );
  }

  #addReplicas(object: NamedObject, ids: readonly number[]): InventoryService {
    const workloads = ids.map((id) => this.#index.workloads[id]);
    const count = sumBy(workloads, replicaCountOf);
    const evidence = workloads.map(quorumEvidenceOf);
    const isQuorum = count > 1 && evidence.every(Boolean);
    const isStateful = !isQuorum && workloads.every(isStatefulWithoutOperator);
    // Each replica of unrecognized software may hold a shard, unless a budget says that some can be spared.
    const mayBeShards =
      isStateful &&
      count > 1 &&
      !workloads.some(hasDataStoreImage) &&
      !ids.some((id) => this.#running[id].hasBudget);
    // Three or more stateful replicas usually vote or hold shards, so one of them is not taken to suffice.
    const mayVote = isStateful && count > 2;
    const needed = mayBeShards ? count : isQuorum || mayVote ? majoritySize(count) : 1;
    const service = this.add(object, ids, {
      needsAny: needed === 1,
      quorumGuess: isQuorum ? evidence.find((each) => each?.guess)?.guess : undefined,
      isReplicationUnknown: mayBeShards || mayVote,
      define: ({ podsOf }) => ({ needs: `${needed} of ${podsOf(ids)}` }),
    });
    const note = isQuorum
      ? "assumed-quorums"
      : mayBeShards
        ? "assumed-shards"
        : mayVote && "unknown-replication";
    if (note) addNoteOnObjects(this.#notes, note, [object], { services: [service] });
    return service;
  }
}

function isStatefulWithoutOperator({
  kind,
  operated,
  spec,
  claimsOfReplicas = [],
}: WorkloadManifest): boolean {
  return (
    kind === "StatefulSet" &&
    !operated &&
    spec.volumeClaimTemplates.length + claimsOfReplicas.flat().length > 0
  );
}
