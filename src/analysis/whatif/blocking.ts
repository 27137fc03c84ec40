/** Decides whether something that the exports omit could block a drain. */
import type { LiveSite, SiteGap } from "./site.ts";

/** The hosts and instances involved in one of the drains that a `whatif` question asks about. */
export interface DrainScope {
  readonly hosts: readonly number[];
  /** The pods and VMs on `hosts`. */
  readonly residents: ReadonlySet<number>;
  /** The pods and VMs on all hosts that the question drains. */
  readonly allResidents: readonly number[];
}

/**
 * Returns whether `gap` could hide something that blocks `drain`. This is true of a gap about the drained
 * hosts, the whole site or a VM that must move. A gap about a pod affects only the pod's replacement. A drain
 * waits for that replacement only if the pod shares a disruption budget with another pod that the drain must
 * evict.
 */
export function gapMayBlockDrain(site: LiveSite, gap: SiteGap, drain: DrainScope): boolean {
  const { hosts, instances, step } = gap;
  if (gap.mayBlock === false || step === "failure") return false;
  if (instances === undefined) return hosts?.some((host) => drain.hosts.includes(host)) ?? true;
  const sharesBudget = (pod: number, other: number): boolean =>
    other !== pod &&
    (site.instances[pod]?.budgets ?? []).some((budget) => site.instances[other]?.budgets?.includes(budget));
  const evicted = new Set(drain.allResidents);
  return instances.some((each) =>
    gap.mayBlock || site.instances[each]?.workload === undefined
      ? drain.residents.has(each)
      : evicted.has(each) && [...drain.residents].some((other) => sharesBudget(each, other)),
  );
}
