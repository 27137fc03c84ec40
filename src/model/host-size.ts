/** The rule that a single VM must not be larger than its host, however far the host may be overcommitted. */
import type { PlacementRefusal } from "./placement-refusals.ts";
import type { PlacementPolicy } from "./policies/placement.ts";

/** The CPU threads and the bytes of memory of a whole host, including what the platform reserves. */
export interface HostSize {
  readonly threads: number;
  readonly memory: number;
}

/**
 * Returns the smallest host size that `policy` allows for a VM. `threads` or `memory` is 0 if the policy does
 * not check it.
 */
export function minimumHostSizeForVm(
  { needsHostThreads, needsHostMemory }: PlacementPolicy,
  { cpu = 0, memory = 0 }: { readonly cpu?: number; readonly memory?: number },
): HostSize {
  return { threads: needsHostThreads ? cpu : 0, memory: needsHostMemory ? memory : 0 };
}

export function hostSizeRefusal(host: HostSize, minimum: HostSize): PlacementRefusal | undefined {
  if (host.threads < minimum.threads) return "too few threads";
  return host.memory < minimum.memory ? "too little memory" : undefined;
}
