/**
 * What branches found of one service, by episode: all outages of a branch belong together. An outage of the ordinary history is an
 * episode of its own.
 */
import { NONE } from "../../kernel/none.ts";
import type { Episodes } from "../../statistics/periods.ts";
import { Numbers } from "./numbers.ts";
import type { OutageLog } from "./outage-log.ts";

/** Downtime that each episode, those of the ordinary history included, adds to all of it, s: as often as it counts. */
export function episodeDowntimes(outages: OutageLog): Float64Array {
  const downtimes = new Numbers();
  const duration = outages.durations.values();
  const weight = outages.weights.values();
  eachOutage(outages, (outage, placeOf, branch) => {
    const place = branch === NONE ? undefined : placeOf.get(branch);
    const downtime = weight[outage] * duration[outage];
    if (place !== undefined) downtimes.values()[place] += downtime;
    else {
      placeOf.set(branch, downtimes.length);
      downtimes.push(downtime);
    }
  });
  return downtimes.values();
}

/**
 * Episodes of the branches by an amount that grows with each outage: `joined` tells it from what it was, 0 at first, and the
 * outage's duration, s. The outages of a branch may weigh differently, as it weighs less after a long wait that was made more
 * likely. Each stands for the episode up to its end, in place of the one that it goes on from; so sums over episodes are
 * those over outages.
 */
export function branchEpisodes(
  outages: OutageLog,
  joined: (amount: number, duration: number) => number,
): Episodes {
  const all = { amounts: new Numbers(), weights: new Numbers(), histories: new Numbers() };
  const add = (amount: number, weight: number, history: number) => {
    if (amount === 0) return;
    all.amounts.push(amount);
    all.weights.push(weight);
    all.histories.push(history);
  };
  const duration = outages.durations.values();
  const weight = outages.weights.values();
  const history = outages.histories.values();
  eachOutage(outages, (outage, soFar, branch) => {
    if (branch === NONE) return;
    const before = soFar.get(branch) ?? 0;
    const after = joined(before, duration[outage]);
    soFar.set(branch, after);
    if (after === before) return;
    add(after, weight[outage], history[outage]);
    add(before, -weight[outage], history[outage]);
  });
  return {
    amounts: all.amounts.values(),
    weights: all.weights.values(),
    histories: all.histories.values(),
  };
}

/** Visits outages in their order, with what the visitor keeps by branch for as long as it is the same history. */
function eachOutage(
  { branches, histories }: OutageLog,
  visit: (outage: number, kept: Map<number, number>, branch: number) => void,
): void {
  const branch = branches.values();
  const history = histories.values();
  let kept = new Map<number, number>();
  for (let outage = 0; outage < branch.length; outage++) {
    if (outage > 0 && history[outage] !== history[outage - 1]) kept = new Map();
    visit(outage, kept, branch[outage]);
  }
}
