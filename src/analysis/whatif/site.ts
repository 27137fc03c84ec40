/** A site in its live state, with the real names of its components. Numbers are indexes into its model. */

import type { CheckTable } from "../../catalog/checks/definition.ts";
import type { CheckName } from "../../catalog/checks/index.ts";
import type { HostRefusal } from "../../catalog/checks/refusal.ts";
import type { PodQuota } from "../../model/kubernetes.ts";
import type { Model } from "../../model/model.ts";
import type { WhatIfFinding } from "./answer.ts";

/** A node, host, failure domain or datastore that a question can name. */
export interface SiteTarget {
  readonly name: string;
  /** Other names by which a question can refer to it. The first is unique within the site. */
  readonly aliases: readonly string[];
  /** "node", "host", "datastore", or the kind of a domain. */
  readonly kind: string;
  /** The hosts or nodes that a drain empties. */
  readonly hosts: readonly number[];
  /** The labels of a node. */
  readonly labels?: Readonly<Record<string, string>>;
  readonly domain?: number;
  readonly datastore?: {
    /** The VMs that have files on it. */
    readonly instances: readonly number[];
    readonly clusters: readonly number[];
    readonly areUsersUnknown: boolean;
  };
}

/** What a check has found about a VM or pod, in words that follow its name, such as "has a local disk". */
export interface CheckedFact {
  readonly check: CheckName;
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
export interface SiteBudget {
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

/** A VM, or a replica of a workload with the pod that it has now. */
export interface SiteInstance {
  readonly name: string;
  readonly workload?: SiteWorkload;
  readonly budgets?: readonly SiteBudget[];
  /** Why the API server refuses to evict the pod, whatever its budgets. */
  readonly noEviction?: CheckedFact;
  /** Why nothing runs in the place of the pod once it is deleted. */
  readonly noSuccessor?: CheckedFact;
  /** What else the deletion of the pod, or the stop of the VM, destroys. */
  readonly erases?: CheckedFact;
  /** The nodes that cannot attach the volumes of the pod. */
  readonly outOfReach?: ReadonlySet<number>;
  /**
   * Absent for a healthy pod. A "pending" pod has no node. An "unstarted" pod has one, but is still in the
   * phase Pending, so that no budget protects it.
   */
  readonly state?: "unready" | "unstarted" | "pending";
  /** A lower bound on the seconds that the pod took from its scheduling until it was first ready. */
  readonly observedStart?: number;
  /** The name of the service that stands for the pod's workload and others, such as Rook's OSDs. */
  readonly partOf?: string;
  /** What a deletion of the pod erases: the data of a database, cache or broker, or some other emptyDir. */
  readonly emptyDir?: "store" | "other";
  /** Why the VM cannot be live-migrated. */
  readonly immovable?: CheckedFact;
  /** Why a drain restarts the VM instead of migrating it. */
  readonly restarts?: CheckedFact;
  /** Set if a drain shuts the VM down for good. */
  readonly stops?: CheckedFact;
  /** Set if the VM stays down after its host has failed. */
  readonly notRestarted?: CheckedFact;
  /** True if the VM serves only its own host, so that losing both together harms nothing else. */
  readonly isAgent?: boolean;
  /** Why a drain does not move the VM by itself, as a clause such as "DRS is off in prod". */
  readonly whyManual?: string;
  /**
   * Phrases for the rules that bind the VM to some hosts. For a rule named licenses, the phrase is "the rule
   * licenses".
   */
  readonly rules?: readonly string[];
}

export interface SiteHost {
  readonly name: string;
  /** True for a controller that the platform adds and the exports lack. */
  readonly isAssumed?: boolean;
  /** Why the host or node accepts no new pods or VMs, such as "cordoned". */
  readonly closed?: string;
  /** True if the host still accepts no new pods or VMs after it is uncordoned or leaves maintenance. */
  readonly staysClosed?: boolean;
  /** True for a node that is a VM, even if the exports lack its hypervisor. */
  readonly isVm?: boolean;
  /** Why it is down, such as "NotReady". */
  readonly broken?: string;
  /** The Kubernetes node that is the same machine as this KubeVirt hypervisor, and shares its capacity. */
  readonly node?: number;
}

/** What `whatif` knows about a cluster beyond its model. */
export interface SiteClusterFacts {
  readonly table: CheckTable;
  /** The exported name of a cluster of hypervisors. */
  readonly name?: string;
  /** The checks for which the exports lack the input. */
  readonly missingInputs: ReadonlySet<string>;
  /**
   * The phrase that completes "the host is ..." when a host has no room for a VM. The default is "too full".
   */
  readonly whyFull?: string;
  /** Replaces `whyFull` if the host lacks only CPU. */
  readonly whyCpuFull?: string;
  /** True if the platform has no known order in which VMs leave a host. */
  readonly isOrderUnknown?: boolean;
  /** True if the datastore moves the data that it needs off a host that enters maintenance. */
  readonly movesCopies?: boolean;
  /** The autoscaler of its nodes, such as "Karpenter". */
  readonly autoscaler?: string;
  /** The newest time that its objects record, in milliseconds since 1970. */
  readonly newestTime?: number;
}

/** A restriction that keeps some VMs off some hosts, such as a missing datastore. */
export interface SiteLimit {
  readonly check: CheckName;
  readonly refusal: HostRefusal;
  readonly instances: readonly number[];
  readonly excluded: ReadonlySet<number>;
  /** Set if a VM can still restart on the excluded hosts. */
  readonly only?: "migration";
}

/** A set of hosts of which only some may be out of service, such as those with the replicas of a volume. */
export interface HostReserve<Host = number> {
  readonly check: CheckName;
  readonly hosts: readonly Host[];
  /** The number of `hosts` that may be out of service. */
  readonly spare: number;
  /**
   * Restricts when the reserve applies. With "drain", only drained hosts count. With "failure", it applies
   * only once one of its hosts has failed.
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

/** Something that the exports leave open, and for which `whatif` assumes the worse case. */
export interface SiteAssumption {
  /** The platform check whose findings may be due only to this assumption. */
  readonly check: CheckName;
  /** The condition under which the assumption is false, worded as the clause that follows "unless". */
  readonly unless: string;
  /** True if `unless` says what would settle the assumption. */
  readonly hasRemedy?: boolean;
  /** Returns a copy of the site in which the better case holds instead. */
  readonly lift: (site: LiveSite) => LiveSite;
  /**
   * If true, the assumption affects only `blocked` findings, and the result of `lift` is ignored if any drain
   * is still blocked in it.
   */
  readonly mustUnblock?: boolean;
  /**
   * Set if the better case can leave a quorum or a workload exposed after a failure. It is the condition of
   * that case, worded as the clause that follows "if".
   */
  readonly exposesIf?: string;
}

/** The components that a gap concerns. */
export interface GapComponents {
  readonly hosts?: readonly number[];
  readonly instances?: readonly number[];
}

/**
 * Something that the exports do not say, or that the model cannot simulate. It makes a verdict unknown if the
 * question disturbs one of its components. A gap that lists no hosts, instances or domains concerns every
 * question.
 */
export interface SiteGap extends GapComponents {
  /** A complete sentence, which the answer lists under `unknowns`. */
  readonly text: string;
  /** True if `text` says what would settle the gap. */
  readonly hasRemedy?: boolean;
  /** If true, the gap matters only if all of `instances` are disturbed. */
  readonly needsAll?: boolean;
  /** Set if the gap matters only when one of its components is drained, or only when it is lost. */
  readonly step?: "drain" | "failure";
  /** The failure domains that a question must name for the gap to matter. */
  readonly domains?: readonly number[];
  /** The check that stays undecided. The default is `inventory`. */
  readonly check?: CheckName;
  /**
   * Whether the gap could hide something that blocks a drain of its components. If it is absent, `mayBlock`
   * in `blocking.ts` decides.
   */
  readonly mayBlock?: boolean;
  /** The name of the component that a remark is about. The default is the first of `hosts`. */
  readonly subject?: string;
  /** True if the gap cannot change the verdict, and is only listed as a finding of the kind "noted". */
  readonly isRemark?: boolean;
  /** True if the gap is about an unsuitable node that Proxmox VE's HA may choose. */
  readonly isHaChoice?: boolean;
  /** For a gap that arises from a cautious assumption, the harm that occurs if the assumption is true. */
  readonly harm?: WhatIfFinding;
}

/** A static pod that is not ready. A failed `domain` takes its place in the model. */
export interface BrokenStaticPod {
  readonly domain: number;
  /** A complete sentence. */
  readonly text: string;
}

/** A site in the state that its exports show: its model, the real names, and what the exports leave open. */
export interface LiveSite {
  readonly model: Model;
  readonly targets: readonly SiteTarget[];
  readonly hosts: readonly SiteHost[];
  /** The entry is undefined for an instance that the model assumes and the exports lack, such as vCenter. */
  readonly instances: readonly (SiteInstance | undefined)[];
  /** The real names of the services whose interruption counts. */
  readonly services: ReadonlyMap<number, string>;
  readonly gaps: readonly SiteGap[];
  readonly clusters: readonly SiteClusterFacts[];
  readonly limits: readonly SiteLimit[];
  readonly quotas: readonly SiteQuota[];
  readonly reserves: readonly HostReserve[];
  readonly assumptions: readonly SiteAssumption[];
  readonly brokenStaticPods: readonly BrokenStaticPod[];
  /** True if a drain first migrates the VMs that fit on the fewest hosts. */
  readonly isDrainPlanned?: boolean;
}

/** The name of a resource that every pod requests once. A node's capacity for it is its limit on pods. */
export const POD_SLOT = "pods";
