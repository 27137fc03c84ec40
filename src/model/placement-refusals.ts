/** The reasons for which a host cannot take a VM, in the order in which the engine checks them. */

export const PLACEMENT_REFUSALS = [
  "out of service",
  "failover host",
  "host affinity",
  "anti-affinity rule",
  "spread rule",
  "own pod",
  "incompatible",
  "CPU generation",
  "too few threads",
  "too little memory",
  "instance limit",
  "disk full",
  "memory full",
  "memory in use",
  "CPU full",
  "NUMA nodes full",
  "affinity rule",
  "not chosen",
] as const;
export type PlacementRefusal = (typeof PLACEMENT_REFUSALS)[number];

/** Returns whether `refusal` is an ordinary lack of free capacity. */
export function isCapacityShortage(refusal: PlacementRefusal): boolean {
  return refusal === "memory full" || refusal === "CPU full";
}

export function isPlacementRefusal(name: string): name is PlacementRefusal {
  return (PLACEMENT_REFUSALS as readonly string[]).includes(name);
}
