/**
 * The types that describe a site in its live state, with the real names of its components. Components are
 * referred to by their indexes in the site's model.
 */

import type { PlatformCheckTable } from "../../catalog/checks/definition.ts";
import type { PlatformCheckName } from "../../catalog/checks/index.ts";
import type { HostRefusal } from "../../catalog/checks/refusal.ts";
import type { PodQuota } from "../../model/kubernetes.ts";
import type { Model } from "../../model/model.ts";
import type { WhatIfFinding } from "./answer.ts";

/** A node, host, failure domain or datastore that a question can name. */
export interface QuestionTarget {
  readonly name: string;
  /** Other names by which a question can refer to this target. The first alias is unique within the site. */
  readonly aliases: readonly string[];
  /** "node", "host", "datastore", or the kind of a domain. */
  readonly kind: string;
  /** The hosts or nodes that are emptied when this target is drained. */
  readonly hosts: readonly number[];
  /** The labels of a node. */
  readonly labels?: Readonly<Record<string, string>>;
  readonly domain?: number;
  readonly datastore?: {
    /** The VMs that have files on this datastore. */
    readonly instances: readonly number[];
    readonly clusters: readonly number[];
    readonly areUsersUnknown: boolean;
  };
}

/**
 * A fact that a check found about a VM or pod. `messageSuffix` follows the VM's or pod's name in a message,
 * as in "has a local disk".
 */
export interface InstanceCheckFinding {
  readonly check: PlatformCheckName;
  readonly messageSuffix: string;
}

export interface SiteWorkload {
  readonly namespace: string;
  readonly name: string;
  /** The kind of the workload's controller, or "Pod" for a pod that has none. */
  readonly kind: "Deployment" | "StatefulSet" | "DaemonSet" | "Job" | "Pod";
  /**
   * The instance group of the pods. Each pod of a Job has a separate group, because the requests of such pods
   * can differ.
   */
  readonly group: number;
  /** For a Job, the number of pods that it can still lose without failing. */
  readonly retries?: number;
}

/** A disruption budget that selects a pod. */
export interface SiteDisruptionBudget {
  readonly name: string;
  /**
   * A clause that says why the budget refuses an eviction. It is absent if the only reason is too few ready
   * pods.
   */
  readonly refusal?: string;
}

/** A ResourceQuota that can reject the replacement of a pod. */
export interface SiteQuota extends PodQuota {
  /** The message shown after a pod's name when this quota rejects its replacement. */
  readonly messageSuffix: string;
}

/** A VM, or one replica of a Kubernetes workload together with its current pod. */
export interface SiteInstance {
  readonly name: string;
  readonly workload?: SiteWorkload;
  readonly budgets?: readonly SiteDisruptionBudget[];
  /** Why the API server refuses to evict the pod, regardless of any disruption budget. */
  readonly noEviction?: InstanceCheckFinding;
  /** Why the pod is not replaced after it is deleted. */
  readonly noSuccessor?: InstanceCheckFinding;
  /** The data that is lost when the pod is deleted or the VM is stopped. */
  readonly erases?: InstanceCheckFinding;
  /** The nodes that cannot attach the volumes of the pod. */
  readonly outOfReach?: ReadonlySet<number>;
  /**
   * The state of a pod that does not serve in the model. A "pending" pod has no node, and an "unlocated" one
   * has a node that the exports lack. An "unstarted" pod has a node but is still in the phase Pending, so no
   * disruption budget protects it.
   */
  readonly state?: "unready" | "unstarted" | "pending" | "unlocated";
  /**
   * A lower bound on the pod's real startup time, from being scheduled until it was first ready, in seconds.
   */
  readonly observedStart?: number;
  /**
   * The name of the combined service, such as Rook's OSDs, that represents this pod's workload together with
   * other workloads.
   */
  readonly partOf?: string;
  /**
   * The kind of emptyDir data that is erased when the pod is deleted: "store" for a database, cache or
   * broker, and "other" for anything else.
   */
  readonly emptyDir?: "store" | "other";
  /** Why the VM cannot be live-migrated. */
  readonly immovable?: InstanceCheckFinding;
  /** Why a drain restarts the VM instead of migrating it. */
  readonly restarts?: InstanceCheckFinding;
  /** Why a drain shuts the VM down and leaves it off. It is absent if a drain does not do so. */
  readonly stops?: InstanceCheckFinding;
  /** Set if the VM stays down after its host has failed. */
  readonly notRestarted?: InstanceCheckFinding;
  /**
   * True for an agent VM, which serves only its own host. Losing it together with that host does no further
   * harm.
   */
  readonly isAgent?: boolean;
  /** Why a drain does not move the VM by itself, as a clause such as "DRS is off in prod". */
  readonly whyManual?: string;
  /**
   * The placement rules that bind the VM to certain hosts. Each is a phrase for messages, of the form "the
   * rule NAME".
   */
  readonly rules?: readonly string[];
}

export interface SiteHost {
  readonly name: string;
  /**
   * True for a controller host that is not in the exports, but that the model adds because the platform needs
   * it.
   */
  readonly isAssumed?: boolean;
  /** Why the host or node accepts no new pods or VMs, such as "cordoned". */
  readonly closed?: string;
  /** True if the host still accepts no new pods or VMs after it is uncordoned or leaves maintenance. */
  readonly staysClosed?: boolean;
  /** True for a node that is a VM, even if the exports lack its hypervisor. */
  readonly isVm?: boolean;
  /** Why the host or node is down, such as "NotReady". */
  readonly broken?: string;
  /** The Kubernetes node that is the same machine as this KubeVirt hypervisor, and shares its capacity. */
  readonly node?: number;
}

/** A scheduler, controller or storage driver that the operations of a cluster need. */
export interface SiteProgram {
  readonly cluster: number;
  readonly name: string;
  /** The model's service that is up while the program is. */
  readonly service: number;
  readonly movesVms: boolean;
}

/** What `whatif` knows about a cluster beyond its model. */
export interface SiteClusterFacts {
  readonly table: PlatformCheckTable;
  /** The cluster's name in the exports. It is set only for a cluster of hypervisors. */
  readonly name?: string;
  /** The names of the checks whose input data is missing from the exports. */
  readonly missingInputs: ReadonlySet<string>;
  /**
   * The phrase that completes "the host is ..." when a host has no room for a VM. The default is "too full".
   */
  readonly whyFull?: string;
  /** Replaces `whyFull` if the host lacks only CPU. */
  readonly whyCpuFull?: string;
  /** True if the order in which the platform moves VMs off a host is unknown. */
  readonly isOrderUnknown?: boolean;
  /**
   * True if, when a host enters maintenance, the datastore moves away any replicas that a volume needs to
   * stay available, as vSAN does.
   */
  readonly movesCopies?: boolean;
  /** The name of the cluster's node autoscaler, such as "Karpenter". */
  readonly autoscaler?: string;
  /**
   * The latest timestamp on any of the cluster's objects, in milliseconds since 1970. It approximates the
   * time of the export.
   */
  readonly newestTime?: number;
}

/** A restriction that keeps some VMs off some hosts, such as a missing datastore. */
export interface SiteHostExclusion {
  readonly check: PlatformCheckName;
  readonly refusal: HostRefusal;
  readonly instances: readonly number[];
  readonly excluded: ReadonlySet<number>;
  /**
   * Set if the restriction applies only to live migration, so that a VM can still restart on the excluded
   * hosts.
   */
  readonly only?: "migration";
}

/** An open question that the user can settle, because no export can. */
export interface Waivable {
  /** The name with which `--ignore` declares that the favorable case applies. */
  readonly waiver?: string;
}

/**
 * A set of hosts that tolerates only a limited number of its members being out of service, such as the hosts
 * that hold a volume's replicas.
 */
export interface HostLossLimit<Host = number, User = number> extends Waivable {
  readonly check: PlatformCheckName;
  readonly hosts: readonly Host[];
  /** The VMs that count like `hosts`. */
  readonly vms?: readonly number[];
  /** The VMs or pods that stay down once the limit is exceeded, because they lose a volume. */
  readonly users?: readonly User[];
  /** The number of `hosts` that may be out of service. */
  readonly spare: number;
  /**
   * Restricts when this limit applies. With "drain", only drained hosts count. With "failure", the limit
   * applies only once one of `hosts` has failed.
   */
  readonly step?: "drain" | "failure";
  /**
   * The result if more than `spare` hosts are out of service: a blocked drain, an outage, or an unknown
   * verdict.
   */
  readonly outcome: "blocked" | "interrupted" | "unknown";
  readonly subject: string;
  readonly messageSuffix: string;
}

/** A worst-case assumption that `whatif` makes where the exports leave a fact open. */
export interface SiteAssumption extends Waivable {
  /** The platform check whose findings may be due only to this assumption. */
  readonly check: PlatformCheckName;
  /** The condition under which the assumption is false, worded as the clause that follows "unless". */
  readonly unless: string;
  /** True if the text of `unless` already tells the user how to confirm or rule out the assumption. */
  readonly hasRemedy?: boolean;
  /** The check whose export could settle the doubt, if that is not `check`. */
  readonly exportOf?: PlatformCheckName;
  /** Returns a copy of the site without this assumption, so that the more favorable case applies. */
  readonly lift: (site: LiveSite) => LiveSite;
  /**
   * If true, the assumption affects only `blocked` findings. In that case, if a drain is still blocked on the
   * site that `lift` returns, the outcome on that site is ignored.
   */
  readonly mustUnblock?: boolean;
  /** Selects the harms that may be due to the assumption. By default, they are those of `check`. */
  readonly mayCause?: (finding: WhatIfFinding) => boolean;
  /** The array whose servers or location are assumed. Any harm may be due to its loss, and no other. */
  readonly array?: number;
  /**
   * Set if a failure can leave a quorum or workload exposed on the site that `lift` returns. The text
   * completes the sentence "This holds if ..." in the finding that reports the exposure.
   */
  readonly exposesIf?: string;
}

/** The hosts and instances that a `SiteGap` applies to. */
export interface GapComponents {
  readonly hosts?: readonly number[];
  readonly instances?: readonly number[];
}

/**
 * Something that the exports do not say, or that the model cannot simulate. It makes a verdict unknown if the
 * question disturbs one of its components. A gap that lists no hosts, instances or domains concerns every
 * question.
 */
export interface SiteGap extends GapComponents, Waivable {
  /** A complete sentence, which the answer lists under `unknowns`. */
  readonly text: string;
  /** True if `text` already tells the user how to close the gap. */
  readonly hasRemedy?: boolean;
  /** The check whose export could settle the doubt, if that is not `check`. */
  readonly exportOf?: PlatformCheckName;
  /** If true, the gap matters only if all of `instances` are disturbed. */
  readonly needsAll?: boolean;
  /**
   * Restricts when the gap matters. With "drain", one of the gap's components must be drained. With
   * "failure", one of them must be lost.
   */
  readonly step?: "drain" | "failure";
  /** The gap matters if a question drains or fails one of these failure domains by name. */
  readonly domains?: readonly number[];
  /** The name of the check that this gap leaves undecided. The default is `inventory`. */
  readonly check?: PlatformCheckName;
  /**
   * Whether the gap could hide something that blocks a drain of its components. If it is absent, `mayBlock`
   * in `blocking.ts` decides.
   */
  readonly mayBlock?: boolean;
  /**
   * The name of the component that the finding of the kind "noted" is about. A gap becomes such a finding if
   * `isRemark` is set. The default is the name of the first host in `hosts`.
   */
  readonly subject?: string;
  /** True if the gap cannot change the verdict, and is only listed as a finding of the kind "noted". */
  readonly isRemark?: boolean;
  /** True if the gap is about an unsuitable node that Proxmox VE's HA may choose. */
  readonly isHaChoice?: boolean;
  /** For a gap that arises from a cautious assumption, the harm that occurs if the assumption is true. */
  readonly harm?: WhatIfFinding;
}

/** A gap about a service that may call any other in its namespace, without the exports showing it. */
export interface UnseenCalls extends SiteGap {
  /** The service, as `namespace/name`. */
  readonly caller: string;
}

/**
 * A static pod that is not ready. The model represents it as the failure domain `domain`, which is down from
 * the start.
 */
export interface BrokenStaticPod {
  readonly domain: number;
  /** A complete sentence that describes the broken pod. The answer lists it under `already`. */
  readonly text: string;
}

/** A site in the state that its exports show: its model, the real names, and what the exports leave open. */
export interface LiveSite {
  readonly model: Model;
  readonly targets: readonly QuestionTarget[];
  /** The Kubernetes nodes on VMs that a question cannot name, because the exports lack their pods. */
  readonly nodesWithoutPods: readonly string[];
  /** The error message of each file that was skipped because it is damaged. */
  readonly damagedFiles: readonly string[];
  readonly programs: readonly SiteProgram[];
  /** The programs and APIs that a cluster's operations need, but that the exports do not show. */
  readonly unseenPrograms: readonly Pick<SiteProgram, "cluster" | "name">[];
  readonly hosts: readonly SiteHost[];
  /**
   * The exported facts about each instance, by its index in the model. An entry is undefined if the model
   * assumes an instance that the exports lack, such as vCenter.
   */
  readonly instances: readonly (SiteInstance | undefined)[];
  /**
   * The real name of each service whose interruption affects the verdict, keyed by the service's index in the
   * model.
   */
  readonly services: ReadonlyMap<number, string>;
  readonly gaps: readonly SiteGap[];
  /** A phrase such as "the storage tank" for each array that the site serves itself, by its domain. */
  readonly arrayNames: ReadonlyMap<number, string>;
  readonly unseenCalls: readonly UnseenCalls[];
  /** The clauses that state what no export shows, and what a safe verdict rests on. */
  readonly premises: ReadonlySet<string>;
  /** The names of the waivers that the user has given. */
  readonly waived?: ReadonlySet<string>;
  readonly clusters: readonly SiteClusterFacts[];
  readonly limits: readonly SiteHostExclusion[];
  readonly quotas: readonly SiteQuota[];
  readonly reserves: readonly HostLossLimit[];
  readonly assumptions: readonly SiteAssumption[];
  readonly brokenStaticPods: readonly BrokenStaticPod[];
  /** Complete sentences about the daemons of Ceph that are down. */
  readonly brokenDaemons: readonly string[];
  /** True if a drain first migrates the VMs that fit on the fewest hosts. */
  readonly isDrainPlanned?: boolean;
}

/** The name of the resource that models a node's pod limit. Every pod requests one unit of it. */
export const POD_SLOT_RESOURCE = "pods";
