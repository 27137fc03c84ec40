/**
 * Computes the imbalance of a cluster as vSphere did before 7.0, in code that is small enough to check by
 * hand.
 */

/** Returns the population standard deviation of the host loads. A load is demand divided by capacity. */
export function imbalance(loads: readonly number[]): number {
  const mean = loads.reduce((sum, x) => sum + x, 0) / loads.length;
  return Math.sqrt(loads.reduce((sum, x) => sum + (x - mean) * (x - mean), 0) / loads.length);
}

/**
 * Returns the priority of a move, 6 - ceil((deviation / 0.1) sqrt(hosts)), where smaller is more urgent. It
 * is 6 without imbalance, and is not clamped, so a very large imbalance gives less than 1. A move is made if
 * its priority is at most the threshold of 1 to 5.
 */
export function movePriority(deviation: number, hosts: number): number {
  return 6 - Math.ceil((deviation / 0.1) * Math.sqrt(hosts));
}

/**
 * Returns the largest imbalance at which the threshold T causes no move. A move is made if 6 - ceil(x) <= T,
 * which is equivalent to ceil(x) > 5 - T and to x > 5 - T. The limit is therefore (5 - T) 0.1 / sqrt(hosts),
 * or 0.1 for threshold 3 and 4 hosts.
 */
export function toleratedImbalance(threshold: number, hosts: number): number {
  return ((5 - threshold) * 0.1) / Math.sqrt(hosts);
}

/**
 * Returns all C(total + parts - 1, parts - 1) ways to write `total` as an ordered sum of `parts` nonnegative
 * integers.
 */
export function compositions(total: number, parts: number): number[][] {
  if (parts === 1) return [[total]];
  const all: number[][] = [];
  for (let first = 0; first <= total; first++)
    for (const rest of compositions(total - first, parts - 1)) all.push([first, ...rest]);
  return all;
}

/**
 * Returns the fewest moves of identical instances that bring the imbalance to `tolerated` or less, or -1 if
 * no placement does. Every final state is tried. Going from counts s to counts f takes sum max(0, s_i - f_i)
 * moves, one per instance that leaves its host. `load` is the load that one instance adds to a host.
 */
export function fewestMoves(counts: readonly number[], load: number, tolerated: number): number {
  const total = counts.reduce((sum, c) => sum + c, 0);
  let fewest = -1;
  for (const end of compositions(total, counts.length)) {
    if (imbalance(end.map((c) => c * load)) > tolerated + 1e-12) continue;
    const moves = counts.reduce((sum, c, i) => sum + Math.max(0, c - end[i]), 0);
    if (fewest < 0 || moves < fewest) fewest = moves;
  }
  return fewest;
}

/** Returns `fewestMoves` for `m` instances that all start on the first of `hosts` hosts. */
export function fewestMovesFromOneHost(m: number, hosts: number, load: number, tolerated: number): number {
  return fewestMoves([m, ...new Array<number>(hosts - 1).fill(0)], load, tolerated);
}

/**
 * Returns the number of moves that a greedy balancer makes, always from the fullest to the emptiest host,
 * until the imbalance is at most `tolerated`. Returns -1 if it never gets there.
 */
export function greedyMoves(counts: readonly number[], load: number, tolerated: number): number {
  const now = [...counts];
  for (let moves = 0; ; moves++) {
    if (imbalance(now.map((c) => c * load)) <= tolerated + 1e-12) return moves;
    const fullest = now.indexOf(Math.max(...now));
    const emptiest = now.indexOf(Math.min(...now));
    if (now[fullest] - now[emptiest] < 2) return -1;
    now[fullest] -= 1;
    now[emptiest] += 1;
  }
}
