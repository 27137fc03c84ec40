/**
 * Finds the first move of each rebalancing strategy by brute force. The inputs are plain lists: the cores of
 * each host, and the demand or reservation and the host of each instance. Every instance fits on every host,
 * and there are no placement rules.
 */
import { imbalance } from "./balancing.ts";

export interface Spread {
  readonly cores: readonly number[];
  readonly demands: readonly number[];
  readonly at: readonly number[];
}

/** Returns the total demand on each host, in cores. */
export function demandOn({ cores, demands, at }: Spread): number[] {
  return cores.map((_, host) =>
    demands.reduce((sum, demand, instance) => (at[instance] === host ? sum + demand : sum), 0),
  );
}

export function loadsOf(spread: Spread): number[] {
  return demandOn(spread).map((demand, host) => demand / spread.cores[host]);
}

/** Returns a copy of `spread` with `instance` moved to `host`. */
export function moved(spread: Spread, instance: number, host: number): Spread {
  return { ...spread, at: spread.at.map((old, i) => (i === instance ? host : old)) };
}

/**
 * Returns the smallest standard deviation of host loads that at most one move can reach. The instances in
 * `fixed` cannot move.
 */
export function leastDeviation(spread: Spread, fixed: readonly number[] = []): number {
  let least = imbalance(loadsOf(spread));
  for (const instance of spread.demands.keys()) {
    if (fixed.includes(instance)) continue;
    for (const host of spread.cores.keys()) {
      least = Math.min(least, imbalance(loadsOf(moved(spread, instance, host))));
    }
  }
  return least;
}

/**
 * Returns the instance and target host that Watcher's workload_balance chooses (`do_execute` in
 * watcher/decision_engine/strategy/strategies/workload_balance.py). Source hosts are tried by decreasing
 * load. The chosen instance has the largest demand that does not exceed its host's excess over the mean. It
 * goes to the least loaded host that stays under `threshold` with it. Instances that no host can take are
 * skipped.
 */
export function workloadBalance(spread: Spread, threshold: number): [number, number] | undefined {
  const loads = loadsOf(spread);
  const demands = demandOn(spread);
  const mean = demands.reduce((sum, demand) => sum + demand, 0) / demands.length;
  const hosts = [...spread.cores.keys()];
  const sources = hosts.filter((host) => loads[host] >= threshold).toSorted((a, b) => loads[b] - loads[a]);
  for (const source of sources) {
    const offers = [...spread.at.keys()]
      .filter((instance) => spread.at[instance] === source && spread.demands[instance] > 0)
      .map((instance) => {
        const targets = hosts.filter(
          (host) =>
            loads[host] < threshold &&
            (demands[host] + spread.demands[instance]) / spread.cores[host] < threshold,
        );
        const target = targets.toSorted((a, b) => loads[a] - loads[b])[0];
        return { instance, target, rest: demands[source] - mean - spread.demands[instance] };
      })
      .filter(({ target, rest }) => target !== undefined && rest >= -1e-9)
      .toSorted((a, b) => a.rest - b.rest);
    if (offers.length > 0) return [offers[0].instance, offers[0].target];
  }
  return undefined;
}
