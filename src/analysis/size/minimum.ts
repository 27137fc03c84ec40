/** Finds the fewest hosts that pass the capacity checks, without Monte Carlo. */

import { ScenarioError } from "../../scenario/load/problems.ts";
import { mapValues } from "../../scenario/paths.ts";
import { pluralize } from "../../text/format/format.ts";
import { amountText, gibText } from "./amounts.ts";
import {
  clusterIn,
  type HostCounts,
  type HostDesign,
  type SizedCluster,
  total,
  vmHostsOf,
} from "./design.ts";
import { failedDrill } from "./drills.ts";
import { COMPACT, type DesignFamily } from "./family.ts";
import { grown } from "./host-order.ts";
import type { FailedCheck } from "./sizing.ts";
import { failedQuorum, failedTotals, invalidDesign } from "./totals.ts";
import { groupsOfVms } from "./usage.ts";

/**
 * No cluster grows by more steps than this. A step is one host, or one in each location of a group with
 * `per`.
 */
const STEPS_MAX = 1024;
/** The steps beyond the totals that are tried one by one, and the most that are tried for a large VM. */
const DRILL_STEPS = { single: 4, most: 128 };
/** The steps within which a cluster regains the balance of its votes. */
const BALANCING_STEPS = 4;
/** A VM that takes this share of a host can be the reason why free capacity is of no use. */
const LARGE_VM = 0.2;

export interface LimitedDesign {
  readonly design: HostDesign;
  /** What fails with one host fewer, by the name of the cluster. */
  readonly limits: ReadonlyMap<string, FailedCheck>;
}

interface ClusterMinimum {
  readonly counts: HostCounts;
  readonly limit: FailedCheck;
}

/** Returns the smallest design, or the check that no number of hosts passes. `pause` precedes each check. */
export async function capacityMinimum(
  family: DesignFamily,
  pause: (cluster: number) => Promise<void>,
): Promise<LimitedDesign | FailedCheck> {
  const { clusters, tooSmall } = family;
  if (tooSmall !== undefined) return tooSmall;
  const today: HostCounts = Object.assign({}, ...clusters.map((cluster) => cluster.today));
  let counts = today;
  // One cluster that is too small makes the whole scenario invalid, so the search starts from a valid one.
  for (let steps = 4; ; steps *= 4) {
    await pause(0);
    const design = family.with(counts);
    if (!(design instanceof ScenarioError)) break;
    if (steps > STEPS_MAX) return invalidDesign(design);
    counts = clusters.reduce((more, cluster) => grown(more, cluster, steps), today);
  }
  const limits = new Map<string, FailedCheck>();
  for (const [i, cluster] of clusters.entries()) {
    const found = await new ClusterSearch(family, cluster, () => pause(i)).minimum(counts);
    if ("check" in found) return found;
    counts = found.counts;
    limits.set(cluster.name, found.limit);
  }
  return { design: family.with(counts) as HostDesign, limits };
}

/** Returns `counts` with at least `steps` more in `cluster`, so that no location has too many votes. */
export function grownInBalance(
  family: DesignFamily,
  counts: HostCounts,
  cluster: SizedCluster,
  steps: number,
): HostCounts {
  for (let more = steps; more <= steps + BALANCING_STEPS; more++) {
    const design = family.with(grown(counts, cluster, more));
    if (!(design instanceof ScenarioError || failedQuorum(design.model, cluster))) return design.counts;
  }
  return counts;
}

class ClusterSearch {
  readonly #family: DesignFamily;
  readonly #cluster: SizedCluster;
  readonly #pause: () => Promise<void>;
  readonly #drills = new Map<HostDesign, FailedCheck | undefined>();

  constructor(family: DesignFamily, cluster: SizedCluster, pause: () => Promise<void>) {
    this.#family = family;
    this.#cluster = cluster;
    this.#pause = pause;
  }

  /** The other clusters keep their counts in `start`. */
  async minimum(start: HostCounts): Promise<ClusterMinimum | FailedCheck> {
    const [family, cluster] = [this.#family, this.#cluster];
    const least = { ...start, ...mapValues(cluster.today, () => 1) };
    const at = (steps: number): HostCounts => grown(least, cluster, steps);
    const byTotals = await fewestSteps(async (steps) => !(await this.#totals(at(steps))), STEPS_MAX);
    if (byTotals === undefined) return (await this.#totals(at(STEPS_MAX))) as FailedCheck;
    const design = family.with(at(byTotals)) as HostDesign;
    const large = largeVmOf(design, cluster);
    // Without a large VM, a drill that fails on twice the hosts does not fail for their number.
    const most = Math.max(
      8 + byTotals,
      large ? Math.min(DRILL_STEPS.most, clusterIn(design.model, cluster).instances.length) : 0,
    );
    const beyond = (steps: number): HostCounts => grownInBalance(family, design.counts, cluster, steps);
    const explained = (failed: FailedCheck): FailedCheck =>
      large && !["quorum", "scenario"].includes(failed.check)
        ? { ...failed, vm: large.name, reason: `${failed.reason} ${large.advice}` }
        : failed;
    const extra = await fewestSteps(
      async (steps) => !(await this.#whole(beyond(steps))),
      most,
      DRILL_STEPS.single,
    );
    if (extra === undefined) return explained((await this.#whole(beyond(most))) as FailedCheck);
    const steps = total(Object.keys(cluster.today), (path) => beyond(extra)[path] - 1);
    const { counts, limit } = await this.#trimmed({
      counts: at(steps),
      limit: (steps > 0 && (await this.#whole(at(steps - 1)))) || {
        check: "scenario",
        reason: "Each group of hosts keeps at least one, in each of its locations.",
      },
    });
    const added = family.hostsIn(counts, cluster) - family.hostsIn(design.counts, cluster);
    const reason = `${limit.reason} Totals alone would suggest ${pluralize(added, "host")} fewer.`;
    return this.#compacted({ counts, limit: added > 0 ? explained({ ...limit, reason }) : limit });
  }

  /** The hosts of different affinities have grown together, so each group gives back what it can spare. */
  async #trimmed({ counts, limit }: ClusterMinimum): Promise<ClusterMinimum> {
    const groups = Object.entries(this.#cluster.traits).sort(([, a], [, b]) => a.size - b.size);
    if (new Set(groups.map(([, { pins }]) => pins)).size > 1)
      for (const [path] of groups)
        while (counts[path] > 1) {
          const fewer = { ...counts, [path]: counts[path] - 1 };
          const failed = await this.#whole(fewer);
          if (failed !== undefined) {
            limit = failed;
            break;
          }
          counts = fewer;
        }
    return { counts, limit };
  }

  async #compacted(dedicated: ClusterMinimum): Promise<ClusterMinimum> {
    const [family, cluster] = [this.#family, this.#cluster];
    let { limit } = dedicated;
    for (
      let counts = family.compact(dedicated.counts, cluster);
      counts && family.hostsIn(counts, cluster) <= COMPACT.most;
      counts = grown(counts, cluster, 1)
    ) {
      const failed: FailedCheck | undefined =
        family.hostsIn(counts, cluster) < COMPACT.least
          ? { check: "quorum", reason: "A compact cluster needs three hosts for its control plane." }
          : await this.#whole(counts);
      if (failed === undefined) return { counts, limit };
      limit = failed;
    }
    return dedicated;
  }

  async #totals(counts: HostCounts): Promise<FailedCheck | undefined> {
    await this.#pause();
    return failedTotals(this.#family.with(counts), this.#cluster);
  }

  async #whole(counts: HostCounts): Promise<FailedCheck | undefined> {
    const design = this.#family.with(counts) as HostDesign;
    const failed = (await this.#totals(counts)) ?? failedQuorum(design.model, this.#cluster);
    if (failed === undefined && !this.#drills.has(design))
      this.#drills.set(design, failedDrill(design, this.#cluster));
    return failed ?? this.#drills.get(design);
  }
}

/** Returns the VM that takes most of a host, if it is large, and what to do about it. */
function largeVmOf({ model }: HostDesign, sized: SizedCluster): { name: string; advice: string } | undefined {
  const cluster = clusterIn(model, sized);
  const hosts = vmHostsOf(model, cluster).map((host) => model.hosts[host]);
  const [cores, bytes] = (["cores", "memory"] as const).map(
    (key) => total(hosts, (host) => host[key]) / hosts.length,
  );
  const groups = groupsOfVms(model, cluster.instances);
  const shares = groups.map(({ cpu, demand, reservedCpu, memory }) =>
    Math.max(memory / bytes, Math.max(reservedCpu, cpu * demand.mean) / cores),
  );
  const largest = shares.reduce((best, share, i) => (share > shares[best] ? i : best), 0);
  if (!(shares[largest] >= LARGE_VM)) return undefined;
  const { name, realName = name } = model.instances[cluster.instances[largest]];
  const { cpu, memory } = groups[largest];
  return {
    name: realName,
    advice: `The largest VM is ${realName}, with ${amountText(cpu)} vCPUs and ${gibText(memory)}. Set hosts aside for it with "in", make it smaller, or use larger hosts.`,
  };
}

/** Returns the least number, up to `most`, that `passes`. Beyond `single`, it doubles and then bisects. */
export async function fewestSteps(
  passes: (steps: number) => Promise<boolean>,
  most: number,
  single = 1,
): Promise<number | undefined> {
  let [failing, passing] = [-1, 0];
  while (!(await passes(passing))) {
    if (passing >= most) return undefined;
    [failing, passing] = [passing, Math.min(most, passing < single ? passing + 1 : 2 * passing)];
  }
  while (passing - failing > 1) {
    const middle = (failing + passing) >> 1;
    if (await passes(middle)) passing = middle;
    else failing = middle;
  }
  return passing;
}
