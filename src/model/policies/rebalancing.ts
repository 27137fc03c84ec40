/** The policy by which a platform migrates instances to balance the load of its hosts. */

export interface RebalancingPolicy {
  readonly enabled: boolean;
  readonly strategy:
    | "drs"
    | "deviation"
    | "overload"
    | "low-utilization"
    | "above-mean"
    | "relative-deviation";
  /**
   * The migration threshold of the "drs" strategy, from 1 (only rule violations and evacuations) to 5 (the
   * most moves).
   */
  readonly threshold: number;
  /**
   * The imbalance above which the rebalancer acts. The measure of imbalance depends on the strategy:
   * - "deviation": the standard deviation of the host loads.
   * - "relative-deviation": their coefficient of variation, divided by its largest possible value.
   * - "above-mean": one host's score minus the mean score.
   */
  readonly deviation: number;
  /**
   * The minimum fraction by which a move must lower the imbalance under the "relative-deviation" strategy.
   */
  readonly margin: number;
  /** The load above which the "overload" and "low-utilization" strategies move instances off a host. */
  readonly above: number;
  /** The load at or below which the "low-utilization" strategy counts a host as underutilized. */
  readonly below: number;
  /**
   * The number of instances at which the "low-utilization" strategy counts a host as full, or 0 for no limit.
   */
  readonly podsPerHost: number;
  /**
   * The total time for which responders tolerate the descheduler evicting the same instances repeatedly, in
   * seconds. After that, they exempt those instances from eviction.
   */
  readonly loopLimit: number;
  /** Whether the rebalancer also moves instances that violate placement rules. */
  readonly repairsRules: boolean;
  /** Whether `repairsRules` applies only to hard rules. */
  readonly skipsSoftRules: boolean;
  /** Whether the descheduler evicts instances that are not on their preferred hosts. */
  readonly evictsForPreferences?: boolean;
  /**
   * The seconds from a restart that finds no room until the rebalancer moves other instances for it.
   * Infinity, the default, means that it never does.
   */
  readonly makesRoomAfter?: number;
  /** The time between runs of the rebalancer, in seconds. */
  readonly interval: number;
  /**
   * The time for which loads are assumed to stay constant when the gain of a move is weighed against its
   * cost, in seconds.
   */
  readonly stability: number;
  /** The CPU that one migration uses on its source and target together, in cores. */
  readonly migrationCpu: number;
  readonly movesPerRun: number;
  /** The most migrations that balance load at the same time, or 0 for no limit. */
  readonly movesAtOnce?: number;
  /** Whether CPU usage is a share of a host's logical CPUs, and not of the cores that instances can use. */
  readonly countsThreads?: boolean;
  /** Whether a load counts the configured vCPUs and memory of instances, and not their usage. */
  readonly countsAllocation?: boolean;
  /** Whether the score of the "above-mean" strategy combines CPU and memory. */
  readonly countsMemory?: boolean;
  /** The seconds for which the descheduler spares an instance after its first migration. */
  readonly cooldown?: number;
  /** The most instances that one run of the descheduler evicts from one host. */
  readonly evictionsPerHost?: number;
  /** Whether the unfinished migrations of earlier runs count against the limits of a run. */
  readonly countsPendingEvictions?: boolean;
}

/** Returns whether the rebalancer is the Kubernetes descheduler, which evicts without choosing a target. */
export function isDeschedulerStrategy({ strategy }: RebalancingPolicy): boolean {
  return strategy === "low-utilization" || strategy === "above-mean";
}

/** Returns whether the rebalancer moves instances that violate soft placement rules. */
export function repairsSoftRules({ repairsRules, skipsSoftRules }: RebalancingPolicy): boolean {
  return repairsRules && !skipsSoftRules;
}

/** Returns whether the rebalancer moves instances back to their preferred hosts. */
export function restoresPreferences(policy: RebalancingPolicy): boolean {
  return isDeschedulerStrategy(policy) ? policy.evictsForPreferences === true : repairsSoftRules(policy);
}
