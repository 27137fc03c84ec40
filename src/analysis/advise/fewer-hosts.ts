/**
 * Finds the hosts that can be removed from a design so that it still carries its peak load and meets every
 * SLO.
 */

import type { Model } from "../../model/model.ts";
import { hasObjective } from "../../model/services.ts";
import { momentsOf } from "../../statistics/moments.ts";
import { sumBy } from "../../statistics/sum.ts";
import { findFirstOverload } from "../../warnings/overload/overload.ts";
import type { DesignEvaluation } from "../designs/design-evaluation.ts";
import { isOverErrorBudget, worstSloVerdict } from "../designs/slo-status.ts";
import { largestHostGroup, type ResizableHostGroup } from "./catalog/patches/resizing.ts";
import { catalogViewOf, type SiteCluster } from "./catalog/site.ts";
import type { PatchedDesign } from "./design.ts";
import type { HostReduction } from "./findings.ts";
import { yearlyCostOf } from "./savings.ts";
import type { ChangeScreener } from "./screening.ts";
import { findBlockedOperations } from "./stopped-work.ts";

/**
 * The maximum share of a cluster's CPU and memory that may be in use at peak load, after the loss of a
 * location or a host.
 */
const FILL_MAX = 0.8;

/** The fractions of the removable hosts that the search tries to remove, in this order. */
const SHARES = [1, 0.5, 0.25];

/**
 * The maximum relative increase in downtime or degraded time that removing hosts may cause, if no SLO sets a
 * limit. An increase is always allowed if it does not exceed the smallest saving for which `advise`
 * recommends a change.
 */
const GROWTH_MAX = 0.05;

/**
 * Removes as many hosts from `before` as the search can, such that the design still carries the peak load,
 * meets every SLO and passes `isHostReductionHarmless`. Returns undefined if no host can be removed.
 */
export async function searchFewerHosts(
  screening: ChangeScreener,
  before: PatchedDesign,
): Promise<HostReduction | undefined> {
  screening.begin("Removing hosts", 0.65);
  const site = catalogViewOf(before);
  const removable = site.vmClusters.flatMap((cluster) => {
    const group = largestHostGroup(site, cluster);
    const isEnlarged =
      cluster.hosts.length >
      (screening.baseline.model.clusters.find(({ name }) => name === cluster.name)?.hosts.length ?? 0);
    // A cluster is reduced only if the scenario states the size of its hosts. The default size says nothing
    // about how many are needed.
    const isSized = group && ["cpu", "memory"].every((key) => site.at(group.path, key) !== undefined);
    const steps = !isSized || isEnlarged ? 0 : removableSteps(before.model, cluster, group);
    return group && steps > 0 ? { cluster, group, steps } : [];
  });
  if (removable.length === 0 || (await screening.sloStatusesOf(before)).some(isOverErrorBudget))
    return undefined;
  const tried = new Set<PatchedDesign>();
  for (const share of SHARES) {
    const cuts = removable.map(({ cluster, group, steps }) => ({
      cluster,
      group,
      cut: Math.ceil(share * steps) * group.step,
    }));
    const after = before.with(
      Object.assign({}, ...cuts.map(({ group, cut }) => group.resized(group.hosts - cut))),
    );
    if (after === undefined || tried.has(after) || !after.needsAsMuchAs(before)) continue;
    tried.add(after);
    if (findFirstOverload(after.model, [...after.model.services.keys()]) !== undefined) continue;
    if (findBlockedOperations(after).length > 0) continue;
    const sloStatuses = await screening.sloStatusesOf(after, true);
    if (worstSloVerdict(sloStatuses) !== "met") continue;
    const { platform } = screening;
    const count = 2 * platform.first;
    const [from, to] = await platform.experiment.run([before, after], count);
    const saving = screening.savingOf(platform, { before, after }, count);
    const clusters = cuts.map(({ cluster: { name, hosts }, cut }) => ({
      cluster: name,
      hosts: hosts.length,
      needed: hosts.length - cut,
    }));
    const reduction = { before, after, clusters, sloStatuses, saving };
    if (isHostReductionHarmless(screening, reduction, from, to)) return reduction;
  }
  return undefined;
}

/**
 * Returns whether a removal of hosts is harmless. Downtime and degraded time that no SLO limits may grow only
 * negligibly. If hosts and downtime both have prices, the added downtime must instead cost less than the
 * removal saves. `from` and `to` are the evaluations before and after the removal.
 */
export function isHostReductionHarmless(
  { targets, threshold }: ChangeScreener,
  { before, after, saving }: HostReduction,
  from: DesignEvaluation,
  to: DesignEvaluation,
): boolean {
  const { services } = before.model;
  const freed = yearlyCostOf(before) - yearlyCostOf(after);
  const isPriced = targets.price !== undefined && freed > 0;
  if (isPriced && -saving.weighted.estimate * Number(targets.price) >= freed) return false;
  const growsLittle = (
    measure: "downtimeShares" | "degradedShares",
    isFree: (service: number) => boolean,
  ): boolean => {
    const chosen = {
      services: targets.services,
      weights: targets.weights.map((weight, i) => (isFree(targets.services[i]) ? weight : 0)),
    };
    const [old, now] = [from, to].map(
      (evaluation) => momentsOf(evaluation.downtimes(chosen, saving.replications, measure)).mean,
    );
    return now - old <= Math.max(threshold, GROWTH_MAX * old);
  };
  return (
    growsLittle("downtimeShares", (service) => !isPriced && !hasObjective(services[service])) &&
    growsLittle("degradedShares", (service) => services[service].degraded === undefined)
  );
}

/**
 * Returns how many times the host group can shrink by `step` hosts. All VMs must still fit after the loss of
 * a location or a host, while one more host is in maintenance.
 */
function removableSteps(
  { hosts, instances, groups }: Model,
  cluster: SiteCluster,
  { hosts: size, step }: ResizableHostGroup,
): number {
  const vms = cluster.instances.map((instance) => groups[instances[instance].group]);
  const memory = sumBy(vms, (vm) => vm.memory);
  const cores = sumBy(vms, ({ cpu, reservedCpu, demand }) =>
    Math.max(reservedCpu, cpu * demand.mean * (1 + demand.daily)),
  );
  const smallest = (resource: "memory" | "cores"): number =>
    Math.min(...cluster.hosts.map((host) => hosts[host][resource]));
  const needed = Math.max(memory / smallest("memory"), cores / smallest("cores")) / FILL_MAX;
  const fits = (count: number): boolean => {
    const lost = Math.ceil(count / (cluster.locations[0]?.places.length ?? count));
    // The VMs must fit after the loss of a location while one more host is in maintenance.
    return count >= 3 && count - lost - 1 >= needed;
  };
  let steps = 0;
  while (size - (steps + 1) * step >= step && fits(cluster.hosts.length - (steps + 1) * step)) steps++;
  return steps;
}
