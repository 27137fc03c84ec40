/** The policy by which a platform chooses a host for an instance. */

export interface PlacementPolicy {
  /**
   * The ranking of eligible hosts. "most-free" picks the host with the largest free fraction of its capacity.
   * "weighers" follows OpenStack Nova and maximizes the sum of scores for free memory, free cores and
   * satisfied soft placement rules, each scaled to 0..1.
   */
  readonly strategy: "most-free" | "weighers";
}
