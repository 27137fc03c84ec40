/**
 * Tracks the components (members) that one k-of-n requirement of a service counts, and why each down member
 * is down. Most have a sole cause: one incident without which they would be up. Those are only counted, by
 * the incident's initiating component and by recovery phase. Members with several causes are grouped into
 * equivalence classes, and one representative per class is analyzed.
 */
import { BitSet } from "../../kernel/bit-set.ts";
import { NONE } from "../../kernel/none.ts";
import { NO_PHASE, PHASES, type Phase } from "./phases.ts";

/**
 * The cause code of a component that is up. Non-negative cause codes are the numbers of the incidents that
 * keep components down.
 */
export const UP = -1;
/** The cause code of a down component for which no single incident is known to be the only cause. */
export const MULTI_CAUSE = -2;

/**
 * A count of the components in a k-of-n requirement that are each down for a single reason: an incident that
 * began at the component `part`.
 */
interface SoleCauseCount {
  readonly part: number;
  count: number;
}

/**
 * A group of components in a k-of-n requirement that are all down for the same combination of causes. It
 * stores their number and the position of one of them, which is analyzed on behalf of all.
 */
export interface EquivalenceClass {
  readonly key: number;
  count: number;
  position: number;
}

const NO_CAUSE_COUNT: SoleCauseCount = { part: NONE, count: 0 };

export class Members {
  readonly parts: Int32Array;
  /**
   * For each recovery phase (boot, repair and so on), the number of components in that phase that are down
   * because of a single incident.
   */
  readonly inPhase = PHASES.map(() => 0);
  /**
   * Counts the components that are down because of exactly one incident. The key is the component whose
   * failure started that incident.
   */
  readonly bySoleCause = new Map<number, SoleCauseCount>();
  private readonly downParts: BitSet;
  private readonly classes = new Map<number, EquivalenceClass>();
  /** The values of `classes` as a cached array. It is invalidated when a class is added or removed. */
  private classList: EquivalenceClass[] | undefined = [];
  /**
   * The cause code of each of the requirement's components, by position: the number of the incident that
   * keeps it down, `UP` or `MULTI_CAUSE`.
   */
  private readonly cause: Int32Array;
  private readonly phase: Uint8Array;
  private readonly causeCount: SoleCauseCount[];
  private readonly classOf: (EquivalenceClass | undefined)[];
  /**
   * A cache of the most recently used counter in the map `bySoleCause`, which counts down components by root
   * cause. Consecutive components are usually down for the same cause.
   */
  private lastCauseCount = NO_CAUSE_COUNT;

  constructor(parts: Int32Array) {
    this.parts = parts;
    this.downParts = new BitSet(parts.length, (length) => new Int32Array(length));
    this.cause = new Int32Array(parts.length).fill(UP);
    this.phase = new Uint8Array(parts.length);
    this.causeCount = Array.from(parts, () => NO_CAUSE_COUNT);
    this.classOf = Array.from(parts, () => undefined);
  }

  /**
   * Returns how many more components must come up to meet this k-of-n requirement, where k is `need`. The
   * result is 0 or less if enough are up.
   */
  lacking(need: number): number {
    return need - this.parts.length + this.downParts.count;
  }

  /**
   * The components of this k-of-n requirement that are down, in order. If several in a row are down solely
   * because of the same incident, only the first is listed, since tracing the others would find the same root
   * cause.
   */
  get representatives(): readonly number[] {
    const { cause, downParts } = this;
    const parts: number[] = [];
    let before = MULTI_CAUSE;
    for (let at = downParts.next(0); at !== NONE; at = downParts.next(at + 1)) {
      if (cause[at] !== before || before === MULTI_CAUSE) parts.push(this.parts[at]);
      before = cause[at];
    }
    return parts;
  }

  /** The components that are down for more than one cause, grouped into classes with identical causes. */
  get multiCause(): readonly EquivalenceClass[] {
    this.classList ??= [...this.classes.values()];
    return this.classList;
  }

  /**
   * Sets the state of the requirement's component at `position`. `cause` is `UP`, `MULTI_CAUSE` or the only
   * incident that keeps the component down. `origin` is the component that initiated that incident, and
   * `phase` is the recovery step that the down component waits for.
   */
  set(position: number, cause: number, origin: number, phase: Phase): void {
    const before = this.cause[position];
    if (before === UP && cause === UP) return;
    if (before >= 0) this.inPhase[this.phase[position]]--;
    if (cause >= 0) this.inPhase[phase]++;
    this.phase[position] = phase;
    this.cause[position] = cause;
    if ((before === UP) !== (cause === UP)) this.downParts.set(position, cause !== UP);
    if (before === MULTI_CAUSE && cause !== MULTI_CAUSE) this.leaveClass(position);
    if (this.causeCount[position].part !== origin) this.move(position, origin);
  }

  /**
   * Marks the component at index `position` of the requirement as down for several causes. Components with
   * the same `key` are down for the same causes, so only one of them needs to be analyzed.
   */
  setMultiCause(position: number, key: number): void {
    this.set(position, MULTI_CAUSE, NONE, NO_PHASE);
    if (this.classOf[position]?.key === key) return;
    this.leaveClass(position);
    const group = this.classes.get(key) ?? { key, count: 0, position };
    this.classOf[position] = group;
    if (group.count++ > 0) return;
    this.classes.set(key, group);
    this.classList = undefined;
  }

  private leaveClass(position: number): void {
    const group = this.classOf[position];
    if (group === undefined) return;
    this.classOf[position] = undefined;
    if (--group.count === 0) {
      this.classes.delete(group.key);
      this.classList = undefined;
    } else if (group.position === position) {
      const later = this.classOf.indexOf(group, position);
      group.position = later === NONE ? this.classOf.lastIndexOf(group, position) : later;
    }
  }

  private move(position: number, origin: number): void {
    const from = this.causeCount[position];
    if (from !== NO_CAUSE_COUNT && --from.count === 0) this.bySoleCause.delete(from.part);
    this.causeCount[position] = origin === NONE ? NO_CAUSE_COUNT : this.causeCountOf(origin);
    if (origin !== NONE) this.causeCount[position].count++;
  }

  private causeCountOf(part: number): SoleCauseCount {
    if (this.lastCauseCount.part === part && this.lastCauseCount.count > 0) return this.lastCauseCount;
    this.lastCauseCount = this.bySoleCause.get(part) ?? { part, count: 0 };
    if (this.lastCauseCount.count === 0) this.bySoleCause.set(part, this.lastCauseCount);
    return this.lastCauseCount;
  }
}
