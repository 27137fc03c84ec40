/** The policy by which a platform chooses a host for an instance. */

export interface PlacementPolicy {
  /**
   * The ranking of eligible hosts. "most-free" picks the host with the largest free fraction. "weighers"
   * follows OpenStack Nova and maximizes the sum of free memory, free cores and soft rules kept, each scaled
   * to 0..1.
   */
  readonly strategy: "most-free" | "weighers";
}
