/**
 * Groups a service's outages into episodes for importance sampling. All outages of one branch (the simulation
 * that follows a forced failure) form one episode, and each outage outside a branch is a separate episode.
 */
import { NONE } from "../../kernel/none.ts";
import type { Episodes } from "../../statistics/periods.ts";
import { NumberList } from "./number-list.ts";
import type { OutageLog } from "./outage-log.ts";

/**
 * Returns the weighted downtime of each episode in seconds. An episode is all outages of one
 * importance-sampling branch, or a single outage outside any branch.
 */
export function episodeDowntimes(outages: OutageLog): Float64Array {
  const downtimes = new NumberList();
  const duration = outages.durations.values();
  const weight = outages.weights.values();
  eachOutage(outages, (outage, indexByBranch, branch) => {
    const index = branch === NONE ? undefined : indexByBranch.get(branch);
    const downtime = weight[outage] * duration[outage];
    if (index !== undefined) downtimes.values()[index] += downtime;
    else {
      indexByBranch.set(branch, downtimes.length);
      downtimes.push(downtime);
    }
  });
  return downtimes.values();
}

/**
 * Groups outages by importance-sampling branch into "episodes", each with a total such as its downtime.
 * `combine` computes an episode's new total from the previous total (initially 0) and the next outage's
 * duration in seconds.
 *
 * The outages of one branch can have different weights, because the branch's weight changes whenever a
 * duration is drawn with a bias toward long values. Each outage therefore produces two entries: the total
 * after the outage, with the outage's weight, and the total before it, with the negated weight. Weighted sums
 * over the entries then equal weighted sums over outages.
 */
export function branchEpisodes(
  outages: OutageLog,
  combine: (amount: number, duration: number) => number,
): Episodes {
  const episodes = { amounts: new NumberList(), weights: new NumberList(), replicationOf: new NumberList() };
  const add = (amount: number, weight: number, replication: number) => {
    if (amount === 0) return;
    episodes.amounts.push(amount);
    episodes.weights.push(weight);
    episodes.replicationOf.push(replication);
  };
  const duration = outages.durations.values();
  const weight = outages.weights.values();
  const replication = outages.replicationIndexes.values();
  eachOutage(outages, (outage, amountByBranch, branch) => {
    if (branch === NONE) return;
    const before = amountByBranch.get(branch) ?? 0;
    const after = combine(before, duration[outage]);
    amountByBranch.set(branch, after);
    if (after === before) return;
    add(after, weight[outage], replication[outage]);
    add(before, -weight[outage], replication[outage]);
  });
  return {
    amounts: episodes.amounts.values(),
    weights: episodes.weights.values(),
    replicationOf: episodes.replicationOf.values(),
  };
}

/**
 * Calls `visit` for each outage in order. `byBranch` is a scratch map for the visitor, keyed by
 * importance-sampling branch and reset for each replication.
 */
function eachOutage(
  { branches, replicationIndexes }: OutageLog,
  visit: (outage: number, byBranch: Map<number, number>, branch: number) => void,
): void {
  const branch = branches.values();
  const replication = replicationIndexes.values();
  let byBranch = new Map<number, number>();
  for (let outage = 0; outage < branch.length; outage++) {
    if (outage > 0 && replication[outage] !== replication[outage - 1]) byBranch = new Map();
    visit(outage, byBranch, branch[outage]);
  }
}
