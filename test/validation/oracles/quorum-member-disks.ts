/**
 * A Markov model of a quorum in which the hosts and disks of members fail independently.
 *
 * Hosts crash and are repaired. Disks are destroyed at the same rate whether their host is up or down. A
 * replacement starts at once and takes an exponential time; if there is no majority when it is ready, it
 * waits for one. When a majority of the disks is destroyed, all replacements are abandoned, and the quorum is
 * restored from a backup with the members whose hosts are up. Each other member is added one replacement time
 * after its host is back. A member votes if its host is up and it has its disk. Elections take no time.
 *
 * In quorum-disk-loss.ts, by contrast, a member without its disk cannot crash, and replacements pause without
 * a majority.
 */
import { crossings, explore, inSet, stationaryGth } from "./markov-chain.ts";

export interface MemberDisks {
  /** The number of members. A majority is floor(n/2) + 1. */
  readonly n: number;
  /** The crash rate of a host. This and the following rates are in the same unit of time. */
  readonly crashRate: number;
  readonly repairRate: number;
  readonly diskLossRate: number;
  readonly replacementRate: number;
  readonly restoreRate: number;
}

/**
 * The number of members in each condition. `there`, `replacing` and `waiting` count the members whose disk is
 * intact, being replaced, or replaced but waiting for a majority, each as [host up, host down].
 */
interface State {
  readonly there: readonly [number, number];
  readonly replacing: readonly [number, number];
  readonly waiting: readonly [number, number];
  /**
   * The members that a restore left out, as [host down, host up and being added, ready and waiting for a
   * leader].
   */
  readonly outside: readonly [number, number, number];
  readonly isRestoring: boolean;
}

/** Returns the quorum's long-run unavailability, outage frequency and data loss frequency. */
export function memberDisks({
  n,
  crashRate,
  repairRate,
  diskLossRate,
  replacementRate,
  restoreRate,
}: MemberDisks): { unavailability: number; outageFrequency: number; dataLossFrequency: number } {
  const majorityOf = ({ outside }: State) => Math.floor((n - outside[0] - outside[1] - outside[2]) / 2) + 1;
  const add = ([up, down]: readonly [number, number], u: number, d: number): readonly [number, number] => [
    up + u,
    down + d,
  ];
  const upIn = ({ there, replacing, waiting, outside }: State) =>
    there[0] + replacing[0] + waiting[0] + outside[1] + outside[2];
  const settled = (state: State): State => {
    const { there, waiting, outside } = state;
    const up = upIn(state);
    if (state.isRestoring || there[0] + there[1] < majorityOf(state))
      return {
        there: [0, 0],
        replacing: [up, n - up],
        waiting: [0, 0],
        outside: [0, 0, 0],
        isRestoring: true,
      };
    if (there[0] < majorityOf(state)) return state;
    const [down, joining, ready] = outside;
    return {
      ...state,
      there: add(there, waiting[0] + ready, waiting[1]),
      waiting: [0, 0],
      outside: [down, joining, 0],
    };
  };
  /**
   * Returns the state after a restore onto the `up` members whose hosts are up. If no host is up, the restore
   * lasts until the first is repaired.
   */
  const reformed = (up: number): State => ({
    there: [up, 0],
    replacing: [0, 0],
    waiting: [0, 0],
    outside: [n - up, 0, 0],
    isRestoring: false,
  });
  const NOBODY: State = { ...reformed(0), there: [0, 0], isRestoring: false };
  const transitions = (state: State) => {
    const { there, replacing, waiting, outside, isRestoring } = state;
    if (outside[0] === n) return [{ to: reformed(1), rate: n * repairRate }];
    const hosts = (["there", "replacing", "waiting"] as const).flatMap((disk) => [
      { to: { ...state, [disk]: add(state[disk], -1, 1) }, rate: state[disk][0] * crashRate },
      { to: { ...state, [disk]: add(state[disk], 1, -1) }, rate: state[disk][1] * repairRate },
    ]);
    const disks = ([0, 1] as const).flatMap((host) => {
      const up = 1 - host;
      const lost = { ...state, there: add(there, -up, -host), replacing: add(replacing, up, host) };
      const ready = { ...state, replacing: add(replacing, -up, -host), waiting: add(waiting, up, host) };
      return [
        { to: lost, rate: there[host] * diskLossRate },
        { to: ready, rate: isRestoring ? 0 : replacing[host] * replacementRate },
      ];
    });
    const moved = (down: number, joining: number, ready: number): State => ({
      ...state,
      outside: [outside[0] + down, outside[1] + joining, outside[2] + ready],
    });
    const added = [
      { to: moved(-1, 1, 0), rate: outside[0] * repairRate },
      { to: moved(1, -1, 0), rate: outside[1] * crashRate },
      { to: moved(1, 0, -1), rate: outside[2] * crashRate },
      { to: moved(0, -1, 1), rate: outside[1] * replacementRate },
    ];
    const up = upIn(state);
    const restored = up === 0 ? NOBODY : reformed(up);
    return [
      ...[...hosts, ...disks, ...added].map(({ to, rate }) => ({ to: rate > 0 ? settled(to) : to, rate })),
      { to: restored, rate: isRestoring ? restoreRate : 0 },
    ];
  };
  const start: State = {
    there: [n, 0],
    replacing: [0, 0],
    waiting: [0, 0],
    outside: [0, 0, 0],
    isRestoring: false,
  };
  const { states, q } = explore<State>(start, transitions, (state) => JSON.stringify(state));
  const pi = stationaryGth(q);
  const isDown = (i: number) => states[i].isRestoring || states[i].there[0] < majorityOf(states[i]);
  return {
    unavailability: inSet(pi, isDown),
    outageFrequency: crossings(q, pi, (i) => !isDown(i), isDown),
    dataLossFrequency: crossings(
      q,
      pi,
      (i) => !states[i].isRestoring,
      (i) => states[i].isRestoring,
    ),
  };
}
