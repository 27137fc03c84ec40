/** Computes the memory that a platform reserves for each instance in addition to the guest's own. */
import type { InstanceGroup } from "../../model/instances.ts";
import type { PlacementPolicy } from "../../model/policies/placement.ts";

/**
 * Returns the memory overhead of one instance, in whole bytes. Overcommit does not reduce the overhead.
 * Returns 0 for an instance on huge pages, because its overhead does not come out of the huge pages that it
 * reserves.
 */
export function memoryOverheadOf(
  { overhead, overheadPerCpu, overheadShare }: PlacementPolicy,
  { cpu, memory, hugePages }: Pick<InstanceGroup, "cpu" | "memory" | "hugePages">,
): number {
  return hugePages ? 0 : Math.ceil(overhead + overheadPerCpu * Math.ceil(cpu) + overheadShare * memory);
}
