/**
 * The types that describe a virtualization platform, such as vSphere. A platform supplies defaults for a
 * cluster's keys and for the simulated policies that it enables, such as live migration. Each default is in
 * scenario syntax and cites where it comes from. A platform also lists the recovery, rebalancing and storage
 * methods that a scenario can select, each with its own defaults and options.
 */

import type { ReplicatedDatastore } from "../../model/datastores.ts";
import type { AdmissionPolicy } from "../../model/policies/admission.ts";
import type { MaintenancePolicy } from "../../model/policies/maintenance.ts";
import type { MigrationPolicy } from "../../model/policies/migration.ts";
import type { PlacementPolicy } from "../../model/policies/placement.ts";
import type { FailureWarningReactionPolicy } from "../../model/policies/proactive.ts";
import type { RebalancingPolicy } from "../../model/policies/rebalancing.ts";
import type { RecoveryPolicy } from "../../model/policies/recovery.ts";
import type { OperationNeeds } from "../operations.ts";
import type { DefaultTree, DefaultValue, SourcedDefault } from "../sourced-default.ts";

/** The engine's policies for a cluster and for a datastore that is replicated on its hosts. */
export interface EnginePolicies {
  readonly recovery: RecoveryPolicy;
  readonly admission: AdmissionPolicy;
  readonly placement: PlacementPolicy;
  readonly migration: MigrationPolicy;
  readonly rebalancing: RebalancingPolicy;
  readonly maintenance: MaintenancePolicy;
  readonly proactive: FailureWarningReactionPolicy;
  readonly store: Omit<
    ReplicatedDatastore,
    | "name"
    | "kind"
    | "cluster"
    | "placeOfHost"
    | "places"
    | "witnessAt"
    | "zoneOfHost"
    | "copiesPerPlace"
    | "innerPlaceOfHost"
    | "locationOfHost"
    | "localProtection"
    | "arbitration"
    | "replication"
  >;
}

type PartialPolicies<T> = {
  readonly [P in keyof EnginePolicies]?: { readonly [K in keyof EnginePolicies[P]]?: T };
};

/**
 * Default values for some of the parameters that control the simulated platform's behavior. Each value cites
 * where it comes from.
 */
export type PolicyDefaults = PartialPolicies<SourcedDefault>;

/** A product option that a scenario can set, under the name that the product uses for it. */
export interface PlatformOption {
  readonly meaning: string;
  /**
   * The product's default. Its value also determines the option's type, such as a duration, number or
   * boolean.
   */
  readonly otherwise: SourcedDefault;
  /**
   * The option's type, where its default does not determine it: "time" is a distribution of durations,
   * "amount" is a count or a percentage, "rate" is in bytes per second, and "delay" is a duration or `never`.
   * A "period" is a duration above 0, a "limit" is a count from 1, and a "share" is at most 100 %.
   */
  readonly type?: "time" | "amount" | "rate" | "delay" | "period" | "limit" | "share";
  /** The unit in which the product's own configuration gives a duration, if that is not seconds. */
  readonly usualUnit?: string;
  /** The allowed values, if the option is an enumeration. */
  readonly words?: readonly string[];
  /**
   * Translates this option's `value` into the platform-independent parameters that the simulator uses.
   * `tuned` gives access to the platform's other options by name, for parameters that depend on several
   * options. For an option of a recovery method, `tuned.rebalancing` names the cluster's rebalancer.
   * Quantities are in SI units. `isWritten` is true if the scenario sets the option explicitly.
   */
  readonly sets: (
    value: never,
    tuned: Readonly<Record<string, number>>,
    isWritten?: boolean,
  ) => PartialPolicies<DefaultValue>;
}

export type PlatformOptions = Readonly<Record<string, PlatformOption>>;

/** A recovery or rebalancing method that a scenario can select, with the engine policies that it implies. */
export interface RecoveryOrRebalancingMethod extends PolicyDefaults {
  /** One sentence that describes what this recovery or rebalancing method does. */
  readonly does: string;
  readonly settings?: PlatformOptions;
}

/**
 * The available recovery or rebalancing methods, keyed by their names in a scenario. The first is the
 * default.
 */
export type RecoveryOrRebalancingMethods = Readonly<Record<string, RecoveryOrRebalancingMethod>>;

/**
 * How the quorum votes of a stretched datastore change after one of its two sites is lost. See
 * `DatastoreArbitration`.
 */
export interface StretchedDatastoreVotingRules {
  readonly ownerAfter: SourcedDefault;
  readonly ownerHasMajority: boolean;
  /**
   * The default number of data replicas for a stretched datastore with a witness. It is set only if it
   * differs from the datastore's usual default.
   */
  readonly copies?: SourcedDefault;
}

/** A datastore that is replicated on the hosts of a cluster, with the engine policies that it implies. */
export interface PlatformDatastore extends Pick<PolicyDefaults, "store" | "recovery"> {
  readonly does: string;
  /** The default number of data replicas. */
  readonly copies: SourcedDefault;
  /**
   * Returns the number of witnesses, which vote but hold no data, for `copies` replicas. It is absent if the
   * datastore has no witnesses.
   */
  readonly witnesses?: (copies: number) => number;
  /** Returns how many replicas and witnesses of a volume must be reachable. */
  readonly need: (copies: number, witnesses: number) => number;
  /** Present if the datastore supports erasure coding. */
  readonly erasure?: {
    /** Returns how many shards must be reachable for I/O to continue. */
    readonly need: (data: number, parity: number) => number;
    /** The schemes that the product offers, such as "4+2". By default, it offers any. */
    readonly schemes?: readonly string[];
  };
  /** How the quorum votes change after the loss of a site. If this is absent, the votes never change. */
  readonly stretch?: StretchedDatastoreVotingRules;
  /**
   * Set if the quorum is formed by separate monitors, as in Ceph, rather than by the replicas of each volume.
   */
  readonly hasMonitors?: true;
  /** Set if the datastore supports asynchronous replication. */
  readonly mayLag?: true;
}

/**
 * A platform's built-in management plane. It is added to every cluster that does not specify `management`.
 */
export interface ManagementPlaneDefaults {
  /** True if all clusters of this platform share one management plane. */
  readonly isShared?: true;
  /**
   * Set if the management plane runs on the host group `CLUSTER/controllers`. With "among", the controller
   * hosts also run instances. With "apart", they run none, provided that the cluster has at least two other
   * hosts. One other host is enough if the scenario declares the controller group itself.
   */
  readonly controllers?: "apart" | "among";
  /** The instance groups that make up the management plane, such as the vCenter VM. */
  readonly instances?: DefaultTree;
  /**
   * The name of the instance group that the management service depends on by default, such as "vcenter". Its
   * `source` field explains the dependency.
   */
  readonly needs?: SourcedDefault;
  /**
   * The quorums of the management plane, as a map from name to description. Their members run on the
   * cluster's controller hosts if there are any, and otherwise on all hosts.
   */
  readonly quorum?: Readonly<Record<string, string>>;
  /** The defaults for other keys of the management service, such as `election-timeout`. */
  readonly settings?: DefaultTree;
}

export interface Platform {
  /** The name that selects the platform in a scenario. */
  readonly name: string;
  readonly title: string;
  /**
   * The defaults for the scenario keys of a cluster. The entries `hosts` and `instances` hold the defaults
   * for its host groups and instance groups.
   */
  readonly cluster: DefaultTree;
  readonly hosts: DefaultTree;
  readonly instances: DefaultTree;
  readonly policies: PolicyDefaults;
  /**
   * The policies that override the platform's usual ones if any host's migration network is slower than 10
   * Gb/s.
   */
  readonly onSlowNetwork?: PolicyDefaults;
  readonly recovery: RecoveryOrRebalancingMethods;
  /**
   * The recovery method that applies when an instance group, rather than its cluster, selects manual recovery
   * (`people`). The default is this platform's `recovery.people`.
   */
  readonly manualGroupRecovery?: RecoveryOrRebalancingMethod;
  readonly rebalancing: RecoveryOrRebalancingMethods;
  readonly storage: Readonly<Record<string, PlatformDatastore>>;
  /** The platform-wide options that administrators tune, under the names that the product uses. */
  readonly options: PlatformOptions;
  readonly management?: ManagementPlaneDefaults;
  readonly needs?: OperationNeeds;
}

/** Creates a configurable option for a platform or for one of its recovery or rebalancing methods. */
export function platformOption<T extends number | string | boolean>(
  otherwise: SourcedDefault,
  meaning: string,
  sets: (
    value: T,
    tuned: Readonly<Record<string, number>>,
    isWritten?: boolean,
  ) => PartialPolicies<DefaultValue>,
  words?: readonly string[],
): PlatformOption {
  return { meaning, otherwise, sets, ...(words && { words }) };
}
