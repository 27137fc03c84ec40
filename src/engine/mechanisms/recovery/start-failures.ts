/**
 * Draws whether the start of a guest gets stuck. One set of failure modes can follow any crash, and another
 * set only a disk timeout. The two sets are drawn independently, and the disk-timeout mode is used if both
 * occur.
 */
import { NONE } from "../../../kernel/none.ts";
import { stuckStartChance } from "../../../model/instances.ts";
import type { MechanismContext } from "../context.ts";

export class StuckStartSampler {
  private readonly context: MechanismContext;
  /**
   * The random streams of each instance: `streams[0]` for the failure modes that follow any crash, and
   * `streams[1]` for those that follow a disk timeout.
   */
  private readonly streams: readonly Int32Array[];

  constructor(context: MechanismContext) {
    this.context = context;
    const { model, engine } = context;
    this.streams = ["stuck", "damaged"].map((purpose) =>
      Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|${purpose}`)),
    );
  }

  /**
   * Draws whether this start of `instance` gets stuck. Returns the index of the failure mode in
   * `startFailures`, or `NONE` if the start succeeds.
   */
  draw(instance: number, hasTimedOut: boolean): number {
    if (this.context.state.groupOf(instance).startFailures.length === 0) return NONE;
    const ofCrash = this.drawSet(instance, false);
    const ofTimeout = hasTimedOut ? this.drawSet(instance, true) : NONE;
    return ofTimeout === NONE ? ofCrash : ofTimeout;
  }

  /**
   * Draws the failure mode for a start of `instance` that is known to get stuck. It draws from the modes that
   * follow a disk timeout if `ofTimeout` is true, and otherwise from those that can follow any crash.
   */
  drawGivenStuck(instance: number, ofTimeout: boolean): number {
    const { startFailures } = this.context.state.groupOf(instance);
    const drawn = this.uniform(instance, ofTimeout) * stuckStartChance(startFailures, ofTimeout);
    return startFailures.findIndex(
      (_, i) => drawn < stuckStartChance(startFailures.slice(0, i + 1), ofTimeout),
    );
  }

  private drawSet(instance: number, ofTimeout: boolean): number {
    const { state, sources, chances, events } = this.context;
    const { startFailures } = state.groupOf(instance);
    const source = (ofTimeout ? sources.firstDamagedStart : sources.firstStuckStart) + instance;
    for (let mode = 0; mode < startFailures.length; mode++) {
      const { chance, isAfterDiskTimeout = false } = startFailures[mode];
      if (isAfterDiskTimeout !== ofTimeout || this.uniform(instance, ofTimeout) >= chances.of(chance, source))
        continue;
      events.sourceFailing(source);
      return mode;
    }
    events.sourceSpared(source);
    return NONE;
  }

  private uniform(instance: number, ofTimeout: boolean): number {
    return this.context.engine.streams.uniform(this.streams[Number(ofTimeout)][instance]);
  }
}
