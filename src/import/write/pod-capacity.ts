/** Adjusts workloads so that each pod fits on an empty node, which a scenario requires. */

import type { InventoryWorkload } from "../applications.ts";
import { MIB, maxOf } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { KubernetesWriteContext } from "./context.ts";
import type { CpuMemorySize } from "./hosts.ts";
import type { NodeGroup } from "./nodes.ts";

/** The size of a pod without requests. The CPU request is the smallest that a scenario accepts. */
const SMALLEST: CpuMemorySize = { cpu: 0.001, memory: MIB };
const RESOURCES = ["cpu", "memory"] as const;

/**
 * Returns the `workloads` that can run on the nodes of `groups`, with their requests reduced where necessary
 * to fit on a node. It adds a note on each workload that it excludes or changes.
 */
export function fitWorkloadsToNodes(
  context: KubernetesWriteContext,
  workloads: readonly InventoryWorkload[],
  groups: readonly NodeGroup[],
): InventoryWorkload[] {
  const groupOf = new Map(groups.flatMap((group) => [...group.nodes.keys()].map((node) => [node, group])));
  return workloads.flatMap((workload) => {
    const named = [{ name: workload.label }];
    const eligible = workload.eligible.filter((node) => groupOf.has(node));
    const request = {
      cpu: Math.max(SMALLEST.cpu, Math.ceil(workload.cpu * 1000 - 1e-6) / 1000),
      memory: workload.memory > 0 ? Math.ceil(workload.memory - 1e-3) || 1 : SMALLEST.memory,
    };
    const fitsNode = eligible.some((node) =>
      RESOURCES.every(
        (kind) => request[kind] <= (node.allocatable[kind] ?? groupOf.get(node)?.size[kind] ?? 0),
      ),
    );
    if (eligible.length === 0 || (!fitsNode && workload.running === 0)) {
      addNote(context, "oversized-workloads", named);
      return [];
    }
    if (workload.cpu === 0 || workload.memory === 0) addNote(context, "missing-requests", named);
    const sizes = [...new Set(eligible.flatMap((node) => groupOf.get(node)?.size ?? []))];
    const share = (size: CpuMemorySize): number =>
      Math.min(1, size.cpu / request.cpu) * Math.min(1, size.memory / request.memory);
    const best = maxOf(sizes, share);
    const room = sizes.find((size) => share(size) === best) ?? sizes[0];
    if (best < 1) addNote(context, "reduced-requests", named);
    return {
      ...workload,
      eligible,
      ...(workload.kind === "DaemonSet" && { count: eligible.length, placement: [] }),
      cpu: Math.min(request.cpu, room.cpu),
      memory: Math.min(request.memory, room.memory),
    };
  });
}
