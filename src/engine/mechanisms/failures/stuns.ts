/**
 * Simulates failures that stun an instance, as a snapshot does. The guest and everything nested in it pause,
 * and then continue without a restart. As with a migration, only a noticeable pause counts as downtime, but
 * any pause can depose a quorum leader.
 */
import { isNever, sample } from "../../../kernel/distributions.ts";
import { isNoticeable } from "../../../model/effects.ts";
import { isStun } from "../../../model/failures.ts";
import { RUNNING } from "../../state/phases.ts";
import type { Context, Mechanism } from "../context.ts";
import type { Instances } from "../instances.ts";
import type { Nesting } from "../nesting.ts";
import type { Failures } from "./failures.ts";

/**
 * A length that is the difference of two times is rounded to microseconds, to remove floating-point noise.
 */
const MICROSECONDS = 1e6;

export class Stuns implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: Context;
  private readonly failures: Failures;
  private readonly instances: Instances;
  private readonly nesting: Nesting;
  /** Maps each failure process that stuns an instance to its index in `streams` and `isCounted`. */
  private readonly numberOf: ReadonlyMap<number, number>;
  private readonly streams: Int32Array;
  /** For each stun, 1 while it makes its instance unavailable. */
  private readonly isCounted: Uint8Array;

  constructor(context: Context, failures: Failures, instances: Instances, nesting: Nesting) {
    this.context = context;
    this.failures = failures;
    this.instances = instances;
    this.nesting = nesting;
    const { model, engine } = context;
    const processes = model.processes.flatMap((process, index) => (isStun(process) ? [index] : []));
    this.numberOf = new Map(processes.map((process, stun) => [process, stun]));
    this.streams = Int32Array.from(processes, (process) =>
      engine.stream(`${model.processes[process].name}|stun`),
    );
    this.isCounted = engine.arrays.uint8(processes.length);
  }

  processFailed(process: number): void {
    const { model, state, events } = this.context;
    const instance = model.processes[process].subject;
    const pause = this.fixLength(process);
    if (state.phase[instance] !== RUNNING) return;
    events.instanceStunned(instance, pause);
    if (isNoticeable(pause)) {
      this.isCounted[this.stunOf(process)] = 1;
      this.instances.faultChanged(instance, true);
    } else this.nesting.instancePausedBriefly(instance, pause);
  }

  processRepaired(process: number): void {
    const stun = this.stunOf(process);
    if (this.isCounted[stun] === 0) return;
    this.isCounted[stun] = 0;
    this.instances.faultChanged(this.context.model.processes[process].subject, false);
  }

  /**
   * Returns the length of the stun that is beginning, in seconds. Unless a common cause or importance
   * sampling has already chosen the length, it is drawn here and preset as the failure's repair time.
   */
  private fixLength(process: number): number {
    const { model, engine } = this.context;
    const { presetDuration } = this.failures.repairs;
    const { repair } = model.processes[process];
    if (!Number.isNaN(presetDuration.of(process))) return presetDuration.of(process);
    if (isNever(repair))
      return Math.round((this.failures.fixedEndOf(process) - engine.queue.now) * MICROSECONDS) / MICROSECONDS;
    const length = sample(repair, engine.streams, this.streams[this.stunOf(process)]);
    presetDuration.set(process, length);
    return length;
  }

  private stunOf(process: number): number {
    const stun = this.numberOf.get(process);
    if (stun === undefined) throw new Error("the failure mode is not a stun");
    return stun;
  }
}
