/** A site in its present state, with the real names of its components. Numbers are indexes into its model. */
import type { Model } from "../../model/model.ts";

/** A node, host or failure domain that a question can name. */
export interface SiteTarget {
  readonly name: string;
  /** Other names that it answers to. The first is unique. */
  readonly aliases: readonly string[];
  /** "node", "host", or the kind of a domain. */
  readonly kind: string;
  /** The hosts or nodes that a drain empties. */
  readonly hosts: readonly number[];
  readonly domain?: number;
}

export interface PresentWorkload {
  readonly namespace: string;
  readonly name: string;
  /** "Pod" is a pod without a controller. */
  readonly kind: "Deployment" | "StatefulSet" | "DaemonSet" | "Job" | "Pod";
  /** Each pod of a Job has a group of its own, because the pods can differ. */
  readonly group: number;
}

/** A VM, or the present pod of a replica. */
export interface PresentInstance {
  readonly name: string;
  readonly workload?: PresentWorkload;
  /** The disruption budgets that select the pod. */
  readonly budgets?: readonly string[];
  /** "unstarted" is a bound pod in the phase Pending, which no budget protects. */
  readonly state?: "unready" | "unstarted" | "pending";
  /** Whether the pod's emptyDir holds the data of a store, or anything else. */
  readonly emptyDir?: "store" | "other";
  /** Why the VM cannot be live-migrated, as a predicate. */
  readonly tie?: string;
  /** The mandatory placement rules of the VM. */
  readonly rules?: readonly string[];
}

export interface PresentHost {
  readonly name: string;
  /** True for a controller that the platform adds and the exports lack. */
  readonly isAssumed?: boolean;
  /** Why the host or node takes nothing new, such as "cordoned". */
  readonly closed?: string;
  /** Why it is down, such as "NotReady". */
  readonly broken?: string;
}

/** A gap in the input. It matters if one of its components is disturbed, or always if it has no lists. */
export interface InputDoubt {
  readonly text: string;
  readonly hosts?: readonly number[];
  readonly instances?: readonly number[];
  /** If true, the gap matters only if all of `instances` are disturbed. */
  readonly needsAll?: boolean;
}

export interface PresentSite {
  readonly model: Model;
  readonly targets: readonly SiteTarget[];
  readonly hosts: readonly PresentHost[];
  /** It has no entry for an instance that the platform adds and the exports lack. */
  readonly instances: readonly (PresentInstance | undefined)[];
  /** The real names of the services whose interruption counts. */
  readonly services: ReadonlyMap<number, string>;
  readonly doubts: readonly InputDoubt[];
}

/** The counted resource of which every pod takes one, so that each node has its own limit. */
export const POD_SLOT = "pods";
