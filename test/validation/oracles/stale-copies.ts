/**
 * A Markov model of a volume's copies on hosts that fail at rate l and return at rate m, independently.
 * Copies are updated instantly while any current copy is reachable, and are never rebuilt elsewhere. Only the
 * copy that failed last has all writes. So once all copies have failed, only that copy's return ends the
 * outage, and its destruction loses data.
 */
import { explore, inSet, meanTimeToAbsorption, stationaryGth } from "./markov-chain.ts";

export interface Copies {
  readonly copies: number;
  readonly l: number;
  readonly m: number;
  /** Probability that a failure destroys the disks. */
  readonly diskLoss: number;
}

interface State {
  /**
   * The number of hosts up. `isWaiting` is true while the last current copy is down, so that the copies that
   * are up are stale.
   */
  readonly up: number;
  readonly isWaiting: boolean;
  readonly isLost: boolean;
}

function chain({ copies, l, m, diskLoss }: Copies) {
  return explore<State>(
    { up: copies, isWaiting: false, isLost: false },
    ({ up, isWaiting, isLost }) => {
      if (isLost) return [];
      if (isWaiting) {
        return [
          { to: { up: up + 1, isWaiting: false, isLost: false }, rate: m },
          { to: { up: up + 1, isWaiting: true, isLost: false }, rate: (copies - 1 - up) * m },
          { to: { up: up - 1, isWaiting: true, isLost: false }, rate: up * l },
        ];
      }
      const isLast = up === 1;
      return [
        { to: { up: up + 1, isWaiting: false, isLost: false }, rate: (copies - up) * m },
        { to: { up: up - 1, isWaiting: isLast, isLost: false }, rate: up * l * (isLast ? 1 - diskLoss : 1) },
        { to: { up: 0, isWaiting: false, isLost: true }, rate: isLast ? l * diskLoss : 0 },
      ];
    },
    ({ up, isWaiting, isLost }) => `${up} ${isWaiting} ${isLost}`,
  );
}

/** Returns the fraction of time in which no current copy is reachable, if disks are never destroyed. */
export function unavailabilityOfCopies(copies: Omit<Copies, "diskLoss">): number {
  const { states, q } = chain({ ...copies, diskLoss: 0 });
  return inSet(stationaryGth(q), (state) => states[state].isWaiting);
}

/** Returns the mean time to data loss, starting with all hosts up, in the time unit of the rates. */
export function meanTimeToStaleLoss(copies: Copies): number {
  const { states, q } = chain(copies);
  return meanTimeToAbsorption(q, (state) => states[state].isLost)[0];
}
