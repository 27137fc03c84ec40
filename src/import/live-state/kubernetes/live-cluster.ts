/** Holds a Kubernetes cluster while the import applies the live state to its nodes and pods. */
import type { InstanceCheckFinding, LiveSite, SiteGap, SiteInstance } from "../../../analysis/whatif/site.ts";
import type { PlatformCheckName } from "../../../catalog/checks/index.ts";
import type { Instance, ReplicaOverrides } from "../../../model/instances.ts";
import type { RawMap } from "../../../scenario/paths.ts";
import type { InventoryWorkload } from "../../applications.ts";
import type { Manifests } from "../../formats/workloads/manifests.ts";
import { type NamedObject, namespacedKeyOf } from "../../formats/workloads/objects.ts";
import type {
  BudgetManifest,
  PodLabels,
  PodManifest,
  PodTemplateSpec,
  WorkloadManifest,
} from "../../formats/workloads/schemas.ts";
import { type ClaimFacts, WorkloadStorageResolver } from "../../formats/workloads/volumes.ts";
import type { KubernetesNode } from "../../node.ts";
import type { LiveSiteDraft } from "../draft.ts";

/** The pod that a controller would create in the place of a live one, after admission has changed it. */
export interface SuccessorPod {
  readonly spec: PodTemplateSpec;
  /** The unparsed pod or template that `spec` mainly comes from. */
  readonly raw: unknown;
  /**
   * The pod specs that restrict the nodes on which this pod can run. The node selectors and node affinities
   * of all these specs apply.
   */
  readonly selecting: readonly PodTemplateSpec[];
}

/** An exported pod that is in the model and is neither finished nor terminating. */
export interface LivePod {
  readonly pod: PodManifest;
  readonly raw: RawMap | undefined;
  /** The labels of the pod, or the labels of the pod's template if the exports omit them. */
  readonly labels: PodLabels;
  readonly workload: WorkloadManifest;
  readonly imported: InventoryWorkload;
  readonly replica: number;
  /** The index in the model of the node that the pod is bound to. */
  readonly node: number | undefined;
  readonly successor: SuccessorPod;
}

/** An exported budget with the pods that it selects. */
export interface LiveDisruptionBudget {
  readonly manifest: BudgetManifest;
  readonly pods: readonly LivePod[];
  /** The number of `pods` that must stay ready to satisfy the budget. */
  readonly desired: number;
}

/** One Kubernetes cluster of a live site, on which the checks record their findings. */
export class LiveCluster {
  readonly draft: LiveSiteDraft;
  /** The index of the cluster in the model. */
  readonly index: number;
  readonly manifests: Manifests;
  /** Maps each node to the index of its host in the model. */
  readonly nodes: ReadonlyMap<KubernetesNode, number>;
  readonly pods: LivePod[] = [];
  readonly missingInputs = new Set<PlatformCheckName>();
  readonly #hostByName: ReadonlyMap<string | undefined, number>;
  readonly #volumes: WorkloadStorageResolver;

  constructor(
    draft: LiveSiteDraft,
    index: number,
    manifests: Manifests,
    nodes: ReadonlyMap<KubernetesNode, number>,
  ) {
    this.draft = draft;
    this.index = index;
    this.manifests = manifests;
    this.nodes = nodes;
    this.#hostByName = new Map([...nodes].map(([{ name }, host]) => [name, host]));
    // The notes on volumes are discarded here, because the import has already recorded them.
    this.#volumes = new WorkloadStorageResolver(manifests, [...nodes.keys()], {
      notes: [],
      unused: () => {},
    });
  }

  /** The pods that a drain can evict. */
  get movablePods(): LivePod[] {
    return this.pods.filter(({ workload }) => workload.kind !== "DaemonSet");
  }

  hostOf(nodeName: string | undefined): number | undefined {
    return this.#hostByName.get(nodeName);
  }

  rawOf(kind: string, { metadata }: NamedObject): RawMap | undefined {
    return this.manifests.rawOf(kind).get(namespacedKeyOf(metadata));
  }

  namespaceNamed(name: string): RawMap | undefined {
    return this.rawOf("Namespace", { metadata: { name, namespace: undefined } });
  }

  /** Returns what the exports say about each volume claim of `pod`, keyed by the claim's name. */
  claimsOf(pod: PodManifest): Map<string, ClaimFacts> {
    const names =
      pod.spec?.volumes.flatMap(({ persistentVolumeClaim: claim }) => claim?.claimName ?? []) ?? [];
    return new Map(names.map((name) => [name, this.claimOf(pod, name)]));
  }

  /** Returns what the exports say about the claim `name` in the namespace of `neighbor`. */
  claimOf(neighbor: NamedObject, name: string): ClaimFacts {
    return this.#volumes.factsOf(neighbor, name);
  }

  /**
   * Marks the input of `check` as missing if the exports have neither an object of `kind` nor a CSINode.
   * Every cluster has CSINodes, but only the full export command requests them. If the exports have a CSINode
   * but no object of `kind`, the cluster therefore has no such object.
   */
  requireKind(check: PlatformCheckName, kind: string): void {
    const { rawOf } = this.manifests;
    if (rawOf(kind).size + rawOf("CSINode").size === 0) this.missingInputs.add(check);
  }

  describe({ replica }: LivePod, facts: Partial<SiteInstance>): void {
    const { instances } = this.draft;
    instances[replica] = { ...(instances[replica] as SiteInstance), ...facts };
  }

  vary({ replica }: LivePod, variant: ReplicaOverrides): void {
    const { instances } = this.draft.model;
    instances[replica] = varied(instances[replica], variant);
  }

  /**
   * Records that `pod` gets no successor once it is deleted, with `fact` as the reason. If several checks do
   * so, the first reason is kept.
   */
  refuseSuccessor(pod: LivePod, fact: InstanceCheckFinding): void {
    if (this.draft.instances[pod.replica]?.noSuccessor !== undefined) return;
    this.describe(pod, { noSuccessor: fact });
    this.vary(pod, { workload: { allowed: new Uint8Array(this.draft.model.hosts.length) } });
  }

  /** Records a gap that applies only if a drain or failure affects one of `pods`. */
  doubt(
    pods: readonly LivePod[],
    check: PlatformCheckName,
    text: string,
    others: Partial<SiteGap> = {},
  ): void {
    this.draft.gaps.push({ text, check, instances: pods.map(({ replica }) => replica), ...others });
  }
}

function varied(instance: Instance, variant: ReplicaOverrides): Instance {
  const workload = { ...instance.variant?.workload, ...variant.workload };
  return { ...instance, variant: { ...instance.variant, ...variant, workload } };
}

/**
 * Returns a copy of `site` with the given changes to individual replicas. `whatif` uses it to try the
 * optimistic alternative to an assumption about pods.
 */
export function withReplicaOverrides(
  site: LiveSite,
  variants: ReadonlyMap<number, ReplicaOverrides>,
): LiveSite {
  const instances = site.model.instances.map((instance, replica) => {
    const variant = variants.get(replica);
    return variant === undefined ? instance : varied(instance, variant);
  });
  return { ...site, model: { ...site.model, instances } };
}
