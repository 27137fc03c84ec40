/**
 * Computes the unavailability of storage whose replicas and witnesses are spread over several sites and need
 * a majority. It uses a Markov chain on which sites are up and which members are current. Sites fail and are
 * repaired at constant rates. A member that is down while the storage serves becomes stale at once, and
 * catches up instantly when both it and a current data replica are up. Nothing is written while the storage
 * is down, so a member that fails then stays current.
 */
import { explore, stationaryGth } from "./markov-chain.ts";
import type { Part } from "./shared-domains.ts";

export interface Stretched {
  /** The sites, each of which fails independently. */
  readonly places: readonly Part[];
  /** The index in `places` of each data replica, followed by that of each witness. */
  readonly pieces: readonly number[];
  /** The number of data replicas. `need` is the number of replicas and witnesses that must serve. */
  readonly copies: number;
  readonly need: number;
}

interface State {
  readonly isUp: readonly boolean[];
  readonly isCurrent: readonly boolean[];
}

export function stretchedUnavailability(storage: Stretched): number {
  const first = settled(storage, {
    isUp: storage.places.map(() => true),
    isCurrent: storage.pieces.map(() => true),
  });
  const key = ({ isUp, isCurrent }: State) => [...isUp, "|", ...isCurrent].join();
  const { states, q } = explore(
    first,
    (state) =>
      storage.places.map(({ meanUp, meanDown }, place) => ({
        to: toggled(storage, state, place),
        rate: 1 / (state.isUp[place] ? meanUp : meanDown),
      })),
    key,
  );
  const weights = stationaryGth(q);
  return states.reduce((sum, state, i) => sum + (serves(storage, state) ? 0 : weights[i]), 0);
}

function toggled(storage: Stretched, { isUp, isCurrent }: State, place: number): State {
  return settled(storage, { isUp: isUp.map((up, i) => (i === place ? !up : up)), isCurrent });
}

/**
 * Returns the state after the instant transitions: members that are back catch up, and members that are down
 * become stale if the storage serves.
 */
function settled(storage: Stretched, { isUp, isCurrent }: State): State {
  const { pieces, copies } = storage;
  const canRead = pieces.some((place, i) => i < copies && isUp[place] && isCurrent[i]);
  const caughtUp = pieces.map((place, i) => isCurrent[i] || (isUp[place] && canRead));
  const state = { isUp, isCurrent: caughtUp };
  if (!serves(storage, state)) return state;
  return { isUp, isCurrent: pieces.map((place, i) => caughtUp[i] && isUp[place]) };
}

function serves({ pieces, copies, need }: Stretched, { isUp, isCurrent }: State): boolean {
  const serving = pieces.map((place, i) => isUp[place] && isCurrent[i]);
  return serving.filter((isServing) => isServing).length >= need && serving.slice(0, copies).includes(true);
}
