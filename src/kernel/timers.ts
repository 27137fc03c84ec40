/**
 * The registry that maps timers to their handlers. In its constructor, a mechanism registers one block of
 * timers per kind of event, with one timer per subject (such as a host or an instance). The event queue is
 * created once all blocks are known.
 */

/**
 * The callback of a timer. Timers are registered in blocks, such as one timer per host. `subject` is the
 * fired timer's zero-based index in its block, such as the host's index.
 */
export type TimerHandler = (subject: number) => void;

const KINDS_MAX = 256;

export class Timers {
  private readonly byKind: TimerHandler[] = [];
  private readonly withoutNewFaultsByKind: TimerHandler[] = [];
  private readonly sizes: number[] = [];
  private registered = 0;
  private kindOf: Uint8Array | undefined;
  private subjectOf: Int32Array | undefined;

  /** The number of timers registered so far, which determines the size of the event queue. */
  get count(): number {
    return this.registered;
  }

  /**
   * The callbacks of all timers, indexed by event kind. Timers that were registered together share one
   * callback and one event kind.
   */
  get handlers(): readonly TimerHandler[] {
    return this.byKind;
  }

  /**
   * A copy of `handlers` in which the handlers that would start random or scripted faults are no-ops, so that
   * no new faults occur.
   */
  get handlersWithoutNewFaults(): readonly TimerHandler[] {
    return this.withoutNewFaultsByKind;
  }

  /**
   * For each timer, the index of its callback in `handlers`. No timers can be registered after this property
   * is read.
   */
  get kinds(): Uint8Array {
    this.kindOf ??= this.perTimer(new Uint8Array(this.registered), (kind) => kind);
    return this.kindOf;
  }

  /**
   * For each timer, the index of the item that it belongs to. For example, if one timer is registered per
   * host, this is the host's index. No timers can be registered after this property is read.
   */
  get subjects(): Int32Array {
    this.subjectOf ??= this.perTimer(new Int32Array(this.registered), (_kind, subject) => subject);
    return this.subjectOf;
  }

  /**
   * Registers `count` timers that share `handler`, and returns the index of the first. The timer for subject
   * i (such as host i) is that index plus i. Throws a RangeError for an invalid count or more than 256
   * blocks, and an Error if registration has ended.
   */
  block(count: number, handler: TimerHandler): number {
    if (!Number.isInteger(count) || count < 0) {
      throw new RangeError(`timer count must be an integer >= 0, got ${count}`);
    }
    if (this.kindOf !== undefined || this.subjectOf !== undefined) {
      throw new Error("timers must be registered before the event loop is set up");
    }
    if (this.byKind.length === KINDS_MAX) throw new RangeError(`more than ${KINDS_MAX} blocks of timers`);
    const base = this.registered;
    this.byKind.push(handler);
    this.withoutNewFaultsByKind.push(handler);
    this.sizes.push(count);
    this.registered += count;
    return base;
  }

  /**
   * Registers a block of timers for initiating events: random or scripted faults, as opposed to the
   * consequences of earlier events. Returns the index of the first timer. `handlersWithoutNewFaults` ignores
   * these timers.
   */
  initiatingEvents(count: number, handler: TimerHandler): number {
    const base = this.block(count, handler);
    this.withoutNewFaultsByKind[this.byKind.length - 1] = () => {};
    return base;
  }

  private perTimer<A extends Uint8Array | Int32Array>(
    target: A,
    value: (kind: number, subject: number) => number,
  ): A {
    let timer = 0;
    for (let kind = 0; kind < this.sizes.length; kind++) {
      for (let subject = 0; subject < this.sizes[kind]; subject++) target[timer++] = value(kind, subject);
    }
    return target;
  }
}
