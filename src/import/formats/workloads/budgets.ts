/** Assigns the PodDisruptionBudgets of a cluster to its workloads. */

import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { InventoryDisruptionBudget } from "../../applications.ts";
import { addNoteOnObjects, displayNameOf, replicaCountOf, type WorkloadNoteRecorder } from "./objects.ts";
import type { BudgetManifest } from "./schemas.ts";
import type { WorkloadIndex } from "./workload-index.ts";

/**
 * Converts a pod count or percentage to scenario syntax. Scenarios do not allow percentages above 100%, so
 * such a percentage becomes a count:
 * ceil(percentage * replicas / 100)
 */
export function podCountOrPercentOf(
  written: number | string | undefined,
  replicas: number,
): number | string | undefined {
  if (written === undefined) return undefined;
  const number = Number.parseInt(String(written), 10);
  if (!String(written).endsWith("%") || number === 0) return number;
  return number > 100 ? Math.ceil((number * replicas) / 100) : `${number}%`;
}

/**
 * Returns the disruption budget of each workload that has one, keyed by the workload's position in `index`.
 */
export function disruptionBudgetsByWorkload(
  budgets: readonly BudgetManifest[],
  index: WorkloadIndex,
  notes: WorkloadNoteRecorder,
): Map<number, InventoryDisruptionBudget> {
  const { workloads } = index;
  const pairs = budgets.flatMap((manifest) => {
    // The disruption budgets of Rook and Longhorn are skipped. Rook replaces its budgets as soon as a drain
    // begins, and Longhorn deletes its budgets.
    if (/^(rook-ceph-osd|instance-manager-)/.test(manifest.metadata.name)) {
      notes.unused("storage operator's budget", displayNameOf(manifest));
      return [];
    }
    const covered = index.selectedBy(manifest, manifest.spec.selector);
    if (covered.length === 0) notes.unused("unmatched budget", displayNameOf(manifest));
    const budget = {
      ...budgetOf(
        manifest,
        sumBy(covered, (id) => replicaCountOf(workloads[id])),
      ),
      among: covered,
    };
    return covered.map((id) => ({ id, budget }));
  });
  const listed = groupByKey(pairs, ({ id }) => id);
  addNoteOnObjects(
    notes,
    "overlapping-budgets",
    listed.flatMap(([id, same]) => (same.length > 1 ? workloads[id] : [])),
  );
  return new Map<number, InventoryDisruptionBudget>([
    ...workloads.flatMap((workload, id) => {
      const spec = workload.operated?.budget;
      const among = spec?.selector ? index.selectedBy(workload, spec.selector) : [id];
      if (spec === undefined || !among.includes(id)) return [];
      return [
        [
          id,
          {
            ...budgetOf(
              { spec },
              sumBy(among, (each) => replicaCountOf(workloads[each])),
            ),
            among,
          },
        ] as const,
      ];
    }),
    ...listed.map(([id, same]) => [id, same.length > 1 ? { maxUnavailable: 0 } : same[0].budget] as const),
  ]);
}

function budgetOf(
  { spec }: { spec: Partial<BudgetManifest["spec"]> },
  replicas: number,
): InventoryDisruptionBudget {
  const [minAvailable, maxUnavailable] = [spec.minAvailable, spec.maxUnavailable].map((amount) =>
    podCountOrPercentOf(amount, replicas),
  );
  const alwaysAllows = spec.unhealthyPodEvictionPolicy === "AlwaysAllow";
  if (maxUnavailable !== undefined) return { maxUnavailable, alwaysAllows };
  // A budget with neither limit allows no eviction, because the disruption controller computes zero expected
  // pods for it.
  return minAvailable === undefined ? { maxUnavailable: 0, alwaysAllows } : { minAvailable, alwaysAllows };
}
