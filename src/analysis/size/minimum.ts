/** Finds the fewest hosts that pass the capacity checks, without Monte Carlo. */

import { ScenarioError } from "../../scenario/load/problems.ts";
import { mapValues } from "../../scenario/paths.ts";
import { sumBy } from "../../statistics/sum.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { type ClusterToSize, findClusterInModel, type HostCountDesign, type HostCounts } from "./design.ts";
import { COMPACT_CLUSTER_LIMITS, type DesignFamily } from "./family.ts";
import { smallestPassingCount } from "./fewest-steps.ts";
import { countsAfterAddingHosts } from "./host-order.ts";
import { blameFailedCheckOnVm, largeVmOf } from "./large-vm.ts";
import { failedOversizedVmCheck } from "./largest-vms.ts";
import { firstFailedSimulatedCheck } from "./simulated-checks.ts";
import type { FailedSizingCheck } from "./sizing.ts";
import { failedQuorumCheck, firstFailedCapacityCheck, invalidDesignAsFailedCheck } from "./totals.ts";

/**
 * The maximum number of growth steps for a cluster. A step adds one host, or one in each location if the host
 * group has `per`.
 */
const STEPS_MAX = 1024;

/**
 * The limits of the second search stage. That stage starts from the smallest design that has enough total
 * capacity, and adds hosts until the simulated checks pass.
 */
const EXTRA_STEPS = {
  /**
   * The number of extra steps that are tried one by one before the search starts to double the number of
   * steps. A few steps usually suffice.
   */
  singly: 4,
  /**
   * The second stage may add as many steps as the first stage needed, plus this margin, which gives a very
   * small cluster room to grow.
   */
  margin: 8,
  /**
   * If the cluster has a large VM, the second stage may add as many steps as the cluster has VMs, up to this
   * limit.
   */
  forLargeVm: 128,
};

/**
 * The maximum number of extra hosts that are added to a cluster so that a quorum of its hosts survives the
 * loss of any location.
 */
const BALANCING_STEPS = 4;

export interface DesignWithLimitingChecks {
  readonly design: HostCountDesign;
  /** For each cluster, by name, the check that would fail if the cluster had one host fewer. */
  readonly limits: ReadonlyMap<string, FailedSizingCheck>;
}

interface ClusterMinimum {
  readonly counts: HostCounts;
  /** The check that fails with one host fewer. */
  readonly limit: FailedSizingCheck;
}

/**
 * Returns the smallest design that passes the capacity checks, or the check that fails at any number of
 * hosts. Before each check it awaits `pause` with the index of the cluster, so that the caller can show
 * progress and handle an interruption.
 */
export async function smallestDesignByCapacity(
  family: DesignFamily,
  pause: (cluster: number) => Promise<void>,
): Promise<DesignWithLimitingChecks | FailedSizingCheck> {
  const { clusters, tooSmall } = family;
  if (tooSmall !== undefined) return tooSmall;
  const valid = await firstValidDesign(family, () => pause(0));
  if (valid instanceof ScenarioError) return family.tooLarge(valid) ?? invalidDesignAsFailedCheck(valid);
  const oversized = clusters.flatMap((cluster) => failedOversizedVmCheck(valid, cluster) ?? []).at(0);
  if (oversized !== undefined) return oversized;
  let { counts } = valid;
  const limits = new Map<string, FailedSizingCheck>();
  for (const [i, cluster] of clusters.entries()) {
    const found = await new ClusterSearch(family, cluster, () => pause(i)).minimum(counts);
    if ("check" in found) return found;
    counts = found.counts;
    limits.set(cluster.name, found.limit);
  }
  return { design: family.with(counts) as HostCountDesign, limits };
}

/**
 * Grows all clusters from today's size until the scenario compiles. One cluster that is too small makes the
 * whole scenario invalid, which would hide the minimum of every other cluster.
 */
async function firstValidDesign(
  family: DesignFamily,
  pause: () => Promise<void>,
): Promise<HostCountDesign | ScenarioError> {
  const today: HostCounts = Object.assign({}, ...family.clusters.map((cluster) => cluster.today));
  let counts = today;
  for (let steps = 4; ; steps *= 4) {
    await pause();
    const design = family.with(counts);
    if (!(design instanceof ScenarioError)) return design;
    if (steps > STEPS_MAX) return design;
    counts = family.clusters.reduce((more, cluster) => countsAfterAddingHosts(more, cluster, steps), today);
  }
}

/**
 * Grows `cluster` by `steps` steps, and by a few more if one location would otherwise hold half of a quorum's
 * votes. Returns `counts` unchanged if every design tried is invalid or fails the quorum check.
 */
export function addHostsKeepingQuorumBalance(
  family: DesignFamily,
  counts: HostCounts,
  cluster: ClusterToSize,
  steps: number,
): HostCounts {
  for (let more = steps; more <= steps + BALANCING_STEPS; more++) {
    const design = family.with(countsAfterAddingHosts(counts, cluster, more));
    if (!(design instanceof ScenarioError || failedQuorumCheck(design.model, cluster))) return design.counts;
  }
  return counts;
}

/** Searches for the fewest hosts of one cluster. */
class ClusterSearch {
  readonly #family: DesignFamily;
  readonly #cluster: ClusterToSize;
  readonly #pause: () => Promise<void>;
  /** The result of the simulated checks for each design, which is cached because they are slow. */
  readonly #simulated = new Map<HostCountDesign, FailedSizingCheck | undefined>();

  constructor(family: DesignFamily, cluster: ClusterToSize, pause: () => Promise<void>) {
    this.#family = family;
    this.#cluster = cluster;
    this.#pause = pause;
  }

  /**
   * Finds the fewest hosts in two stages. Cheap checks of the capacity totals give a lower bound, and then
   * hosts are added until the simulated checks pass. The other clusters keep their counts from `start`.
   */
  async minimum(start: HostCounts): Promise<ClusterMinimum | FailedSizingCheck> {
    const [family, cluster] = [this.#family, this.#cluster];
    const smallest = { ...start, ...mapValues(cluster.today, () => 1) };

    const countsAt = (steps: number): HostCounts => countsAfterAddingHosts(smallest, cluster, steps);
    const steps = await smallestPassingCount(
      async (each) => !(await this.#failedTotals(countsAt(each))),
      STEPS_MAX,
    );
    if (steps === undefined) return (await this.#failedTotals(countsAt(STEPS_MAX))) as FailedSizingCheck;
    const byTotals = family.with(countsAt(steps)) as HostCountDesign;

    const largeVm = largeVmOf(byTotals, cluster);
    const passing = await this.#grownUntilPassing(
      byTotals,
      this.#extraStepsMax(byTotals, steps, largeVm !== undefined),
    );
    if ("failed" in passing) return blameFailedCheckOnVm(passing.failed, largeVm);

    const { counts, limit } = await this.#withoutSpareHosts(await this.#withLimit(smallest, passing.counts));
    const added = family.hostsIn(counts, cluster) - family.hostsIn(byTotals.counts, cluster);
    if (added <= 0) return this.#compacted({ counts, limit });
    const reason = `${limit.reason} Totals alone would suggest ${formatCountWithNoun(added, "host")} fewer.`;
    return this.#compacted({ counts, limit: blameFailedCheckOnVm({ ...limit, reason }, largeVm) });
  }

  /**
   * Returns the maximum number of steps (host additions) that `minimum` may take after the capacity totals
   * pass, to make the simulated checks pass too. The limit allows the cluster to roughly double, because more
   * hosts are unlikely to help. The limit is higher if large VMs may need a host each.
   */
  #extraStepsMax({ model }: HostCountDesign, stepsByTotals: number, hasLargeVm: boolean): number {
    const usual = stepsByTotals + EXTRA_STEPS.margin;
    if (!hasLargeVm) return usual;
    const vms = findClusterInModel(model, this.#cluster).instances.length;
    return Math.max(usual, Math.min(EXTRA_STEPS.forLargeVm, vms));
  }

  /**
   * Grows `design` by the fewest steps that make every check pass. If `stepsMax` steps are not enough,
   * returns the check that still fails.
   */
  async #grownUntilPassing(
    design: HostCountDesign,
    stepsMax: number,
  ): Promise<{ counts: HostCounts } | { failed: FailedSizingCheck }> {
    const countsAt = (steps: number): HostCounts =>
      addHostsKeepingQuorumBalance(this.#family, design.counts, this.#cluster, steps);
    const passes = async (steps: number): Promise<boolean> => !(await this.#failedCheck(countsAt(steps)));
    const steps = await smallestPassingCount(passes, stepsMax, EXTRA_STEPS.singly);
    if (steps !== undefined) return { counts: countsAt(steps) };
    return { failed: (await this.#failedCheck(countsAt(stepsMax))) as FailedSizingCheck };
  }

  /**
   * Returns host counts with the same total as `passing`, obtained by adding hosts step by step to
   * `smallest`, which has one host in each group. Also returns the check that fails if the last step is
   * omitted.
   */
  async #withLimit(smallest: HostCounts, passing: HostCounts): Promise<ClusterMinimum> {
    const steps = sumBy(Object.keys(this.#cluster.today), (path) => passing[path] - 1);
    const failed =
      steps > 0
        ? await this.#failedCheck(countsAfterAddingHosts(smallest, this.#cluster, steps - 1))
        : undefined;
    return {
      counts: countsAfterAddingHosts(smallest, this.#cluster, steps),
      limit: failed ?? {
        check: "scenario",
        reason: "Each group of hosts keeps at least one, in each of its locations.",
      },
    };
  }

  /**
   * Removes the hosts that the checks do not require from each host group, starting with the group of the
   * smallest hosts. The search grew groups that serve different affinity rules in proportion, although
   * perhaps only one of them needed more hosts.
   */
  async #withoutSpareHosts(minimum: ClusterMinimum): Promise<ClusterMinimum> {
    const groups = Object.entries(this.#cluster.traits).sort(([, a], [, b]) => a.size - b.size);
    if (new Set(groups.map(([, { pins }]) => pins)).size <= 1) return minimum;
    let { counts, limit } = minimum;
    for (const [path] of groups)
      while (counts[path] > 1) {
        const fewer = { ...counts, [path]: counts[path] - 1 };
        const failed = await this.#failedCheck(fewer);
        if (failed !== undefined) {
          limit = failed;
          break;
        }
        counts = fewer;
      }
    return { counts, limit };
  }

  /**
   * Returns the fewest hosts with which a compact cluster passes the checks. In a compact cluster, the
   * hypervisors also run the control plane. Returns `withControllers` if no compact cluster passes.
   */
  async #compacted(withControllers: ClusterMinimum): Promise<ClusterMinimum> {
    const [family, cluster] = [this.#family, this.#cluster];
    let { limit } = withControllers;
    let counts = family.compact(withControllers.counts, cluster);
    while (counts !== undefined && family.hostsIn(counts, cluster) <= COMPACT_CLUSTER_LIMITS.most) {
      const failed: FailedSizingCheck | undefined =
        family.hostsIn(counts, cluster) < COMPACT_CLUSTER_LIMITS.least
          ? { check: "quorum", reason: "A compact cluster needs three hosts for its control plane." }
          : await this.#failedCheck(counts);
      if (failed === undefined) return { counts, limit };
      limit = failed;
      counts = countsAfterAddingHosts(counts, cluster, 1);
    }
    return withControllers;
  }

  async #failedTotals(counts: HostCounts): Promise<FailedSizingCheck | undefined> {
    await this.#pause();
    return firstFailedCapacityCheck(this.#family.with(counts), this.#cluster);
  }

  /** Runs all checks, the cheapest first, and returns the first that fails. */
  async #failedCheck(counts: HostCounts): Promise<FailedSizingCheck | undefined> {
    const byTotals = await this.#failedTotals(counts);
    if (byTotals !== undefined) return byTotals;
    // The cast is safe, because `#failedTotals` has already rejected any invalid design.
    const design = this.#family.with(counts) as HostCountDesign;
    const byQuorum = failedQuorumCheck(design.model, this.#cluster);
    if (byQuorum !== undefined) return byQuorum;
    return this.#simulated.getOrInsertComputed(design, () =>
      firstFailedSimulatedCheck(design, this.#cluster),
    );
  }
}
