/**
 * Decides whether a stretched datastore may accept writes. Each of its two sides and the witness have one
 * vote, and the datastore needs two votes. A side that continues alone becomes the owner of the data, and is
 * then required until the other side has caught up. A datastore with monitors, such as Ceph, needs a majority
 * of its monitors, and also the votes above if it is stretched.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { componentOfStorageSide, type DatastoreArbitration } from "../../../model/arbitration.ts";
import { majoritySize } from "../../../model/structure/terms.ts";
import type { MechanismContext } from "../context.ts";
import { ALL_SITES_MASK, type GroupSides } from "./group-sides.ts";

/** The copies of a datastore's data. A `side` is a position in `DatastoreArbitration.sides`. */
export interface DatastoreCopies {
  /** Returns the hosts or the array that hold the copy of `side`, as component indices. */
  holdersOf(side: number): readonly number[];
  /**
   * Returns whether `side` has any up-to-date data. Only the hosts or arrays that pass the filter `counts`
   * are considered.
   */
  hasCurrent(side: number, counts: (part: number) => boolean): boolean;
  /** Returns how many replicas of `side` are out of date or on an unreachable host or array. */
  missingOn(side: number): number;
  /** Returns whether a replica that can be reached is still catching up. */
  isResyncing(): boolean;
  /** Starts or stops I/O according to the votes. */
  apply(verdict: DatastoreVoteResult): void;
}

export interface DatastoreVoteResult {
  readonly mayWrite: boolean;
  /** The sides of the datastore that are reachable and so take part in the vote, as a bit mask. */
  readonly sides: number;
  readonly hasWitness: boolean;
  /** The side that owns the data, or -1. */
  readonly owner: number;
}

const ANYWHERE = (): boolean => true;
/**
 * The special values of `ArbiterState.announced`. `ALL_SIDES` means that the datastore serves from all sides,
 * and `STOPPED` that it has stopped. Any other value is the index of the side that continues alone.
 */
const ALL_SIDES = -1;
const STOPPED = -2;

/**
 * The state that all arbiters share. Each array has one entry per datastore. `ownerTimer` is the index of the
 * first in a block of timers, one per datastore. When such a timer fires, the side that is serving alone
 * becomes the owner of the data.
 */
export interface ArbiterState {
  readonly ownerTimer: number;
  readonly owner: Int32Array;
  readonly sides: Int32Array;
  readonly announced: Int32Array;
}

/**
 * Allocates the state of all arbiters. `votesMoved` is called with a datastore when one side has continued
 * alone for long enough to become the owner of its data.
 */
export function createArbiterState(
  { model, engine }: MechanismContext,
  votesMoved: (store: number) => void,
): ArbiterState {
  const { length } = model.stores;
  return {
    ownerTimer: engine.timers.block(length, votesMoved),
    owner: engine.arrays.int32(length).fill(NONE),
    sides: engine.arrays.int32(length),
    announced: engine.arrays.int32(length).fill(ALL_SIDES),
  };
}

export class DatastoreArbiter {
  readonly store: number;
  readonly rules: DatastoreArbitration;
  readonly copies: DatastoreCopies;
  private readonly context: MechanismContext;
  private readonly sites: GroupSides;
  private readonly state: ArbiterState;
  private readonly witness: number;
  private readonly stream: number;

  constructor(
    context: MechanismContext,
    sites: GroupSides,
    state: ArbiterState,
    store: number,
    rules: DatastoreArbitration,
    copies: DatastoreCopies,
  ) {
    this.context = context;
    this.sites = sites;
    this.state = state;
    this.store = store;
    this.rules = rules;
    this.copies = copies;
    this.witness = rules.witness === undefined ? NONE : context.parts.of(rules.witness);
    this.stream = context.engine.stream(`${context.model.stores[store].name}|votes`);
  }

  get isServing(): boolean {
    return this.state.announced[this.store] !== STOPPED;
  }

  /** Returns whether `side` took part in the latest vote. */
  takesPart(side: number): boolean {
    return (this.state.sides[this.store] & (1 << side)) !== 0;
  }

  /**
   * Returns, as a bit mask, the sides of the datastore that are reachable among the sites in the bit mask
   * `within`.
   */
  sidesIn(within: number): number {
    let sides = 0;
    for (let side = 0; side < this.rules.sides.length; side++)
      if (this.copies.holdersOf(side).some((part) => this.sites.isReachableOn(within, part)))
        sides |= 1 << side;
    return sides;
  }

  /**
   * Returns whether the sites in the bit mask `within` have both enough votes and up-to-date data to keep the
   * datastore serving.
   */
  canContinueIn(within: number): boolean {
    const isThere = (part: number): boolean => this.sites.isReachableOn(within, part);
    const { sides } = this.rules;
    const hasData = sides.length === 0 || sides.some((_, side) => this.copies.hasCurrent(side, isThere));
    return hasData && this.hasVotes(within, this.sidesIn(within));
  }

  /**
   * Counts the votes and starts or stops I/O accordingly. `within` is the bit mask of the sites in which the
   * datastore's cluster keeps running.
   */
  update(within: number): void {
    const { store, state, copies } = this;
    const sides = this.sidesIn(within);
    const hasWitness = this.hasWitnessIn(within);
    state.sides[store] = sides;
    this.releaseOwner(sides, hasWitness);
    const isServing = this.canContinueIn(within);
    const alone = this.rules.sides.length === 2 && (sides === 1 || sides === 2) ? sides - 1 : ALL_SIDES;
    const isDegraded = this.rules.needsBothSides && state.owner[store] !== NONE;
    const serving = isDegraded ? state.owner[store] : alone;
    this.announce(isServing ? serving : STOPPED);
    this.awaitOwner(isServing ? alone : NONE);
    copies.apply({ mayWrite: this.hasVotes(within, sides), sides, hasWitness, owner: state.owner[store] });
  }

  /** Makes the side that is serving alone the owner of the data. Call `update` afterward. */
  moveVotes(): void {
    const side = this.state.announced[this.store];
    this.setOwner(side);
    if (this.rules.ownerHasMajority)
      this.context.events.votesMoved(
        this.store,
        this.context.parts.of(componentOfStorageSide(this.rules.sides[side])),
      );
  }

  /** Makes `side` the owner of the data, as responders do when they force it into service. */
  setOwner(side: number): void {
    if (this.state.owner[this.store] === side) return;
    this.context.events.dataOwnerChanged(this.store, side);
    this.state.owner[this.store] = side;
  }

  private hasWitnessIn(within: number): boolean {
    return this.witness !== NONE && this.sites.isReachableOn(within, this.witness);
  }

  private hasVotes(within: number, sides: number): boolean {
    const { monitors, ownerHasMajority } = this.rules;
    if (monitors.length > 0) {
      const reachable = monitors.filter((monitor) =>
        this.sites.isReachableOn(within, this.context.parts.of(monitor)),
      );
      if (reachable.length < majoritySize(monitors.length)) return false;
      if (this.rules.sides.length === 0) return true;
    }
    const owner = this.state.owner[this.store];
    if (owner !== NONE && (sides & (1 << owner)) === 0) return false;
    if (owner !== NONE && ownerHasMajority) return true;
    return (sides & 1) + (sides >> 1) + (this.hasWitnessIn(within) ? 1 : 0) >= 2;
  }

  /**
   * Stops treating one side as the owner of the data once both sides are up to date again, or once the
   * owner's data is destroyed.
   */
  private releaseOwner(sides: number, hasWitness: boolean): void {
    const { rules, copies } = this;
    const owner = this.state.owner[this.store];
    if (owner !== NONE && !copies.hasCurrent(owner, ANYWHERE)) this.setOwner(NONE);
    if (sides !== 2 ** rules.sides.length - 1 || (owner === NONE && !rules.prefersWithoutWitness)) return;
    if (copies.isResyncing()) return;
    if (rules.needsBothSides && copies.missingOn(1 - owner) > 0) return;
    if (!hasWitness && rules.sides.some((_, side) => copies.missingOn(side) > 0)) return;
    this.setOwner(rules.prefersWithoutWitness && !this.isWitnessReached() ? 0 : NONE);
  }

  private isWitnessReached(): boolean {
    const { witness } = this;
    const { map } = this.sites;
    if (!this.hasWitnessIn(ALL_SITES_MASK)) return false;
    const site = map.siteOf(witness);
    return this.rules.sides.some((_, side) => map.reaches(site, map.siteOf(this.copies.holdersOf(side)[0])));
  }

  /**
   * Starts the timer after which `side`, which is serving alone, becomes the owner of the data. Pass -1 to
   * cancel the timer.
   */
  private awaitOwner(side: number): void {
    const { queue, streams } = this.context.engine;
    const timer = this.state.ownerTimer + this.store;
    if (side === NONE || this.state.owner[this.store] !== NONE) queue.cancel(timer);
    else if (!queue.isPending(timer)) {
      const delay = sample(this.rules.ownerAfter, streams, this.stream);
      if (delay === 0) this.setOwner(side);
      else queue.schedule(timer, queue.now + delay);
    }
  }

  private announce(status: number): void {
    const { store, state, context } = this;
    if (status === state.announced[store]) return;
    state.announced[store] = status;
    context.engine.queue.cancel(state.ownerTimer + store);
    if (status === STOPPED) context.events.noted("storage stopped", store);
    else
      context.events.storageContinues(
        store,
        status === ALL_SIDES ? NONE : context.parts.of(componentOfStorageSide(this.rules.sides[status])),
      );
  }
}
