/**
 * Tracks which components of a service's k-of-n requirement are down, and why. They are tracked in two ways:
 * - A component that is down for exactly one reason is just counted. There is one count per root cause, such
 *   as a failed host, and one per recovery phase, such as restart or repair.
 * - Components that are down for several reasons at once are grouped by those reasons. Only one component per
 *   group then has to be analyzed.
 */
import { BitSet } from "../../kernel/bit-set.ts";
import { NONE } from "../../kernel/none.ts";
import { NO_PHASE, RECOVERY_PHASES, type RecoveryPhase } from "./phases.ts";

/**
 * Stands in for an incident number when a component is up, so that no incident keeps it down. Real incident
 * numbers are never negative.
 */
export const NO_INCIDENT_WHILE_UP = -1;
/**
 * Stands in for an incident number when a component is down but no single incident is known to be the only
 * cause.
 */
export const MULTI_CAUSE = -2;

/**
 * Counts how many members of a k-of-n requirement are down solely because the component `part` failed, such
 * as the replicas on one failed host.
 */
interface SoleCauseCount {
  readonly part: number;
  count: number;
}

/**
 * A group of members of a k-of-n requirement that are down for the same combination of causes, so that only
 * one representative needs to be analyzed. `count` is the group's size, and `position` is the
 * representative's index in the requirement.
 */
export interface SameCauseMemberGroup {
  readonly key: number;
  count: number;
  position: number;
}

const NO_CAUSE_COUNT: SoleCauseCount = { part: NONE, count: 0 };

/**
 * Tracks which components of one k-of-n requirement are down, grouped by cause and counted by recovery phase.
 */
export class DownMemberTracker {
  readonly parts: Int32Array;
  /**
   * For each recovery phase (boot, repair and so on), how many of the components in `parts` are down and in
   * that phase. Only components with a single known cause are counted. The others are tracked separately,
   * grouped by their combination of causes.
   */
  readonly inPhase = RECOVERY_PHASES.map(() => 0);
  /**
   * Counts the components that are down because of exactly one incident. The key is the component whose
   * failure started that incident.
   */
  readonly bySoleCause = new Map<number, SoleCauseCount>();
  private readonly downParts: BitSet;
  private readonly classes = new Map<number, SameCauseMemberGroup>();
  /**
   * The values of the map `classes`, cached as an array. The cache is reset to undefined when a
   * `SameCauseMemberGroup` is added or removed.
   */
  private classList: SameCauseMemberGroup[] | undefined = [];
  /**
   * For each entry of `parts`, why that component is down: the number of the one incident (root-cause
   * failure) responsible, or `MULTI_CAUSE` if there is no single cause. It is `NO_INCIDENT_WHILE_UP` if the
   * component is not down.
   */
  private readonly cause: Int32Array;
  private readonly phase: Uint8Array;
  private readonly causeCount: SoleCauseCount[];
  private readonly classOf: (SameCauseMemberGroup | undefined)[];
  /**
   * The entry of `bySoleCause` that was used last. Caching it saves map lookups, because consecutive
   * components are usually down for the same cause.
   */
  private lastCauseCount = NO_CAUSE_COUNT;

  constructor(parts: Int32Array) {
    this.parts = parts;
    this.downParts = new BitSet(parts.length, (length) => new Int32Array(length));
    this.cause = new Int32Array(parts.length).fill(NO_INCIDENT_WHILE_UP);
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
   * Returns the position of the next down component after `position` that is worth tracing, or -1. Pass -1 to
   * get the first. Those that are down solely because of the same incident as the one at `position` are
   * passed over, since they would lead to the same root cause. So are those of its `SameCauseMemberGroup`, if
   * `skipsGroup` is true.
   */
  nextRepresentative(position: number, skipsGroup: boolean): number {
    const { cause, classOf, downParts } = this;
    let at = downParts.next(position + 1);
    if (position === NONE) return at;
    if (cause[position] !== MULTI_CAUSE)
      while (at !== NONE && cause[at] === cause[position]) at = downParts.next(at + 1);
    else if (skipsGroup) while (at !== NONE && classOf[at] === classOf[position]) at = downParts.next(at + 1);
    return at;
  }

  /**
   * The components that are down without a single known cause. They are grouped by their combination of
   * causes, so that only one per group needs to be analyzed.
   */
  get multiCause(): readonly SameCauseMemberGroup[] {
    this.classList ??= [...this.classes.values()];
    return this.classList;
  }

  /**
   * Records whether one component of a k-of-n requirement is down, and why. `position` is its index in the
   * requirement. `cause` is the incident that alone keeps it down, `MULTI_CAUSE` if no single incident does,
   * or `NO_INCIDENT_WHILE_UP` if it is up. `origin` is the component where that incident began. `phase` is
   * the recovery step that the down component is waiting for.
   */
  set(position: number, cause: number, origin: number, phase: RecoveryPhase): void {
    const before = this.cause[position];
    if (before === NO_INCIDENT_WHILE_UP && cause === NO_INCIDENT_WHILE_UP) return;
    if (before >= 0) this.inPhase[this.phase[position]]--;
    if (cause >= 0) this.inPhase[phase]++;
    this.phase[position] = phase;
    this.cause[position] = cause;
    if ((before === NO_INCIDENT_WHILE_UP) !== (cause === NO_INCIDENT_WHILE_UP))
      this.downParts.set(position, cause !== NO_INCIDENT_WHILE_UP);
    if (before === MULTI_CAUSE && cause !== MULTI_CAUSE) this.leaveClass(position);
    if (this.causeCount[position].part !== origin) this.move(position, origin);
  }

  /**
   * Records that a component of this k-of-n requirement is down for several causes. `position` is its index
   * among the n components. Components with the same `key` are down for the same causes, so only one of them
   * needs to be analyzed.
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
