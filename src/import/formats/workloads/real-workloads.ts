/**
 * Records the facts about each workload that `advise` needs in order to change it safely, such as its
 * selector and what manages it.
 */

import type { RealWorkload } from "../../../scenario/real-names.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { Manifests } from "./manifests.ts";
import { namespacedKeyOf, podLabelsOf } from "./objects.ts";
import type { WorkloadManifest } from "./schemas.ts";
import { managingToolOf } from "./sources.ts";
import type { WorkloadIndex } from "./workload-index.ts";

/**
 * Returns a function that gives the facts that `advise` needs about a workload in `index`, such as its
 * disruption budget and managing tool.
 */
export function workloadFactsLookup(
  { budgets, rawOf }: Manifests,
  index: WorkloadIndex,
): (workload: WorkloadManifest) => RealWorkload {
  const pairs = budgets.flatMap((budget) => {
    const covered = index.selectedBy(budget, budget.spec.selector);
    return covered.map((id) => ({
      workload: index.workloads[id],
      name: budget.metadata.name,
      isShared: covered.length > 1,
    }));
  });
  const budgetsOf = new Map(groupByKey(pairs, ({ workload }) => workload));
  const taken = new Set(budgets.map(({ metadata }) => namespacedKeyOf(metadata)));
  const budgetOf = (workload: WorkloadManifest): RealWorkload["budget"] => {
    const { metadata, spec } = workload;
    const [own, another] = budgetsOf.get(workload) ?? [];
    if (own !== undefined) return own.isShared || another ? undefined : { name: own.name, exists: true };
    if (index.selectedBy(workload, spec.selector).length > 1) return undefined;
    let { name } = metadata;
    while (taken.has(namespacedKeyOf({ ...metadata, name }))) name += "-pdb";
    taken.add(namespacedKeyOf({ ...metadata, name }));
    return { name, exists: false };
  };
  return (workload) => {
    const { metadata, spec } = workload;
    const { tolerations, topologySpreadConstraints } = spec.template.spec;
    const terms = Object.entries(spec.selector ?? {}).filter(([, term]) => Object.keys(term).length > 0);
    return {
      name: metadata.name,
      namespace: metadata.namespace || undefined,
      isManaged: workload.isDerived || workload.operated ? true : undefined,
      source: managingToolOf(rawOf(workload.kind).get(namespacedKeyOf(metadata)), podLabelsOf(workload)),
      selector: terms.length > 0 ? Object.fromEntries(terms) : undefined,
      tolerations: tolerations.map(({ key, operator, effect }) => ({ key, operator, effect })),
      spreadKeys: topologySpreadConstraints.map(({ topologyKey }) => topologyKey),
      budget: budgetOf(workload),
    };
  };
}
