/** Records what advice must know of each workload to change it without harm. */
import type { RealWorkload } from "../../../scenario/real-names.ts";
import { grouped } from "../../../text/format/grouped.ts";
import { inNamespaceOf, keyOf, type Manifests, selectedBy } from "./manifests.ts";
import type { WorkloadManifest } from "./schemas.ts";

/** Returns the function that describes one of the workloads in `manifests`. */
export function realWorkloads({
  budgets,
  workloads,
}: Manifests): (workload: WorkloadManifest) => RealWorkload {
  const pairs = budgets.flatMap((budget) => {
    const covered = inNamespaceOf(budget, selectedBy(budget.spec.selector, workloads));
    return covered.map((workload) => ({
      workload,
      name: budget.metadata.name,
      isShared: covered.length > 1,
    }));
  });
  const budgetsOf = new Map(grouped(pairs, ({ workload }) => workload));
  const inNamespace = new Map(grouped(workloads, ({ metadata }) => metadata.namespace));
  const taken = new Set(budgets.map(({ metadata }) => keyOf(metadata)));
  const budgetOf = (workload: WorkloadManifest): RealWorkload["budget"] => {
    const { metadata, spec } = workload;
    const [own, another] = budgetsOf.get(workload) ?? [];
    if (own !== undefined) return own.isShared || another ? undefined : { name: own.name, exists: true };
    if (selectedBy(spec.selector, inNamespace.get(metadata.namespace) ?? []).length > 1) return undefined;
    let { name } = metadata;
    while (taken.has(keyOf({ ...metadata, name }))) name += "-pdb";
    taken.add(keyOf({ ...metadata, name }));
    return { name, exists: false };
  };
  return (workload) => {
    const { metadata, spec } = workload;
    const { tolerations, topologySpreadConstraints } = spec.template.spec;
    const terms = Object.entries(spec.selector ?? {}).filter(([, term]) => Object.keys(term).length > 0);
    return {
      name: metadata.name,
      namespace: metadata.namespace || undefined,
      selector: terms.length > 0 ? Object.fromEntries(terms) : undefined,
      tolerations: tolerations.map(({ key, operator, effect }) => ({ key, operator, effect })),
      spreadKeys: topologySpreadConstraints.map(({ topologyKey }) => topologyKey),
      budget: budgetOf(workload),
    };
  };
}
