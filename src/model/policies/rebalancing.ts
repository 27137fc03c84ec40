/** The policy by which a platform migrates instances to balance the load of its hosts. */

export interface RebalancingPolicy {
  readonly enabled: boolean;
  readonly strategy: "drs" | "deviation" | "overload" | "low-utilization";
  /**
   * The migration threshold of the "drs" strategy, from 1 (only rule violations and evacuations) to 5 (any
   * gain).
   */
  readonly threshold: number;
  /** The standard deviation of host loads above which the "deviation" strategy acts. */
  readonly deviation: number;
  /** The load above which the "overload" and "low-utilization" strategies move instances off a host. */
  readonly above: number;
  /** The load at or below which the "low-utilization" strategy moves instances onto a host. */
  readonly below: number;
  /** Whether the rebalancer also moves instances that violate placement rules. */
  readonly repairsRules: boolean;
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
}
